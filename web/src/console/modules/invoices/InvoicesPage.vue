<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Schemas } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { saveFile } from '@/features/order/saveFile'
import { operatorInChina } from '@/i18n'
import { dayText, money, yearMonthText } from '@/i18n/format'
import UiProblem from '@/ui/UiProblem.vue'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import { billingApi } from '../billingAccounts/api'
import OrderLink from '../finance/OrderLink.vue'
import { invoiceApi } from './api'

type Invoice = Schemas['Invoice']

const { t } = useI18n()
const list = useList({
  async load({ cursor }, signal) {
    const { invoices, next_cursor } = await invoiceApi.issued(cursor, signal)
    return { rows: invoices, next: next_cursor }
  },
})
const download = useAsyncAction(async ({ order_id, number, month }: Invoice) => (month ? billingApi.saveInvoice(number, 'pdf') : saveFile(await invoiceApi.pdf(order_id, number), `${number}.pdf`)))
const signed = (row: Invoice, field: 'tax' | 'total'): string => money(row.kind === 'invoice' ? row[field] : { ...row[field], amount: 0 - row[field].amount })
const columns = computed((): Column<Invoice>[] => [
  { id: 'number', header: t('c.invoices.number') },
  { id: 'date', header: t('c.invoices.date'), text: ({ date }) => dayText(date, 'long'), secondary: true },
  { id: 'buyer', header: t('c.invoices.buyer'), text: ({ buyer }) => buyer },
  { id: 'booking', header: t('c.invoices.booking'), secondary: true },
  { id: 'tax', header: t('c.invoices.tax'), text: (row) => signed(row, 'tax'), numeric: true, secondary: true },
  { id: 'total', header: t('c.invoices.total'), text: (row) => signed(row, 'total'), numeric: true },
])
</script>

<template>
  <ConsolePage :description="t('c.invoices.description')">
    <UiProblem :problem="download.problem.value" />
    <DataTable :label="t('c.invoices.title')" :columns="columns" :list="list" :row-key="(row) => row.number" :empty-heading="t('c.invoices.empty')">
      <template #number="{ row }">
        <button type="button" class="link whitespace-nowrap" :aria-label="`${row.number} PDF`" @click="download.run(row)">{{ row.number }}</button>
        <span class="block text-sm text-muted">{{ t(row.month && row.kind === 'invoice' && operatorInChina ? 'c.invoices.bill' : `invoice.${row.kind}`) }}</span>
      </template>
      <template #booking="{ row }">
        <template v-if="row.month">{{ t('c.invoices.monthly', { month: yearMonthText(row.month) }) }}</template>
        <OrderLink v-else :id="row.order_id" :reference="row.booking_reference" />
      </template>
    </DataTable>
  </ConsolePage>
</template>
