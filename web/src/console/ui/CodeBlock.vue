<script setup lang="ts">
// Code, a command or a secret, with a button that copies it.
import CopyButton from './CopyButton.vue'

defineProps<{ text: string; label: string; wrap?: boolean }>()
</script>

<template>
  <div class="flex min-w-0 items-start rounded-lg border border-line bg-paper">
    <pre
      role="group"
      tabindex="0"
      :aria-label="label"
      class="max-h-[32rem] min-w-0 grow overflow-auto px-3 py-2 font-mono text-sm"
      :class="{ 'break-all whitespace-pre-wrap': wrap }"
      v-text="text"
    />
    <CopyButton :text="text" :name="label" />
  </div>
</template>
