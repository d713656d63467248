<script setup lang="ts">
// What happened to a task and what staff noted about it, oldest first.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import PageSection from '@/console/ui/PageSection.vue'
import type { TaskDetail } from './api'
import { terminalOf } from './terminalOf'
import { useTaskFormat } from './useTaskFormat'

type Step = TaskDetail['timeline'][number]

const { task } = defineProps<{ task: TaskDetail }>()

const { t } = useI18n()
const format = useTaskFormat()

function textOf({ what, state, mode, terminal_id: id = '' }: Step): string {
  if (state && (what === 'released' || what === 'ended')) return t(`a.ui.states.${state}`)
  return t(`a.tasks.steps.${what === 'taken' && mode === 'verify' ? 'verifying' : what}`, { terminal: terminalOf(task, id) })
}

const lines = computed(() =>
  [
    ...task.timeline.map((step) => ({ at: step.at, text: textOf(step), note: step.reason && t(`a.tasks.reasons.${step.reason}`), staff: step.staff })),
    ...task.remarks.map(({ at, text, staff }) => ({ at, text: t('a.tasks.steps.remark'), note: text, staff })),
  ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at)),
)
</script>

<template>
  <PageSection :heading="t('a.tasks.timeline')">
    <ol class="ms-1 space-y-3 border-s border-line">
      <li v-for="(line, index) in lines" :key="index" class="relative ps-4">
        <span class="absolute -start-[4.5px] top-2 size-2 rounded-full" :class="index === lines.length - 1 ? 'bg-rail' : 'bg-line-strong'" aria-hidden="true" />
        <p class="wrap-anywhere">{{ line.text }}</p>
        <p v-if="line.note" class="text-sm wrap-anywhere">{{ line.note }}</p>
        <p class="text-sm text-muted">{{ [format.moment(line.at), line.staff].filter(Boolean).join(' · ') }}</p>
      </li>
    </ol>
  </PageSection>
</template>
