<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { dayText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import ActionMenu from '../../ui/ActionMenu.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import DetailList from '../../ui/DetailList.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { waitingRoomApi, type Sale } from './api'
import NewSaleDialog from './NewSaleDialog.vue'
import RateDialog from './RateDialog.vue'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const creating = ref(false)
const pacing = shallowRef<Sale>()

const list = useList({ refreshMs: 3000, load: async (_, signal) => ({ rows: (await waitingRoomApi.list(signal)).sales }) })
const columns = computed<Column<Sale>[]>(() => [
  { id: 'name', header: t('c.waitingRooms.name') },
  { id: 'departures', header: t('c.waitingRooms.departures'), secondary: true },
  { id: 'times', header: t('c.waitingRooms.times'), secondary: true },
  { id: 'entered', header: t('c.waitingRooms.entered'), text: ({ entered }) => format.number(entered), numeric: true },
  { id: 'let_in', header: t('c.waitingRooms.admitted'), text: ({ let_in }) => format.number(let_in), numeric: true },
  { id: 'per_minute', header: t('c.waitingRooms.per_minute'), text: ({ per_minute }) => format.number(per_minute), numeric: true, secondary: true },
  { id: 'actions', header: t('c.ui.actions') },
])
const tones = { announced: 'neutral', gathering: 'warn', open: 'good', over: 'neutral' } as const
const timesOf = (sale: Sale) => (['doors_at', 'opens_at', 'ends_at'] as const).map((name) => ({ label: t(`c.waitingRooms.${name}`), value: format.dateTime(sale[name]) }))

function trainsOf({ services, services_total: total }: Sale) {
  if (total === null) return t('c.waitingRooms.allTrains')
  return [services.join(', '), total > services.length ? t('c.waitingRooms.trainCount', { count: total }) : ''].join(' ')
}

function done(message: string) {
  creating.value = false
  pacing.value = undefined
  toast(t(message))
  void list.reload()
}

async function end({ sale_id, name }: Sale) {
  const action = t('c.waitingRooms.end')
  const confirmation = { heading: `${action} · ${name}`, text: t('c.waitingRooms.endText'), action, danger: true }
  if (await confirmAction({ ...confirmation, run: () => waitingRoomApi.end(sale_id) })) await list.reload()
}
const actionsOf = (sale: Sale) => [
  access.may('changeSalePace') && { text: t('c.waitingRooms.changeRate'), run: () => (pacing.value = sale) },
  access.may('endSale') && { text: t('c.waitingRooms.end'), run: () => end(sale), danger: true },
]
</script>

<template>
  <ConsolePage :description="t('c.waitingRooms.description')">
    <template #actions><UiButton variant="primary" @click="creating = true">{{ t('c.waitingRooms.create') }}</UiButton></template>
    <DataTable :label="t('c.waitingRooms.title')" :columns="columns" :list="list" :row-key="(row) => row.sale_id" :empty-heading="t('c.waitingRooms.empty')">
      <template #name="{ row }">
        <span class="block font-medium wrap-anywhere">{{ row.name }}</span>
        <StatusTag :tone="tones[row.phase]">{{ t(`c.waitingRooms.phases.${row.phase}`) }}</StatusTag>
      </template>
      <template #departures="{ row }">
        {{ dayText(row.first_date) }} – {{ dayText(row.last_date) }}
        <span class="block max-w-xs text-sm text-muted">{{ trainsOf(row) }}</span>
      </template>
      <template #times="{ row }"><DetailList :items="timesOf(row)" class="gap-y-0! text-sm" /></template>
      <template #actions="{ row }">
        <ActionMenu v-if="row.phase !== 'over'" compact :label="`${t('c.ui.actions')}: ${row.name}`" :actions="actionsOf(row)" />
      </template>
    </DataTable>
    <NewSaleDialog v-if="creating" @done="done('c.waitingRooms.created')" @close="creating = false" />
    <RateDialog v-if="pacing" :sale="pacing" @done="done('c.ui.saved')" @close="pacing = undefined" />
  </ConsolePage>
</template>
