<script setup lang="ts">
// Each day's cash and other tenders in the ledger, and how much of it is in shifts.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { dayText, money } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import FilterBar from '../../ui/FilterBar.vue'
import FormField from '../../ui/FormField.vue'
import StatusTag, { type Tone } from '../../ui/StatusTag.vue'
import { counterApi, type CashDay } from './api'
import { tenderName } from './tenders'

const { t } = useI18n()

const list = useList({
  filters: { from: '', until: '' },
  async load({ from, until }, signal) {
    const { days, up_to_date } = await counterApi.reconciliation({ from, until }, signal)
    return { rows: days, up_to_date }
  },
})
const columns = computed((): Column<CashDay>[] => [
  { id: 'day', header: t('c.counter.reconciliation.day'), text: (row) => dayText(row.day, 'long') },
  { id: 'ledger', header: t('c.counter.reconciliation.ledger'), text: (row) => money({ ...row.ledger, amount: row.ledger.amount - row.agency_fares.amount }), numeric: true },
  { id: 'in_shifts', header: t('c.counter.reconciliation.inShifts'), text: (row) => money(row.in_shifts), numeric: true, secondary: true },
  ...(list.rows?.some((row) => row.agency_fares.amount)
    ? [{ id: 'agency_fares', header: t('c.counter.reconciliation.agencyFares'), text: (row: CashDay) => money(row.agency_fares), numeric: true, secondary: true }]
    : []),
  { id: 'outside', header: t('c.counter.reconciliation.outside'), numeric: true, secondary: true },
  ...(list.rows?.some((row) => row.tenders.length) ? [{ id: 'tenders', header: t('c.counter.tender.others'), numeric: true }] : []),
  { id: 'verdict', header: t('c.counter.shift.statusLabel') },
])

function verdictOf(row: CashDay): { key: string; tone: Tone } {
  if (row.ledger.amount !== row.in_shifts.amount + row.agency_fares.amount + row.outside_shifts.amount) return { key: 'differs', tone: 'danger' }
  if (row.shortage.amount) return { key: 'short', tone: 'danger' }
  if (row.surplus.amount) return { key: 'over', tone: 'warn' }
  if (row.tenders.some(({ differences }) => differences.length)) return { key: 'tenderOff', tone: 'danger' }
  if (row.outside_by_staff.length || row.tenders.some(({ outside_shifts }) => outside_shifts.amount)) return { key: 'hasOutside', tone: 'warn' }
  return row.closed ? { key: 'agrees', tone: 'good' } : { key: 'open', tone: 'neutral' }
}
</script>

<template>
  <p class="max-w-3xl text-muted">{{ $t('c.counter.reconciliation.text') }}</p>
  <FilterBar :list="list">
    <FormField v-model="list.filters.from" type="date" :label="$t('c.ui.from')" />
    <FormField v-model="list.filters.until" type="date" :label="$t('c.ui.until')" />
  </FilterBar>
  <UiNotice v-if="list.page?.up_to_date === false" tone="warn">{{ $t('c.ui.notUpToDate') }}</UiNotice>
  <DataTable :label="$t('c.counter.reconciliation.title')" :list="list" :columns="columns" :empty-heading="$t('c.counter.reconciliation.none')">
    <template #outside="{ row }">
      {{ money(row.outside_shifts) }}
      <span v-for="{ staff, amount } in row.outside_by_staff" :key="staff.account_id" class="block text-sm text-muted">{{ staff.username ?? '–' }} {{ money(amount) }}</span>
      <span v-if="row.tender_corrections.amount" class="block text-sm text-muted">{{ $t('c.counter.tenderCorrection.title') }} {{ money(row.tender_corrections) }}</span>
    </template>
    <template #tenders="{ row }">
      <div v-for="{ tender, in_shifts, outside_shifts, differences } in row.tenders" :key="tender.code" class="whitespace-normal">
        {{ tenderName(tender) }} {{ money({ ...in_shifts, amount: in_shifts.amount + outside_shifts.amount }) }}
        <span v-if="outside_shifts.amount" class="block text-sm text-muted">{{ $t('c.counter.reconciliation.outside') }} {{ money(outside_shifts) }}</span>
        <RouterLink v-for="{ shift_id, clerk, difference } in differences" :key="shift_id" :to="`/shifts/${shift_id}`" class="link block text-sm">{{ clerk.username ?? '–' }} {{ money(difference) }}</RouterLink>
      </div>
    </template>
    <template #verdict="{ row }">
      <StatusTag :tone="verdictOf(row).tone">{{ $t(`c.counter.reconciliation.${verdictOf(row).key}`) }}</StatusTag>
      <RouterLink v-for="{ shift_id, clerk, difference } in row.differences" :key="shift_id" :to="`/shifts/${shift_id}`" class="link block text-sm">
        {{ clerk.username ?? '–' }} {{ money(difference) }}
      </RouterLink>
      <span v-if="row.outside_shifts.amount" class="block text-sm text-muted sm:hidden">{{ $t('c.counter.reconciliation.outside') }} {{ money(row.outside_shifts) }}</span>
    </template>
  </DataTable>
</template>
