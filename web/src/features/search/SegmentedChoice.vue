<script setup lang="ts" generic="Value extends string">
// Radio buttons drawn as one control.
import { useId } from 'vue'

defineProps<{ label: string; options: readonly { value: Value; text: string }[] }>()
const chosen = defineModel<Value>({ required: true })
const name = useId()
</script>

<template>
  <div role="radiogroup" :aria-label="label" class="flex rounded-[10px] border border-field bg-white p-0.5 text-sm">
    <label
      v-for="{ value, text } in options"
      :key="value"
      class="relative grid min-h-9 grow place-items-center rounded-lg px-2 whitespace-nowrap max-[359px]:px-1 sm:px-3"
      :class="value === chosen ? 'bg-rail-soft font-medium text-rail-deep ring-1 ring-rail ring-inset' : 'text-muted hover:text-ink'"
    >
      <input v-model="chosen" type="radio" :name="name" :value="value" class="absolute inset-0 size-full cursor-pointer appearance-none" />
      {{ text }}
    </label>
  </div>
</template>
