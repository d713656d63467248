<script setup lang="ts">
import StatusTag, { type Tone } from '@/console/ui/StatusTag.vue'
import type { Status } from './api'

// A paused terminal that is offline shows both.
const { enrolled = true } = defineProps<{ status: Status; mode?: string; enrolled?: boolean }>()

const tones: Partial<Record<Status, Tone>> = { online: 'good', busy: 'good', quiet: 'warn', offline: 'danger' }
</script>

<template>
  <span class="inline-flex flex-wrap gap-1">
    <StatusTag v-if="status === 'offline' && !enrolled">{{ $t('a.terminals.notEnrolled') }}</StatusTag>
    <StatusTag v-else :tone="tones[status]">{{ $t(`a.terminals.statuses.${status}`) }}</StatusTag>
    <StatusTag v-if="status === 'offline' && mode === 'quiet'" tone="warn">{{ $t('a.terminals.statuses.quiet') }}</StatusTag>
  </span>
</template>
