<script setup lang="ts">
import StatusTag, { type Tone } from '../../ui/StatusTag.vue'
import type { Month } from './api'

defineProps<{ status: Month['status'] }>()

const tones: Record<Month['status'], Tone> = { running: 'neutral', over: 'warn', closed: 'good' }
</script>

<template>
  <StatusTag :tone="tones[status]">{{ $t(`c.monthEnd.statuses.${status}`) }}</StatusTag>
</template>
