<script setup lang="ts">
// A time before departure, as a number and a unit. Empty is undefined.
import { ref, watch } from 'vue'
import UiSelect from '@/ui/UiSelect.vue'
import NumberInput from '../form/NumberInput.vue'
import { useOptions } from '../useOptions'
import { parseLead, type LeadUnit } from './leadTime'

defineProps<{ label: string; path: string; required?: boolean; withoutDays?: boolean; error?: string | false }>()
const text = defineModel<string | undefined>({ required: true })

const options = useOptions()
const count = ref(parseLead(text.value)?.count)
const unit = ref<LeadUnit>(parseLead(text.value)?.unit ?? 'h')

watch([count, unit], () => (text.value = count.value === undefined ? undefined : `${count.value}${unit.value}`), { flush: 'sync' })
</script>

<template>
  <div class="grid grid-cols-[minmax(0,1fr)_7rem] gap-1.5">
    <NumberInput v-model="count" :label="label" :path="path" :max="10_000" :required="required" :error="error" class="[&>label]:whitespace-nowrap" />
    <UiSelect v-model="unit" :label="$t('c.pricing.rules.unitOf', { label })" :options="options('unit', withoutDays ? ['h', 'min'] : ['d', 'h', 'min'])" class="pt-6 [&>label]:sr-only" />
  </div>
</template>
