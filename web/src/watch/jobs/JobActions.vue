<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { ApiError } from '@/api/problem'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { api } from '../api'
import { untilApplied } from '../state'
import type { Job } from '../types'
import ConfirmDialog from '../ui/ConfirmDialog.vue'

const { job } = defineProps<{ job: Job }>()
const { t } = useI18n()
const router = useRouter()

const confirming = ref<'pause' | 'again' | 'delete' | 'takeOver'>()
const toggleName = computed(() => {
  if (job.is_upgrading) return 'keep'
  return job.state === 'looking' ? 'pause' : job.state === 'stopped' ? 'resume' : 'again'
})

async function toggle(): Promise<void> {
  const { name, state, log } = job
  await (state === 'looking' || job.is_upgrading ? api.pauseJob(name) : api.resumeJob(name))
  // A job that cannot succeed stops again at once, with a new line in its log.
  await untilApplied(({ jobs }) => jobs.some((each) => each.name === name && (each.state !== state || each.log.at(-1)?.id !== log.at(-1)?.id)))
}

let shownVersion = ''
function askToDelete(): void {
  shownVersion = job.version
  confirming.value = 'delete'
}

async function remove(): Promise<void> {
  const { name } = job
  await api.deleteJob(name, shownVersion).catch((error: unknown) => {
    if (!(error instanceof ApiError) || error.problem.code !== 'job_running') throw error
    throw new ApiError({ ...error.problem, text: { zh: t('w.jobs.busy'), en: t('w.jobs.busy') } })
  })
  await untilApplied(({ jobs }) => !jobs.some((each) => each.name === name))
}

async function takeOver(): Promise<void> {
  const { name } = job
  await api.takeOverJob(name)
  await untilApplied(({ jobs }) => jobs.some((each) => each.name === name && each.can_change))
  await router.push({ path: '/job', query: { name } })
}

const actions = { pause: toggle, again: toggle, delete: remove, takeOver }

const { run, pending, problem } = useAsyncAction(async () => {
  if (job.state === 'looking' && job.waiting) confirming.value = 'pause'
  else if (job.state === 'ordered' && !job.is_upgrading) confirming.value = 'again'
  else await toggle()
})
</script>

<template>
  <UiProblem :problem="problem" />
  <div class="flex flex-wrap items-center gap-2">
    <UiButton :pending="pending" @click="run()">{{ $t(`w.jobs.action.${toggleName}`) }}</UiButton>
    <template v-if="job.can_change">
      <RouterLink :to="{ path: '/job', query: { name: job.name } }" class="link-button">{{ $t('w.form.edit') }}</RouterLink>
      <UiButton @click="askToDelete()">{{ $t('w.form.delete') }}</UiButton>
    </template>
    <UiButton v-else @click="confirming = 'takeOver'">{{ $t('w.form.edit') }}</UiButton>
    <ConfirmDialog
      v-if="confirming"
      :heading="confirming === 'delete' ? $t('w.form.deleteHeading', { name: job.name }) : $t(`w.jobs.confirm.${confirming}Heading`)"
      :text="$t(`w.jobs.confirm.${confirming}`)"
      :confirm="$t(confirming === 'delete' ? 'w.form.delete' : `w.jobs.action.${confirming}`)"
      :action="actions[confirming]"
      @close="confirming = undefined"
    />
  </div>
</template>
