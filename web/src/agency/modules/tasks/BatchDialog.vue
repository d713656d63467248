<script setup lang="ts">
// Confirms an action on one or many tasks, runs it, and lists the tasks for which it was refused.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import { useResource } from '@/console/composables/useResource'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { isWrite, type Task } from '../../shared/tasks'
import { listTerminalChoices, retryTask, runBatch, type Batch, type BatchResult } from './api'
import { useBatchText } from './useBatchText'

const props = defineProps<{ action: Batch['action']; tasks: Task[]; isStaff: boolean }>()
const emit = defineEmits<{ done: [results: BatchResult[]]; close: [] }>()

// What the user confirms must not change under a live page.
const { action, tasks } = { ...props }
const { t } = useI18n()
const refusalText = useBatchText()
const refused = shallowRef<BatchResult[]>()
const takesReason = action === 'priority' || action === 'reassign'
const writes = tasks.filter(({ type }) => isWrite(type)).length
const subject = tasks.length === 1 ? tasks[0]!.task_id : t('a.tasks.batch.count', { count: tasks.length })

const terminals = useResource(async (signal) => (action === 'reassign' ? listTerminalChoices(true, signal) : []))
const terminalOptions = computed(() =>
  (terminals.data ?? [])
    .filter(({ online, mode }) => online && mode === 'active')
    .map((each) => ({ value: each.terminal_id, text: `${each.office} · ${each.name || each.pid}` })),
)
const priorities = computed(() => ['1', '2', '3', '4', '5'].map((value) => ({ value, text: `${value} · ${t(`a.tasks.priorities.${value}`)}` })))

const form = useForm({ priority: String(tasks.length === 1 ? tasks[0]!.priority : 1), terminal_id: '', reason: '' }, {
  validate: (values) => ({ terminal_id: action === 'reassign' && !values.terminal_id && t('c.ui.required') }),
  async submit({ priority, terminal_id, reason }) {
    const results = await runBatch({
      action,
      task_ids: tasks.map(({ task_id }) => task_id),
      ...(action === 'priority' && { priority: Number(priority) }),
      ...(action === 'reassign' && { terminal_id }),
      ...(reason.trim() && { reason: reason.trim() }),
    }, props.isStaff)
    emit('done', results)
    if (results.some(({ ok }) => !ok)) return void (refused.value = results.filter(({ ok }) => !ok))
    toast(t(`a.tasks.batch.${action}.done`, { subject }))
    emit('close')
  },
})

// Staff may overrule a late report, one task at a time.
const mayOverrule = computed(() => props.isStaff && tasks.length === 1 && refused.value?.[0]?.code === 'task_outcome_unknown')
const overruling = useAsyncAction(async () => {
  const { task_id } = tasks[0]!
  const retry = await retryTask(task_id, t('a.tasks.batch.retryAnyway'))
  emit('done', [{ task_id, ok: true, retry_id: retry?.task_id }])
  emit('close')
})
</script>

<template>
  <UiDialog v-if="refused" :heading="t('a.tasks.batch.outcome', { done: tasks.length - refused.length, refused: refused.length })" @close="emit('close')">
    <ul tabindex="0" :aria-label="t('a.tasks.batch.refused')" class="mb-4 max-h-80 divide-y divide-line overflow-y-auto">
      <li v-for="result in refused" :key="result.task_id" class="flex gap-3 py-2">
        <span class="font-medium">{{ result.task_id }}</span>
        <span>{{ refusalText(action, result) }}</span>
      </li>
    </ul>
    <UiProblem :problem="overruling.problem.value" class="mb-4" />
    <div class="flex flex-wrap justify-end gap-2">
      <UiButton v-if="mayOverrule" variant="danger" :pending="overruling.pending.value" @click="overruling.run()">{{ t('a.tasks.batch.retryAnyway') }}</UiButton>
      <UiButton variant="primary" @click="emit('close')">{{ t('a.tasks.batch.ok') }}</UiButton>
    </div>
  </UiDialog>
  <FormDialog
    v-else
    :heading="t(`a.tasks.batch.${action}.heading`, { subject })"
    :action="t(`a.tasks.batch.${action}.confirm`)"
    :danger="action === 'cancel'"
    :pending="form.pending"
    :problem="form.problem ?? terminals.problem"
    @submit="form.submit()"
    @close="emit('close')"
  >
    <p>{{ t(`a.tasks.batch.${action}.text`) }}</p>
    <UiNotice v-if="action === 'retry' && writes" tone="warn">{{ t(tasks.length === 1 ? 'a.tasks.batch.oneWrite' : 'a.tasks.batch.writes', { count: writes }) }}</UiNotice>
    <UiSelect v-if="action === 'priority'" v-model="form.values.priority" :label="t('a.tasks.priority')" :options="priorities" />
    <UiSelect
      v-if="action === 'reassign'"
      v-model="form.values.terminal_id"
      :label="t('a.ui.terminal')"
      :options="terminalOptions"
      :error="form.errors.terminal_id"
      :hint="terminals.data && !terminalOptions.length ? t('a.tasks.batch.noTerminal') : undefined"
    />
    <FormField v-if="takesReason" v-model="form.values.reason" :label="t('a.tasks.optionalReason')" :hint="t('a.tasks.reasonHint')" :error="form.errors.reason" maxlength="160" />
  </FormDialog>
</template>
