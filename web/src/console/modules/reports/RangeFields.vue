<script setup lang="ts">
// A range of days, chosen from presets or by two dates.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import UiSelect from '@/ui/UiSelect.vue'
import FormField from '../../ui/FormField.vue'
import type { DayRange } from './ranges'

const { presets } = defineProps<{ label: string; presets: [string, DayRange][] }>()
const from = defineModel<string>('from', { required: true })
const until = defineModel<string>('until', { required: true })

const { t } = useI18n()

const preset = computed({
  get: () => presets.find(([, range]) => range.from === from.value && range.until === until.value)?.[0] ?? 'custom',
  set(name) {
    const range = new Map(presets).get(name)
    if (range) [from.value, until.value] = [range.from, range.until]
  },
})
const options = computed(() =>
  [...presets.map(([name]) => name), ...(preset.value === 'custom' ? ['custom'] : [])].map((value) => ({ value, text: t(`c.reports.ranges.${value}`) })),
)

// While a year is being typed, the field reports 0002, 0020 and 0202.
const isComplete = (day: string) => /^(19[7-9]|2[01]\d)\d-/.test(day)
</script>

<template>
  <UiSelect v-model="preset" :label="label" :options="options" class="max-sm:col-span-2" />
  <FormField :model-value="from" type="date" :label="t('c.ui.from')" @update:model-value="isComplete($event) && (from = $event)" />
  <FormField :model-value="until" type="date" :label="t('c.ui.until')" @update:model-value="isComplete($event) && (until = $event)" />
</template>
