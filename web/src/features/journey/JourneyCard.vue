<script setup lang="ts">
import { computed, useId } from 'vue'
import type { Journey } from '@/api/types'
import { useLiveAvailability } from '@/composables/useLiveAvailability'
import { useSaleStart } from '@/composables/useSaleStart'
import WatchOffer from '@/features/watch/WatchOffer.vue'
import { commonMode } from '@/i18n/catalog'
import { dayOf, dayText, weekdayText } from '@/i18n/format'
import UiChevron from '@/ui/UiChevron.vue'
import CheapestTile from './CheapestTile.vue'
import ClassTile from './ClassTile.vue'
import { departsAt } from './journeyFilter'
import JourneyLegs from './JourneyLegs.vue'
import JourneyTimes from './JourneyTimes.vue'
import { isSold, seatsLeft, type Party } from './legOffers'
import LegState from './LegState.vue'
import { hasRefusal, refusedClasses } from './partyTotals'
import OperatedBy from './OperatedBy.vue'
import { serviceTitle } from './serviceTitle'
import StopList from './StopList.vue'

// `date` is the day searched. A search by arrival, or a delay past midnight, also finds trains of earlier days.
const { journey, party, open } = defineProps<{ journey: Journey; date: string; party: Party; open: boolean }>()
defineEmits<{ toggle: []; choose: [classes: string[]] }>()

const stopsId = useId()
const opensAt = useSaleStart(() => journey.legs)
const { live, classesOf, legsOf } = useLiveAvailability(() => (open ? journey : undefined))
const legs = computed(() => legsOf(journey))
const day = computed(() => dayOf(departsAt(journey)))
const trains = computed(() => journey.legs.map((leg) => serviceTitle(leg)).join(' · '))
const mode = computed(() => commonMode(journey.legs.map((leg) => leg.mode)))
const cancelled = computed(() => legs.value.some(({ status }) => status === 'cancelled'))
const refused = computed(() => refusedClasses(journey, party))
// The classes of a direct train on which none has seats for the party.
const soldOutClasses = computed(() => {
  if (legs.value.length > 1 || !legs.value.every(isSold) || opensAt.value) return []
  const offers = classesOf(journey, 0).filter(({ price }) => price)
  return offers.some(({ available }) => available >= party.passengers) ? [] : offers
})
</script>

<template>
  <article class="card px-3 py-2 sm:p-4" :aria-label="trains">
    <div class="grid items-center gap-x-6 gap-y-1.5 md:grid-cols-[minmax(0,5fr)_minmax(0,6fr)]">
      <div class="min-w-0">
        <p v-if="day !== date" class="text-sm font-semibold text-warn">
          {{ $t('journey.departsOn', { date: $t('trip.date', { day: dayText(day), weekday: weekdayText(day) }) }) }}
        </p>
        <JourneyTimes :journey="journey" :class="{ 'text-muted [&_.board-time]:line-through': cancelled }">
          <button
            type="button"
            :aria-expanded="open"
            :aria-controls="stopsId"
            :aria-label="$t('journey.stops', { service: trains })"
            class="relative inline-flex min-h-6 items-center font-semibold text-rail underline-offset-4 after:absolute after:-inset-x-2 after:-inset-y-2.5 hover:underline"
            @click="$emit('toggle')"
          >
            {{ trains }}
            <UiChevron :up="open" />
          </button>
        </JourneyTimes>
        <OperatedBy :legs="legs" />
        <LegState v-for="leg in legs" :key="leg.departure_id" :leg="leg" :named="legs.length > 1" class="mt-1" />
      </div>
      <p v-if="!legs.every(isSold)" class="rounded-lg bg-paper px-3 py-2 text-sm text-muted">
        {{ $t(cancelled ? 'leg.cancelled' : 'journey.salesClosedText', { mode }) }}
      </p>
      <div v-else-if="journey.legs.length > 1" class="grid grid-cols-[minmax(0,1fr)_auto] items-center gap-3">
        <JourneyLegs :journey="{ ...journey, legs }" :brief="!open" :passengers="party.passengers" />
        <CheapestTile :cheapest="journey.cheapest" :has-totals="party.hasTotals" :refused="hasRefusal(journey, party)" :too-few="journey.legs.every((_, index) => seatsLeft(journey, index) > 0)" :opens-at="opensAt" @choose="$emit('choose', journey.cheapest?.classes ?? [])" />
      </div>
      <div v-else class="flex flex-wrap gap-1 sm:gap-2">
        <ClassTile
          v-for="offer in classesOf(journey, 0)"
          :key="offer.class"
          :offer="offer"
          :party="party"
          :opens-at="opensAt"
          :refused="refused.includes(offer.class)"
          class="grow basis-0 sm:basis-24 md:max-w-44"
          @choose="$emit('choose', [offer.class])"
        />
      </div>
    </div>
    <WatchOffer v-if="party.kinds && legs[0] && soldOutClasses.length" :leg="legs[0]" :offers="soldOutClasses" :party="{ ...party, kinds: party.kinds }" />
    <div :id="stopsId">
      <template v-if="open">
        <StopList v-for="leg in journey.legs" :key="leg.departure_id" :leg="leg" class="mt-3 border-t border-line pt-3" />
        <p v-if="live" class="mt-2 text-sm text-muted">
          <span aria-hidden="true" class="me-1 inline-block size-2 animate-pulse rounded-full bg-rail" />{{ $t('journey.live') }}
        </p>
      </template>
    </div>
  </article>
</template>
