<script setup lang="ts">
import StatusTag, { type Tone } from '@/console/ui/StatusTag.vue'
import type { TaskState } from './tasks'

defineProps<{ state: TaskState }>()

const tones: Partial<Record<TaskState, Tone>> = { DONE: 'good', FAILED: 'danger', EXPIRED: 'danger', MANUAL: 'warn', UNCERTAIN: 'warn', RETRY_WAIT: 'warn' }
</script>

<template>
  <StatusTag :tone="tones[state]">{{ $t(`a.ui.states.${state}`) }}</StatusTag>
</template>
