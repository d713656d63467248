<script setup lang="ts">
// The boarding pass of a party for one journey: one barcode, the legs with their boarding points, and everybody's seats.
import { computed } from 'vue'
import type { Booking, BookingJourney, Ticket } from '@/api/types'
import { ticketsOf } from '@/features/itinerary/bookingTickets'
import JourneyItinerary from '@/features/itinerary/JourneyItinerary.vue'
import { savedPassBarcode } from '@/features/offline/savedTrips'
import { ticketTypeName } from '@/features/passenger/passengerTypes'
import { isSelectable } from '@/features/product/extraChoice'
import { nameOf } from '@/features/product/productText'
import MapLink from '@/features/station/MapLink.vue'
import { commonMode } from '@/i18n/catalog'
import { placeName } from '@/i18n/placeName'
import { boardingPointOf } from './boardingPoint'
import { fetchBoardingPass } from './fetchBarcode'
import { usePlaceText } from './placeText'
import ZoomableCode from './ZoomableCode.vue'

const { booking, journey } = defineProps<{ booking: Booking; journey: BookingJourney }>()

const placeText = usePlaceText()
const valid = (ids: string[]): Ticket[] => ticketsOf(booking, ids).filter(({ status }) => status === 'TICKETED')
const passengers = computed(() =>
  journey.passengers.flatMap(({ ticket_ids }) => {
    const tickets = valid(ticket_ids)
    const places = tickets.map(placeText)
    const extras = [...new Set(tickets.flatMap((ticket) => ticket.extras?.filter(isSelectable).map(nameOf) ?? []))]
    return tickets[0] ? { first: tickets[0], extras, places: tickets[0].place === 'lap' ? places[0] : places.join(' → '), isUsed: tickets.every(({ checked_in }) => checked_in) } : []
  }),
)
</script>

<template>
  <article class="overflow-hidden rounded-2xl border border-rail/40 bg-card" :aria-label="$t('boardingPass.title')" data-boarding-pass>
    <header class="flex items-center justify-between gap-3 bg-rail-soft px-5 py-2 text-rail-deep">
      <h3 class="font-semibold">{{ $t('boardingPass.title') }}</h3>
      <span class="text-sm">{{ $t('boardingPass.passengers', { count: passengers.length }) }}</span>
    </header>
    <p v-if="passengers.some(({ first }) => first.test)" class="bg-warn-soft px-5 py-1 text-sm font-semibold text-warn">{{ $t('ticket.test') }}</p>
    <div class="flex flex-col gap-x-6 gap-y-4 p-5 sm:flex-row-reverse">
      <div class="flex shrink-0 flex-col items-center gap-2 sm:w-44">
        <ZoomableCode
          :label="$t('boardingPass.code')"
          :mode="commonMode(journey.legs.map(({ mode }) => mode))"
          :version="booking.booking_id"
          :fetch="() => fetchBoardingPass(booking.booking_id)"
          :find-saved="() => savedPassBarcode(booking.booking_id)"
          size="w-44"
        >
          <p class="text-2xl font-semibold">{{ $t('boardingPass.passengers', { count: passengers.length }) }}</p>
          <p class="text-muted">{{ placeName(journey.from) }} → {{ placeName(journey.to) }}</p>
        </ZoomableCode>
        <p class="text-center text-sm text-muted">{{ $t('boardingPass.hint') }}</p>
      </div>
      <div class="min-w-0 grow">
        <JourneyItinerary :journey="journey">
          <template #default="{ leg }">
            <span v-if="boardingPointOf(leg)" class="w-full wrap-anywhere">{{ $t('journey.boardingPoint', { place: boardingPointOf(leg) }) }}</span>
            <MapLink :station="leg.from" />
          </template>
        </JourneyItinerary>
        <ul class="mt-3 divide-y divide-line border-t border-line">
          <li v-for="{ first, extras, places, isUsed } in passengers" :key="first.ticket_id" class="flex flex-wrap items-baseline justify-between gap-x-4 py-2">
            <span class="min-w-0 wrap-anywhere">
              <bdi class="font-medium">{{ first.passenger.name }}</bdi>
              <span class="ms-2 text-sm text-muted">{{ [ticketTypeName(first), ...extras, ...(isUsed ? [$t('ticket.checkedIn')] : [])].join(' · ') }}</span>
            </span>
            <span>{{ places }}</span>
          </li>
        </ul>
      </div>
    </div>
  </article>
</template>
