<script setup lang="ts" generic="Value extends string">
import UiField from './UiField.vue'

defineProps<{ label: string; error?: string; hint?: string; disabled?: boolean; options: readonly { value: Value; text: string }[] }>()
const value = defineModel<Value>({ required: true })
</script>

<template>
  <UiField v-slot="{ id, describedBy, invalid }" :label="label" :error="error" :hint="hint">
    <select :id="id" v-model="value" :disabled="disabled" :aria-describedby="describedBy" :aria-invalid="invalid || undefined" class="control">
      <option v-for="option in options" :key="option.value" :value="option.value">{{ option.text }}</option>
    </select>
  </UiField>
</template>
