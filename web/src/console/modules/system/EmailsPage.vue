<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiChip from '@/ui/UiChip.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { toast } from '../../composables/toast'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import OrderLink from '../departures/OrderLink.vue'
import { systemApi, type Email } from './api'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()

const list = useList({
  filters: { status: 'failed' },
  async load({ status, cursor }, signal) {
    const page = await systemApi.emails(status, cursor, signal)
    return { ...page, rows: page.letters, next: page.next_cursor }
  },
})
const columns = computed<Column<Email>[]>(() => [
  { id: 'created', header: t('c.system.emails.created'), text: ({ written_at }) => format.dateTime(written_at), secondary: true },
  { id: 'kind', header: t('c.system.emails.kind') },
  { id: 'to', header: t('c.system.emails.to') },
  { id: 'attempts', header: t('c.system.emails.attempts'), numeric: true, secondary: true },
  { id: 'response', header: t('c.system.emails.response') },
])

const { run: control, pending, problem } = useAsyncAction(async ({ letter_id }: Email, action: 'retry' | 'drop') => {
  await systemApi.controlEmail(letter_id, action)
  toast(t(action === 'retry' ? 'c.system.emails.retried' : 'c.system.emails.discarded'))
  await list.reload()
})
</script>

<template>
  <ConsolePage :description="t('c.system.emails.description')">
    <UiNotice v-if="list.page?.sending === false" tone="warn">{{ t('c.system.emails.off') }}</UiNotice>
    <div role="group" :aria-label="t('c.ui.filters')" class="flex flex-wrap gap-2">
      <UiChip v-for="status in ['failed', 'waiting', 'sent']" :key="status" :pressed="status === list.filters.status" @click="list.filters.status = status">
        {{ t(`c.system.emails.statuses.${status}`) }}{{ status === 'waiting' && list.page?.waiting ? ` (${list.page.waiting})` : '' }}
      </UiChip>
    </div>
    <UiProblem :problem="problem" />
    <DataTable :label="t('c.system.emails.title')" :columns="columns" :list="list" :row-key="(row) => row.letter_id" :empty-heading="t('c.system.emails.empty')">
      <template #kind="{ row }">
        <p>{{ t(`c.system.emails.kinds.${row.kind}`) }}</p>
        <OrderLink v-if="row.booking_reference" :order="{ order_id: row.booking_reference, reference: row.booking_reference }" />
      </template>
      <template #to="{ row }"><span class="wrap-anywhere">{{ row.to }}</span></template>
      <template #response="{ row }">
        <p class="font-mono text-sm wrap-anywhere" :class="{ 'text-danger': row.status === 'failed' }">{{ row.said }}</p>
        <p v-if="row.next_attempt_at" class="text-sm text-muted">{{ t('c.system.emails.next', { time: format.dateTime(row.next_attempt_at) }) }}</p>
        <div v-if="row.status !== 'sent'" class="mt-2 flex flex-wrap gap-2">
          <UiButton v-if="row.can_retry && access.may('retryLetter')" :disabled="pending" @click="control(row, 'retry')">{{ t('c.system.emails.retry') }}</UiButton>
          <UiButton v-if="access.may('dropLetter')" variant="quiet" :disabled="pending" @click="control(row, 'drop')">{{ t('c.system.emails.discard') }}</UiButton>
        </div>
      </template>
    </DataTable>
  </ConsolePage>
</template>
