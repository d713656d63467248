<script setup lang="ts">
// A labelled input with its hint or error. `class` goes to the field; other attributes go to the input.
import { computed, useAttrs } from 'vue'
import UiField from '@/ui/UiField.vue'

defineOptions({ inheritAttrs: false })
defineProps<{ label: string; error?: string; hint?: string; multiline?: boolean }>()
const value = defineModel<string>({ required: true })

const attrs = useAttrs()
const inputAttrs = () => ({ ...attrs, class: undefined })
// v-model would turn the value of a number input into a number.
const text = computed({ get: () => value.value, set: (typed: string | number) => (value.value = String(typed)) })
</script>

<template>
  <UiField v-slot="{ id, describedBy, invalid }" :label="label" :error="error" :hint="hint" :class="attrs['class']">
    <textarea v-if="multiline" :id="id" v-model="text" rows="3" v-bind="inputAttrs()" :aria-describedby="describedBy" :aria-invalid="invalid" class="control py-2!" />
    <input v-else :id="id" v-model="text" v-bind="inputAttrs()" :aria-describedby="describedBy" :aria-invalid="invalid" class="control" />
  </UiField>
</template>
