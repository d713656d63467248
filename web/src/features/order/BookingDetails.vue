<script setup lang="ts">
// The page of the booking that the order `id` belongs to. `id` must not change: give it a key.
import { computed, defineAsyncComponent } from 'vue'
import JourneyRemedies from '@/features/change/JourneyRemedies.vue'
import GuestEmailNote from '@/features/guest/GuestEmailNote.vue'
import { isBroken, ticketIdsOf } from '@/features/itinerary/bookingTickets'
import DisruptionCauses from '@/features/itinerary/DisruptionCauses.vue'
import { idsInUnpaidChange } from '@/features/itinerary/openTickets'
import OfflineNotice from '@/features/offline/OfflineNotice.vue'
import { firstOrder, ticketedOrders } from '@/features/trip/bookingSummary'
import { money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import BookingConfirmation from './BookingConfirmation.vue'
import BookingFiles from './BookingFiles.vue'
import BookingHeader from './BookingHeader.vue'
import BookingPayments from './BookingPayments.vue'
import BookingTickets from './BookingTickets.vue'
import { endedOrderText } from './endedOrderText'
import OrderCheckout from './OrderCheckout.vue'
import { isUnpaid } from './orderLegs'
import PassengerChanges from './PassengerChanges.vue'
import { dueTextKey } from './refundShare'
import { useBooking } from './useBooking'

const CardDetails = defineAsyncComponent(() => import('@/features/card/CardDetails.vue'))
const RepeatRides = defineAsyncComponent(() => import('@/features/card/RepeatRides.vue'))
const LateJourneys = defineAsyncComponent(() => import('@/features/compensation/LateJourneys.vue'))
const OrderVoucher = defineAsyncComponent(() => import('@/features/voucher/OrderVoucher.vue'))

const { id } = defineProps<{ id: string }>()

const { booking, isGuest, problem, offlineSince, reload } = useBooking(id)

// Whoever has chosen a new route only has to pay for it.
const disrupted = computed(() => {
  const changing = booking.value ? idsInUnpaidChange(booking.value) : []
  const open = booking.value?.journeys.filter((journey) => journey.remedies && !ticketIdsOf(journey).some((ticket) => changing.includes(ticket)))
  return open?.sort((a, b) => Number(isBroken(b)) - Number(isBroken(a)))
})
const brokenBeforePayment = computed(() => (booking.value && isUnpaid(firstOrder(booking.value)) ? booking.value.journeys.filter(isBroken) : []))
const credited = computed(() => booking.value?.orders.reduce((sum, order) => sum + (order.refunded_as_credit?.amount ?? 0), 0) ?? 0)
const dueAtCounter = computed(() => booking.value?.money.due_at_counter)
// For bookings of earlier releases, the server does not know what is due.
const hasCounterRefund = computed(() => !dueAtCounter.value && (booking.value?.money.refunded.amount ?? 0) > credited.value && booking.value?.money.history.some(({ method }) => method === 'counter'))
const card = computed(() => booking.value && firstOrder(booking.value).card)
// A booking's refunds go to one voucher, and those of test tickets to another. The key changes with each refund.
const credits = computed(() =>
  [false, true].flatMap((isTest) => {
    const orders = booking.value?.orders.filter(({ refunded_as_credit, tickets }) => refunded_as_credit && tickets.some(({ test }) => test) === isTest) ?? []
    return orders[0] ? { order: orders[0], key: [isTest, ...orders.map((order) => order.refunded_as_credit?.amount)].join() } : []
  }),
)
const passTickets = computed(() => (booking.value ? ticketedOrders(booking.value) : []).flatMap(({ tickets }) => tickets.filter(({ pass, status }) => pass && status === 'TICKETED')))
const endedText = computed(() => booking.value && endedOrderText(booking.value))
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
      <UiNotice v-if="endedText" tone="warn">{{ endedText }}</UiNotice>
      <UiNotice v-if="dueAtCounter?.amount" tone="warn">{{ $t(dueTextKey(booking.money), { amount: money(dueAtCounter), reference: booking.reference, name: booking.money.reseller?.name }) }}</UiNotice>
      <UiNotice v-if="booking.money.refund_delayed" tone="warn">{{ $t('order.unpaidRefund.delayed', { amount: money(booking.money.refund_delayed), reference: booking.reference }) }}</UiNotice>
      <UiNotice v-if="booking.money.refund_held" tone="warn">{{ $t('order.unpaidRefund.held', { amount: money(booking.money.refund_held) }) }}</UiNotice>
      <UiNotice v-else-if="booking.money.reversed">{{ $t('order.reversed', { amount: money(booking.money.reversed) }) }}</UiNotice>
      <UiNotice v-if="hasCounterRefund" tone="warn">{{ $t('order.counterRefund', { reference: booking.reference }) }}</UiNotice>
      <JourneyRemedies v-for="journey in disrupted" :key="journey.journey_id" :booking="booking" :journey="journey" />
      <LateJourneys v-if="!card && !offlineSince && ticketedOrders(booking).length" :booking="booking" @claimed="reload" />
      <GuestEmailNote v-if="isGuest" :booking="booking" />
      <div v-for="journey in brokenBeforePayment" :key="journey.journey_id" role="alert" class="card space-y-1 bg-danger-soft p-4 sm:px-5">
        <h2 class="text-lg font-semibold text-danger">{{ $t('remedy.broken', { to: placeName(journey.to) }) }}</h2>
        <DisruptionCauses :booking="booking" :journey="journey" />
      </div>
      <OrderCheckout v-for="order in booking.orders" :key="order.order_id" :order="order" @stale="reload" />
      <OrderVoucher v-for="{ order, key } in credits" :key="key" :order="order" />
      <template v-for="({ voucher, amount }, index) in booking.money.refunded_to" :key="`${index} ${voucher} ${amount.amount}`">
        <OrderVoucher v-if="voucher" :order="firstOrder(booking)" :refunded-to="index" />
      </template>
      <CardDetails v-if="card" :order="firstOrder(booking)" :card="card" :no-credit="booking.money.no_credit" />
      <template v-else>
        <BookingFiles v-if="ticketedOrders(booking).length" :booking="booking" />
        <PassengerChanges v-if="!offlineSince" :booking="booking" />
        <RepeatRides v-if="passTickets.length && !isGuest" :tickets="passTickets" />
        <BookingTickets :booking="booking" />
      </template>
      <BookingPayments :booking="booking" />
    </template>
  </div>
</template>
