<script setup lang="ts">
// Orders as a table: a server-side `list`, or the `rows` of a search. `hide` names columns to leave out.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Order } from '@/api/types'
import { money } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import type { List } from '../../composables/useList'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import CustomerLink from './CustomerLink.vue'
import OrderStatusTag from './OrderStatusTag.vue'
import { journeyOf, orderPath, passengerNames, productNames, tagStatus } from './orderText'

const { hide = [] } = defineProps<{ list?: List<Order, object, unknown>; rows?: Order[]; hide?: string[] }>()

const { t } = useI18n()
const format = useFormat()
const names = (order: Order) => passengerNames(order).map((name) => name || t('c.counter.noName')).join(', ')

const columns = computed(() => {
  const all: Column<Order>[] = [
    { id: 'reference', header: t('c.orders.reference') },
    { id: 'created_at', header: t('c.orders.created'), sortable: true, secondary: true, sortBy: ({ created_at }) => Date.parse(created_at) },
    { id: 'journey', header: t('c.orders.journey') },
    { id: 'passengers', header: t('c.orders.passengers'), secondary: true, text: names },
    { id: 'customer', header: t('c.orders.customer'), secondary: true },
    { id: 'channel', header: t('c.orders.channel'), secondary: true, text: ({ channel }) => channel && t(`c.orders.channels.${channel}`) },
    { id: 'status', header: t('c.orders.status'), secondary: true },
    { id: 'total', header: t('c.orders.total'), sortable: true, numeric: true, text: ({ total }) => money(total), sortBy: ({ total }) => total.amount },
  ]
  return all.filter(({ id }) => !hide.includes(id))
})
</script>

<template>
  <DataTable
    :label="$t('c.orders.title')"
    :columns="columns"
    :list="list"
    :rows="rows"
    :row-key="(order) => order.order_id"
    :row-link="orderPath"
    :empty-heading="$t(list ? 'c.orders.empty' : 'c.orders.search.none')"
    :empty-text="$t(list ? 'c.orders.emptyText' : 'c.orders.search.noneText')"
  >
    <template #reference="{ row }">
      <span class="font-mono">{{ row.booking_reference }}</span>
      <span v-if="row.replaces" class="block text-xs font-normal text-muted">{{ $t(row.replaces.extras_only ? 'c.orders.extrasOrder' : 'c.orders.changeOrder', { reference: row.reference }) }}</span>
    </template>
    <template #created_at="{ row }"><span class="whitespace-nowrap">{{ format.dateTime(row.created_at) }}</span></template>
    <template #journey="{ row }">
      {{ journeyOf(row).route }}
      <span class="block text-sm text-muted">
        {{ journeyOf(row).train }}
        <template v-if="journeyOf(row).others"> · {{ $t(row.legs.length ? 'c.orders.moreLegs' : 'c.orders.moreWishes', journeyOf(row).others) }}</template>
      </span>
      <span v-if="productNames(row)" class="block text-sm text-muted">{{ productNames(row) }}</span>
      <OrderStatusTag :status="tagStatus(row)" class="mt-1 sm:hidden" />
    </template>
    <template #customer="{ row }"><CustomerLink :customer="row.customer" /></template>
    <template #status="{ row }"><OrderStatusTag :status="tagStatus(row)" /></template>
  </DataTable>
</template>
