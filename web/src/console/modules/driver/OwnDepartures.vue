<script setup lang="ts">
// The driver's departures by day. Those of the next 24 hours are downloaded for boarding without a network.
import { computed, watch } from 'vue'
import { ChevronRight } from '@lucide/vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import ConsolePage from '../../ui/ConsolePage.vue'
import EmptyState from '../../ui/EmptyState.vue'
import LoadingRows from '../../ui/LoadingRows.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import DepartureTags from '../departures/DepartureTags.vue'
import { stopTime } from '../departures/stops'
import { driverList } from '../gate/listSources'
import MergePanel from '../gate/MergePanel.vue'
import { listsMax, useOfflineStore } from '../gate/offlineStore'
import ScanConflicts from '../gate/ScanConflicts.vue'
import { useGateText } from '../gate/useGateText'
import { driverApi } from './api'
import ShiftPanel from './ShiftPanel.vue'

const storedAheadMs = 24 * 3_600_000

const text = useGateText()
const offline = useOfflineStore()
const departures = useResource(driverApi.departures, { watch: () => offline.isOnline, refreshMs: 120_000 })

const stored = computed(() => offline.lists.filter(({ run }) => run).map(({ departure }) => departure))
const rows = computed(
  () =>
    departures.data?.map((live) => ({ id: live.departure_id, service: serviceTitle(live), from: live.origin.station, to: live.terminus.station, departsAt: stopTime(live.origin), live })) ??
    stored.value.map((each) => ({ ...each, live: undefined })).sort((a, b) => Date.parse(a.departsAt) - Date.parse(b.departsAt)),
)
const days = computed(() => [...new Set(rows.value.map(({ departsAt }) => dayOf(departsAt)))])

const { run: storeLists, problem: storeProblem } = useAsyncAction(async () => {
  await offline.ready
  const soon = rows.value.filter(({ departsAt }) => Date.parse(departsAt) < offline.now() + storedAheadMs).slice(0, listsMax).map(({ id }) => id)
  for (const { id } of stored.value) if (!soon.includes(id)) await offline.removeList(id)
  for (const id of soon) await offline.download(id, { source: driverList })
})
watch(() => departures.data, () => storeLists())
</script>

<template>
  <ConsolePage>
    <template #tags><StatusTag v-if="!offline.isOnline" tone="warn">{{ $t('c.gate.offline') }}</StatusTag></template>
    <ShiftPanel v-if="offline.isOnline" />
    <UiProblem v-if="offline.isOnline || !rows.length" :problem="departures.problem ?? storeProblem" :retry="departures.reload" />
    <MergePanel />
    <ScanConflicts :conflicts-text="$t('c.driver.conflictsText')" />
    <PageSection v-for="day in days" :key="day" :heading="dayText(day, 'long')" flush>
      <ul class="divide-y divide-line">
        <li v-for="row in rows.filter(({ departsAt }) => dayOf(departsAt) === day)" :key="row.id">
          <RouterLink :to="{ path: '/driver', query: { departure: row.id } }" class="flex items-center gap-3 px-4 py-3 hover:bg-paper">
            <span class="text-2xl font-semibold tabular-nums">{{ clockTime(row.departsAt) }}</span>
            <span class="min-w-0 grow">
              <span class="block font-medium wrap-anywhere">{{ row.service }} · {{ text.route(row) }}</span>
              <span v-if="row.live" class="flex flex-wrap items-center gap-x-3 text-muted">
                {{ $t('c.driver.passengerCount', { count: row.live.sold }, row.live.sold) }}
                <DepartureTags :departure="row.live" />
              </span>
            </span>
            <ChevronRight class="size-5 shrink-0 text-muted" aria-hidden="true" />
          </RouterLink>
        </li>
      </ul>
    </PageSection>
    <template v-if="!rows.length">
      <EmptyState v-if="departures.data" :heading="$t('c.driver.none')" :text="$t('c.driver.noneText')" class="card" />
      <LoadingRows v-else-if="!departures.problem" />
    </template>
  </ConsolePage>
</template>
