<script setup lang="ts">
// The signed-in reseller's bookings.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Schemas } from '@/api/types'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import StatusTag from '../../ui/StatusTag.vue'
import OrderStatusTag from '../orders/OrderStatusTag.vue'
import { resellerApi } from './api'

type Sale = Schemas['ResellerSale']

const { t } = useI18n()
const format = useFormat()
const list = useList({
  async load({ cursor }, signal) {
    const { sales, next_cursor } = await resellerApi.sales(cursor, signal)
    return { rows: sales, next: next_cursor }
  },
})

const tripText = ({ order: { tickets: [first] } }: Sale) => (first ? `${serviceTitle(first)} · ${placeName(first.from)} – ${placeName(first.to)}` : t('c.counter.card.kinds.pass'))
const dateText = ({ order: { tickets: [first] } }: Sale) => (first?.departs_at ? `${dayText(dayOf(first.departs_at))} ${clockTime(first.departs_at)}` : '')
const columns = computed((): Column<Sale>[] => [
  { id: 'reference', header: t('c.resellers.booking') },
  { id: 'sold_at', header: t('c.resellers.time'), text: (row) => format.dateTime(row.sold_at), secondary: true },
  { id: 'date', header: t('c.resellers.travelDate'), text: dateText, secondary: true },
  { id: 'trip', header: t('c.counter.trip'), text: tripText, secondary: true },
  { id: 'status', header: t('c.resellers.status') },
  { id: 'paid', header: t('c.resellers.amount'), text: (row) => money(row.paid), numeric: true },
  { id: 'commission', header: t('c.resellers.commission'), text: (row) => money(row.commission), numeric: true, secondary: true },
])
</script>

<template>
  <DataTable :label="t('c.resellers.sales')" :columns="columns" :list="list" :row-key="(row) => row.booking_id" :row-link="(row) => `/counter/orders/${row.booking_id}`" :empty-heading="t('c.resellers.noSales')">
    <template #status="{ row }">
      <span class="flex flex-wrap gap-1">
        <OrderStatusTag :status="row.order.status" />
        <StatusTag v-if="row.disrupted" tone="warn">{{ t('c.resellers.disrupted') }}</StatusTag>
      </span>
      <span v-if="row.owed.amount" class="block text-sm">{{ t('c.resellers.owedAmount', { amount: money(row.owed) }) }}</span>
      <span v-else-if="row.refunded.amount" class="block text-sm">{{ t('c.resellers.refundedAmount', { amount: money(row.refunded) }) }}</span>
    </template>
  </DataTable>
</template>
