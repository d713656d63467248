<script setup lang="ts">
// The PNRs that a terminal produced or ticketed. They load again when `count` changes.
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import { useAccessStore } from '@/stores/access'
import { listPnrs, type PnrKind, type TerminalDetail } from './api'

const props = defineProps<{ terminalId: string; kind: PnrKind; count: number }>()

const { t } = useI18n()
const access = useAccessStore()
const format = useFormat()

const list = useList({
  async load({ cursor }, signal) {
    const { pnrs, next } = await listPnrs(props.terminalId, props.kind, cursor, signal)
    return { rows: pnrs, next }
  },
})
watch(() => props.count, list.reload)

const columns = computed((): Column<TerminalDetail['produced_pnrs'][number]>[] => [
  { id: 'pnr', header: 'PNR' },
  { id: 'task_id', header: t('a.ui.task') },
  ...(props.kind === 'ticketed' ? [{ id: 'tickets', header: t('a.terminals.tickets'), numeric: true }] : []),
  { id: 'at', header: t('a.terminals.time'), text: ({ at }) => format.dateTime(at) },
])
</script>

<template>
  <DataTable
    :label="$t(`a.terminals.tabs.${kind}`)"
    :list="list"
    :columns="columns"
    :row-key="(row) => row.task_id"
    :row-link="(row) => (access.may('getAgencyTask') ? `/tasks/${row.task_id}` : undefined)"
    :empty-heading="$t(`a.terminals.noPnrs.${kind}`)"
  />
</template>
