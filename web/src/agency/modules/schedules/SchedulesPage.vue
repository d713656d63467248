<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import NoOffice from '@/agency/modules/entry/NoOffice.vue'
import { subjectText } from '@/agency/modules/entry/orderText'
import { useWorkplace } from '@/agency/modules/entry/useWorkplace'
import { useLive } from '@/agency/shared/live'
import { isWrite } from '@/agency/shared/tasks'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { confirmAction } from '@/console/composables/confirm'
import { toast } from '@/console/composables/toast'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import ActionMenu, { type MenuAction } from '@/console/ui/ActionMenu.vue'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { deleteSchedule, inputOf, listSchedules, saveSchedule, type Schedule } from './api'
import ConfirmSchedule from './ConfirmSchedule.vue'
import ScheduleDialog from './ScheduleDialog.vue'
import { timesText } from './timing'

const { t, te } = useI18n()
const { dateTime } = useFormat()
const workplace = useWorkplace()
const schedules = useResource(listSchedules)
useLive(['task', 'inbox'], schedules.reload, 2_000)

const editing = shallowRef<{ schedule?: Schedule }>()
const resuming = shallowRef<Schedule>()
const mayAdd = computed(() => Boolean(workplace.data?.offices.length))

const columns = computed((): Column<Schedule>[] => [
  { id: 'name', header: t('a.schedules.name'), sortable: true },
  { id: 'times', header: t('a.schedules.when'), secondary: true },
  { id: 'next_at', header: t('a.schedules.next'), sortable: true },
  { id: 'last_at', header: t('a.schedules.last'), sortable: true, secondary: true },
  { id: 'actions', header: t('c.ui.actions'), numeric: true },
])

async function onSaved(): Promise<void> {
  editing.value = resuming.value = undefined
  toast(t('c.ui.saved'))
  await schedules.reload()
}

const toggle = useAsyncAction(async (schedule: Schedule) => {
  if (!schedule.on && isWrite(schedule.task.type)) return void (resuming.value = schedule)
  await saveSchedule({ ...inputOf(schedule), on: !schedule.on }, schedule.schedule_id)
  await onSaved()
})

async function drop({ name, schedule_id: id }: Schedule): Promise<void> {
  const heading = t('a.schedules.deleteHeading', { name })
  if (await confirmAction({ heading, text: t('a.schedules.deleteText'), action: t('c.ui.delete'), danger: true, run: () => deleteSchedule(id) })) await schedules.reload()
}

const actionsOf = (schedule: Schedule): (MenuAction | false)[] => [
  mayAdd.value && { text: t('c.ui.edit'), run: () => (editing.value = { schedule }) },
  (!schedule.on || schedule.next_at !== null) && { text: t(schedule.on ? 'a.schedules.pause' : 'a.schedules.resume'), run: () => toggle.run(schedule) },
  { text: t('c.ui.delete'), danger: true, run: () => drop(schedule) },
]
const refusalText = (code: string): string => (te(`a.schedules.refusals.${code}`) ? t(`a.schedules.refusals.${code}`) : `${t('a.schedules.refused')} (${code})`)
</script>

<template>
  <ConsolePage :description="t('a.schedules.description')">
    <template #actions>
      <UiButton v-if="mayAdd" variant="primary" @click="editing = {}">{{ t('a.schedules.add') }}</UiButton>
    </template>
    <UiProblem :problem="toggle.problem.value ?? workplace.problem" />
    <AsyncContent v-slot="{ data }" :of="schedules">
      <NoOffice v-if="workplace.data && !mayAdd && !data.length" />
      <DataTable v-else :label="t('a.schedules.title')" :columns="columns" :rows="data" :row-key="(row) => row.schedule_id" :empty-heading="t('a.schedules.empty')" :empty-text="t('a.schedules.emptyText')">
        <template #name="{ row }">
          <span class="font-medium wrap-anywhere">{{ row.name }}</span>
          <span class="block text-sm whitespace-pre-line text-muted">{{ t(`a.ui.types.${row.task.type}`) }} · {{ subjectText(row.task) }}</span>
        </template>
        <template #times="{ row }">
          {{ timesText(row.times, row.zone) }}<span class="block text-sm text-muted">{{ row.zone }}</span>
        </template>
        <template #next_at="{ row }">
          <template v-if="row.next_at">{{ dateTime(row.next_at) }}</template>
          <StatusTag v-else :tone="row.on ? 'neutral' : 'warn'">{{ t(row.on ? 'a.schedules.finished' : 'a.schedules.paused') }}</StatusTag>
        </template>
        <template #last_at="{ row }">
          {{ row.last_at ? dateTime(row.last_at) : '–' }}
          <RouterLink v-if="row.last_task_id" :to="`/tasks/${row.last_task_id}`" class="link block w-fit">{{ row.last_task_id }}</RouterLink>
          <span v-else-if="row.last_refusal" class="block text-sm text-danger">{{ refusalText(row.last_refusal) }}</span>
          <span v-else-if="row.last_missed" class="block text-sm text-danger">{{ t('a.schedules.missed') }}</span>
        </template>
        <template #actions="{ row }"><ActionMenu compact :label="t('a.schedules.actionsOf', { name: row.name })" :actions="actionsOf(row)" /></template>
      </DataTable>
    </AsyncContent>
    <ScheduleDialog v-if="editing && workplace.data" :workplace="workplace.data" :schedule="editing.schedule" @saved="onSaved" @close="editing = undefined" />
    <ConfirmSchedule v-if="resuming" :id="resuming.schedule_id" :input="{ ...inputOf(resuming), on: true }" @saved="onSaved" @close="resuming = undefined" />
  </ConsolePage>
</template>
