<script setup lang="ts">
// One direction of the trip, with one choice of fare. The choices of its legs are behind a disclosure.
import { computed, defineAsyncComponent } from 'vue'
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
import { productText as pt } from '@/features/product/productText'
import WatchOffer from '@/features/watch/WatchOffer.vue'
import { dayOf, dayText } from '@/i18n/format'
import { useDraftStore } from '@/stores/draft'
import UiDisclosure from '@/ui/UiDisclosure.vue'
import ClassPicker from './ClassPicker.vue'
import FallbackChoice from './FallbackChoice.vue'
import type { BookingFares } from './useBookingFares'
import type { BookingLeg, Fallback } from './useBookingLegs'

const DirectionFare = defineAsyncComponent(() => import('./DirectionFare.vue'))

// `legs` are those of the whole trip.
const { journey, index, legs, fares } = defineProps<{ journey: Journey; index: number; legs: readonly BookingLeg[]; fares: BookingFares; showErrors: boolean }>()
defineEmits<{ fallback: [leg: BookingLeg, fallback: Fallback] }>()

const draft = useDraftStore()
const ownLegs = computed(() => legs.filter(({ journeyIndex }) => journeyIndex === index))
const hasChanges = computed(() => journey.legs.length > 1)
const hasFares = (each: BookingLeg): boolean => fares.faresOn(each).offers.length > 0
const needsLegs = computed(() => ownLegs.value.some(({ tooFewSeats }) => tooFewSeats) || (ownLegs.value.some(hasFares) && !ownLegs.value.every(hasFares)))
const fareLabel = (own: readonly BookingLeg[]): string | undefined => (legs.length > 1 ? pt('fare.of', { service: own.map(({ leg }) => serviceTitle(leg)).join(' · ') }) : undefined)
const refused = computed(() => refusedClasses(journey, { passengers: draft.seatsNeeded, hasTotals: draft.isSearchedParty && journey.classes.some((offer) => totalsOf(offer).length) }))
</script>

<template>
  <section class="card px-4 py-3 sm:p-6">
    <h2 class="mb-1 flex flex-wrap items-baseline gap-x-3 sm:mb-3">
      <span v-if="draft.inbound" class="text-xl font-semibold">{{ $t(index ? 'booking.inbound' : 'booking.outward') }}</span>
      <span class="text-muted">{{ dayText(dayOf(departsAt(journey)), 'long') }}</span>
    </h2>
    <JourneyTimes :journey="journey" />
    <template v-for="each in ownLegs" :key="each.legIndex">
      <LegState :leg="each.leg" :named="hasChanges" class="mt-2" />
      <slot name="problem" :leg="each" />
      <slot name="fareProblem" :leg="each" />
    </template>
    <DirectionFare v-if="hasChanges && ownLegs.every(hasFares)" :legs="ownLegs" :fares="fares" :label="fareLabel(ownLegs)" />
    <component :is="hasChanges ? UiDisclosure : 'div'" :needed="(hasChanges && needsLegs) || undefined" :class="{ '-mb-2': hasChanges }">
      <template v-if="hasChanges" #summary><span class="text-rail">{{ $t('booking.byLeg') }}</span></template>
      <div v-for="each in ownLegs" :key="each.legIndex" :class="{ 'last:pb-3': hasChanges }">
        <LegHeading v-if="hasChanges" :journey="{ ...journey, legs: ownLegs.map(({ leg }) => leg) }" :index="each.legIndex" />
        <ClassPicker
          v-if="isSold(each.leg) && each.offers.length > 1"
          :model-value="each.classCode"
          :aria-label="legs.length > 1 ? $t('booking.classOf', { mode: each.leg.mode, service: serviceTitle(each.leg) }) : $t('booking.class', { mode: each.leg.mode })"
          :offers="each.offers"
          :passengers="draft.seatsNeeded"
          :kinds="draft.passengers.map(kindOf)"
          :leg-count="legs.length"
          :refused="refused"
          :class="hasChanges ? 'mt-2' : 'mt-4'"
          @update:model-value="draft.setClass(index, each.legIndex, $event)"
        />
        <DirectionFare v-if="hasFares(each)" :legs="[each]" :fares="fares" :label="fareLabel([each])" />
        <FallbackChoice v-if="each.tooFewSeats" :leg="each" :show-errors="showErrors" class="mt-3" @select="$emit('fallback', each, $event)" />
        <WatchOffer v-if="each.tooFewSeats && each.offer && !hasChanges" :leg="each.leg" :offers="[each.offer]" />
      </div>
    </component>
    <AssumedNote :fares="journey.fares_assumed" :formation="journey.formation_assumed" class="mt-3" />
  </section>
</template>
