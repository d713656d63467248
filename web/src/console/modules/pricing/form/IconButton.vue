<script setup lang="ts">
// A button that is an icon. An `inactive` one keeps the focus, unlike a disabled one.
import type { Component } from 'vue'

defineProps<{ icon: Component; label: string; inactive?: boolean }>()
</script>

<template>
  <button type="button" :aria-label="label" :title="label" :aria-disabled="inactive || undefined" class="inline-grid size-9 place-items-center rounded-md align-middle text-muted hover:bg-rail-soft disabled:opacity-40 aria-disabled:opacity-40">
    <component :is="icon" class="size-4" aria-hidden="true" />
  </button>
</template>
