<script setup lang="ts">
// The payments, refunds and fees of a booking, and what it has cost in the end.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking } from '@/api/types'
import { clockTime, dayOf, dayText, money as moneyText } from '@/i18n/format'
import { moneyLineName } from './moneyLineName'
import { unpaidRefund } from './unpaidRefund'

// The history has an agency's funds as `counter`. `fundsPaidAt` are the times of payments from a balance, where those are known.
const { booking, fundsPaidAt } = defineProps<{ booking: Booking; fundsPaidAt?: string[] }>()
const money = computed(() => booking.money)
const unpaid = computed(() => unpaidRefund(booking))
// The history counts a discount that the other tickets lost as a fee.
const hasDiscounts = computed(() => booking.orders.some(({ promo_code, tickets }) => promo_code || tickets.some(({ discounts }) => discounts?.length)))

const { t } = useI18n()

const billedTo = (orderId: string | undefined) => money.value.on_account?.find(({ order_id }) => order_id === orderId)?.name
const wasImported = (orderId: string | undefined) => Boolean(booking.former_reference) && orderId === booking.booking_id

// A fee follows the refund that it was deducted from, or the payment that included it.
function labelOf(index: number): string {
  const { what, at, method, order_id, total } = money.value.history[index]!
  if (what === 'paid' && method === 'counter' && billedTo(order_id)) return t('order.onAccount')
  if (what === 'paid' && wasImported(order_id)) return t('order.paidBefore')
  const before = money.value.history[index - 1]
  const isPart = what === 'fee' && total.amount >= 0 && before?.at === at && before.order_id === order_id && before.what !== 'fee'
  return isPart ? t(`order.${hasDiscounts.value ? 'feeOrDiscountOf' : 'feeOf'}.${before.what}`) : moneyLineName({ what, total })
}

function sourceOf(method: string, orderId: string | undefined, at: string): string {
  if (method !== 'counter') return t(`statement.methods.${method}`)
  const { reseller } = money.value
  const payer = billedTo(orderId) ?? (reseller?.order_ids.includes(orderId ?? '') ? reseller.name : undefined)
  if (payer) return payer
  return t(fundsPaidAt?.some((each) => Math.abs(Date.parse(each) - Date.parse(at)) < 1000) ? 'order.refundTo.agency' : 'statement.methods.counter')
}
</script>

<template>
  <dl class="space-y-2 [&_dd]:whitespace-nowrap [&_dd]:tabular-nums [&>div]:flex [&>div]:justify-between [&>div]:gap-4">
    <div v-for="({ what, at, method, total, order_id }, index) in money.history" :key="index" :class="{ 'text-muted': what === 'fee' }">
      <dt>
        {{ labelOf(index) }}
        <span class="block text-sm text-muted">
          {{ dayText(dayOf(at)) }} {{ clockTime(at) }}<template v-if="method && !wasImported(order_id)"> · {{ sourceOf(method, order_id, at) }}</template>
        </span>
      </dt>
      <dd>{{ what === 'returned' ? '−' : '' }}{{ moneyText({ ...total, amount: Math.abs(total.amount) }) }}</dd>
    </div>
    <div class="border-t border-line pt-2 font-semibold">
      <dt>{{ $t(money.refunded.amount ? 'order.netTotal' : 'order.total') }}</dt>
      <dd>{{ moneyText({ ...money.paid, amount: money.paid.amount - money.refunded.amount }) }}</dd>
    </div>
    <div v-if="unpaid.amount" class="font-semibold text-warn">
      <dt>{{ $t('order.unpaidRefund.label') }}</dt>
      <dd>{{ moneyText(unpaid) }}</dd>
    </div>
  </dl>
</template>
