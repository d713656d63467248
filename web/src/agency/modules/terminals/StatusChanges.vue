<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import { useLive } from '../../shared/live'
import { listStatusChanges, type TerminalDetail } from './api'

const props = defineProps<{ terminalId: string }>()

const { t } = useI18n()
const format = useFormat()

const list = useList({
  async load({ cursor }, signal) {
    const { history, next } = await listStatusChanges(props.terminalId, cursor, signal)
    return { rows: history, next }
  },
})
useLive(({ about, terminal_id: id }) => about === 'terminal' && id === props.terminalId, list.reload)

const columns = computed((): Column<TerminalDetail['history'][number]>[] => [
  { id: 'at', header: t('a.terminals.time'), text: ({ at }) => format.dateTime(at) },
  { id: 'what', header: t('a.terminals.changes.what'), text: ({ what }) => t(`a.terminals.changes.${what}`) },
  { id: 'mode', header: t('a.terminals.changes.mode'), text: ({ mode }) => t(`a.terminals.modes.${mode}`) },
])
</script>

<template>
  <DataTable :label="$t('a.terminals.tabs.changes')" :list="list" :columns="columns" />
</template>
