<script setup lang="ts">
// Each time that a terminal took the task, with the commands that it typed and the screens that it got.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { Download } from '@lucide/vue'
import PageSection from '@/console/ui/PageSection.vue'
import { saveFile } from '@/features/order/saveFile'
import UiButton from '@/ui/UiButton.vue'
import type { TaskDetail } from './api'
import { terminalOf } from './terminalOf'
import { useTaskFormat } from './useTaskFormat'

const { task } = defineProps<{ task: TaskDetail }>()

const { t } = useI18n()
const format = useTaskFormat()
const linesOf = (screen: string): string => screen.replace(/\r\n?/g, '\n').trimEnd()

const attempts = computed(() =>
  task.tries.map((attempt, index) => ({
    id: attempt.lease_id,
    heading: t(attempt.mode === 'verify' ? 'a.tasks.attempts.verification' : 'a.tasks.attempts.attempt', { number: index + 1, terminal: terminalOf(task, attempt.terminal_id) }),
    facts: [
      format.moment(attempt.taken_at),
      format.between(attempt.taken_at, attempt.ended_at),
      attempt.reason ? t(`a.tasks.reasons.${attempt.reason}`) : t(`a.ui.states.${attempt.state ?? 'RUNNING'}`),
    ].filter(Boolean).join(' · '),
    logs: task.log.filter(({ lease_id }) => lease_id === attempt.lease_id),
  })),
)

function save(): void {
  const lines = attempts.value.flatMap(({ heading, facts, logs }) => [
    `# ${heading} · ${facts}`,
    ...logs.flatMap(({ entries }) => entries.flatMap(({ command, screen }) => [command && `> ${command}`, linesOf(screen)])),
  ])
  saveFile(new Blob([`${lines.filter(Boolean).join('\n')}\n`], { type: 'text/plain' }), `${task.task_id}-log.txt`)
}
</script>

<template>
  <PageSection :heading="t('a.tasks.attempts.heading')">
    <template v-if="task.log.length" #actions>
      <UiButton variant="quiet" class="-my-2" @click="save"><Download class="size-4" aria-hidden="true" />{{ t('a.tasks.attempts.download') }}</UiButton>
    </template>
    <ol class="space-y-4">
      <li v-for="attempt in attempts" :key="attempt.id" class="space-y-2">
        <p><span class="me-2 font-medium">{{ attempt.heading }}</span> <span class="text-sm text-muted">{{ attempt.facts }}</span></p>
        <div v-for="log in attempt.logs" :key="log.recorded_by">
          <div role="group" tabindex="0" :aria-label="t('a.tasks.attempts.logOf', { attempt: attempt.heading })" class="max-h-96 space-y-2 overflow-auto rounded-lg border border-line bg-paper px-3 py-2 text-sm">
            <div v-for="(entry, index) in log.entries" :key="index">
              <pre v-if="entry.command" :title="entry.at ? format.moment(entry.at) : undefined" class="font-mono font-semibold text-rail" v-text="`> ${entry.command}`" />
              <pre class="font-mono" v-text="linesOf(entry.screen)" />
            </div>
          </div>
          <p class="mt-1 text-sm text-muted">{{ t(`a.tasks.attempts.by.${log.recorded_by}`) }} {{ log.truncated ? t('a.tasks.attempts.truncated') : '' }}</p>
        </div>
      </li>
    </ol>
    <p v-if="!task.log.length && task.ended_at" class="mt-2 text-sm text-muted">{{ t('a.tasks.attempts.noLog') }}</p>
  </PageSection>
</template>
