<script setup lang="ts">
// The filter fields for an operation and a terminal.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import UiSelect from '@/ui/UiSelect.vue'
import { taskTypes } from '../../shared/tasks'

const { terminals } = defineProps<{ terminals: Map<string, string> }>()
const type = defineModel<string>('type', { required: true })
const terminal = defineModel<string>('terminal', { required: true })

const { t } = useI18n()
const all = computed(() => ({ value: '', text: t('c.ui.all') }))
const typeOptions = computed(() => [all.value, ...taskTypes.map((value) => ({ value, text: t(`a.ui.types.${value}`) }))])
const terminalOptions = computed(() => [
  all.value,
  ...(terminal.value && !terminals.has(terminal.value) ? [{ value: terminal.value, text: terminal.value }] : []),
  ...[...terminals].map(([value, text]) => ({ value, text })),
])
</script>

<template>
  <UiSelect v-model="type" :label="t('a.ui.operation')" :options="typeOptions" />
  <UiSelect v-model="terminal" :label="t('a.ui.terminal')" :options="terminalOptions" />
</template>
