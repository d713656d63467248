<script setup lang="ts">
// A task's result or error, or what it is waiting for.
import { useAsyncAction } from '@/composables/useAsyncAction'
import PageSection from '@/console/ui/PageSection.vue'
import { saveFile } from '@/features/order/saveFile'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { getWholeResult, type TaskDetail } from './api'
import { isFareInReview } from './fareReview'
import { isEmpty } from './resultShape'
import TaskResult from './TaskResult.vue'

const { task, isStaff } = defineProps<{ task: TaskDetail; isStaff: boolean }>()

const inlineBytesMax = 256 * 1024
const { run: save, pending, problem } = useAsyncAction(async () => saveFile(await getWholeResult(task.task_id, isStaff), `${task.task_id}-result.json`))
</script>

<template>
  <PageSection :heading="$t('a.tasks.result.heading')">
    <div class="space-y-3" aria-live="polite">
      <UiNotice v-if="isFareInReview(task)" tone="warn">
        {{ task.fare_reported ? $t(`a.tasks.settle.${Number(task.fare_most) > 0 ? 'fareAbove' : 'fareWithoutLimit'}`, { fare: ledgerAmount(task.fare_reported), most: ledgerAmount(task.fare_most) }) : $t('a.tasks.settle.fareMissing') }}
      </UiNotice>
      <UiNotice v-else-if="task.state === 'MANUAL' || task.state === 'UNCERTAIN'" tone="warn">{{ $t(`a.tasks.standing.${task.state}`) }}</UiNotice>
      <p v-else-if="task.state !== 'DONE' && !(task.state === 'FAILED' && task.error)" class="text-muted">{{ $t(`a.tasks.standing.${task.state}`) }}</p>
      <p v-if="task.error" class="rounded-lg px-4 py-3 wrap-anywhere whitespace-pre-wrap" :class="task.state === 'DONE' ? 'bg-paper' : 'bg-danger-soft text-danger'">
        <span class="block text-sm">{{ $t('a.tasks.terminalError') }}</span>{{ task.error }}
      </p>
      <p v-if="task.retry_id">
        {{ $t('a.tasks.retriedAs') }} <RouterLink :to="`/tasks/${task.retry_id}`" class="link">{{ task.retry_id }}</RouterLink>
      </p>
      <template v-if="task.result_bytes > inlineBytesMax">
        <p>{{ $t('a.tasks.result.tooLong', { size: Math.ceil(task.result_bytes / 1024) }) }}</p>
        <UiButton :pending="pending" @click="save()">{{ $t('a.tasks.result.download') }}</UiButton>
        <UiProblem :problem="problem" />
      </template>
      <TaskResult v-else-if="task.state === 'DONE' || !isEmpty(task.result)" :task="task" />
    </div>
  </PageSection>
</template>
