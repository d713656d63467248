import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Column } from '@/console/ui/column'
import type { Entity } from '../../catalog/types'
import { usePricing } from '../context'

type AreaFare = Entity<'area-fares'>

export function useAreaFareColumns() {
  const { t } = useI18n()
  const pricing = usePricing()
  const area = (name?: string | null): string => name ?? t('c.pricing.any')
  const columns = computed((): Column<AreaFare>[] => [
    { id: 'from', header: t('c.pricing.areas.from'), text: (row) => area(row.from), sortable: true },
    { id: 'to', header: t('c.pricing.areas.to'), text: (row) => area(row.to), sortable: true },
    { id: 'class', header: t('c.pricing.class'), text: (row) => pricing.className(row.class), secondary: true },
    { id: 'type', header: t('c.pricing.passengerType'), text: (row) => (row.type ? pricing.typeName(row.type) : t('c.pricing.any')), secondary: true },
    { id: 'amount', header: t('c.pricing.price'), text: (row) => pricing.money(row.amount), numeric: true, sortable: true },
  ])
  return { columns, nameOf: (row: AreaFare): string => `${area(row.from)} → ${area(row.to)}` }
}
