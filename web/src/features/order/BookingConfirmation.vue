<script setup lang="ts">
// Confirms the passenger's own purchase, change, refund or place on the waitlist while the page is open.
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking } from '@/api/types'
import { allTickets, isBroken } from '@/features/itinerary/bookingTickets'
import { productText as pt } from '@/features/product/productText'
import { firstOrder } from '@/features/trip/bookingSummary'
import { useOrderStore } from '@/stores/orders'
import UiNotice from '@/ui/UiNotice.vue'
import { isUnpaid } from './orderLegs'

type Confirmation = 'TICKETED' | 'CHANGED' | 'REFUNDED' | 'PAID' | 'EXTRAS' | 'INFANT' | 'NAMES'

const { booking } = defineProps<{ booking: Booking }>()

const { t } = useI18n()
// The change page sets `changed`. A reload must not announce it again.
const reached = ref<Confirmation | undefined>(history.state?.changed ? 'CHANGED' : undefined)
if (reached.value) history.replaceState({ ...history.state, changed: false }, '')
const frame = useTemplateRef<HTMLElement>('frame')

async function announce(news: Confirmation | undefined): Promise<void> {
  reached.value = news
  await nextTick()
  // The button that had the focus is gone.
  if (document.activeElement === document.body) frame.value?.focus()
}

// An order that waited for payment or seats has its tickets. An operator's move never waits.
function confirmationSince(before: Booking): Confirmation | undefined {
  const waiting = before.orders.filter((order) => isUnpaid(order) || order.status === 'PAID').map(({ order_id }) => order_id)
  const issued = booking.orders.find(({ order_id, status }) => status === 'TICKETED' && waiting.includes(order_id))
  if (issued?.replaces?.extras_only) return 'EXTRAS'
  if (issued) return issued.replaces ? 'CHANGED' : 'TICKETED'
  return firstOrder(booking).status === 'PAID' ? 'PAID' : undefined
}

const stateOf = (of: Booking): string => [...of.orders, ...of.journeys, ...allTickets(of)].map(({ status }) => status).join()

// Whatever happens next takes the good news away.
watch(
  () => booking,
  (now, before) => stateOf(now) !== stateOf(before) && announce(confirmationSince(before)),
)

// The booking does not say who refunded or changed it, so only what was done on this page is confirmed.
useOrderStore().$onAction(({ name, after }) => {
  if (name === 'changeExtras') after(({ status }) => status === 'TICKETED' && announce('EXTRAS'))
  if (name === 'addInfant') after(() => announce('INFANT'))
  if (name === 'changeNames') after(() => announce('NAMES'))
  if (name === 'refund' || name === 'refundCard') after(() => announce('REFUNDED'))
  if (name === 'change') after(({ status }) => status === 'TICKETED' && announce('CHANGED'))
})

const text = computed(() => {
  if (reached.value === 'EXTRAS') return booking.boarding_pass ? t('boardingPass.extrasChanged') : pt('extras.confirmed')
  if (reached.value === 'TICKETED' && firstOrder(booking).card) return pt('card.confirmed')
  return t(`order.confirmed.${reached.value === 'TICKETED' && booking.journeys.some(isBroken) ? 'BROKEN' : reached.value}`)
})
</script>

<template>
  <div v-if="reached" ref="frame" tabindex="-1" class="outline-none">
    <UiNotice tone="good" class="font-semibold">{{ text }}</UiNotice>
  </div>
</template>
