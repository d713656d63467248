<script setup lang="ts">
// Announces tickets, a change, a refund or a place on the waitlist that the booking got while the page was open.
import { nextTick, ref, useTemplateRef, watch } from 'vue'
import type { Booking } from '@/api/types'
import { isBroken } from '@/features/itinerary/bookingTickets'
import { firstOrder, ticketedOrders } from '@/features/trip/bookingSummary'
import UiNotice from '@/ui/UiNotice.vue'

const { booking } = defineProps<{ booking: Booking }>()

// The change page sets `changed`. A reload must not announce it again.
const reached = ref<'TICKETED' | 'CHANGED' | 'REFUNDED' | 'PAID' | undefined>(history.state?.changed ? 'CHANGED' : undefined)
if (reached.value) history.replaceState({ ...history.state, changed: false }, '')
const frame = useTemplateRef<HTMLElement>('frame')

// A disruption takes the good news away.
watch(
  [() => ticketedOrders(booking).length, () => booking.money.refunded.amount, () => firstOrder(booking).status, () => booking.journeys.map(({ status }) => status).join()],
  async ([count, refunded, status], [countBefore, refundedBefore]) => {
    if (count > countBefore) reached.value = countBefore ? 'CHANGED' : 'TICKETED'
    else if (refunded > refundedBefore) reached.value = 'REFUNDED'
    else reached.value = status === 'PAID' ? status : undefined
    await nextTick()
    // The button that had the focus is gone.
    if (document.activeElement === document.body) frame.value?.focus()
  },
)
</script>

<template>
  <div v-if="reached" ref="frame" tabindex="-1" class="outline-none">
    <UiNotice tone="good" class="font-semibold">{{ $t(`order.confirmed.${reached === 'TICKETED' && booking.journeys.some(isBroken) ? 'BROKEN' : reached}`) }}</UiNotice>
  </div>
</template>
