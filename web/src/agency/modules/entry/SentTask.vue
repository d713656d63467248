<script setup lang="ts">
// A task that was just sent: its progress, its result, and what to do next.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { appliesTo } from '@/agency/modules/tasks/actions'
import { cancelTask, getTask } from '@/agency/modules/tasks/api'
import { bookingOf } from '@/agency/modules/tasks/booking'
import { isFareInReview } from '@/agency/modules/tasks/fareReview'
import TaskResult from '@/agency/modules/tasks/TaskResult.vue'
import CopyButton from '@/console/ui/CopyButton.vue'
import { useLive } from '@/agency/shared/live'
import { isFinished, type TaskType } from '@/agency/shared/tasks'
import TaskStateTag from '@/agency/shared/TaskStateTag.vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { Order } from './api'
import { followUps, repeatOf } from './followUps'
import { subjectText } from './orderText'
import TaskParts from './TaskParts.vue'
import TaskProgress from './TaskProgress.vue'

const { id, operations } = defineProps<{ id: string; operations: TaskType[]; isNewest: boolean }>()
const emit = defineEmits<{ fill: [order: Order] }>()
const { t } = useI18n()
const { time } = useFormat()

const task = useResource((signal) => getTask(id, false, signal))
useLive((change) => change.task_id === id, task.reload, 150)

const next = computed(() => (task.data ? followUps(task.data) : []).filter(({ order }) => operations.includes(order.type)))
const offers = computed(() => next.value.filter(({ name }) => name).map(({ name = '', order }) => ({ text: name, run: () => emit('fill', order) })))
const cancel = useAsyncAction(async () => {
  await cancelTask(id, false)
  await task.reload()
})
</script>

<template>
  <article class="card min-w-0 space-y-3 p-4" :aria-label="`${t('a.ui.task')} ${id}`">
    <AsyncContent v-slot="{ data }" :of="task">
      <div>
        <div class="flex flex-wrap items-center gap-x-2">
          <h3 class="font-semibold">{{ t(`a.ui.types.${data.type}`) }}</h3>
          <RouterLink :to="`/tasks/${id}`" class="link">{{ id }}</RouterLink>
          <span class="grow text-sm text-muted">{{ time(data.created_at) }}</span>
          <span role="status"><TaskStateTag :state="data.state" /></span>
        </div>
        <p class="whitespace-pre-line text-muted wrap-anywhere">{{ subjectText(repeatOf(data)) }}</p>
      </div>
      <TaskParts v-if="data.parts > 0" :id="id" />
      <p v-else-if="isFareInReview(data)" class="text-sm text-muted">{{ t('a.entry.sent.fareInReview') }}</p>
      <TaskProgress v-else-if="!isFinished(data.state)" :state="data.state" :terminal="data.terminal_name || data.terminal_id" />
      <p v-if="data.type === 'book_pnr' && data.pnr && !(isNewest && bookingOf(data.result).pnr)" class="flex items-center gap-2">
        PNR <b class="font-mono text-lg">{{ data.pnr }}</b><CopyButton :text="data.pnr" name="PNR" />
      </p>
      <p v-if="data.error" class="text-danger wrap-anywhere">{{ data.error }}</p>
      <details v-if="data.result && !data.parts" :open="isNewest">
        <summary class="w-fit cursor-pointer py-1 text-muted">{{ t('a.entry.sent.result') }}</summary>
        <TaskResult :task="data" />
      </details>
      <UiProblem :problem="cancel.problem.value" />
      <div class="flex flex-wrap gap-2">
        <ActionMenu v-if="offers.length" :label="t('a.ui.types.book_pnr')" :actions="offers" />
        <template v-else>
          <UiButton v-for="({ order, text }, i) in next" :key="i" @click="emit('fill', order)">{{ text ?? t(`a.ui.types.${order.type}`) }}</UiButton>
        </template>
        <UiButton v-if="isFinished(data.state)" variant="quiet" class="px-2! first:-ms-2" @click="emit('fill', repeatOf(data))">{{ t('a.entry.sent.repeat') }}</UiButton>
        <UiButton v-else-if="appliesTo('cancel', data)" variant="danger" :pending="cancel.pending.value" @click="cancel.run">{{ t('a.entry.sent.cancel') }}</UiButton>
      </div>
    </AsyncContent>
  </article>
</template>
