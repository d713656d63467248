<script setup lang="ts">
// A text or, with `type`, a date or time. Empty is undefined.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import FormField from '@/console/ui/FormField.vue'
import { useField } from './nestedForm'

const { label, path, required, error } = defineProps<{ label: string; path?: string; required?: boolean; error?: string | false }>()
const value = defineModel<string | null | undefined>({ required: true })

const { t } = useI18n()
const text = computed({ get: () => value.value ?? '', set: (typed) => (value.value = typed || undefined) })
const message = useField({ path: () => path, error: () => (required && !text.value.trim() && t('c.ui.required')) || error }, () => text.value)
</script>

<template>
  <FormField v-model="text" :label="label" :error="message" autocomplete="off" />
</template>
