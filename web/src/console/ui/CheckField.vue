<script setup lang="ts">
defineProps<{ label: string; hint?: string; disabled?: boolean }>()
const checked = defineModel<boolean>({ required: true })
</script>

<template>
  <label class="flex cursor-pointer items-start gap-2 py-1.5">
    <input v-model="checked" type="checkbox" :disabled="disabled" class="mt-0.5 size-5 shrink-0" />
    <span>
      {{ label }}
      <span v-if="hint" class="block text-sm text-muted">{{ hint }}</span>
    </span>
  </label>
</template>
