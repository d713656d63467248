<script setup lang="ts">
export type Tone = 'good' | 'warn' | 'danger' | 'quiet'

defineProps<{ tone: Tone }>()

const looks: Record<Tone, string> = {
  good: 'bg-rail-soft text-rail-deep',
  warn: 'bg-warn-soft text-warn',
  danger: 'bg-danger-soft text-danger',
  quiet: 'bg-paper text-muted',
}
</script>

<template>
  <span class="shrink-0 rounded-full px-3 py-1 text-sm font-medium whitespace-nowrap" :class="looks[tone]"><slot /></span>
</template>
