<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import { financeApi, type FailedPayments } from './api'
import OrderLink from './OrderLink.vue'
import PaymentTabs from './PaymentTabs.vue'
import RetryStatus from './RetryStatus.vue'

type Failed = FailedPayments['payments'][number]
type Retried = FailedPayments['retrying'][number]

const { t } = useI18n()
const format = useFormat()

const list = useList({
  async load({ cursor }, signal) {
    const page = await financeApi.failedPayments(cursor, signal)
    return { ...page, rows: page.payments, next: page.next_cursor }
  },
})
const shared = computed<Column<Failed | Retried>[]>(() => [
  { id: 'method', header: t('c.finance.method'), text: ({ method }) => t(`payment.methods.${method}`) },
  { id: 'total', header: t('c.finance.amount'), text: ({ total }) => money(total), numeric: true },
  { id: 'payment_id', header: t('c.finance.failed.payment'), secondary: true },
])
const columns = computed<Column<Failed>[]>(() => [
  { id: 'ended', header: t('c.finance.failed.endedAt'), text: ({ ended_at }) => format.dateTime(ended_at) },
  ...shared.value,
  { id: 'order', header: t('c.finance.order') },
])
const retriedColumns = computed<Column<Retried>[]>(() => [...shared.value, { id: 'status', header: t('c.finance.status') }])
</script>

<template>
  <ConsolePage :description="t('c.finance.failed.description')">
    <PaymentTabs />
    <UiNotice v-if="list.page?.up_to_date === false" tone="warn">{{ t('c.ui.notUpToDate') }}</UiNotice>
    <PageSection v-if="list.page?.retrying.length" :heading="t('c.finance.failed.unknown')" :description="t('c.finance.failed.unknownText')" flush>
      <DataTable :label="t('c.finance.failed.unknown')" :columns="retriedColumns" :rows="list.page.retrying">
        <template #status="{ row }"><RetryStatus :attempts="row.attempts" :next-at="row.next_attempt_at" :message="row.message" /></template>
      </DataTable>
    </PageSection>
    <DataTable :label="t('c.finance.failed.title')" :columns="columns" :list="list" :empty-heading="t('c.finance.failed.empty')">
      <template #order="{ row }"><OrderLink :id="row.order_id" /></template>
    </DataTable>
  </ConsolePage>
</template>
