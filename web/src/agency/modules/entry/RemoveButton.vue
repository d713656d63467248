<script setup lang="ts">
import { X } from '@lucide/vue'

defineProps<{ name: string }>()
</script>

<template>
  <button type="button" class="grid size-8 place-items-center rounded-md text-muted hover:bg-danger-soft hover:text-danger" :aria-label="$t('a.entry.form.remove', { name })">
    <X class="size-4" aria-hidden="true" />
  </button>
</template>
