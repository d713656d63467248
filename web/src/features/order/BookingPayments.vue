<script setup lang="ts">
import { computed } from 'vue'
import type { Booking, Order } from '@/api/types'
import MoneyHistory from '@/features/itinerary/MoneyHistory.vue'
import { productText as pt } from '@/features/product/productText'
import PromoDiscount from '@/features/promo/PromoDiscount.vue'
import { firstOrder, ticketedOrders } from '@/features/trip/bookingSummary'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { isUnpaid } from './orderLegs'
import RefundShares from './RefundShares.vue'

const { booking } = defineProps<{ booking: Booking }>()

const first = computed(() => firstOrder(booking))
// What a voucher has paid of an unpaid order is not its total.
const hasHistory = computed(() => booking.money.history.length > 0 && !isUnpaid(first.value))
const voucherAmounts = computed(() => {
  const sum = (orders: Order[], part: 'paid_by_voucher' | 'refunded_as_credit'): number => orders.reduce((total, order) => total + (order[part]?.amount ?? 0), 0)
  const amounts = { paid: sum(ticketedOrders(booking), 'paid_by_voucher'), refunded: sum(booking.orders, 'refunded_as_credit') }
  return Object.entries(amounts).filter(([, amount]) => amount)
})
</script>

<template>
  <section class="card space-y-2 p-5" :aria-label="$t('order.summary')">
    <h2 class="text-lg font-semibold">{{ $t('order.summary') }}</h2>
    <div v-if="first.promo_code && first.discount" class="space-y-1 border-b border-line pb-2">
      <p class="flex justify-between gap-3 text-sm text-muted">
        {{ $t('order.beforeDiscount') }}
        <span>{{ money({ ...first.total, amount: first.total.amount + first.discount.amount }) }}</span>
      </p>
      <PromoDiscount :code="first.promo_code" :discount="first.discount" />
    </div>
    <MoneyHistory v-if="hasHistory" :booking="booking" />
    <p v-for="[name, amount] in voucherAmounts" :key="name" class="flex justify-between gap-3 text-sm text-muted">
      {{ pt(`voucher.${name}`) }}
      <span>{{ money({ ...first.total, amount }) }}</span>
    </p>
    <RefundShares :shares="booking.money.refunded_to" :reseller="booking.money.reseller?.name" :is-collected="booking.money.due_at_counter?.amount === 0" class="border-y border-line py-2" />
    <dl class="grid grid-cols-[auto_1fr] gap-x-4 gap-y-2 [&>dd]:text-end [&>dt]:text-muted">
      <template v-if="!hasHistory">
        <dt>{{ $t('order.total') }}</dt>
        <dd class="font-semibold">{{ money(first.total) }}</dd>
      </template>
      <dt>{{ $t('order.created') }}</dt>
      <dd>{{ dayText(dayOf(first.created_at), 'long') }} {{ clockTime(first.created_at) }}</dd>
      <dt class="text-sm">{{ $t('order.number') }}</dt>
      <dd class="text-sm break-all text-muted">{{ booking.booking_id }}</dd>
    </dl>
  </section>
</template>
