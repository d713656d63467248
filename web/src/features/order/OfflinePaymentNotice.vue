<script setup lang="ts">
// Tells a buyer, before they order, that a live shop has no payment provider.
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import UiNotice from '@/ui/UiNotice.vue'

const store = useSettingsStore()
const session = useSessionStore()
</script>

<template>
  <UiNotice v-if="store.lacksOnlinePayment" tone="warn">{{ $t(session.signedIn ? 'order.balanceOnly' : 'order.counterOnly') }}</UiNotice>
</template>
