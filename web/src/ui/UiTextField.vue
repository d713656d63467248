<script setup lang="ts">
import UiField from './UiField.vue'

const { type = 'text' } = defineProps<{
  label: string
  type?: 'text' | 'password' | 'email' | 'tel'
  error?: string
  hint?: string
  autocomplete?: string
  inputmode?: 'numeric'
  maxlength?: number
  autofocus?: boolean
}>()
const value = defineModel<string>({ required: true })
</script>

<template>
  <UiField v-slot="{ id, describedBy, invalid }" :label="label" :error="error" :hint="hint">
    <input
      :id="id"
      v-model="value"
      :type="type"
      :autocomplete="autocomplete"
      :inputmode="inputmode"
      :maxlength="maxlength"
      :autofocus="autofocus"
      :aria-describedby="describedBy"
      :aria-invalid="invalid"
      class="control"
    />
  </UiField>
</template>
