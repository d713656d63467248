<script setup lang="ts" generic="Value extends string">
// One of `options`. An absent value shows the first, and an option whose value is empty makes it absent.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import UiSelect from '@/ui/UiSelect.vue'
import { useField } from './nestedForm'

const { label, path, options, required } = defineProps<{ label: string; path?: string; required?: boolean; options: readonly { value: Value | ''; text: string }[] }>()
const value = defineModel<Value | null | undefined>({ required: true })

const { t } = useI18n()
const chosen = computed({ get: () => value.value ?? options[0]?.value ?? '', set: (next) => (value.value = next === '' ? undefined : next) })
const message = useField({ path: () => path, error: () => required && !chosen.value && t('c.ui.required') }, () => value.value)
</script>

<template>
  <UiSelect v-model="chosen" :label="label" :options="options" :error="message" />
</template>
