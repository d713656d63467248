<script setup lang="ts">
// Content behind a heading that opens it. It opens by itself when `needed` becomes true, and then stays open.
import { ref, watch } from 'vue'
import UiChevron from './UiChevron.vue'

const { needed } = defineProps<{ needed?: boolean }>()

const isOpen = ref(needed)
watch(() => needed, (now) => now && (isOpen.value = true))
</script>

<template>
  <details :open="isOpen" @toggle="isOpen = ($event.target as HTMLDetailsElement).open">
    <summary class="flex min-h-11 cursor-pointer list-none items-center justify-between gap-3 [&::-webkit-details-marker]:hidden">
      <slot name="summary" />
      <UiChevron :up="isOpen" class="text-rail" />
    </summary>
    <slot />
  </details>
</template>
