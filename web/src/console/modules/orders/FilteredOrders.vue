<script setup lang="ts">
// All orders, with their filters, order and page in the URL.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { X } from '@lucide/vue'
import type { Query } from '@/api/contract'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useList } from '../../composables/useList'
import ActionMenu from '../../ui/ActionMenu.vue'
import FilterBar from '../../ui/FilterBar.vue'
import FormField from '../../ui/FormField.vue'
import { exportOrders, listOrders } from './api'
import OrderTable from './OrderTable.vue'
import { statusTones } from './orderText'

const { t } = useI18n()
const access = useAccessStore()
const list = useList({
  filters: { status: '', channel: '', from: '', until: '', departure: '', customer: '', made: '' } satisfies Query<'/admin/orders'>,
  sort: '-created_at',
  load: listOrders,
})

const all = computed(() => ({ value: '', text: t('c.ui.all') }))
const statusText = (status: string) => (status in statusTones ? t(`c.orders.statuses.${status}`) : status)
// A link may ask for several statuses at once.
const statuses = computed(() => [
  all.value,
  ...[...new Set([...Object.keys(statusTones), list.filters.status])].filter(Boolean).map((value) => ({ value, text: value.split(',').map(statusText).join(', ') })),
])
const channels = computed(() => [all.value, ...['web', 'counter', 'agency'].map((value) => ({ value, text: t(`c.orders.channels.${value}`) }))])
const linkedFilters = computed(() => (['departure', 'customer', 'made'] as const).filter((name) => list.filters[name]))

const exporting = useAsyncAction(exportOrders)
const exports = computed(() => (['orders', 'tickets'] as const).flatMap((rows) => (['xlsx', 'csv'] as const).map((format) => ({
  text: t(`c.orders.export.${rows}`, { format: format.toUpperCase() }),
  run: () => exporting.run({ ...list.filters, sort: list.sort, rows, format }),
}))))
</script>

<template>
  <FilterBar :list="list">
    <UiSelect v-model="list.filters.status" :label="$t('c.orders.status')" :options="statuses" />
    <UiSelect v-model="list.filters.channel" :label="$t('c.orders.channel')" :options="channels" />
    <FormField v-model="list.filters.from" :label="$t('c.orders.filter.from')" type="date" :max="list.filters.until" />
    <FormField v-model="list.filters.until" :label="$t('c.orders.filter.until')" type="date" :min="list.filters.from" />
    <UiButton
      v-for="name in linkedFilters"
      :key="name"
      class="col-span-2"
      :aria-label="$t('c.orders.filter.remove', { name: $t(`c.orders.filter.${name}`) })"
      @click="list.filters[name] = ''"
    >
      {{ $t(`c.orders.filter.${name}`) }}<X class="size-4" aria-hidden="true" />
    </UiButton>
    <div v-if="access.may('exportOrders')" class="sm:order-1 sm:ms-auto sm:text-end">
      <ActionMenu :label="$t('c.ui.export')" :actions="exports" :pending="exporting.pending.value" />
    </div>
  </FilterBar>
  <UiNotice v-if="list.filters.made" tone="warn">{{ $t('c.orders.wrongClock') }}</UiNotice>
  <UiProblem :problem="exporting.problem.value" />
  <UiNotice v-if="list.page?.isUpToDate === false" tone="warn">{{ $t('c.orders.behind') }}</UiNotice>
  <OrderTable :list="list" />
</template>
