<script setup lang="ts">
// The chart of a report: its periods, the segments of a departure, or the first rows of its table.
import { computed } from 'vue'
import type { EChartsCoreOption } from 'echarts/core'
import { useI18n } from 'vue-i18n'
import { useFormat } from '../../composables/useFormat'
import ChartView from '../../ui/ChartView.vue'
import { reportKinds, type Field, type Figures, type Report } from './reportKinds'
import { rawNumber, useFigures } from './useFigures'

const rankedMax = 10

const { report } = defineProps<{ report: Report }>()

const { t } = useI18n()
const format = useFormat()
const figures = useFigures()

const isRanking = computed(() => report.by !== 'period' && report.by !== 'departure')
const rows = computed(() => (isRanking.value ? report.rows.slice(0, rankedMax) : report.subject ? report.rows : report.series))

function plotted(row: Figures, field: Field) {
  const value = row[field]
  const exponent = value && typeof value === 'object' && 'amount' in value ? (value.exponent ?? 2) : field.endsWith('_permille') ? 3 : 0
  const number = rawNumber(value)
  return number === undefined ? null : number / 10 ** exponent
}

const option = computed<EChartsCoreOption>(() => {
  const { bars, line } = reportKinds[report.report]
  const isShare = bars[0].endsWith('_permille')
  const seriesOf = (field: Field) => ({
    name: figures.title(report, field),
    data: rows.value.map((row) => plotted(row, field)),
    tooltip: { valueFormatter: (_: unknown, index: number) => figures.text(rows.value[index] ?? {}, field) },
  })
  const categories = { type: 'category', data: rows.value.map(figures.rowTitle) }
  const isCount = typeof rows.value[0]?.[bars[0]] === 'number'
  const values = isShare
    ? { type: 'value', max: ({ max }: { max: number }) => (max > 1 ? max : 1), axisLabel: { formatter: format.percent } }
    : { type: 'value', minInterval: isCount ? 1 : 0, axisLabel: { formatter: format.number } }
  const common = { legend: {}, tooltip: { trigger: 'axis' } }
  const barSeries = bars.map((field) => ({ ...seriesOf(field), type: 'bar', stack: 'total' }))
  if (isRanking.value) {
    return { ...common, xAxis: values, yAxis: { ...categories, inverse: true, axisLabel: { width: 170, overflow: 'truncate' } }, series: barSeries }
  }
  const lineSeries = line ? [{ ...seriesOf(line), type: 'line', yAxisIndex: 1, showSymbol: rows.value.length <= 31 }] : []
  return {
    ...common,
    xAxis: categories,
    yAxis: [values, ...lineSeries.map(() => ({ type: 'value', minInterval: 1, splitLine: { show: false } }))],
    series: [...barSeries, ...lineSeries],
  }
})
</script>

<template>
  <div v-if="rows.length" class="card p-3">
    <ChartView :label="t('c.reports.chart')" :option="option" :height="isRanking ? `${4.5 + 1.75 * rows.length}rem` : undefined" />
  </div>
</template>
