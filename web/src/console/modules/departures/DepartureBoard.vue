<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Query } from '@/api/contract'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import CheckField from '@/console/ui/CheckField.vue'
import type { Column } from '@/console/ui/column'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiNotice from '@/ui/UiNotice.vue'
import { type BoardDeparture, departuresApi } from './api'
import BoardFilters from './BoardFilters.vue'
import DepartureTags from './DepartureTags.vue'
import LoadBar from './LoadBar.vue'
import { stopTime } from './stops'

const { t } = useI18n()
const format = useFormat()

const list = useList({
  filters: { date: '', until: '', station: '', train: '', state: '', upcoming: '' } satisfies Query<'/admin/departures'>,
  sort: 'time',
  refreshMs: 30_000,
  async load(query, signal) {
    const page = await departuresApi.board(query, signal)
    return { ...page, rows: page.departures, next: page.next_cursor }
  },
})

const upcoming = computed({ get: () => list.filters.upcoming === 'true', set: (only) => (list.filters.upcoming = only ? 'true' : '') })

const route = ({ origin, terminus }: BoardDeparture) => `${placeName(origin.station)} → ${placeName(terminus.station)}`
const columns = computed((): Column<BoardDeparture>[] => [
  { id: 'train', header: t('c.departures.board.train'), text: serviceTitle, sortable: true },
  { id: 'time', header: t('c.departures.board.time'), sortable: true },
  { id: 'route', header: t('c.departures.board.route'), text: route, secondary: true },
  { id: 'platform', header: t('c.departures.platform'), text: (row) => row.stop.platform, secondary: true },
  { id: 'delay', header: t('c.departures.board.state'), sortable: true },
  { id: 'sold', header: t('c.departures.soldOfSeats'), sortable: true, numeric: true, secondary: true },
  { id: 'load', header: t('c.departures.load'), sortable: true, numeric: true },
  { id: 'waiting', header: t('c.departures.tabs.waitlist'), text: (row) => row.waiting_passengers || '–', sortable: true, numeric: true, secondary: true },
])
</script>

<template>
  <ConsolePage>
    <BoardFilters :list="list" />
    <UiNotice v-if="list.page?.up_to_date === false" tone="warn">{{ $t('c.ui.notUpToDate') }}</UiNotice>
    <div class="mb-1 flex items-center justify-between gap-3">
      <p role="status" class="text-muted">{{ list.page && $t('c.departures.board.count', { count: format.number(list.page.total) }, list.page.total) }}</p>
      <CheckField v-model="upcoming" :label="$t('c.departures.board.upcoming')" />
    </div>
    <DataTable
      :label="$t('c.departures.title')"
      :columns="columns"
      :list="list"
      :row-key="(row) => row.departure_id"
      :row-link="(row) => `/departures/${row.departure_id}`"
      :empty-heading="$t('c.departures.board.empty')"
      :empty-text="$t('c.departures.board.emptyText')"
    >
      <template #time="{ row }">
        <span v-if="list.filters.until || dayOf(stopTime(row.stop)) !== list.page?.date" class="me-1.5 text-muted max-sm:block">{{ dayText(dayOf(stopTime(row.stop))) }}</span>
        <span class="font-medium" :class="{ 'line-through': !row.stop.served }">{{ clockTime(stopTime(row.stop)) }}</span>
        <span v-if="!row.stop.departs_at" class="ms-1.5 text-sm">{{ $t('c.departures.stops.arrives') }}</span>
        <span v-if="list.filters.station" class="ms-1.5 text-sm text-muted max-sm:hidden">{{ placeName(row.stop.station) }}</span>
        <span class="block text-sm text-muted sm:hidden">→ {{ placeName(row.terminus.station) }}</span>
      </template>
      <template #delay="{ row }"><DepartureTags :departure="row" /></template>
      <template #sold="{ row }">
        {{ format.number(row.sold) }}<span v-if="row.seats" class="text-muted"> / {{ format.number(row.seats) }}</span>
      </template>
      <template #load="{ row }">
        <span v-if="row.seats" class="inline-flex items-center gap-2">
          <LoadBar :share="row.peak_permille / 1000" class="w-20 max-sm:hidden" />
          <span class="w-12">{{ format.percent(row.peak_permille / 1000) }}</span>
        </span>
      </template>
    </DataTable>
  </ConsolePage>
</template>
