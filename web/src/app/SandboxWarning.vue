<script setup lang="ts">
// One line that says what is not real: the timetable, the payments or both.
import { computed } from 'vue'
import { useSettingsStore } from '@/stores/settings'

const store = useSettingsStore()
const message = computed(() => {
  const hasSandbox = store.settings?.payment_methods.includes('sandbox')
  const isTest = hasSandbox || store.settings?.test_mode
  if (store.settings?.sample_data) return isTest ? 'app.sampleAndSandbox' : 'app.sample'
  if (hasSandbox) return 'app.sandbox'
  return isTest ? 'app.testMode' : undefined
})
</script>

<template>
  <p v-if="message" class="bg-warn-soft px-2 py-1 text-center text-xs font-medium text-warn sm:text-sm">{{ $t(message) }}</p>
</template>
