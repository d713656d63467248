<script setup lang="ts">
// One booking in a list.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking, JourneyLeg } from '@/api/types'
import CardSummary from '@/features/card/CardSummary.vue'
import { isLive, ticketIdsOf, ticketsOf } from '@/features/itinerary/bookingTickets'
import JourneyItinerary from '@/features/itinerary/JourneyItinerary.vue'
import { unpaidRefund } from '@/features/itinerary/unpaidRefund'
import { awaitsConfirmation, isUnpaid } from '@/features/order/orderLegs'
import StatusBadge from '@/features/order/StatusBadge.vue'
import { productText as pt } from '@/features/product/productText'
import { usePlaceText } from '@/features/ticket/placeText'
import { clockTime, money } from '@/i18n/format'
import { firstOrder, knownJourneys, summaryOf } from './bookingSummary'
import { directionOf } from './directions'
import TripTimes from './TripTimes.vue'

const { booking } = defineProps<{ booking: Booking; upcoming: boolean }>()

const { t } = useI18n()
const placeText = usePlaceText()
const summary = computed(() => summaryOf(booking))
const journeys = computed(() => knownJourneys(booking))
const unpaid = computed(() => booking.orders.find(isUnpaid))
const isBroken = computed(() => booking.journeys.some(({ status }) => status === 'broken' || status === 'cancelled'))
const wishes = computed(() => (journeys.value.length ? [] : (firstOrder(booking).waits_for?.wishes ?? [])))
const names = computed(() => [...new Set(ticketsOf(booking, journeys.value.flatMap(ticketIdsOf)).map(({ passenger }) => passenger.name))].join(' · '))
const card = computed(() => firstOrder(booking).card)
const dueText = computed(() => {
  const { replaces, due, total, hold_expires_at } = unpaid.value ?? {}
  if (!total || !hold_expires_at) return ''
  const values = { amount: money(due ?? total), time: clockTime(hold_expires_at) }
  if (awaitsConfirmation(unpaid.value!)) return t('trip.confirmBy', values)
  return replaces?.extras_only ? pt('extras.payBy', values) : t(replaces ? 'trip.payChangeBy' : 'trip.payBy', values)
})
const seatsOn = (leg: JourneyLeg): string => ticketsOf(booking, leg.ticket_ids).filter(isLive).map(placeText).join(' · ')
const owed = computed(() => unpaidRefund(booking))
const paidBack = computed(() => ({ ...owed.value, amount: booking.money.refunded.amount - owed.value.amount }))
</script>

<template>
  <RouterLink
    :to="{ name: 'order', params: { id: booking.booking_id } }"
    class="card block overflow-hidden transition-colors hover:border-rail"
    :class="{ 'border-stripe': unpaid || summary.status === 'PAID' }"
  >
    <p v-if="dueText" class="flex justify-between gap-3 bg-stripe px-4 py-2 font-semibold text-on-stripe sm:px-5">
      {{ dueText }}
      <span aria-hidden="true">›</span>
    </p>
    <p v-else-if="summary.status === 'PAID'" class="bg-warn-soft px-4 py-2 font-semibold text-warn sm:px-5">{{ $t('trip.waiting') }}</p>
    <p v-else-if="upcoming && isBroken" class="flex justify-between gap-3 bg-danger-soft px-4 py-2 font-semibold text-danger sm:px-5">
      {{ $t('trip.broken') }}
      <span aria-hidden="true">›</span>
    </p>
    <div class="divide-y divide-line px-4 *:py-4 sm:px-5">
      <CardSummary v-if="card" :card="card" :is-paid="summary.status === 'TICKETED'" />
      <JourneyItinerary
        v-for="(journey, index) in journeys"
        :key="journey.journey_id"
        v-slot="{ leg }"
        :journey="journey"
        :label="directionOf(journeys, index) && $t(`trip.${directionOf(journeys, index)}`)"
        :upcoming="upcoming"
      >
        <span v-if="upcoming" class="text-muted">{{ seatsOn(leg) }}</span>
      </JourneyItinerary>
      <div v-if="wishes[0]">
        <TripTimes :ride="wishes[0]" />
        <p v-if="wishes.length > 1" class="mt-1 text-sm text-muted">{{ $t('trip.otherChoices', { count: wishes.length - 1 }, wishes.length - 1) }}</p>
      </div>
    </div>
    <div class="flex items-end justify-between gap-3 border-t border-dashed border-line-strong px-4 py-3 sm:px-5">
      <div class="min-w-0 text-sm text-muted">
        <p class="wrap-anywhere">{{ names }}</p>
        <p v-if="summary.remainder">{{ $t('trip.ticketsLeft', summary.remainder) }}</p>
        <p v-if="paidBack.amount > 0">{{ $t('order.refunded', { amount: money(paidBack) }) }}</p>
        <p v-if="owed.amount">{{ $t('order.unpaidRefund.short', { amount: money(owed) }) }}</p>
        <p>{{ $t('trip.reference') }} <span class="font-mono font-semibold tracking-wider text-ink">{{ booking.reference }}</span></p>
      </div>
      <div class="shrink-0 text-end">
        <StatusBadge :status="summary.status" :is-card="!!card" />
        <p class="mt-1 font-semibold">{{ money(summary.price) }}</p>
      </div>
    </div>
  </RouterLink>
</template>
