<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import DepartureTags from '../departures/DepartureTags.vue'
import LoadBar from '../departures/LoadBar.vue'
import type { BoardDeparture } from './api'
import { departureLink, routeText } from './departureText'

const { asOf } = defineProps<{ departures: BoardDeparture[]; asOf: string; loadPermille?: number }>()

const { t } = useI18n()
const format = useFormat()

function departsText({ origin: { departs_at: at = '' } }: BoardDeparture) {
  return dayOf(at) === dayOf(asOf) ? clockTime(at) : `${dayText(dayOf(at))} ${clockTime(at)}`
}
const isDisrupted = (row: BoardDeparture) => row.status !== 'runs' || row.delay_minutes > 0 || Boolean(row.early_minutes) || row.sales_closed || Boolean(row.skipped_stops)
const columns = computed<Column<BoardDeparture>[]>(() => [
  { id: 'service', header: t('c.dashboard.departures.train'), text: serviceTitle },
  { id: 'departs', header: t('c.dashboard.departures.departs') },
  { id: 'route', header: t('c.dashboard.departures.route'), text: routeText, secondary: true },
  { id: 'load', header: t('c.dashboard.departures.load'), numeric: true },
])
</script>

<template>
  <PageSection :heading="t('c.dashboard.departures.heading')" :description="loadPermille === undefined ? undefined : t('c.dashboard.departures.average', { load: format.percent(loadPermille / 1000) })" flush>
    <template #actions>
      <RouterLink :to="{ path: '/departures', query: { upcoming: 'true' } }" class="link">{{ t('c.dashboard.departures.all') }}</RouterLink>
    </template>
    <DataTable
      :label="t('c.dashboard.departures.heading')"
      :columns="columns"
      :rows="departures"
      :row-key="(row) => row.departure_id"
      :row-link="departureLink"
      :empty-heading="t('c.dashboard.departures.empty')"
    >
      <template #departs="{ row }">{{ departsText(row) }} <DepartureTags v-if="isDisrupted(row)" :departure="row" /></template>
      <template #load="{ row }">
        <div class="flex items-center justify-end gap-2">
          <span class="text-sm text-muted">{{ format.number(row.peak) }} / {{ format.number(row.seats) }}</span>
          <LoadBar :share="row.peak_permille / 1000" class="w-16 max-sm:hidden" />
          <span class="w-12">{{ format.percent(row.peak_permille / 1000) }}</span>
        </div>
      </template>
    </DataTable>
  </PageSection>
</template>
