<script setup lang="ts">
import { shallowRef } from 'vue'
import type { Payment } from '@/api/types'
import GuestOrderNote from '@/features/guest/GuestOrderNote.vue'
import OfflineNotice from '@/features/offline/OfflineNotice.vue'
import PaymentProgress from '@/features/payment/PaymentProgress.vue'
import OrderTerms from '@/features/terms/OrderTerms.vue'
import WaitingCard from '@/features/waitlist/WaitingCard.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import OrderConfirmation from './OrderConfirmation.vue'
import OrderFacts from './OrderFacts.vue'
import OrderFiles from './OrderFiles.vue'
import OrderHeader from './OrderHeader.vue'
import { isUnpaid } from './orderLegs'
import OrderPayment from './OrderPayment.vue'
import OrderTickets from './OrderTickets.vue'
import { useOrder } from './useOrder'

// The page of one order. `id` must not change: give it a key.
const { id } = defineProps<{ id: string }>()

const { order, isGuest, problem, offlineSince, reload } = useOrder(id)
const payment = shallowRef<Payment>()
</script>

<template>
  <div class="mx-auto max-w-3xl space-y-4">
    <RouterLink :to="{ name: isGuest ? 'find-booking' : 'orders' }" class="-ms-1 -mt-3 mb-0 inline-flex min-h-11 items-center gap-1 px-1 text-rail underline-offset-4 hover:underline">
      <span aria-hidden="true">‹</span> {{ $t(isGuest ? 'order.find' : 'order.list') }}
    </RouterLink>
    <OrderHeader :order="order" />
    <OfflineNotice v-if="offlineSince" :saved-at="offlineSince" />
    <UiProblem :problem="problem" :retry="reload" />
    <UiLoading v-if="!order && !problem" :label="$t('common.loading')" />
    <template v-if="order">
      <OrderConfirmation :order="order" />
      <GuestOrderNote :order="order" />
      <PaymentProgress :order-id="id" :begun="payment" :order-status="order.status" @settled="reload" />
      <template v-if="isUnpaid(order)">
        <OrderPayment :order="order" @stale="reload" @begun="payment = $event" />
        <OrderTerms :order="order" />
      </template>
      <WaitingCard v-if="order.waits_for && (order.status === 'INIT' || order.status === 'PAID')" :order="order" @stale="reload" />
      <UiNotice v-if="order.status === 'EXPIRED'" tone="warn">
        {{ order.waits_for ? $t('waitlist.expired') : $t('order.expiredText') }}
      </UiNotice>
      <OrderTickets v-if="order.tickets.length" :order="order" />
      <OrderFiles v-if="order.tickets.some(({ status }) => status === 'TICKETED')" :order-id="id" />
      <OrderFacts :order="order" />
    </template>
  </div>
</template>
