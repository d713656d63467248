<script setup lang="ts">
// One direction of the trip, with the class of each of its trains.
import { computed } from 'vue'
import type { Journey } from '@/api/types'
import AssumedNote from '@/features/journey/AssumedNote.vue'
import { departsAt } from '@/features/journey/journeyFilter'
import JourneyTimes from '@/features/journey/JourneyTimes.vue'
import LegHeading from '@/features/journey/LegHeading.vue'
import { isSold } from '@/features/journey/legOffers'
import LegState from '@/features/journey/LegState.vue'
import { refusedClasses, totalsOf } from '@/features/journey/partyTotals'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { kindOf } from '@/features/passenger/passengerKind'
import WatchOffer from '@/features/watch/WatchOffer.vue'
import { dayOf, dayText } from '@/i18n/format'
import { useDraftStore } from '@/stores/draft'
import ClassPicker from './ClassPicker.vue'
import FallbackChoice from './FallbackChoice.vue'
import type { BookingLeg, Fallback } from './useBookingLegs'

// `legs` are those of the whole trip.
const { journey, index, legs } = defineProps<{ journey: Journey; index: number; legs: readonly BookingLeg[]; showErrors: boolean }>()
defineEmits<{ fallback: [leg: BookingLeg, fallback: Fallback] }>()

const draft = useDraftStore()
const ownLegs = computed(() => legs.filter(({ journeyIndex }) => journeyIndex === index))
const refused = computed(() => refusedClasses(journey, { passengers: draft.seatsNeeded, hasTotals: draft.isSearchedParty && journey.classes.some((offer) => totalsOf(offer).length) }))
</script>

<template>
  <section class="card p-4 sm:p-6">
    <h2 class="mb-3 flex flex-wrap items-baseline gap-x-3">
      <span v-if="draft.inbound" class="text-xl font-semibold">{{ $t(index ? 'booking.inbound' : 'booking.outward') }}</span>
      <span class="text-muted">{{ dayText(dayOf(departsAt(journey)), 'long') }}</span>
    </h2>
    <JourneyTimes :journey="journey" />
    <template v-for="each in ownLegs" :key="each.legIndex">
      <LegHeading v-if="journey.legs.length > 1" :journey="{ ...journey, legs: ownLegs.map(({ leg }) => leg) }" :index="each.legIndex" />
      <LegState :leg="each.leg" class="mt-2" />
      <slot name="problem" :leg="each" />
      <ClassPicker
        v-if="isSold(each.leg)"
        :model-value="each.classCode"
        :aria-label="legs.length > 1 ? $t('booking.classOf', { mode: each.leg.mode, service: serviceTitle(each.leg) }) : $t('booking.class', { mode: each.leg.mode })"
        :offers="each.offers"
        :passengers="draft.seatsNeeded"
        :kinds="draft.passengers.map(kindOf)"
        :leg-count="legs.length"
        :refused="refused"
        :class="journey.legs.length > 1 ? 'mt-2' : 'mt-4'"
        @update:model-value="draft.setClass(index, each.legIndex, $event)"
      />
      <slot name="fares" :leg="each" />
      <FallbackChoice v-if="each.tooFewSeats" :leg="each" :show-errors="showErrors" class="mt-3" @select="$emit('fallback', each, $event)" />
      <WatchOffer v-if="each.tooFewSeats && each.offer && journey.legs.length === 1" :leg="each.leg" :offers="[each.offer]" />
    </template>
    <AssumedNote :fares="journey.fares_assumed" :formation="journey.formation_assumed" class="mt-3" />
  </section>
</template>
