<script setup lang="ts">
// Everybody's shifts for those who may see them, else the user's own.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Query } from '@/api/contract'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import FilterBar from '../../ui/FilterBar.vue'
import FormField from '../../ui/FormField.vue'
import { counterApi, type Shift } from './api'
import ShiftStatus from './ShiftStatus.vue'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()

const list = useList({
  filters: { status: '', from: '', until: '' } satisfies Query<'/admin/shifts'>,
  sort: '-opened_at',
  async load(query, signal) {
    const { shifts, next_cursor } = await counterApi.shifts(access.may('listShifts') ? 'all' : 'own', query, signal)
    return { rows: shifts, next: next_cursor }
  },
})
const statuses = computed(() => [{ value: '', text: t('c.ui.all') }, ...['open', 'closed'].map((value) => ({ value, text: t(`c.counter.shift.status.${value}`) }))])
const columns = computed((): Column<Shift>[] => [
  { id: 'opened_at', header: t('c.counter.shift.opened'), text: (row) => format.dateTime(row.opened_at), sortable: true },
  { id: 'clerk', header: t('c.counter.shift.clerk'), text: (row) => row.clerk.username ?? '–' },
  { id: 'closed_at', header: t('c.counter.shift.closed'), text: (row) => row.closed_at && format.dateTime(row.closed_at), secondary: true },
  ...(['taken', 'paid_out', 'expected', 'counted'] as const).map((id) => ({
    id,
    header: t(`c.counter.shift.${id}`),
    text: (row: Shift) => row[id] && money(row[id]),
    numeric: true,
    secondary: true,
  })),
  { id: 'difference', header: t('c.counter.shift.difference'), numeric: true },
])
</script>

<template>
  <FilterBar :list="list">
    <FormField v-model="list.filters.from" type="date" :label="$t('c.ui.from')" />
    <FormField v-model="list.filters.until" type="date" :label="$t('c.ui.until')" />
    <UiSelect v-model="list.filters.status" :label="$t('c.counter.shift.statusLabel')" :options="statuses" />
  </FilterBar>
  <UiNotice v-if="list.rows?.some((row) => !row.up_to_date)" tone="warn">{{ $t('c.ui.notUpToDate') }}</UiNotice>
  <DataTable :label="$t('c.counter.shift.title')" :list="list" :columns="columns" :row-key="(row) => row.shift_id" :row-link="(row) => `/shifts/${row.shift_id}`" :empty-heading="$t('c.counter.shift.none')" :empty-text="$t('c.counter.shift.noneText')">
    <template #difference="{ row }">
      <ShiftStatus :shift="row" />
    </template>
  </DataTable>
</template>
