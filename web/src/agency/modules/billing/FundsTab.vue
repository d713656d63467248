<script setup lang="ts">
// Recharges, deductions and refunds of one user or of all.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useLive } from '../../shared/live'
import { signedAmount } from './amounts'
import { listFunds, rootOf, userQueryOf, type FundsRow, type Payer } from './api'
import ExportMenu from './ExportMenu.vue'
import { useDays } from './useDays'

const { payer } = defineProps<{ payer: Payer }>()

const kinds = ['recharge', 'deduction', 'refund', 'fare_refund', 'sale', 'commission', 'correction']

const { t } = useI18n()
const format = useFormat()
const { instants } = useDays()
const list = useList({
  filters: { kind: '', from: '', until: '' },
  async load({ kind, cursor, ...days }, signal) {
    const { funds, next } = await listFunds(payer, { kind, ...instants(days), before: cursor }, signal)
    return { rows: funds, next }
  },
})
useLive(['money'], () => list.isFirst && list.reload(), 1_000)

// An online top-up has no operator, and its remark is its method and number.
const topUpOf = ({ kind, staff, remark }: FundsRow): RegExpExecArray | null =>
  kind === 'recharge' && !staff ? /^(alipay|wechat_pay|stripe|sandbox) (\w{32})$/.exec(remark) : null
function remarkOf(row: FundsRow): string {
  const [, method, id] = topUpOf(row) ?? []
  return method ? `${t(`payment.methods.${method}`)} · ${id}` : row.remark
}

const kindOptions = computed(() => [{ value: '', text: t('c.ui.all') }, ...kinds.map((value) => ({ value, text: t(`a.billing.kinds.${value}`) }))])
const columns = computed((): Column<FundsRow>[] => [
  { id: 'at', header: t('a.billing.time'), text: (row) => format.dateTime(row.at) },
  ...(payer.isOwn || payer.user ? [] : [{ id: 'user', header: t('a.ui.user') }]),
  { id: 'kind', header: t('a.billing.kind'), text: (row) => t(topUpOf(row) ? 'a.billing.topUp.action' : row.passed_on ? 'a.billing.change.passedOn' : `a.billing.kinds.${row.kind}`) },
  { id: 'amount', header: t('a.billing.amount'), numeric: true, text: (row) => signedAmount(row.amount) },
  { id: 'staff', header: t('a.billing.operator'), secondary: true },
  { id: 'remark', header: t('a.billing.remark'), secondary: true },
])
</script>

<template>
  <FilterBar :list="list">
    <FormField v-model="list.filters.from" type="date" :label="t('c.ui.from')" />
    <FormField v-model="list.filters.until" type="date" :label="t('c.ui.until')" />
    <UiSelect v-model="list.filters.kind" :label="t('a.billing.kind')" :options="kindOptions" />
    <ExportMenu :label="t('c.ui.export')" :root="rootOf(payer)" table="funds" :query="{ ...userQueryOf(payer), kind: list.filters.kind, ...instants(list.filters) }" />
  </FilterBar>
  <DataTable :label="t('a.billing.tabs.funds')" :columns="columns" :list="list" :row-key="(row) => row.id" :empty-heading="t('a.billing.noFunds')" :empty-text="t('a.billing.noFundsText')">
    <template #user="{ row }">
      <RouterLink v-if="row.user" :to="{ query: { user: row.user } }" class="link">{{ row.user }}</RouterLink>
      <span v-else class="text-muted">{{ t('a.billing.deletedUser') }}</span>
    </template>
    <template #remark="{ row }">
      <span class="wrap-anywhere">{{ remarkOf(row) }}</span>
      <RouterLink v-if="row.task_id" :to="`/tasks/${row.task_id}`" class="link ms-2">{{ row.task_id }}</RouterLink>
    </template>
  </DataTable>
</template>
