<script setup lang="ts">
// A table of tasks. With a `selected` model, each row has a checkbox.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { List } from '@/console/composables/useList'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { useAccessStore } from '@/stores/access'
import TaskStateTag from '../../shared/TaskStateTag.vue'
import { isFinished, type Task } from '../../shared/tasks'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { useTaskFormat } from './useTaskFormat'

const { isStaff } = defineProps<{ label: string; list: List<Task, object, unknown>; isStaff: boolean; emptyHeading?: string; emptyText?: string }>()
const selected = defineModel<string[]>('selected')

const { t } = useI18n()
const access = useAccessStore()
const format = useTaskFormat()

const columns = computed(() => {
  const all: (Column<Task> | false)[] = [
    selected.value !== undefined && { id: 'select', header: t('a.tasks.select') },
    { id: 'task_id', header: t('a.ui.task') },
    { id: 'type', header: t('a.ui.operation'), secondary: true },
    { id: 'state', header: t('a.ui.status') },
    { id: 'pnr', header: 'PNR' },
    isStaff && { id: 'user', header: t('a.ui.user'), text: (row) => row.user || t('a.tasks.deletedUser'), secondary: true },
    { id: 'terminal', header: t('a.ui.terminal'), secondary: true },
    { id: 'source', header: t('a.tasks.source'), text: (row) => t(`a.ui.sources.${row.source}`), secondary: true },
    { id: 'fee', header: t('a.tasks.fee'), text: (row) => (isFinished(row.state) ? ledgerAmount(row.fee_paid) : ''), numeric: true, secondary: true },
    { id: 'took', header: t('a.tasks.took'), text: (row) => format.between(row.created_at, row.ended_at), numeric: true, secondary: true },
    { id: 'created_at', header: t('a.tasks.submitted'), text: (row) => format.moment(row.created_at), numeric: true, secondary: true },
  ]
  return all.filter((column) => column !== false)
})
const mayOpen = computed(() => !isStaff || access.may('getAgencyTask'))
</script>

<template>
  <DataTable :label="label" :list="list" :columns="columns" :row-key="(row) => row.task_id" :empty-heading="emptyHeading" :empty-text="emptyText">
    <template #select="{ row }">
      <label class="-m-2 grid size-10 cursor-pointer place-items-center">
        <input v-model="selected" type="checkbox" :value="row.task_id" :aria-label="t('a.tasks.selectTask', { id: row.task_id })" class="size-4" />
      </label>
    </template>
    <template #task_id="{ row }">
      <RouterLink v-if="mayOpen" :to="`/tasks/${row.task_id}`" class="-m-2 block p-2 font-medium text-rail hover:underline">
        {{ row.task_id }} <span class="sm:hidden">{{ t(`a.ui.types.${row.type}`) }}</span>
      </RouterLink>
      <template v-else>{{ row.task_id }} <span class="sm:hidden">{{ t(`a.ui.types.${row.type}`) }}</span></template>
      <span class="block text-sm text-muted sm:hidden">{{ format.moment(row.created_at) }}</span>
    </template>
    <template #type="{ row }">
      {{ t(`a.ui.types.${row.type}`) }}
      <StatusTag v-if="row.priority !== 3 && !isFinished(row.state)">{{ t(`a.tasks.priorities.${row.priority}`) }}</StatusTag>
    </template>
    <template #state="{ row }"><TaskStateTag :state="row.state" /></template>
    <template #pnr="{ row }"><span class="font-mono">{{ row.pnr }}</span></template>
    <template #terminal="{ row }">
      <template v-if="row.parts">{{ t('a.tasks.onTerminals', { count: row.parts }) }}</template>
      <template v-else>{{ row.terminal_name }} <span class="text-sm text-muted">{{ row.office }}</span></template>
    </template>
  </DataTable>
</template>
