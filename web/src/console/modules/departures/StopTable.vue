<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { clockTime, daysBetween, dayOf, duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import type { Announcement } from './AnnounceDialog.vue'
import type { Chart } from './api'
import { stopOptions } from './stops'

const { chart } = defineProps<{ chart: Chart }>()
const emit = defineEmits<{ announce: [what: Announcement] }>()

const { t } = useI18n()
const access = useAccessStore()

const rows = computed(() => {
  const sold = chart.tickets.filter(({ status, lost }) => status !== 'held' && !lost)
  return chart.stops.map((stop, index) => ({
    ...stop,
    index,
    boarding: sold.filter(({ from }) => from === index).length,
    leaving: sold.filter(({ to }) => to === index).length,
    onBoard: sold.filter(({ from, to }) => from <= index && index < to).length,
  }))
})

function timeText(instant: string | undefined) {
  const days = instant ? daysBetween(chart.departure.date, dayOf(instant)) : 0
  return instant && `${clockTime(instant)}${days > 0 ? ` +${days}` : ''}`
}

const permissions = { delay: 'delayRun', platform: 'setPlatform' } as const
const announcements = computed(() => (['delay', 'platform'] as const).filter((what) => chart.operable && access.may(permissions[what])))
const addressable = computed(() => new Set(stopOptions(chart.stops).map(({ value }) => Number(value))))
const actionsAt = (stop: number) => announcements.value.map((what) => ({ text: t(`c.departures.announce.${what}`), run: () => emit('announce', { what, stop }) }))

const columns = computed((): Column<(typeof rows.value)[number]>[] => [
  { id: 'station', header: t('c.departures.board.station'), text: (row) => placeName(row.station) },
  { id: 'arrives', header: t('c.departures.stops.arrives'), text: (row) => timeText(row.arrives_at), secondary: true },
  { id: 'departs', header: t('c.departures.stops.departs') },
  { id: 'delay', header: t('c.departures.delay') },
  { id: 'platform', header: t('c.departures.platform') },
  ...['boarding', 'leaving', 'onBoard'].map((id) => ({ id, header: t(`c.departures.stops.${id}`), numeric: true, secondary: true })),
  ...(announcements.value.length ? [{ id: 'actions', header: t('c.ui.actions'), numeric: true }] : []),
])
</script>

<template>
  <DataTable :label="$t('c.departures.tabs.stops')" :columns="columns" :rows="rows">
    <template #departs="{ row }">
      {{ timeText(row.departs_at) }}
      <span v-if="!row.departs_at" class="sm:hidden">{{ $t('c.departures.stops.arrives') }} {{ timeText(row.arrives_at) }}</span>
    </template>
    <template #delay="{ row }">
      <StatusTag v-if="!row.served || row.skipped" tone="danger">{{ $t('c.departures.notServed') }}</StatusTag>
      <StatusTag v-else-if="row.delay_minutes" tone="warn">+{{ duration(row.delay_minutes) }}</StatusTag>
      <StatusTag v-else-if="row.early_minutes" tone="warn">{{ $t('journey.early', { delay: duration(row.early_minutes) }) }}</StatusTag>
      <span v-else class="text-muted">{{ $t('c.departures.onTime') }}</span>
    </template>
    <template #actions="{ row }">
      <ActionMenu v-if="addressable.has(row.index)" compact :label="$t('c.departures.stops.actions', { station: placeName(row.station) })" :actions="actionsAt(row.index)" />
    </template>
  </DataTable>
</template>
