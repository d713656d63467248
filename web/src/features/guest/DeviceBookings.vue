<script setup lang="ts">
import { computed, ref } from 'vue'
import { serverNow } from '@/api/clock'
import { ApiError } from '@/api/problem'
import type { Order } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { readSavedTrips } from '@/features/offline/savedTrips'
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

// A change made on another device is a new order, which only the server knows of.
async function findReplacements(token: string): Promise<void> {
  await openGuestOrders(token).catch((error: unknown) => {
    if (error instanceof ApiError && error.problem.code.startsWith('guest_link_')) guest.removeToken(token)
  })
}

const { data: loaded, problem, load } = useLoad(async () => {
  // What was saved for offline use stays on show if there is no network.
  for (const { order } of (await readSavedTrips('guest'))?.trips ?? []) if (!orders.byId.has(order.order_id)) orders.byId.set(order.order_id, order)
  await Promise.all(guest.tokens.map(findReplacements))
  await Promise.all(guest.orderIds.map((id) => orders.load(id)))
  return true
})
void load()

const shown = computed(() =>
  guest.orderIds.flatMap((id): Order | [] => orders.byId.get(id) ?? []).sort((one, other) => Date.parse(other.created_at) - Date.parse(one.created_at)),
)

const isUpcoming = ({ tickets }: Order): boolean => tickets.some(({ status, arrives_at }) => status === 'TICKETED' && Date.parse(arrives_at ?? '') > serverNow())

function forget(): void {
  for (const id of guest.orderIds) orders.byId.delete(id)
  guest.forgetAll()
  forgotten.value = true
}
</script>

<template>
  <section v-if="guest.orderIds.length" class="space-y-3">
    <h2 class="text-xl font-semibold">{{ $t('guest.onDevice') }}</h2>
    <UiProblem :problem="problem" :retry="load" />
    <UiLoading v-if="!loaded && !problem && !shown.length" :label="$t('common.loading')" :rows="1" />
    <TripCard v-for="order in shown" :key="order.order_id" :order="order" :upcoming="isUpcoming(order)" />
    <div class="flex flex-wrap items-center gap-x-4 gap-y-1">
      <UiButton @click="forget">{{ $t('guest.forget') }}</UiButton>
      <p class="text-sm text-muted">{{ $t('guest.forgetHint') }}</p>
    </div>
  </section>
  <UiNotice v-else-if="forgotten" tone="good">{{ $t('guest.forgotten') }}</UiNotice>
</template>
