<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import type { Journey } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import AlertList from '@/features/journey/AlertList.vue'
import JourneyList from '@/features/journey/JourneyList.vue'
import DateStrip from '@/features/search/DateStrip.vue'
import SearchSummary from '@/features/search/SearchSummary.vue'
import PlaceSuggestions from '@/features/station/PlaceSuggestions.vue'
import { useDraftStore } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import { useStationStore } from '@/stores/stations'
import UiButton from '@/ui/UiButton.vue'
import UiChip from '@/ui/UiChip.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'

const changesMax = 2

const route = useRoute()
const router = useRouter()
const store = useSettingsStore()
const stations = useStationStore()
const draft = useDraftStore()

const query = computed(() => ({
  from: String(route.query['from'] ?? ''),
  to: String(route.query['to'] ?? ''),
  date: String(route.query['date'] ?? ''),
}))
const changes = computed(() => 'changes' in route.query)
const ends = useLoad(async () => {
  const [from, to] = await Promise.all([stations.byCode(query.value.from), stations.byCode(query.value.to)])
  return { from, to }
})
const { data: found, problem, pending, load } = useLoad(async (signal) => {
  // All direct departures, and what is better with changes.
  const [direct, planned] = await Promise.all([
    api.journeys(query.value, signal),
    changes.value ? api.planned({ ...query.value, changes: changesMax }, signal) : undefined,
  ])
  return { journeys: [...direct, ...(planned?.journeys.filter(({ legs }) => legs.length > 1) ?? [])], more: planned?.more }
})
// The trains are shown also when the alerts cannot be loaded.
const alerts = useLoad((signal) => api.alerts(query.value, signal).catch(() => []))
const journeys = computed(() => found.value?.journeys)

watch(
  () => route.query,
  () => {
    if (route.name !== 'journeys') return
    void ends.load()
    void load()
    void alerts.load()
  },
  { immediate: true },
)

const search = ({ changes: wanted = changes.value, ...other }: { from?: string; to?: string; date?: string; changes?: boolean }) =>
  router.push({ name: 'journeys', query: { ...query.value, ...other, ...(wanted ? { changes: '1' } : {}) } })

function choose(journey: Journey, classes: string[]) {
  draft.choose(journey, classes)
  void router.push({ name: 'book' })
}
</script>

<template>
  <div class="space-y-5">
    <SearchSummary :from="ends.data.value?.from" :to="ends.data.value?.to" :date="query.date" :changes="changes" @search="search" />
    <DateStrip
      v-if="store.settings"
      :model-value="query.date"
      :first="store.settings.first_date"
      :last="store.settings.last_date"
      :today="store.settings.today"
      @update:model-value="search({ date: $event })"
    />
    <UiChip :pressed="changes" @click="search({ changes: !changes })">{{ $t('search.withChanges') }}</UiChip>
    <AlertList v-if="!problem && !alerts.pending.value" :alerts="alerts.data.value ?? []" />
    <template v-if="problem">
      <UiProblem :problem="problem" :retry="problem.suggestions ? undefined : load" />
      <PlaceSuggestions
        v-if="problem.suggestions?.length"
        :places="problem.suggestions"
        @choose="search(problem.field === 'to' ? { to: $event.code } : { from: $event.code })"
      />
    </template>
    <UiLoading v-else-if="pending" :label="$t('common.loading')" />
    <UiEmpty v-else-if="journeys && !journeys.length" :heading="$t('journey.empty')" :text="$t('journey.emptyText')">
      <UiButton v-if="!changes" variant="quiet" @click="search({ changes: true })">{{ $t('journey.tryChanges') }}</UiButton>
    </UiEmpty>
    <JourneyList v-else-if="journeys" :journeys="journeys" @choose="choose" />
    <UiNotice v-if="found?.more && !pending && !problem">{{ $t('journey.moreWithChanges') }}</UiNotice>
  </div>
</template>
