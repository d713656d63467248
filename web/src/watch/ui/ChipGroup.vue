<script setup lang="ts">
// A choice of several options. The value keeps the order of choosing, which `ranked` shows.
import UiChip from '@/ui/UiChip.vue'

defineProps<{ label: string; options: readonly { value: string; text: string }[]; ranked?: boolean; hint?: string; error?: string }>()
const chosen = defineModel<string[]>({ required: true })

function toggle(value: string): void {
  chosen.value = chosen.value.includes(value) ? chosen.value.filter((each) => each !== value) : [...chosen.value, value]
}
</script>

<template>
  <fieldset class="min-w-0">
    <legend class="mb-1 text-sm text-muted">{{ label }}</legend>
    <div class="flex flex-wrap gap-2">
      <UiChip v-for="{ value, text } in options" :key="value" :pressed="chosen.includes(value)" @click="toggle(value)">
        <span v-if="ranked && chosen.length > 1 && chosen.includes(value)" class="me-1.5 font-semibold">{{ chosen.indexOf(value) + 1 }}.</span>
        {{ text }}
      </UiChip>
      <slot />
    </div>
    <p v-if="error" data-invalid tabindex="-1" class="mt-1 text-sm text-danger outline-none">{{ error }}</p>
    <p v-else-if="hint" class="mt-1 text-sm text-muted">{{ hint }}</p>
  </fieldset>
</template>
