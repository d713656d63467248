<script setup lang="ts">
// The tickets of a booking by journey and train, and then those that are no longer valid.
import { computed, defineAsyncComponent, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter, type RouteLocationRaw } from 'vue-router'
import type { Booking, BookingJourney, Ticket } from '@/api/types'
import { isLive, ticketIdsOf } from '@/features/itinerary/bookingTickets'
import { ticketsAllowing, type ActionKind } from '@/features/itinerary/openTickets'
import { progressText } from '@/features/itinerary/progressText'
import RefundDialog from '@/features/ticket/RefundDialog.vue'
import TicketCard from '@/features/ticket/TicketCard.vue'
import { firstOrder, ticketedOrders } from '@/features/trip/bookingSummary'
import { directionOf } from '@/features/trip/directions'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import JourneyTickets from './JourneyTickets.vue'

const ExtrasDialog = defineAsyncComponent(() => import('@/features/product/ExtrasDialog.vue'))
const SeatDialog = defineAsyncComponent(() => import('@/features/change/SeatDialog.vue'))

const { booking } = defineProps<{ booking: Booking }>()

const { t } = useI18n()
const router = useRouter()
const refunding = ref<string[]>()
const refundable = computed(() => ticketsAllowing(booking, 'refund'))
const changeable = computed(() => ticketsAllowing(booking, 'change'))
const countOf = (tickets: Ticket[], ids: string[]): number => tickets.filter(({ ticket_id }) => ids.includes(ticket_id)).length
// A ticket that was reissued with other extras goes on as the new one.
const ended = computed(() => {
  const reissued = ticketedOrders(booking).flatMap(({ replaces }) => (replaces?.extras_only ? replaces.ticket_ids : []))
  return [...new Set([firstOrder(booking), ...ticketedOrders(booking)])].flatMap(({ tickets }) => tickets.filter((ticket) => !isLive(ticket) && !reissued.includes(ticket.ticket_id)))
})
const editing = shallowRef<{ kind: 'seat' | 'extras'; ticket: Ticket }>()
const changePage = (query: Record<string, string>): RouteLocationRaw => ({ name: 'change', params: { id: booking.booking_id }, query })

function act(kind: ActionKind, ticket: Ticket): void {
  if (kind === 'refund') refunding.value = [ticket.ticket_id]
  else if (kind === 'change') void router.push(changePage({ ticket: ticket.ticket_id }))
  else editing.value = { kind, ticket }
}

function headingOf({ from, to }: BookingJourney, index: number): string {
  const direction = directionOf(booking.journeys, index)
  if (direction) return t(`trip.${direction}`)
  return booking.journeys.length > 1 ? t('order.title', { from: placeName(from), to: placeName(to) }) : t('order.journey')
}
</script>

<template>
  <div class="space-y-4 empty:hidden">
    <section v-for="(journey, index) in booking.journeys" :key="journey.journey_id" class="space-y-4">
      <div class="mb-2 flex flex-wrap items-center justify-between gap-x-4">
        <h2 class="text-lg font-semibold">{{ headingOf(journey, index) }}</h2>
        <RouterLink v-if="countOf(changeable, ticketIdsOf(journey)) > 1" :to="changePage({ journey: journey.journey_id })" class="inline-flex min-h-11 items-center text-rail underline underline-offset-4">
          {{ $t('change.journey') }}
        </RouterLink>
      </div>
      <p v-if="progressText(journey)" class="font-medium text-rail-deep" data-progress>{{ progressText(journey) }}</p>
      <JourneyTickets :booking="booking" :journey="journey" :refundable="refundable" @act="act" @refund="refunding = $event" />
    </section>
    <div v-if="refundable.length > 1" class="text-end">
      <UiButton variant="danger" @click="refunding = refundable.map(({ ticket_id }) => ticket_id)">{{ $t('ticket.refundAll') }}</UiButton>
    </div>
    <details v-if="ended.length" :open="!booking.journeys.length">
      <summary class="cursor-pointer py-2.5 font-medium text-rail">{{ $t('ticket.ended', { count: ended.length }) }}</summary>
      <TicketCard v-for="ticket in ended" :key="ticket.ticket_id" :ticket="ticket" class="mt-3" />
    </details>
    <RefundDialog
      v-if="refunding"
      :booking-id="booking.booking_id"
      :tickets="refundable"
      :preselected="refunding"
      :no-credit="booking.money.no_credit"
      :reseller="booking.money.reseller?.name"
      @close="refunding = undefined"
    />
    <component :is="editing.kind === 'seat' ? SeatDialog : ExtrasDialog" v-if="editing" :booking="booking" :ticket="editing.ticket" @close="editing = undefined" />
  </div>
</template>
