<script setup lang="ts">
// A whole number from `min` to `max`. The present one is always listed.
import { computed } from 'vue'
import UiSelect from '@/ui/UiSelect.vue'

const { min = 0, max } = defineProps<{ label: string; min?: number; max: number; error?: string }>()
const count = defineModel<number>({ required: true })

const options = computed(() => {
  const [first, last] = [Math.min(min, count.value), Math.max(max, count.value)]
  return Array.from({ length: last - first + 1 }, (_, index) => ({ value: String(first + index), text: String(first + index) }))
})
</script>

<template>
  <UiSelect :model-value="String(count)" :label="label" :options="options" :error="error" @update:model-value="count = Number($event)" />
</template>
