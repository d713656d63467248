<script setup lang="ts">
// How far an unfinished task has come.
import type { TaskState } from '@/agency/shared/tasks'

defineProps<{ state: TaskState; terminal?: string | null }>()
const steps: Partial<Record<TaskState, number>> = { PENDING: 1, RETRY_WAIT: 1, ASSIGNED: 2 }
</script>

<template>
  <div class="space-y-1.5">
    <div class="flex gap-1" aria-hidden="true">
      <span v-for="step in 4" :key="step" class="h-1.5 grow rounded-full" :class="step <= (steps[state] ?? 3) ? 'bg-rail' : 'bg-line'" />
    </div>
    <p class="text-sm text-muted">{{ $t(`a.entry.sent.progress.${state}`, { terminal: terminal ?? '' }) }}</p>
  </div>
</template>
