<script setup lang="ts">
// The tasks into which a task for several terminals was split.
import { useList } from '@/console/composables/useList'
import PageSection from '@/console/ui/PageSection.vue'
import { useLive } from '../../shared/live'
import { listTasks } from './api'
import TaskTable from './TaskTable.vue'

const { id, isStaff } = defineProps<{ id: string; isStaff: boolean }>()

const list = useList({
  async load({ cursor }, signal) {
    const { tasks, next } = await listTasks({ part_of: id, before: cursor }, isStaff, signal)
    return { rows: tasks, next }
  },
})
useLive((change) => list.rows?.some(({ task_id }) => task_id === change.task_id) ?? true, list.reload)
</script>

<template>
  <PageSection :heading="$t('a.tasks.parts')" :description="$t('a.tasks.partsText')" flush>
    <TaskTable :label="$t('a.tasks.parts')" :list="list" :is-staff="isStaff" />
  </PageSection>
</template>
