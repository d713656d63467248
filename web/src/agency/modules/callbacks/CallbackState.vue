<script setup lang="ts">
import StatusTag, { type Tone } from '@/console/ui/StatusTag.vue'
import type { Callback } from './api'

defineProps<{ state: Callback['state'] }>()

const tones: Record<Callback['state'], Tone> = { waiting: 'warn', delivered: 'good', given_up: 'danger', stopped: 'danger' }
</script>

<template>
  <StatusTag :tone="tones[state]">{{ $t(`a.callbacks.states.${state}`) }}</StatusTag>
</template>
