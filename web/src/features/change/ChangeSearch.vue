<script setup lang="ts">
// The search for trains to take in place of `legs`. `endsJourney`: no train follows them, so the destination may change.
import { computed, ref, watch } from 'vue'
import type { JourneyLeg, Settings, Station } from '@/api/types'
import JourneyList from '@/features/journey/JourneyList.vue'
import DateStrip from '@/features/search/DateStrip.vue'
import { useJourneyResults } from '@/features/search/useJourneyResults'
import StationBox from '@/features/station/StationBox.vue'
import { dayOf } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { legsOfResult, type NewLeg } from './newRoute'

const { legs, seatCount, endsJourney, settings } = defineProps<{ legs: JourneyLeg[]; seatCount: number; endsJourney: boolean; settings: Settings }>()
defineEmits<{ choose: [legs: NewLeg[]] }>()

const departs = legs[0]?.expected_departs_at
const date = ref(useSettingsStore().clampDate(departs ? dayOf(departs) : undefined))
const goesElsewhere = ref(false)
const destination = ref<Station>()
const withChanges = ref(false)
const passengers = computed(() => Math.max(seatCount, 1))

// A direct train may not exist then.
watch(
  () => legs.length > 1 || legs[0]?.state !== 'valid' || goesElsewhere.value,
  (mayNeedChanges) => (withChanges.value ||= mayNeedChanges),
  { immediate: true },
)

const { results, problem, load } = useJourneyResults(() => {
  const from = legs[0]?.from
  const to = (endsJourney && goesElsewhere.value && destination.value) || legs.at(-1)?.to
  const changes = withChanges.value ? Math.min(4, settings.legs_max - 1) : 0
  return from && to && { from: from.code, to: to.code, date: date.value, passengers: passengers.value, changes }
})
</script>

<template>
  <section class="space-y-3">
    <h2 class="text-xl font-semibold">{{ $t('change.choose') }}</h2>
    <div class="flex flex-wrap gap-x-6 *:flex *:min-h-11 *:cursor-pointer *:items-center *:gap-3">
      <label v-if="settings.legs_max > 1"><input v-model="withChanges" type="checkbox" class="size-5 accent-rail" />{{ $t('search.withChanges') }}</label>
      <label v-if="endsJourney"><input v-model="goesElsewhere" type="checkbox" class="size-5 accent-rail" />{{ $t('change.elsewhere') }}</label>
    </div>
    <div v-if="endsJourney && goesElsewhere" class="max-w-sm"><StationBox v-model="destination" :label="$t('change.destination')" /></div>
    <DateStrip v-model="date" :first="settings.first_date" :last="settings.last_date" :today="settings.today" />
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else-if="!results" :label="$t('common.loading')" />
    <UiEmpty v-else-if="!results.journeys.length" :heading="$t(withChanges ? 'journey.empty' : 'journey.emptyDirect')" :text="$t('journey.emptyText')" />
    <template v-else>
      <p class="text-sm text-muted">{{ $t('change.fullFares') }}</p>
      <JourneyList
        :journeys="results.journeys"
        :date="date"
        :party="{ passengers, mayStand: false, mayWait: false }"
        @choose="(journey, classes) => $emit('choose', legsOfResult(journey, classes, seatCount))"
      />
    </template>
  </section>
</template>
