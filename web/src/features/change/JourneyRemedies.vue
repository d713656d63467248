<script setup lang="ts">
// A disrupted journey: what happened, and the new routes and refunds that its passengers can have free of charge.
import { computed, ref, shallowRef } from 'vue'
import type { Booking, BookingJourney } from '@/api/types'
import { ticketIdsOf, ticketsOf } from '@/features/itinerary/bookingTickets'
import DisruptionCauses from '@/features/itinerary/DisruptionCauses.vue'
import RefundDialog from '@/features/ticket/RefundDialog.vue'
import { clockTime, dayOf, dayText, listText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import AlternativeRoutes from './AlternativeRoutes.vue'
import { laterJourneys } from './changeScope'

const { booking, journey } = defineProps<{ booking: Booking; journey: BookingJourney }>()

const canTravel = computed(() => journey.status === 'disrupted')
const namesOn = ({ passengers }: BookingJourney): string => listText(passengers.map(({ name }) => name))
const isIfUnused = computed(() => journey.remedies?.if_unused)
const isForRest = computed(() => (journey.remedies?.first_open_leg ?? 1) > 1)
// Where a passenger who is under way is left, or will be.
const setDownAt = computed(() => {
  const open = journey.legs[(journey.remedies?.first_open_leg ?? 1) - 1]
  return !canTravel.value && journey.progress !== 'not_begun' && open !== journey.legs[0] ? placeName(open?.from) : undefined
})
const hasOutward = (ids: string[]): boolean => booking.journeys.slice(0, booking.journeys.indexOf(journey)).some((other) => ticketIdsOf(other).some((id) => ids.includes(id)))
const names = computed(() => namesOn(journey))
const isPartOfParty = computed(() => booking.journeys.some((other) => namesOn(other) !== names.value))
// Those who can still travel need their tickets first.
const wantsOptions = ref(false)
const refunding = shallowRef<string[]>()
const refunds = computed(() => {
  const { refund, refund_with_return: withReturn } = journey.remedies ?? {}
  return [
    refund && { ...refund, label: isForRest.value ? 'remedy.refundRest' : 'remedy.refund' },
    withReturn && { ...withReturn, label: hasOutward(withReturn.ticket_ids) ? 'remedy.refundTrip' : refund ? 'remedy.refundWithReturn' : 'remedy.refundReturn' },
  ].flatMap((offer) => offer ?? [])
})
</script>

<template>
  <section class="card overflow-hidden">
    <div role="status" class="space-y-1 p-4 sm:px-5" :class="canTravel ? 'bg-warn-soft' : 'bg-danger-soft'">
      <h2 class="text-lg font-semibold" :class="canTravel ? 'text-warn' : 'text-danger'">
        {{ $t(canTravel ? 'remedy.disrupted' : 'remedy.broken', { to: placeName(journey.to) }) }}
      </h2>
      <p v-if="isPartOfParty" class="font-medium wrap-anywhere">{{ names }}</p>
      <DisruptionCauses :booking="booking" :journey="journey" />
      <p v-if="setDownAt" class="font-medium">{{ $t('remedy.goOnFrom', { stop: setDownAt }) }}</p>
      <p v-if="canTravel">{{ $t(isIfUnused ? 'remedy.ifUnused' : isForRest ? 'remedy.restStillValid' : 'remedy.stillValid') }}</p>
      <UiButton v-if="canTravel" class="mt-2" :aria-expanded="wantsOptions" @click="wantsOptions = !wantsOptions">{{ $t('remedy.options') }}</UiButton>
    </div>
    <div v-if="!canTravel || wantsOptions" class="space-y-3 p-4 sm:px-5">
      <div>
        <h3 class="font-semibold">{{ $t('remedy.routes') }}</h3>
        <p class="text-sm wrap-anywhere text-muted">{{ $t('remedy.party', { names }) }}</p>
        <p v-if="journey.legs.some(({ state }) => state === 'lost')" class="text-sm text-muted">{{ $t('remedy.payAgain') }}</p>
      </div>
      <AlternativeRoutes v-slot="{ refusal }" :booking-id="booking.booking_id" :journey="journey">
        <RouterLink
          v-for="later in refusal === 'return_before_outward' ? laterJourneys(booking, journey) : []"
          :key="later.journey_id"
          :to="{ name: 'change', params: { id: booking.booking_id }, query: { journey: later.journey_id } }"
          class="flex min-h-11 items-center font-medium text-rail underline underline-offset-4"
        >
          {{ $t('change.otherFirst', { to: placeName(later.to) }) }}
        </RouterLink>
      </AlternativeRoutes>
      <RouterLink
        :to="{ name: 'change', params: { id: booking.booking_id }, query: { journey: journey.journey_id } }"
        class="inline-flex min-h-11 items-center text-rail underline underline-offset-4"
      >
        {{ $t('remedy.search') }}
      </RouterLink>
      <h3 v-if="refunds.length" class="border-t border-line pt-3 font-semibold">{{ $t('remedy.refunds') }}</h3>
      <div v-for="{ label, amount, until, ticket_ids } in refunds" :key="label" class="flex flex-wrap items-center justify-between gap-2">
        <p>
          {{ $t('ticket.refundSum', { amount: money(amount) }) }}
          <span class="block text-sm text-muted">{{ $t('remedy.until', { time: `${dayText(dayOf(until))} ${clockTime(until)}` }) }}</span>
        </p>
        <UiButton variant="danger" class="max-sm:w-full" @click="refunding = ticket_ids">{{ $t(label) }}</UiButton>
      </div>
    </div>
    <RefundDialog v-if="refunding" :booking-id="booking.booking_id" :tickets="ticketsOf(booking, refunding).filter(({ status }) => status === 'TICKETED')" :no-credit="booking.money.no_credit" :reseller="booking.money.reseller?.name" :preselected="refunding" @close="refunding = undefined" />
  </section>
</template>
