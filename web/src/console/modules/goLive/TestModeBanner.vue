<script setup lang="ts">
// Tells staff that the shop gives tickets without money.
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'

const access = useAccessStore()
const store = useSettingsStore()
</script>

<template>
  <p v-if="store.settings?.test_mode" data-banner="test-mode" class="mb-3 rounded-lg border border-stripe bg-warn-soft px-3 py-1.5 text-sm text-warn print:hidden">
    {{ $t('c.goLive.banner') }}
    <RouterLink v-if="access.may('listConnections') && $route.path !== '/go-live'" to="/go-live" class="font-semibold underline">{{ $t('c.goLive.bannerLink') }}</RouterLink>
  </p>
</template>
