<script setup lang="ts">
import { useSessionStore } from '@/stores/session'
import DeviceBookings from './DeviceBookings.vue'
import ResendLinkForm from './ResendLinkForm.vue'

const session = useSessionStore()
</script>

<template>
  <div class="mx-auto max-w-2xl space-y-6">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('guest.find') }}</h1>
    <DeviceBookings />
    <ResendLinkForm />
    <RouterLink v-if="!session.signedIn" :to="{ name: 'sign-in', query: { next: '/orders' } }" class="inline-flex min-h-11 items-center text-rail underline underline-offset-4">
      {{ $t('guest.signInForTrips') }}
    </RouterLink>
  </div>
</template>
