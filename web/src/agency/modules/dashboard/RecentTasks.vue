<script setup lang="ts">
import { RouterLink, type RouteLocationRaw } from 'vue-router'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import TaskStateTag from '../../shared/TaskStateTag.vue'
import { useTaskFormat } from '../tasks/useTaskFormat'
import type { TaskFigures } from './api'

const { isStaff } = defineProps<{ heading: string; rows: TaskFigures['failures']; all: RouteLocationRaw; allText: string; emptyText?: string; isStaff: boolean }>()

const format = useTaskFormat()
const mayOpen = !isStaff || useAccessStore().may('getAgencyTask')
</script>

<template>
  <PageSection :heading="heading" flush>
    <template v-if="rows.length" #actions><RouterLink :to="all" class="link">{{ allText }}</RouterLink></template>
    <p v-if="!rows.length" class="p-4 text-muted">{{ emptyText }}</p>
    <ul v-else class="divide-y divide-line">
      <li v-for="{ task, error } in rows" :key="task.task_id">
        <component :is="mayOpen ? RouterLink : 'div'" :to="mayOpen ? `/tasks/${task.task_id}` : undefined" class="flex items-center justify-between gap-3 px-4 py-2 -outline-offset-3 hover:bg-paper">
          <span class="min-w-0">
            <span class="font-medium">{{ task.task_id }} {{ $t(`a.ui.types.${task.type}`) }}</span> <span class="font-mono">{{ task.pnr }}</span>
            <span class="block truncate text-sm text-muted">{{ [format.moment(task.ended_at ?? task.created_at), isStaff && task.user, task.terminal_name].filter(Boolean).join(' · ') }}</span>
            <span v-if="error" class="block truncate text-sm">{{ error }}</span>
          </span>
          <TaskStateTag :state="task.state" />
        </component>
      </li>
    </ul>
  </PageSection>
</template>
