<script setup lang="ts">
// Every movement of one user's money.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import { useLive } from '../../shared/live'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { signedAmount } from './amounts'
import { listEntries, type Entry, type Payer } from './api'
import TaskFilters from './TaskFilters.vue'
import { useDays } from './useDays'
import { useTerminalNames } from './useTerminalNames'

const { payer } = defineProps<{ payer: Payer }>()

const { t } = useI18n()
const format = useFormat()
const { instants } = useDays()
const terminals = useTerminalNames()
const list = useList({
  filters: { from: '', until: '', type: '', terminal: '' },
  async load({ type, terminal, cursor, ...days }, signal) {
    const { entries, next } = await listEntries(payer, { type, terminal, ...instants(days), before: cursor }, signal)
    return { rows: entries, next }
  },
})
useLive(['money'], () => list.isFirst && list.reload(), 1_000)

const isUsers = (account: string): boolean => account === 'cash' || account === 'held'
// A hold and its release move money between the user's own accounts, so they have no sign.
const isHold = ({ from, to }: Entry): boolean => isUsers(from) && isUsers(to)
const amountOf = (row: Entry): string => (isHold(row) ? ledgerAmount(row.amount) : signedAmount(isUsers(row.to) ? row.amount : `-${row.amount}`))

const columns = computed((): Column<Entry>[] => [
  { id: 'at', header: t('a.billing.time'), text: (row) => format.dateTime(row.at) },
  { id: 'what', header: t('a.billing.kind'), text: ({ from, to }) => t(`a.billing.moves.${from}_${to}`) },
  { id: 'amount', header: t('a.billing.amount'), numeric: true },
  { id: 'task', header: t('a.ui.task') },
  { id: 'type', header: t('a.ui.operation'), secondary: true, text: ({ type }) => type && t(`a.ui.types.${type}`) },
  { id: 'terminal', header: t('a.ui.terminal'), secondary: true, text: ({ terminal_id: id }) => id && (terminals.value.get(id) ?? id) },
])
</script>

<template>
  <FilterBar :list="list">
    <FormField v-model="list.filters.from" type="date" :label="t('c.ui.from')" />
    <FormField v-model="list.filters.until" type="date" :label="t('c.ui.until')" />
    <TaskFilters v-model:type="list.filters.type" v-model:terminal="list.filters.terminal" :terminals="terminals" />
  </FilterBar>
  <DataTable :label="t('a.billing.tabs.entries')" :columns="columns" :list="list" :row-key="(row) => row.id" :empty-text="t('a.billing.noEntriesText')">
    <template #amount="{ row }"><span :class="isHold(row) ? 'text-muted' : 'font-medium'">{{ amountOf(row) }}</span></template>
    <template #task="{ row }"><RouterLink v-if="row.task_id" :to="`/tasks/${row.task_id}`" class="link">{{ row.task_id }}</RouterLink></template>
  </DataTable>
</template>
