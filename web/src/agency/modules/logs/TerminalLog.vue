<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Query } from '@/api/contract'
import { useList } from '@/console/composables/useList'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import FormField from '@/console/ui/FormField.vue'
import StatusTag, { type Tone } from '@/console/ui/StatusTag.vue'
import { useAccessStore } from '@/stores/access'
import UiSelect from '@/ui/UiSelect.vue'
import { useLive } from '../../shared/live'
import { useScope } from '../../shared/useScope'
import { listTerminalEvents, type TerminalEvent } from './api'
import LogFilters from './LogFilters.vue'
import { timeWithSeconds } from './period'

const tones: Record<TerminalEvent['what'], Tone> = { online: 'good', offline: 'danger', changed: 'neutral' }

const { t, te } = useI18n()
const scope = useScope('listTerminalEvents')
const mayOpen = useAccessStore().may('getTerminal')
const list = useList({
  filters: { office: '', terminal: '', what: '', from: '', until: '' } satisfies Query<'/admin/agency/terminal-events'>,
  async load(query, signal) {
    // An office number that is still being typed matches nothing.
    const office = query.office.normalize('NFKC').trim().toUpperCase()
    return /^(\w{6})?$/.test(office) ? listTerminalEvents(scope, { ...query, office }, signal) : { rows: [] }
  },
})
useLive(['terminal'], list.reload, 2_000)

const changes = computed(() => [{ value: '', text: t('c.ui.all') }, ...Object.keys(tones).map((value) => ({ value, text: t(`a.logs.terminals.${value}`) }))])
const modeText = ({ mode }: TerminalEvent): string => (te(`a.logs.terminals.modes.${mode}`) ? t(`a.logs.terminals.modes.${mode}`) : mode)
const columns = computed((): Column<TerminalEvent>[] => [
  { id: 'at', header: t('a.logs.time'), text: (row) => timeWithSeconds(row.at) },
  { id: 'terminal', header: t('a.ui.terminal') },
  { id: 'name', header: t('a.logs.terminals.name'), secondary: true },
  { id: 'what', header: t('a.logs.terminals.change') },
  { id: 'mode', header: t('a.logs.terminals.mode'), text: modeText, secondary: true },
])
</script>

<template>
  <LogFilters v-model:from="list.filters.from" v-model:until="list.filters.until" :list="list">
    <FormField v-model="list.filters.office" :label="t('a.ui.office')" :placeholder="t('c.ui.all')" type="search" autocomplete="off" class="sm:w-36" />
    <UiSelect v-model="list.filters.what" :label="t('a.logs.terminals.change')" :options="changes" />
  </LogFilters>
  <DataTable :label="t('a.logs.terminals.title')" :list="list" :columns="columns" :row-key="(row) => row.event_id" :empty-text="t('a.logs.terminals.emptyText')">
    <template #terminal="{ row }">
      <RouterLink v-if="mayOpen" :to="`/terminals/${row.terminal_id}`" class="link">{{ row.office }} / {{ row.pid }}</RouterLink>
      <template v-else>{{ row.office }} / {{ row.pid }}</template>
    </template>
    <template #what="{ row }"><StatusTag :tone="tones[row.what]">{{ t(`a.logs.terminals.${row.what}`) }}</StatusTag></template>
  </DataTable>
</template>
