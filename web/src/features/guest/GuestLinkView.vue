<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { asProblem, networkProblem } from '@/api/problem'
import { useLoad } from '@/composables/useLoad'
import { readSavedTrips } from '@/features/offline/savedTrips'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useGuestStore } from './guestStore'
import { openGuestOrders } from './openGuestOrders'
import ResendLinkForm from './ResendLinkForm.vue'

// The page that an emailed link opens. The token is in the fragment, which browsers do not send.
const route = useRoute()
const router = useRouter()
const guest = useGuestStore()

// Without a network, the link leads to what this device has saved.
async function openSaved(token: string, error: unknown): Promise<void> {
  if (asProblem(error).code !== networkProblem.code || !guest.orderIds.length) throw error
  const trips = (await readSavedTrips('guest'))?.trips ?? []
  const id = guest.orderIds.find((each) => guest.tokenOf(each) === token) ?? (trips.length === 1 ? trips[0]?.booking.booking_id : undefined)
  await router.replace(id ? { name: 'order', params: { id } } : { name: 'orders' })
}

const { data: isEmpty, problem, load } = useLoad(async () => {
  const link = new URLSearchParams(route.hash.slice(1))
  const token = link.get('token')
  const orders = token ? await openGuestOrders(token).catch((error: unknown) => openSaved(token, error)) : []
  if (!orders) return false
  const order = orders.find(({ order_id }) => order_id === link.get('order')) ?? orders[0]
  if (order) await router.replace({ name: 'order', params: { id: order.booking_id } })
  return !order
})
watch(() => route.hash, () => route.name === 'guest-link' && void load(), { immediate: true })

const failure = computed(() => {
  if (problem.value?.code === 'guest_link_expired') return 'expired'
  return isEmpty.value || problem.value?.code === 'guest_link_invalid' || problem.value?.field === 'token' ? 'invalid' : undefined
})
</script>

<template>
  <div class="mx-auto max-w-lg space-y-5">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t(failure ? `guest.${failure}Heading` : 'guest.opening') }}</h1>
    <p v-if="failure" role="alert" class="text-muted">{{ $t(`guest.${failure}Text`) }}</p>
    <UiProblem v-else-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else :label="$t('common.loading')" />
    <ResendLinkForm v-if="failure" />
  </div>
</template>
