<script setup lang="ts">
// The step and direction of rounding, as two fields of the surrounding grid. No step is undefined.
import { computed, ref } from 'vue'
import { usePricing } from '../context'
import type { Rounding } from '../types'
import { useOptions } from '../useOptions'
import NumberInput from './NumberInput.vue'
import SelectInput from './SelectInput.vue'

defineProps<{ path: string }>()
const rounding = defineModel<Rounding | undefined>({ required: true })

const pricing = usePricing()
const options = useOptions()
const chosenMode = ref(rounding.value?.mode)
const step = computed({ get: () => rounding.value?.step, set: (next) => (rounding.value = next === undefined ? undefined : { step: next, mode: chosenMode.value }) })
const mode = computed({
  get: () => chosenMode.value,
  set(next) {
    chosenMode.value = next
    if (rounding.value) rounding.value = { ...rounding.value, mode: next }
  },
})
</script>

<template>
  <NumberInput v-model="step" :label="pricing.inCurrency($t('c.pricing.roundingStep'))" :path="`${path}.step`" :decimals="pricing.exponent" :min="1" :max="1_000_000" />
  <SelectInput v-model="mode" :label="$t('c.pricing.roundingMode')" :options="options('rounding', ['half_up', 'down', 'up'])" />
</template>
