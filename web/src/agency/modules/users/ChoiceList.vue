<script setup lang="ts" generic="Value extends string">
// A group of checkboxes. The slot stands below them. `implied` options follow from others, and cannot be cleared.
defineProps<{ legend: string; options: { value: Value; text: string }[]; implied?: Value[]; error?: string }>()
const chosen = defineModel<Value[]>({ required: true })
</script>

<template>
  <fieldset class="min-w-0">
    <legend class="mb-1 text-sm font-medium">{{ legend }}</legend>
    <div class="grid max-h-48 grid-cols-2 gap-x-3 sm:grid-cols-4 overflow-y-auto">
      <label v-for="{ value, text } in options" :key="value" class="flex cursor-pointer items-start gap-2 p-1 wrap-anywhere">
        <input v-if="implied?.includes(value)" type="checkbox" checked disabled class="mt-0.5 size-5 shrink-0" />
        <input v-else v-model="chosen" type="checkbox" :value="value" class="mt-0.5 size-5 shrink-0" />
        {{ text }}
      </label>
    </div>
    <p v-if="error" role="alert" class="text-sm text-danger">{{ error }}</p>
    <slot />
  </fieldset>
</template>
