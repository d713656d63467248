import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import { useFormat } from '../../composables/useFormat'
import type { Column } from '../../ui/column'
import { customerLabel, type Customer } from './api'

// The columns and links that the list and the search results share.
export function useCustomerColumns() {
  const { t } = useI18n()
  const format = useFormat()
  const access = useAccessStore()
  const columns = computed((): Column<Customer>[] => [
    { id: 'username', header: t('c.customers.customer'), text: (row) => customerLabel(row, t), sortable: true },
    { id: 'name', header: t('c.customers.traveller'), secondary: true },
    { id: 'email', header: t('c.customers.email'), secondary: true },
    { id: 'phone', header: t('c.customers.phone'), secondary: true },
    { id: 'status', header: t('c.customers.status') },
    { id: 'created_at', header: t('c.customers.created'), text: (row) => format.dateTime(row.created_at), sortBy: (row) => Date.parse(row.created_at), sortable: true },
  ])
  const linkOf = (row: Customer) => (access.may('getCustomer') ? `/customers/${row.account_id}` : undefined)
  return { columns, linkOf }
}
