<script setup lang="ts">
// The key of a button, beside its text. The button names it to screen readers with aria-keyshortcuts.
defineProps<{ name: string }>()
</script>

<template>
  <kbd aria-hidden="true" class="max-sm:hidden">{{ name }}</kbd>
</template>
