<script setup lang="ts">
const { rows = 3 } = defineProps<{ label: string; rows?: number }>()
</script>

<template>
  <div role="status" data-state="loading" :aria-label="label" class="space-y-3">
    <div v-for="row in rows" :key="row" class="card h-28 animate-pulse" />
  </div>
</template>
