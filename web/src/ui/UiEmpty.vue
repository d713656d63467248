<script setup lang="ts">
import { operatorMode } from '@/i18n'

// `wholePage` makes the heading that of the page.
defineProps<{ heading: string; text?: string; wholePage?: boolean }>()
</script>

<template>
  <div class="flex flex-col items-center gap-2 px-6 py-14 text-center">
    <svg viewBox="0 0 120 28" class="mb-2 w-40 text-line-strong" fill="none" stroke="currentColor" aria-hidden="true">
      <path d="M4 20h112" stroke-width="2" />
      <path v-if="operatorMode === 'rail'" d="M8 26l4-6m12 6 4-6m12 6 4-6m12 6 4-6m12 6 4-6m12 6 4-6m12 6 4-6" stroke-width="1.5" />
      <circle cx="24" cy="20" r="4" fill="var(--color-paper)" stroke-width="2" />
      <circle cx="96" cy="20" r="4" fill="var(--color-paper)" stroke-width="2" />
    </svg>
    <component :is="wholePage ? 'h1' : 'p'" class="text-lg font-medium">{{ heading }}</component>
    <p v-if="text" class="max-w-md text-muted">{{ text }}</p>
    <slot />
  </div>
</template>
