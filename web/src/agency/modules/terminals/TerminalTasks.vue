<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import { useAccessStore } from '@/stores/access'
import type { Task } from '../../shared/tasks'
import TaskStateTag from '../../shared/TaskStateTag.vue'

defineProps<{ label: string; tasks: Task[]; empty: string }>()

const { t } = useI18n()
const access = useAccessStore()
const format = useFormat()

const columns = computed((): Column<Task>[] => [
  { id: 'task_id', header: t('a.ui.task') },
  { id: 'type', header: t('a.ui.operation'), text: ({ type }) => t(`a.ui.types.${type}`) },
  { id: 'pnr', header: 'PNR', secondary: true },
  { id: 'user', header: t('a.ui.user'), secondary: true },
  { id: 'state', header: t('a.ui.status') },
  { id: 'created', header: t('a.terminals.time'), text: (task) => format.dateTime(task.created_at), secondary: true },
])
</script>

<template>
  <DataTable :label="label" :rows="tasks" :columns="columns" :row-key="(row) => row.task_id" :row-link="(row) => (access.may('getAgencyTask') ? `/tasks/${row.task_id}` : undefined)" :empty-heading="empty">
    <template #state="{ row }"><TaskStateTag :state="row.state" /></template>
  </DataTable>
</template>
