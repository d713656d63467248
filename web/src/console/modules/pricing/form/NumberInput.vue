<script setup lang="ts">
// A number whose model is an integer with implied `decimals`: 19.90 is 1990 with two. Empty is undefined.
import { ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import FormField from '@/console/ui/FormField.vue'
import { parseAmount } from '@/console/ui/amountText'
import { useField } from './nestedForm'
import { decimalText } from './numberText'

const { label, path, decimals = 0, min = 0, max = 1_000_000_000, required, error } = defineProps<{
  label: string
  path?: string
  decimals?: number
  min?: number
  max?: number
  required?: boolean
  // An error that the form knows of, such as one between two fields.
  error?: string | false
}>()
const value = defineModel<number | undefined>({ required: true })

const { t } = useI18n()
const text = ref('')
const parse = (typed: string) => parseAmount(typed.replace(/[%％]\s*$/, ''), decimals)

function ownError() {
  if (text.value.trim() === '') return (required && t('c.ui.required')) || error
  const number = parse(text.value)
  if (number !== undefined && number >= min && number <= max) return error
  return t(decimals ? 'c.pricing.form.number' : 'c.pricing.form.wholeNumber', { min: decimalText(min, decimals), max: decimalText(max, decimals), decimals })
}
const message = useField({ path: () => path, error: ownError }, () => text.value)

function type(typed: string) {
  text.value = typed
  value.value = parse(typed)
}

watch(
  [value, () => decimals],
  ([now]) => {
    if (now !== parse(text.value)) text.value = now === undefined ? '' : decimalText(now, decimals)
  },
  { immediate: true },
)
</script>

<template>
  <FormField :model-value="text" :label="label" :error="message" :inputmode="decimals ? 'decimal' : 'numeric'" autocomplete="off" @update:model-value="type" />
</template>
