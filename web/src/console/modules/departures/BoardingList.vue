<script setup lang="ts">
// The sold tickets of a departure by coach and seat, and who has checked in.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { usePlaceText } from '@/features/ticket/placeText'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { extrasText } from '../counter/productLines'
import type { Chart, ChartTicket, PassengerNames } from './api'
import OrderLink from './OrderLink.vue'
import { matchesSearch } from './passengerSearch'
import { rangeText, stopName } from './stops'
import { useChartText } from './useChartText'

const rowsAtOnce = 200

const { chart, names } = defineProps<{ chart: Chart; names?: PassengerNames }>()

const { t } = useI18n()
const placeText = usePlaceText()
const { className, typeName } = useChartText()

// These stay out of the URL, because the text may be a name.
const search = ref('')
const boardsAt = ref('')
const shownMax = ref(rowsAtOnce)

const sold = computed(() => chart.tickets.filter(({ status, lost }) => status !== 'held' && !lost))
const matching = computed(() => {
  const isFound = ({ reference, booking_reference, coach, seat, ticket_id }: ChartTicket) =>
    matchesSearch(search.value, { name: names?.get(ticket_id)?.name ?? '', references: [reference, booking_reference], seat: coach + seat })
  return sold.value.filter((ticket) => (!boardsAt.value || String(ticket.from) === boardsAt.value) && isFound(ticket))
})
const checkedIn = computed(() => matching.value.filter(({ status }) => status === 'checked_in').length)
const noShows = computed(() => matching.value.filter(({ no_show }) => no_show).length)
const stops = computed(() => [{ value: '', text: t('c.ui.all') }, ...chart.stops.slice(0, -1).map((_, index) => ({ value: String(index), text: stopName(chart.stops, index) }))])

const columns = computed((): Column<ChartTicket>[] => [
  { id: 'seat', header: t('c.departures.chart.seat') },
  ...(names ? [{ id: 'name', header: t('c.departures.boarding.name') }] : []),
  { id: 'journey', header: t('c.departures.journey'), text: (row) => rangeText(chart.stops, row), secondary: true },
  { id: 'class', header: t('c.departures.class'), text: (row) => className(chart, row.class), secondary: true },
  { id: 'type', header: t('c.departures.boarding.type'), text: typeName, secondary: true },
  ...(sold.value.some(({ extras }) => extras) ? [{ id: 'extras', header: t('c.counter.options.extras'), text: extrasText, secondary: true }] : []),
  { id: 'reference', header: t('c.departures.reference') },
  { id: 'status', header: t('c.departures.board.state') },
])
</script>

<template>
  <EmptyState v-if="!sold.length" :heading="$t('c.departures.boarding.empty')" class="card" />
  <template v-else>
    <div class="flex flex-wrap items-end justify-between gap-3">
      <FilterBar>
        <FormField v-model="search" type="search" :label="$t('c.departures.boarding.search')" autocomplete="off" />
        <UiSelect v-model="boardsAt" :label="$t('c.departures.boarding.boardsAt')" :options="stops" />
      </FilterBar>
      <slot />
    </div>
    <p role="status" class="text-muted">
      {{ $t('c.departures.boarding.count', { count: checkedIn, all: matching.length }) }}
      <template v-if="noShows">· {{ $t('c.driver.noShowCount', { count: noShows }, noShows) }}</template>
    </p>
    <DataTable :label="$t('c.departures.tabs.passengers')" :columns="columns" :rows="matching.slice(0, shownMax)" :row-key="(row) => row.ticket_id" :empty-heading="$t('c.ui.noMatch')">
      <template #seat="{ row }">
        <span class="font-medium">{{ placeText({ ...row, mode: chart.departure.mode }) }}</span>
        <span class="block text-sm text-muted sm:hidden">{{ [rangeText(chart.stops, row), typeName(row), extrasText(row)].filter(Boolean).join(' · ') }}</span>
      </template>
      <template #name="{ row }">
        <bdi>{{ names?.get(row.ticket_id)?.name }}</bdi>
        <span class="ms-2 font-mono text-sm text-muted max-sm:hidden">{{ names?.get(row.ticket_id)?.document_number }}</span>
      </template>
      <template #reference="{ row }"><OrderLink :order="row" /></template>
      <template #status="{ row }">
        <span class="inline-flex flex-wrap gap-1">
          <StatusTag v-if="row.no_show" tone="warn">{{ $t('c.driver.states.no_show') }}</StatusTag>
          <StatusTag v-else :tone="row.status === 'checked_in' ? 'good' : 'neutral'">{{ $t(`c.departures.statuses.${row.status}`) }}</StatusTag>
          <StatusTag v-if="row.test" tone="warn">{{ $t('c.departures.boarding.test') }}</StatusTag>
        </span>
      </template>
    </DataTable>
    <UiButton v-if="matching.length > shownMax" @click="shownMax += rowsAtOnce">{{ $t('c.departures.boarding.more') }}</UiButton>
  </template>
</template>
