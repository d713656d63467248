<script setup lang="ts">
// An amount typed in major units. The model is in minor units, and undefined while the text is no amount.
import { computed, ref, watch } from 'vue'
import { useSettingsStore } from '@/stores/settings'
import { amountText, parseAmount } from './amountText'
import FormField from './FormField.vue'

const props = defineProps<{ label: string; error?: string; hint?: string; exponent?: number; signed?: boolean }>()
const amount = defineModel<number | undefined>({ required: true })

const store = useSettingsStore()
const decimals = computed(() => props.exponent ?? store.settings?.currency_exponent ?? 2)
const text = ref('')
const isUnreadable = computed(() => text.value.trim() !== '' && parse(text.value) === undefined)

function parse(typed: string): number | undefined {
  const unsigned = props.signed ? typed.replace(/^\s*[-−－]/, '') : typed
  const size = parseAmount(unsigned, decimals.value)
  return size && unsigned !== typed ? -size : size
}

function type(typed: string) {
  text.value = typed
  amount.value = parse(typed)
}

watch(
  [amount, decimals],
  ([now]) => {
    if (now !== parse(text.value)) text.value = now === undefined ? '' : amountText(now, decimals.value)
  },
  { immediate: true },
)
</script>

<template>
  <FormField
    :model-value="text"
    :label="label"
    :hint="hint"
    :error="isUnreadable ? $t('c.ui.invalidAmount', { example: amountText(25 * 10 ** decimals, decimals) }) : error"
    :inputmode="signed ? 'text' : 'decimal'"
    autocomplete="off"
    @update:model-value="type"
  />
</template>
