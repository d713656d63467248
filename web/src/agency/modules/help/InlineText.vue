<script setup lang="ts">
// Text whose parts between backticks are code.
defineProps<{ text: string }>()
</script>

<template>
  <template v-for="(part, index) in text.split('`')" :key="index">
    <code v-if="index % 2" class="rounded bg-paper px-1 font-mono text-[0.9em] wrap-break-word">{{ part }}</code>
    <template v-else>{{ part }}</template>
  </template>
</template>
