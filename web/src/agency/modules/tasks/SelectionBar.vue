<script setup lang="ts">
// Selects a page of tasks, and offers the actions that apply to some of the selected ones.
import { computed, shallowRef } from 'vue'
import UiButton from '@/ui/UiButton.vue'
import type { Task } from '../../shared/tasks'
import { allowedActions, appliesTo, type Action } from './actions'
import BatchDialog from './BatchDialog.vue'

const { rows, isStaff } = defineProps<{ rows: Task[]; isStaff: boolean }>()
const selected = defineModel<string[]>({ required: true })

const open = shallowRef<{ action: Action; tasks: Task[] }>()
const choices = computed(() =>
  allowedActions(isStaff).map((action) => ({ action, tasks: rows.filter((row) => selected.value.includes(row.task_id) && appliesTo(action, row)) })),
)
const isAll = computed(() => rows.length > 0 && selected.value.length === rows.length)
</script>

<template>
  <div v-if="rows.length" class="flex min-h-11 flex-wrap items-center gap-x-3 gap-y-2 bg-paper print:hidden" :class="{ 'sticky top-14 z-10': selected.length }">
    <label class="flex min-h-9 cursor-pointer items-center gap-2 ps-6">
      <input type="checkbox" class="size-4" :checked="isAll" :indeterminate="selected.length > 0 && !isAll" @change="selected = isAll ? [] : rows.map((row) => row.task_id)" />
      {{ $t('a.tasks.selectPage') }}
    </label>
    <span role="status" class="text-sm text-muted">{{ selected.length ? $t('a.tasks.selected', { count: selected.length }) : '' }}</span>
    <div v-if="selected.length" class="flex gap-2 overflow-x-auto p-1 sm:flex-wrap">
      <template v-for="choice in choices" :key="choice.action">
        <UiButton v-if="choice.tasks.length" @click="open = choice">{{ $t(`a.tasks.actions.${choice.action}`) }} ({{ choice.tasks.length }})</UiButton>
      </template>
      <UiButton variant="quiet" @click="selected = []">{{ $t('a.tasks.clearSelection') }}</UiButton>
    </div>
  </div>
  <BatchDialog v-if="open" v-bind="open" :is-staff="isStaff" @done="selected = []" @close="open = undefined" />
</template>
