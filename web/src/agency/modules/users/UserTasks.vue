<script setup lang="ts">
// A user's latest tasks.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { useLive } from '../../shared/live'
import type { Task } from '../../shared/tasks'
import TaskStateTag from '../../shared/TaskStateTag.vue'
import { listTasks } from '../tasks/api'

const { name } = defineProps<{ name: string }>()

const { t } = useI18n()
const format = useFormat()
const recent = useResource((signal) => listTasks({ user: name, limit: 5 }, true, signal))
useLive(['task'], recent.reload, 2_000)

const columns = computed<Column<Task>[]>(() => [
  { id: 'type', header: t('a.ui.operation'), text: ({ type }) => t(`a.ui.types.${type}`) },
  { id: 'state', header: t('a.ui.status') },
  { id: 'pnr', header: 'PNR', secondary: true },
  { id: 'created', header: t('a.users.submitted'), text: ({ created_at }) => format.dateTime(created_at) },
])
</script>

<template>
  <PageSection :heading="t('a.users.recentTasks')" flush>
    <template #actions><RouterLink :to="`/tasks?user=${name}`" class="link">{{ t('a.users.allTasks') }}</RouterLink></template>
    <AsyncContent v-slot="{ data }" :of="recent">
      <DataTable :label="t('a.users.recentTasks')" :columns="columns" :rows="data.tasks" :row-key="(row) => row.task_id" :row-link="(row) => `/tasks/${row.task_id}`" :empty-heading="t('a.users.noTasks')">
        <template #state="{ row }"><TaskStateTag :state="row.state" /></template>
      </DataTable>
    </AsyncContent>
  </PageSection>
</template>
