<script setup lang="ts">
import { CircleCheck } from '@lucide/vue'
import { toasts } from '../composables/toast'
</script>

<template>
  <div role="status" class="pointer-events-none fixed end-4 bottom-4 z-50 flex max-w-[calc(100vw-2rem)] flex-col gap-2 print:hidden">
    <p v-for="{ id, text } in toasts" :key="id" class="flex items-center gap-2 rounded-lg bg-ink px-4 py-3 text-white shadow-lg">
      <CircleCheck class="size-5 shrink-0" aria-hidden="true" />
      {{ text }}
    </p>
  </div>
</template>
