<script setup lang="ts">
// A share from 0 to 1 as a bar. It only illustrates a number that stands beside it.
defineProps<{ share: number }>()
</script>

<template>
  <span class="block h-1.5 overflow-hidden rounded-full bg-line" aria-hidden="true">
    <span class="block h-full" :class="share >= 1 ? 'bg-stripe' : 'bg-rail'" :style="{ width: `${Math.min(share, 1) * 100}%` }" />
  </span>
</template>
