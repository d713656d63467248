<script setup lang="ts">
// Requests above a daily limit: a second person decides them, and the requester follows them.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Voucher } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { locale } from '@/i18n'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../composables/confirm'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import PageTabs from '../../ui/PageTabs.vue'
import StatusTag, { type Tone } from '../../ui/StatusTag.vue'
import VoucherCode from '../vouchers/VoucherCode.vue'
import { approvalPages, approvalsApi, type Approval } from './api'
import RequestSummary from './RequestSummary.vue'

const tones: Record<Approval['status'], Tone> = { pending: 'warn', approved: 'warn', done: 'good', failed: 'danger', declined: 'neutral', expired: 'neutral' }

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const voucher = shallowRef<Voucher>()

const list = useList({
  refreshMs: 10_000,
  async load({ cursor }, signal) {
    const { approvals, next_cursor } = await approvalsApi.list({ cursor }, signal)
    return { rows: approvals, next: next_cursor }
  },
})
const columns = computed<Column<Approval>[]>(() => [
  { id: 'request', header: t('c.approvals.request') },
  { id: 'amount', header: t('c.approvals.amount'), text: ({ amount, unlimited }) => (unlimited ? t('c.approvals.unlimited') : money(amount)), numeric: true },
  { id: 'status', header: t('c.approvals.status') },
])

const isOpen = ({ status }: Approval) => status === 'pending' || status === 'approved'

function decide(verb: 'approve' | 'decline', { approval_id, amount, unlimited, requested_by }: Approval) {
  return confirmAction({
    heading: t(`c.approvals.${verb}${unlimited ? 'Unlimited' : 'Heading'}`, { amount: money(amount), name: requested_by.username ?? '–' }),
    text: t(unlimited && verb === 'approve' ? 'c.approvals.unlimitedText' : `c.approvals.${verb}Text`),
    action: t(`c.approvals.${verb}`),
    danger: verb === 'decline',
    run: () => approvalsApi[verb](approval_id).finally(list.reload),
  })
}

const { run: showCode, problem } = useAsyncAction(async ({ approval_id }: Approval) => {
  voucher.value = await approvalsApi.voucher(approval_id)
})
</script>

<template>
  <ConsolePage :description="t('c.approvals.description')">
    <PageTabs :label="t('c.approvals.title')" :paths="approvalPages" />
    <UiProblem :problem="problem" />
    <DataTable :label="t('c.approvals.title')" :columns="columns" :list="list" :row-key="(row) => row.approval_id" :empty-heading="t('c.approvals.empty')">
      <template #request="{ row }">
        <RequestSummary :approval="row" />
        <span class="block text-sm text-muted">{{ row.requested_by.username ?? '–' }} · {{ format.dateTime(row.requested_at) }}</span>
      </template>
      <template #status="{ row }">
        <div class="flex flex-wrap items-center justify-between gap-2">
          <div>
            <StatusTag :tone="tones[row.status]">{{ t(`c.approvals.statuses.${row.status}`) }}</StatusTag>
            <p v-if="row.decided_at" class="text-sm text-muted">{{ row.decided_by?.username ?? '–' }} · {{ format.dateTime(row.decided_at) }}</p>
            <p v-if="row.failure" class="text-sm">{{ locale === 'zh' ? row.failure.detail_zh : row.failure.detail }}</p>
          </div>
          <div class="flex flex-wrap gap-2">
            <UiButton v-if="!row.own && isOpen(row) && access.may('approveRequest')" variant="primary" @click="decide('approve', row)">
              {{ t(row.status === 'pending' ? 'c.approvals.approve' : 'c.approvals.finish') }}
            </UiButton>
            <UiButton v-if="!row.own && row.status === 'pending' && access.may('declineRequest')" @click="decide('decline', row)">{{ t('c.approvals.decline') }}</UiButton>
            <UiButton v-if="row.own && row.status === 'done' && row.operation === 'issueVoucher' && access.may('getApprovedVoucher')" @click="showCode(row)">{{ t('c.approvals.showCode') }}</UiButton>
          </div>
        </div>
      </template>
    </DataTable>
    <UiDialog v-if="voucher" :heading="t('c.vouchers.code')" @close="voucher = undefined"><VoucherCode :voucher="voucher" /></UiDialog>
  </ConsolePage>
</template>
