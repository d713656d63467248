<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { useStages } from '@/composables/useStages'
import AlertList from '@/features/journey/AlertList.vue'
import JourneyList from '@/features/journey/JourneyList.vue'
import type { Party } from '@/features/journey/legOffers'
import { hasRefusal } from '@/features/journey/partyTotals'
import ChosenOutward from '@/features/search/ChosenOutward.vue'
import DateStrip from '@/features/search/DateStrip.vue'
import { seatsOf } from '@/features/search/party'
import SearchSummary from '@/features/search/SearchSummary.vue'
import { isArriveBy, type Trip } from '@/features/search/trip'
import { useJourneyResults } from '@/features/search/useJourneyResults'
import { useTripSearch } from '@/features/search/useTripSearch'
import PlaceSuggestions from '@/features/station/PlaceSuggestions.vue'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiChip from '@/ui/UiChip.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'

const store = useSettingsStore()
const summary = useTemplateRef('summary')
const list = useTemplateRef('list')
const stage = useStages(3)

const { trip, party: { checked, problem: partyProblem, check }, outward, when, query, firstDate, search, setWhen, setChanges, includeChanges, choose, changeOutward } = useTripSearch()
const refreshes = ref(0)
const { results, problem, load } = useJourneyResults(
  () => query.value && { ...query.value, child_prices: checked.value?.kinds.includes('child') || undefined },
  () => (refreshes.value += 1),
)

const needsChanges = computed(() => results.value?.journeys.length === 0 && !trip.value?.changes)
watch(needsChanges, (needs) => needs && includeChanges(), { immediate: true })

// Searching for the same again brings it up to date.
async function submit(next: Trip): Promise<void> {
  const before = JSON.stringify(query.value)
  await search(next)
  // The form was taller than the summary that replaces it.
  window.scrollTo({ top: 0, behavior: 'instant' })
  if (JSON.stringify(query.value) !== before) return
  refreshes.value += 1
  await (partyProblem.value ? check() : load())
}

// A waitlist request is for one direction.
const party = computed<Party>(() => ({
  ...checked.value,
  passengers: trip.value ? seatsOf(trip.value.party) : 1,
  hasTotals: Boolean(query.value?.party),
  mayStand: true,
  mayWait: !trip.value?.inbound,
}))

const isEachWay = computed(() => Boolean(trip.value?.inbound) && !query.value?.outward)

// The other direction is a new page to the passenger, though its path is the same.
watch(
  () => outward.value !== undefined,
  () => {
    window.scrollTo({ top: 0, behavior: 'instant' })
    summary.value?.focus()
  },
  { flush: 'post' },
)
</script>

<template>
  <UiLoading v-if="!trip || !when || !store.settings || stage < 1" :label="$t('common.loading')" />
  <div v-else class="space-y-2 max-sm:-mt-4 sm:space-y-4" :aria-busy="stage < 3 || undefined">
    <SearchSummary ref="summary" :trip="trip" :returning="Boolean(outward)" @search="submit">
      <button
        v-if="results?.journeys.length"
        type="button"
        class="absolute end-0 z-10 min-h-11 rounded-[9px] bg-rail px-4 font-medium text-white not-focus:sr-only"
        @click="list?.focusFirst()"
      >
        {{ $t('journey.skip') }}
      </button>
    </SearchSummary>
    <ChosenOutward v-if="outward" :chosen="outward" :party="{ ...party, hasTotals: Boolean(checked?.text) }" @change="changeOutward" />
    <DateStrip
      v-if="stage >= 2"
      :model-value="when.date"
      :first="firstDate"
      :last="store.settings.last_date"
      :today="store.settings.today"
      :query="query"
      :refreshes="refreshes"
      @update:model-value="setWhen({ date: $event })"
    />
    <div v-if="stage < 3" />
    <UiProblem v-else-if="partyProblem" :problem="partyProblem" :retry="partyProblem.field ? undefined : check" />
    <UiNotice v-else-if="problem?.field === 'outward'" tone="warn">
      <p class="mb-2">{{ $t('journey.outwardGone') }}</p>
      <UiButton @click="changeOutward">{{ $t('journey.changeOutward') }}</UiButton>
    </UiNotice>
    <template v-else-if="problem">
      <UiProblem :problem="problem" :retry="problem.suggestions ? undefined : load" />
      <PlaceSuggestions
        v-if="problem.suggestions?.length"
        :places="problem.suggestions"
        @choose="search({ ...trip, [problem.field === 'to' ? 'to' : 'from']: $event.code })"
      />
    </template>
    <UiLoading v-else-if="!results || needsChanges" :label="$t('common.loading')" />
    <template v-else>
      <AlertList :alerts="results.alerts" />
      <UiNotice v-if="party.promoCode">{{ $t(isEachWay ? 'promo.inReturnSearch' : 'promo.inSearch') }}</UiNotice>
      <template v-if="results.journeys.some((journey) => hasRefusal(journey, party))">
        <UiNotice v-if="trip.party.extras?.length">{{ $t('journey.extrasRefused') }}</UiNotice>
        <UiNotice v-if="party.passId">{{ $t('journey.passRefused') }}</UiNotice>
      </template>
      <UiEmpty v-if="!results.journeys.length" :heading="$t('journey.empty')" :text="$t(outward ? 'journey.emptyReturnText' : 'journey.emptyText')" />
      <JourneyList
        v-else
        ref="list"
        :journeys="results.journeys"
        :date="when.date"
        :party="party"
        :arrive-by="isArriveBy(when)"
        :each-way="isEachWay"
        :both-ways="Boolean(query?.outward)"
        @choose="choose"
      >
        <template #filters>
          <UiChip v-if="results.journeys.some(({ legs }) => legs.length === 1)" :pressed="trip.changes" @click="setChanges(!trip.changes)">{{ $t('search.withChanges') }}</UiChip>
        </template>
        <UiNotice v-if="results.more">{{ $t('journey.notAllShown') }}</UiNotice>
      </JourneyList>
      <div class="flex flex-wrap justify-center gap-2 empty:hidden">
        <UiButton v-if="when.time" @click="setWhen({ time: '' })">{{ $t('journey.tryAnyTime') }}</UiButton>
        <UiButton v-if="!trip.changes" @click="setChanges(true)">{{ $t('journey.tryChanges') }}</UiButton>
      </div>
    </template>
  </div>
</template>
