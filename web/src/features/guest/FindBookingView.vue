<script setup lang="ts">
import { useRoute, useRouter } from 'vue-router'
import { useLoad } from '@/composables/useLoad'
import { useSessionStore } from '@/stores/session'
import UiLoading from '@/ui/UiLoading.vue'
import DeviceBookings from './DeviceBookings.vue'
import { findOwnBooking } from './findOwnBooking'
import ResendLinkForm from './ResendLinkForm.vue'

const session = useSessionStore()
const route = useRoute()
const router = useRouter()

// The link of a text message has the reference, whoever booked.
const reference = String(route.query['reference'] ?? '')
const { data: isMissing, problem, load } = useLoad(async () => {
  const id = await findOwnBooking(reference)
  if (id) await router.replace({ name: 'order', params: { id } })
  return !id
})
if (reference) void load()
</script>

<template>
  <div class="mx-auto max-w-2xl space-y-6">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('guest.find') }}</h1>
    <UiLoading v-if="reference && !isMissing && !problem" :label="$t('common.loading')" />
    <template v-else>
      <DeviceBookings />
      <ResendLinkForm />
      <RouterLink v-if="!session.signedIn" :to="{ name: 'sign-in', query: { next: reference ? route.fullPath : '/orders' } }" class="inline-flex min-h-11 items-center text-rail underline underline-offset-4">
        {{ $t('guest.signInForTrips') }}
      </RouterLink>
    </template>
  </div>
</template>
