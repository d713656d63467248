<script setup lang="ts">
// What one order of a booking waits for: its payment, or seats. A change also shows the tickets that it holds.
import { onMounted, shallowRef, useTemplateRef } from 'vue'
import type { Order, Payment } from '@/api/types'
import ReachNotice from '@/features/account/ReachNotice.vue'
import { useGuestStore } from '@/features/guest/guestStore'
import PaymentProgress from '@/features/payment/PaymentProgress.vue'
import { productText as pt } from '@/features/product/productText'
import HeldSeatNotice from '@/features/seat/HeldSeatNotice.vue'
import OrderTerms from '@/features/terms/OrderTerms.vue'
import TicketCard from '@/features/ticket/TicketCard.vue'
import WaitingCard from '@/features/waitlist/WaitingCard.vue'
import { isUnpaid } from './orderLegs'
import OrderPayment from './OrderPayment.vue'

defineProps<{ order: Order }>()
defineEmits<{ stale: [] }>()

const guest = useGuestStore()
const payment = shallowRef<Payment>()
const changeHeading = useTemplateRef<HTMLElement>('changeHeading')

// The route may have been chosen far down the page.
onMounted(() => changeHeading.value?.focus())
</script>

<template>
  <h2 v-if="order.replaces && isUnpaid(order)" ref="changeHeading" tabindex="-1" class="text-lg font-semibold outline-none">{{ order.replaces.extras_only ? pt('extras.unpaid') : $t('change.unpaid') }}</h2>
  <PaymentProgress :order-id="order.order_id" :begun="payment" :order-status="order.status" :due="isUnpaid(order) ? (order.due ?? order.total).amount : undefined" :service-cancelled="order.status === 'CANCELLED' && order.legs.some(({ status }) => status === 'cancelled')" @settled="$emit('stale')" />
  <template v-if="isUnpaid(order)">
    <HeldSeatNotice v-for="ticket in order.tickets" :key="ticket.ticket_id" :ticket="ticket" />
    <ReachNotice v-if="!guest.canOpen(order.order_id)" />
    <OrderPayment :order="order" @stale="$emit('stale')" @begun="payment = $event" />
    <OrderTerms :order="order" />
    <TicketCard v-for="ticket in order.replaces ? order.tickets : []" :key="ticket.ticket_id" :ticket="ticket" />
  </template>
  <WaitingCard v-if="order.waits_for && (order.status === 'INIT' || order.status === 'PAID')" :order="order" @stale="$emit('stale')" />
</template>
