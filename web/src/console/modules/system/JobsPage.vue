<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useIntervalFn } from '@vueuse/core'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import StatusTag from '../../ui/StatusTag.vue'
import ProviderErrorNotice from '../finance/ProviderErrorNotice.vue'
import { systemApi, type Job, type JobAction } from './api'

const { t, locale } = useI18n()
const format = useFormat()
const access = useAccessStore()

const list = useList({ load: async (_, signal) => ({ rows: (await systemApi.jobs(signal)).jobs }) })
useIntervalFn(() => list.rows?.some(({ running }) => running) && !list.pending && list.reload(), 1000)

const columns = computed<Column<Job>[]>(() => [
  { id: 'job', header: t('c.system.jobs.job') },
  { id: 'daily_at', header: t('c.system.jobs.daily'), secondary: true },
  { id: 'next', header: t('c.system.jobs.next'), secondary: true },
  { id: 'last', header: t('c.system.jobs.last') },
  ...(['runJob', 'pauseJob', 'resumeJob'].some(access.may) ? [{ id: 'actions', header: t('c.ui.actions') }] : []),
])
const tones = { done: 'good', failed: 'danger', never_ran: 'neutral' } as const
const toggleOf = ({ paused }: Job) => (paused ? 'resume' : 'pause')

const { run: control, pending, problem } = useAsyncAction(async ({ name }: Job, action: JobAction) => {
  await systemApi.controlJob(name, action)
  await list.reload()
})
</script>

<template>
  <ConsolePage :description="t('c.system.jobs.description')">
    <ProviderErrorNotice />
    <UiProblem :problem="problem" />
    <DataTable :label="t('c.system.jobs.title')" :columns="columns" :list="list" :row-key="(row) => row.name">
      <template #job="{ row }">
        {{ locale === 'en' ? row.text_en : row.text_zh }}
        <span class="block font-mono text-sm text-muted">{{ row.name }}</span>
      </template>
      <template #next="{ row }">
        <StatusTag v-if="row.paused" tone="warn">{{ t('c.system.jobs.paused') }}</StatusTag>
        <template v-else-if="row.next_run_at">{{ format.dateTime(row.next_run_at) }}</template>
      </template>
      <template #last="{ row }">
        <StatusTag v-if="row.running">{{ t('c.system.jobs.running') }}</StatusTag>
        <template v-else>
          <StatusTag :tone="tones[row.outcome]">{{ t(`c.system.jobs.outcomes.${row.outcome}`) }}</StatusTag>
          <span v-if="row.ended_at" class="max-sm:block sm:ms-1">{{ format.dateTime(row.ended_at) }}</span>
          <p v-if="row.said" class="max-w-md text-sm wrap-anywhere text-muted">{{ row.said }}</p>
        </template>
      </template>
      <template #actions="{ row }">
        <div class="flex gap-2 max-sm:flex-col">
          <UiButton v-if="access.may('runJob')" :disabled="pending || row.running" @click="control(row, 'run')">{{ t('c.system.jobs.run') }}</UiButton>
          <UiButton v-if="access.may(`${toggleOf(row)}Job`)" variant="quiet" :disabled="pending" @click="control(row, toggleOf(row))">
            {{ t(`c.system.jobs.${toggleOf(row)}`) }}
          </UiButton>
        </div>
      </template>
    </DataTable>
  </ConsolePage>
</template>
