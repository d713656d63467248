<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import DetailList from '@/console/ui/DetailList.vue'
import { allowedTypes, taskTypes } from '../../shared/tasks'
import type { Terminal } from './api'

const props = defineProps<{ terminal: Terminal }>()

const { t } = useI18n()
const format = useFormat()

const featuresText = ({ features }: Terminal): string => features.map((name) => t(`a.terminals.features.${name}`)).join(' · ') || t('a.terminals.features.none')

const items = computed(() => {
  const { terminal } = props
  const { types, cpu, memory, disk } = terminal
  // A deleted terminal's settings are gone.
  const settings = terminal.status === 'deleted' ? [] : [
    { label: t('a.terminals.protocol'), value: t(terminal.simple ? 'a.terminals.simple' : 'a.terminals.standard') },
    { label: t('a.terminals.group'), value: terminal.group },
    { label: t('a.terminals.types'), value: allowedTypes(types).length === taskTypes.length ? t('c.ui.all') : allowedTypes(types).map((type) => t(`a.ui.types.${type}`)).join(' · ') },
    { label: t('a.terminals.features.label'), value: terminal.office_kind === 'rail' ? featuresText(terminal) : '' },
    ...(['slots', 'queue', 'weight'] as const).map((name) => ({ label: t(`a.terminals.${name}`), value: terminal[name] })),
    { label: t('a.terminals.addresses'), value: terminal.addresses.join(', ') || t('a.terminals.anyAddress') },
  ]
  return [
    { label: t('a.terminals.id'), value: terminal.terminal_id },
    { label: t('a.ui.office'), value: `${terminal.office} · ${t(`a.ui.kinds.${terminal.office_kind}`)}` },
    ...(['administrator', 'user'] as const).map((name) => ({ label: t(`a.terminals.assign.${name}`), value: terminal[name] })),
    ...settings,
    { label: t('a.terminals.seen'), value: terminal.seen_at && format.dateTime(terminal.seen_at) },
    { label: t('a.terminals.system'), value: terminal.system },
    { label: t('a.terminals.version'), value: terminal.version },
    { label: t('a.terminals.usage'), value: cpu + memory + disk > 0 ? t('a.terminals.usageText', { cpu, memory, disk }) : '' },
    { label: t('a.terminals.remark'), value: terminal.remark },
  ]
})
</script>

<template>
  <DetailList :items="items" />
</template>
