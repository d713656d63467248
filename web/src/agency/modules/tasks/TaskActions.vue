<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import { useMembership } from '../../shared/membership'
import { linkedFollowUps } from '../entry/followUps'
import { allowedActions, appliesTo, type Action } from './actions'
import type { BatchResult, TaskDetail } from './api'
import BatchDialog from './BatchDialog.vue'
import SettleDialog from './SettleDialog.vue'

const { task, isStaff } = defineProps<{ task: TaskDetail; isStaff: boolean }>()

const router = useRouter()
const access = useAccessStore()
const session = useSessionStore()
const membership = useMembership()
const open = ref<Action | 'settle'>()

const actions = computed(() => allowedActions(isStaff).filter((action) => appliesTo(action, task) && !(action === 'retry' && task.retry_id)))
const maySettle = computed(() => isStaff && ['MANUAL', 'UNCERTAIN'].includes(task.state) && (access.may('settleTask') || access.may('retryTask')))
// Repeating a task that may have been carried out would do it twice.
const mayRepeat = computed(() => task.user === session.username && task.params !== null && task.ended_at !== null)
const next = computed(() => (mayRepeat.value ? linkedFollowUps(task) : []).map((each, index) => ({ ...each, index })).filter(({ order }) => membership.data?.operations.includes(order.type)))

function follow([result]: BatchResult[]): void {
  if (result?.retry_id) void router.push(`/tasks/${result.retry_id}`)
}
</script>

<template>
  <p v-if="maySettle && task.is_office_lent && ['issue_ticket', 'change_ticket'].includes(task.type)" class="max-w-md text-muted">{{ $t('a.tasks.settle.lentOffice', { office: task.office }) }}</p>
  <UiButton v-else-if="maySettle" variant="primary" @click="open = 'settle'">{{ $t('a.tasks.actions.settle') }}</UiButton>
  <UiButton v-for="action in actions" :key="action" :variant="action === 'cancel' ? 'danger' : 'plain'" @click="open = action">{{ $t(`a.tasks.actions.${action}`) }}</UiButton>
  <LinkButton v-for="{ order, text, index } in next" :key="index" :to="{ path: '/new-task', query: { repeat: task.task_id, next: index } }">{{ text ?? $t(`a.ui.types.${order.type}`) }}</LinkButton>
  <LinkButton v-if="mayRepeat" :to="{ path: '/new-task', query: { repeat: task.task_id } }">{{ $t('a.tasks.actions.repeat') }}</LinkButton>
  <SettleDialog v-if="open === 'settle'" :task="task" @close="open = undefined" />
  <BatchDialog v-else-if="open" :action="open" :tasks="[task]" :is-staff="isStaff" @done="follow" @close="open = undefined" />
</template>
