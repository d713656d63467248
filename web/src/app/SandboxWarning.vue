<script setup lang="ts">
// One line that says what is not real: the timetable, the payments or the fares.
import { computed } from 'vue'
import { useSettingsStore } from '@/stores/settings'

const store = useSettingsStore()
const message = computed(() => {
  const { test_mode: isTest, sample_data: isSample, fares_assumed: isAssumed, has_trains: hasTrains } = store.settings ?? {}
  if (isSample) return isTest ? 'app.sampleAndSandbox' : 'app.sample'
  if (isTest) return 'app.testMode'
  return isAssumed && hasTrains ? 'app.faresNotSet' : undefined
})
</script>

<template>
  <p v-if="message" class="bg-warn-soft px-2 py-1 text-center text-xs font-medium text-warn sm:text-sm">{{ $t(message) }}</p>
</template>
