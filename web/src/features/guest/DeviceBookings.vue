<script setup lang="ts">
import { computed, ref } from 'vue'
import { serverNow } from '@/api/clock'
import { ApiError } from '@/api/problem'
import type { Booking } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { readSavedTrips } from '@/features/offline/savedTrips'
import { firstOrder } from '@/features/trip/bookingSummary'
import TripCard from '@/features/trip/TripCard.vue'
import { useOrderStore } from '@/stores/orders'
import UiButton from '@/ui/UiButton.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useGuestStore } from './guestStore'
import { openGuestOrders } from './openGuestOrders'

const guest = useGuestStore()
const orders = useOrderStore()
const forgotten = ref(false)

async function loadBookings(token: string): Promise<void> {
  try {
    const ids = new Set((await openGuestOrders(token)).map(({ booking_id }) => booking_id))
    await Promise.all([...ids].map((id) => orders.loadBooking(id)))
  } catch (error) {
    if (error instanceof ApiError && error.problem.code.startsWith('guest_link_')) guest.removeToken(token)
    else throw error
  }
}

const { data: loaded, problem, load } = useLoad(async () => {
  // What was saved for offline use stays on show if there is no network.
  for (const { booking } of (await readSavedTrips('guest'))?.trips ?? []) orders.restore(booking)
  await Promise.all(guest.tokens.map(loadBookings))
  return true
})
void load()

const bookedAt = (booking: Booking): number => Date.parse(firstOrder(booking).created_at)
const shown = computed(() =>
  guest.orderIds
    .filter((id) => orders.byId.get(id)?.booking_id === id)
    .flatMap((id) => orders.bookingOf(id) ?? [])
    .sort((one, other) => bookedAt(other) - bookedAt(one)),
)

const isUpcoming = ({ journeys }: Booking): boolean => journeys.some(({ legs }) => legs.some((leg) => Date.parse(leg.expected_arrives_at ?? '') > serverNow()))

function forget(): void {
  orders.forget(guest.orderIds)
  guest.forgetAll()
  forgotten.value = true
}
</script>

<template>
  <section v-if="guest.orderIds.length" class="space-y-3">
    <h2 class="text-xl font-semibold">{{ $t('guest.onDevice') }}</h2>
    <UiProblem :problem="problem" :retry="load" />
    <UiLoading v-if="!loaded && !problem && !shown.length" :label="$t('common.loading')" :rows="1" />
    <TripCard v-for="booking in shown" :key="booking.booking_id" :booking="booking" :upcoming="isUpcoming(booking)" />
    <div class="flex flex-wrap items-center gap-x-4 gap-y-1">
      <UiButton @click="forget">{{ $t('guest.forget') }}</UiButton>
      <p class="text-sm text-muted">{{ $t('guest.forgetHint') }}</p>
    </div>
  </section>
  <UiNotice v-else-if="forgotten" tone="good">{{ $t('guest.forgotten') }}</UiNotice>
</template>
