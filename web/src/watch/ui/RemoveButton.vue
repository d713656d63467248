<script setup lang="ts">
defineProps<{ name: string }>()
</script>

<template>
  <button type="button" :aria-label="$t('w.form.remove', { name })" class="grid size-11 shrink-0 place-items-center rounded-full text-2xl leading-none text-muted hover:bg-paper">×</button>
</template>
