<script setup lang="ts">
// A report's totals, its chart, and the same numbers as a table.
import { computed } from 'vue'
import type { EChartsCoreOption } from 'echarts/core'
import { useI18n } from 'vue-i18n'
import type { RouteLocationRaw } from 'vue-router'
import { useFormat } from '@/console/composables/useFormat'
import ChartView from '@/console/ui/ChartView.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import StatTile from '@/console/ui/StatTile.vue'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { measures, type Measure, type ReportKind } from './reportKinds'
import { isPeriod, type Grouping, type ReportRow } from './reportRows'

const { kind, by, rows, total, nameOf } = defineProps<{
  kind: ReportKind
  by: Grouping
  rows: ReportRow[]
  total: ReportRow
  nameOf: (row: ReportRow) => string
  rowLink: (row: ReportRow) => RouteLocationRaw | undefined
}>()

const chartedMax = 10

const { t } = useI18n()
const format = useFormat()

function duration(seconds: number): string {
  const [unit, length] = seconds >= 3600 ? ['hours', 3600] : seconds >= 120 ? ['minutes', 60] : ['seconds', 1]
  return t(`a.reports.${unit}`, { count: format.number(Math.round((seconds / length) * 10) / 10) })
}
function textOf(name: Measure, value: number | undefined): string {
  return value === undefined ? '–' : { count: format.number, money: ledgerAmount, share: format.percent, seconds: duration }[measures[name].unit](value)
}
const titleOf = (name: Measure): string => t(`a.reports.measures.${name}`)
const height = (row: ReportRow): number => kind.bars.reduce((sum, name) => sum + (measures[name].of(row) ?? 0), 0)

const listed = computed(() => (isPeriod(by) ? [...rows].reverse() : [...rows].sort((a, b) => height(b) - height(a))))
const charted = computed(() => (isPeriod(by) ? rows : listed.value.slice(0, chartedMax)))
const columns = computed((): Column<ReportRow>[] => [
  { id: 'key', header: t(`a.reports.groupings.${by}`), text: nameOf, sortable: true },
  ...kind.columns.map((id, index): Column<ReportRow> => ({
    id, header: titleOf(id), numeric: true, sortable: true, secondary: index > 2,
    text: (row) => textOf(id, measures[id].of(row)), sortBy: (row) => measures[id].of(row) ?? -1,
  })),
])

const option = computed((): EChartsCoreOption => {
  const categories = { type: 'category', data: charted.value.map(nameOf) }
  const values = { type: 'value', minInterval: kind.bars.includes('netFee') ? 0 : 1, axisLabel: { formatter: format.number } }
  const series = kind.bars.map((name) => ({
    type: 'bar', stack: 'total', name: titleOf(name), data: charted.value.map(measures[name].of), tooltip: { valueFormatter: (value: number) => textOf(name, value) },
  }))
  const axes = isPeriod(by) ? { xAxis: categories, yAxis: values } : { xAxis: values, yAxis: { ...categories, inverse: true, axisLabel: { width: 130, overflow: 'truncate' } } }
  return { legend: {}, tooltip: { trigger: 'axis' }, ...axes, series }
})
</script>

<template>
  <div class="grid grid-cols-2 gap-3 lg:grid-cols-4">
    <StatTile v-for="name in kind.columns.slice(0, 4)" :key="name" :label="titleOf(name)" :value="textOf(name, measures[name].of(total))" />
  </div>
  <div class="card p-3">
    <ChartView :label="t('c.reports.chart')" :option="option" :height="isPeriod(by) ? undefined : `${5 + 1.75 * charted.length}rem`" />
  </div>
  <DataTable :label="t('a.reports.table')" :columns="columns" :rows="listed" :row-key="(row) => row.key" :row-link="rowLink" />
</template>
