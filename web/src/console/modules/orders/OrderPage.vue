<script setup lang="ts">
// The whole booking of an order.
import { ref, shallowRef, useTemplateRef } from 'vue'
import LateJourneys from '@/features/compensation/LateJourneys.vue'
import { allTickets } from '@/features/itinerary/bookingTickets'
import { useAccessStore } from '@/stores/access'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import StatusTag from '../../ui/StatusTag.vue'
import AfterSaleDialogs from '../counter/AfterSaleDialogs.vue'
import { counterApi } from '../counter/api'
import BookingCard from '../counter/BookingCard.vue'
import BookingHistory from '../counter/BookingHistory.vue'
import BookingJourneys from '../counter/BookingJourneys.vue'
import BookingNotices from '../counter/BookingNotices.vue'
import { bookingStatus, type AfterSaleStep } from '../counter/bookingState'
import OrderCash from '../counter/OrderCash.vue'
import InvoiceButton from '../invoices/InvoiceButton.vue'
import { ordersApi } from './api'
import OrderActions from './OrderActions.vue'
import OrderNotes from './OrderNotes.vue'
import OrderPayments from './OrderPayments.vue'
import OrderStatusTag from './OrderStatusTag.vue'
import OrderSummary from './OrderSummary.vue'
import OrderTickets from './OrderTickets.vue'
import OrderTimeline from './OrderTimeline.vue'

const { id } = defineProps<{ id: string }>()

const access = useAccessStore()
// Counts the changes made on this page.
const version = ref(0)
const cash = useTemplateRef('cash')
const step = shallowRef<AfterSaleStep>()
const booking = useResource((signal) => counterApi.booking(id, signal), { watch: version })
const timeline = access.may('getOrderTimeline') ? useResource((signal) => ordersApi.timeline(id, signal), { watch: version }) : undefined
</script>

<template>
  <ConsolePage
    :heading="booking.data && $t('c.orders.heading', { reference: booking.data.reference })"
    :back="access.may('listAnyOrders') ? { to: '/orders', text: $t('c.orders.title') } : undefined"
  >
    <template v-if="booking.data" #tags>
      <OrderStatusTag :status="bookingStatus(booking.data)" />
      <StatusTag v-if="booking.data.former_reference" tone="neutral">{{ $t('c.orders.imported', { reference: booking.data.former_reference }) }}</StatusTag>
      <StatusTag v-if="allTickets(booking.data).some(({ test }) => test) || booking.data.orders[0]?.card?.test" tone="warn">{{ $t('c.orders.test') }}</StatusTag>
    </template>
    <template v-if="booking.data" #actions>
      <InvoiceButton :booking="booking.data" />
      <OrderActions :booking="booking.data" @open="step = $event" @changed="version++" />
    </template>
    <AsyncContent v-slot="{ data }" :of="booking">
      <div class="grid items-start gap-4 xl:grid-cols-[minmax(0,1fr)_26rem]">
        <div class="min-w-0 space-y-4">
          <BookingNotices :booking="data" />
          <BookingCard :booking="data" />
          <BookingJourneys :booking="data" @open="step = $event" />
          <LateJourneys v-if="access.may('getAnyCompensation')" :booking="data" as-staff :read-only="!access.may('claimAnyCompensation')" @claimed="version++" />
          <OrderTickets v-if="allTickets(data).length" :booking="data" @changed="version++" />
          <OrderPayments v-if="timeline?.data" :booking="data" :entries="timeline.data.entries" :reseller="cash?.reseller?.name" />
          <OrderCash ref="cash" :booking="data" @paid-out="version++" @corrected="version++" />
          <OrderNotes v-if="access.may('listOrderNotes')" :order-id="data.booking_id" />
        </div>
        <div class="min-w-0 space-y-4">
          <OrderSummary :booking="data" :timeline="timeline?.data" @changed="version++" />
          <BookingHistory :booking="data" :entries="timeline?.data?.entries" />
          <OrderTimeline v-if="timeline" :booking="data" :timeline="timeline" :reseller="cash?.reseller?.name" :references="data.orders.map(({ reference }) => reference)" />
        </div>
      </div>
      <AfterSaleDialogs v-model="step" :booking="data" :is-stale="booking.pending" @changed="version++" />
    </AsyncContent>
  </ConsolePage>
</template>
