<script setup lang="ts">
// Any number of `options`. None is undefined.
import { useField } from './nestedForm'

const { path, options } = defineProps<{ label: string; path?: string; hint?: string; options: readonly { value: string; text: string }[] }>()
const chosen = defineModel<string[] | undefined>({ required: true })

const message = useField({ path: () => path, error: () => undefined }, () => chosen.value)

function toggle(value: string) {
  const now = chosen.value ?? []
  const next = now.includes(value) ? now.filter((each) => each !== value) : [...now, value]
  chosen.value = next.length ? next : undefined
}
</script>

<template>
  <fieldset class="min-w-0">
    <legend class="mb-1 text-sm text-muted">{{ label }}</legend>
    <div class="flex flex-wrap gap-x-4">
      <label v-for="option in options" :key="option.value" class="flex min-h-8 cursor-pointer items-center gap-1.5">
        <input type="checkbox" class="size-5" :checked="chosen?.includes(option.value)" @change="toggle(option.value)" />{{ option.text }}
      </label>
    </div>
    <p v-if="message || hint" class="text-sm" :class="message ? 'text-danger' : 'text-muted'">{{ message ?? hint }}</p>
  </fieldset>
</template>
