<script setup lang="ts">
// The journeys of a booking as they run now, and the free choices of a disrupted one.
import type { Booking, BookingJourney } from '@/api/types'
import { disruptionCauses } from '@/features/itinerary/causeText'
import DisruptionCauses from '@/features/itinerary/DisruptionCauses.vue'
import JourneyItinerary from '@/features/itinerary/JourneyItinerary.vue'
import { progressText } from '@/features/itinerary/progressText'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import PageSection from '../../ui/PageSection.vue'
import { changeableTickets, type AfterSaleStep } from './bookingState'

defineProps<{ booking: Booking }>()
defineEmits<{ open: [step: AfterSaleStep] }>()

const { may } = useAccessStore()
const refundsOf = ({ remedies }: BookingJourney) => (['refund', 'refund_with_return'] as const).flatMap((name) => (remedies?.[name] ? [{ name, ...remedies[name] }] : []))
</script>

<template>
  <PageSection
    v-for="journey in booking.journeys"
    :key="journey.journey_id"
    :heading="`${placeName(journey.from)} → ${placeName(journey.to)}`"
    :description="journey.passengers.map(({ name }) => name || $t('c.counter.noName')).join(', ')"
    :data-journey="journey.status"
  >
    <p v-if="progressText(journey)" class="mb-2 font-medium">{{ progressText(journey) }}</p>
    <JourneyItinerary :journey="journey" class="max-w-xl" />
    <UiNotice v-if="journey.status !== 'confirmed' && disruptionCauses(booking, journey).length" tone="warn" class="mt-4 space-y-1">
      <DisruptionCauses :booking="booking" :journey="journey" />
      <p v-for="{ name, until } in refundsOf(journey).slice(0, 1)" :key="name" class="font-medium">
        {{ $t(journey.remedies?.if_unused ? 'c.counter.remedy.ifUnused' : 'c.counter.remedy.until', { time: `${dayText(dayOf(until))} ${clockTime(until)}` }) }}
      </p>
    </UiNotice>
    <div v-if="journey.remedies" class="mt-3 flex flex-wrap gap-2 empty:hidden print:hidden">
      <UiButton v-if="may('changeAnyBooking') && changeableTickets(booking, journey).length" variant="primary" @click="$emit('open', { kind: 'change', journeyId: journey.journey_id })">{{ $t('c.counter.remedy.reroute') }}</UiButton>
      <UiButton v-for="offer in may('refundAnyBooking') ? refundsOf(journey) : []" :key="offer.name" :data-offer="offer.name" @click="$emit('open', { kind: 'refund', ticketIds: offer.ticket_ids })">
        {{ $t(`c.counter.remedy.${offer.name}`, { amount: money(offer.amount) }) }}
      </UiButton>
    </div>
  </PageSection>
</template>
