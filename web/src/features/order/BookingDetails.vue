<script setup lang="ts">
// The page of the booking that the order `id` belongs to. `id` must not change: give it a key.
import { computed } from 'vue'
import JourneyRemedies from '@/features/change/JourneyRemedies.vue'
import GuestEmailNote from '@/features/guest/GuestEmailNote.vue'
import { ticketIdsOf } from '@/features/itinerary/bookingTickets'
import OfflineNotice from '@/features/offline/OfflineNotice.vue'
import { ticketedOrders } from '@/features/trip/bookingSummary'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import BookingConfirmation from './BookingConfirmation.vue'
import BookingFiles from './BookingFiles.vue'
import BookingHeader from './BookingHeader.vue'
import BookingPayments from './BookingPayments.vue'
import BookingTickets from './BookingTickets.vue'
import OrderCheckout from './OrderCheckout.vue'
import { isUnpaid } from './orderLegs'
import { useBooking } from './useBooking'

const { id } = defineProps<{ id: string }>()

const { booking, isGuest, problem, offlineSince, reload } = useBooking(id)

// Whoever has chosen a new route only has to pay for it.
const disrupted = computed(() => {
  const changing = booking.value?.orders.filter(isUnpaid).flatMap(({ replaces }) => replaces?.ticket_ids ?? []) ?? []
  return booking.value?.journeys.filter((journey) => journey.remedies && !ticketIdsOf(journey).some((ticket) => changing.includes(ticket)))
})
const expiryText = computed(() => {
  const last = booking.value?.orders.at(-1)
  if (last?.status !== 'EXPIRED') return undefined
  if (last.replaces) return 'change.expired'
  return last.waits_for ? 'waitlist.expired' : 'order.expiredText'
})
</script>

<template>
  <div class="mx-auto max-w-3xl space-y-4">
    <RouterLink :to="{ name: isGuest ? 'find-booking' : 'orders' }" class="-ms-1 -mt-3 mb-0 inline-flex min-h-11 items-center gap-1 px-1 text-rail underline-offset-4 hover:underline">
      <span aria-hidden="true">‹</span> {{ $t(isGuest ? 'order.find' : 'order.list') }}
    </RouterLink>
    <BookingHeader :booking="booking" />
    <OfflineNotice v-if="offlineSince" :saved-at="offlineSince" />
    <UiProblem :problem="problem" :retry="reload" />
    <UiLoading v-if="!booking && !problem" :label="$t('common.loading')" />
    <template v-if="booking">
      <BookingConfirmation :booking="booking" />
      <UiNotice v-if="expiryText" tone="warn">{{ $t(expiryText) }}</UiNotice>
      <JourneyRemedies v-for="journey in disrupted" :key="journey.journey_id" :booking="booking" :journey="journey" />
      <GuestEmailNote v-if="isGuest" :booking="booking" />
      <OrderCheckout v-for="order in booking.orders" :key="order.order_id" :order="order" @stale="reload" />
      <BookingFiles v-if="ticketedOrders(booking).length" :booking="booking" />
      <BookingTickets :booking="booking" />
      <BookingPayments :booking="booking" />
    </template>
  </div>
</template>
