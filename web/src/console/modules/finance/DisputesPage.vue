<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import { financeApi, type Reversal } from './api'
import OrderLink from './OrderLink.vue'
import PaymentTabs from './PaymentTabs.vue'

const { t } = useI18n()
const format = useFormat()

const list = useList({
  async load({ cursor }, signal) {
    const { reversals, next_reversals_cursor } = await financeApi.reversals(cursor, signal)
    return { rows: reversals, next: next_reversals_cursor }
  },
})
const columns = computed<Column<Reversal>[]>(() => [
  { id: 'updated', header: t('c.finance.disputes.updated'), text: ({ updated_at }) => format.dateTime(updated_at), secondary: true },
  { id: 'kind', header: t('c.finance.disputes.kind'), text: ({ kind }) => t(`c.finance.disputes.kinds.${kind}`) },
  { id: 'total', header: t('c.finance.amount'), text: ({ total }) => money(total), numeric: true },
  { id: 'status', header: t('c.finance.status') },
  { id: 'reference', header: t('c.finance.disputes.reference'), text: ({ reference, reason }) => `${reference} ${reason}` },
  { id: 'order', header: t('c.finance.order') },
])
const needsResponse = ({ status }: Reversal) => status === 'open' || status === 'inquiry'
</script>

<template>
  <ConsolePage :description="t('c.finance.disputes.description')">
    <PaymentTabs />
    <DataTable :label="t('c.finance.disputes.title')" :columns="columns" :list="list" :empty-heading="t('c.finance.disputes.empty')">
      <template #status="{ row }">
        <span :class="{ 'text-danger': needsResponse(row) }">{{ t(`c.finance.disputes.statuses.${row.reason === 'paid_by_hand' ? row.reason : row.status}`) }}</span>
      </template>
      <template #order="{ row }"><OrderLink :id="row.order_id" :reference="row.booking_reference" /></template>
    </DataTable>
  </ConsolePage>
</template>
