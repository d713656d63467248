<script setup lang="ts">
// Tells a buyer, before they order, that a live shop has no payment provider.
import { computed } from 'vue'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import UiNotice from '@/ui/UiNotice.vue'

const store = useSettingsStore()
const session = useSessionStore()
const isShown = computed(() => !store.settings?.test_mode && store.settings?.payment_methods?.every((each) => each === 'balance'))
</script>

<template>
  <UiNotice v-if="isShown" tone="warn">{{ $t(session.signedIn ? 'order.balanceOnly' : 'order.counterOnly') }}</UiNotice>
</template>
