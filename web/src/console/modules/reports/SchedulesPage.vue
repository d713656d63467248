<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { addDays, dayText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import ActionMenu from '../../ui/ActionMenu.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { reportsApi, type Schedule } from './api'
import ReportTabs from './ReportTabs.vue'
import ScheduleDialog from './ScheduleDialog.vue'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()

const list = useList({
  async load(_, signal) {
    const page = await reportsApi.schedules(signal)
    return { ...page, rows: page.schedules }
  },
})
const editing = shallowRef<{ schedule?: Schedule }>()

const columns = computed<Column<Schedule>[]>(() => [
  { id: 'name', header: t('c.reports.schedules.name') },
  { id: 'recipients', header: t('c.reports.schedules.recipients'), secondary: true },
  { id: 'owner', header: t('c.reports.schedules.owner'), secondary: true },
  { id: 'last', header: t('c.reports.schedules.last'), text: ({ last_sent_at }) => (last_sent_at ? format.dateTime(last_sent_at) : '–'), secondary: true },
  { id: 'next', header: t('c.reports.schedules.next') },
  { id: 'actions', header: t('c.ui.actions'), numeric: true },
])

const sendKey = useIdempotencyKey()
const sending = useAsyncAction(async ({ schedule_id }: Schedule) => {
  const { from, until } = await reportsApi.sendNow(schedule_id, sendKey.keyFor(schedule_id))
  sendKey.done()
  toast(t('c.reports.schedules.sent', { days: from === until ? dayText(from) : `${dayText(from)} – ${dayText(until)}` }))
  await list.reload()
})

async function remove({ schedule_id, name }: Schedule) {
  const run = () => reportsApi.deleteSchedule(schedule_id)
  if (await confirmAction({ heading: t('c.reports.schedules.confirmDelete', { name }), action: t('c.ui.delete'), danger: true, run })) await list.reload()
}

async function saved() {
  editing.value = undefined
  toast(t('c.ui.saved'))
  await list.reload()
}

const actionsOf = (schedule: Schedule) => [
  access.may('sendScheduledReport') && { text: t('c.reports.schedules.sendNow'), run: () => sending.run(schedule), disabled: schedule.status === 'stopped' || !list.page?.can_send },
  access.may('putReportSchedule') && { text: t('c.ui.edit'), run: () => (editing.value = { schedule }) },
  access.may('deleteReportSchedule') && { text: t('c.ui.delete'), run: () => remove(schedule), danger: true },
]
</script>

<template>
  <ConsolePage :description="t('c.reports.schedules.about')">
    <template #actions>
      <UiButton v-if="access.may('putReportSchedule')" variant="primary" @click="editing = {}">{{ t('c.reports.schedules.add') }}</UiButton>
    </template>
    <ReportTabs />
    <UiNotice v-if="list.page?.can_send === false" tone="warn">{{ t('c.reports.schedules.noMail') }}</UiNotice>
    <UiProblem :problem="sending.problem.value" />
    <DataTable :label="t('c.reports.schedules.title')" :columns="columns" :list="list" :row-key="(row) => row.schedule_id" :empty-heading="t('c.reports.schedules.empty')">
      <template #name="{ row }">
        <p class="font-medium wrap-anywhere">{{ row.name }}</p>
        <p class="text-sm text-muted">{{ t(`c.reports.names.${row.report}`) }} · {{ t(`c.reports.frequencies.${row.frequency}`) }} · {{ row.format.toUpperCase() }}</p>
      </template>
      <template #recipients="{ row }">
        <p v-for="address in row.recipients" :key="address" class="wrap-anywhere">{{ address }}</p>
      </template>
      <template #next="{ row }">
        <span v-if="row.status === 'active'" class="whitespace-nowrap">{{ dayText(addDays(row.next_period.until, 1)) }}</span>
        <template v-else>
          <StatusTag tone="warn">{{ t('c.reports.schedules.stopped') }}</StatusTag>
          <p class="text-sm text-muted">{{ t('c.reports.schedules.stoppedWhy') }}</p>
        </template>
      </template>
      <template #actions="{ row }">
        <ActionMenu compact :label="t('c.reports.schedules.actionsOf', { name: row.name })" :actions="actionsOf(row)" />
      </template>
    </DataTable>
    <ScheduleDialog v-if="editing" :schedule="editing.schedule" @saved="saved" @close="editing = undefined" />
  </ConsolePage>
</template>
