<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import UiSelect from '@/ui/UiSelect.vue'
import type { Mode } from '../types'

// With `optional`, the empty value leaves the mode to the server.
const { optional } = defineProps<{ optional?: boolean }>()
const mode = defineModel<Mode | ''>({ required: true })

const { t } = useI18n()
const modes: (Mode | '')[] = ['', 'bus', 'rail', 'ferry']
const options = computed(() => modes.filter((value) => value || optional).map((value) => ({ value, text: t(`c.catalog.modes.${value || 'automatic'}`) })))
</script>

<template>
  <UiSelect v-model="mode" :label="$t('c.catalog.fields.mode')" :options="options" />
</template>
