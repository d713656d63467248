<script setup lang="ts">
import { useSettingsStore } from '@/stores/settings'

const store = useSettingsStore()
</script>

<template>
  <RouterLink v-if="store.settings?.guest_checkout" :to="{ name: 'find-booking' }" class="inline-flex min-h-11 items-center text-rail underline underline-offset-4">
    {{ $t('guest.findPrompt') }}
  </RouterLink>
</template>
