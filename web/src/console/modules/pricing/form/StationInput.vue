<script setup lang="ts">
// A station that must be given, by code.
import { useI18n } from 'vue-i18n'
import StationPicker from '../../catalog/StationPicker.vue'
import { useField } from './nestedForm'

const { path } = defineProps<{ label: string; path?: string }>()
const code = defineModel<string | undefined>({ required: true })

const { t } = useI18n()
const message = useField({ path: () => path, error: () => !code.value && t('c.ui.required') }, () => code.value)
</script>

<template>
  <StationPicker :model-value="code ?? ''" :label="label" :error="message" @update:model-value="code = $event" />
</template>
