<script setup lang="ts">
// The tasks that a task for several terminals was split into.
import { listTasks } from '@/agency/modules/tasks/api'
import { useLive } from '@/agency/shared/live'
import TaskStateTag from '@/agency/shared/TaskStateTag.vue'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import { useOwnTerminals } from './useOwnTerminals'

const { id } = defineProps<{ id: string }>()
const terminals = useOwnTerminals()
const parts = useResource(async (signal) => (await listTasks({ part_of: id, limit: 100 }, false, signal)).tasks)
useLive(({ about, task_id: changed }) => about === 'task' && (parts.data?.some((each) => each.task_id === changed) ?? true), parts.reload)

const pidOf = (terminal: string | null): string => terminals.data?.find((each) => each.terminal_id === terminal)?.pid ?? terminal ?? ''
</script>

<template>
  <AsyncContent v-slot="{ data }" :of="parts">
    <ul class="max-h-60 divide-y divide-line overflow-y-auto">
      <li v-for="part in data" :key="part.task_id" class="flex items-center gap-3 py-1.5">
        <RouterLink :to="`/tasks/${part.task_id}`" class="link">{{ part.task_id }}</RouterLink>
        <span class="grow text-muted">{{ part.office }} {{ pidOf(part.terminal_id) }}</span>
        <span class="font-mono">{{ part.pnr }}</span>
        <TaskStateTag :state="part.state" />
      </li>
    </ul>
  </AsyncContent>
</template>
