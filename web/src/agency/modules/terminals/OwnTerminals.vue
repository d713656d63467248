<script setup lang="ts">
// The terminals that the signed-in user may give tasks to.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import { useLive } from '../../shared/live'
import { allowedTypes, taskTypes } from '../../shared/tasks'
import { listOwnTerminals, type OwnTerminal } from './api'
import TerminalStatus from './TerminalStatus.vue'
import { labelOf, splitList, statusOf } from './terminalText'

const { t } = useI18n()
const url = useUrlState({ q: '' })

// Other users' tasks raise no event here.
const terminals = useResource(listOwnTerminals, { refreshMs: 10_000 })
useLive(['terminal', 'task'], terminals.reload, 1_000)

function matches({ office, pid, name, group }: OwnTerminal): boolean {
  const text = [office, pid, name, group].join(' ').normalize('NFKC').toLowerCase()
  return splitList(url.q.toLowerCase()).every((word) => text.includes(word))
}

const typesText = ({ types }: OwnTerminal): string => (allowedTypes(types).length === taskTypes.length ? t('c.ui.all') : allowedTypes(types).map((type) => t(`a.ui.types.${type}`)).join(' · '))
const columns = computed((): Column<OwnTerminal>[] => [
  { id: 'pid', header: t('a.terminals.officeAndPid'), text: labelOf, sortable: true },
  { id: 'name', header: t('a.terminals.name'), sortable: true },
  { id: 'group', header: t('a.terminals.group'), sortable: true, secondary: true },
  { id: 'types', header: t('a.terminals.types'), text: typesText, secondary: true },
  { id: 'status', header: t('a.ui.status'), sortBy: statusOf, sortable: true },
  { id: 'running', header: t('a.terminals.counts.running'), numeric: true, secondary: true },
  { id: 'waiting', header: t('a.terminals.counts.waiting'), numeric: true, secondary: true },
])
</script>

<template>
  <ConsolePage :description="$t('a.terminals.own.text')">
    <AsyncContent v-slot="{ data }" :of="terminals" :empty="terminals.data?.length === 0" :empty-heading="$t('a.terminals.own.empty')" :empty-text="$t('a.terminals.own.emptyText')">
      <FilterBar><FormField v-model="url.q" :label="$t('a.terminals.search')" type="search" autocomplete="off" class="col-span-2" /></FilterBar>
      <DataTable :label="$t('a.terminals.title')" :rows="data.filter(matches)" :columns="columns" :row-key="(row) => row.terminal_id" :empty-heading="$t('c.ui.noMatch')">
        <template #status="{ row }"><TerminalStatus :status="statusOf(row)" :mode="row.mode" /></template>
      </DataTable>
    </AsyncContent>
  </ConsolePage>
</template>
