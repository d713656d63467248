<script setup lang="ts">
import { computed } from 'vue'
import { languageOptions, offeredLanguages } from '../wording/offeredLanguages'
import { passengerLanguage } from './passengerLanguage'

defineProps<{ compact?: boolean }>()
const options = computed(() => languageOptions(offeredLanguages()))
</script>

<template>
  <label v-if="options.length > 1" class="flex items-center gap-2">
    <span :class="compact ? 'sr-only' : 'text-sm font-medium'">{{ $t('c.counter.ticketLanguage') }}</span>
    <select v-model="passengerLanguage" class="control w-auto!">
      <option v-for="{ value, text } in options" :key="value" :value="value">{{ text }}</option>
    </select>
  </label>
</template>
