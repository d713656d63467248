<script setup lang="ts">
// The running totals of today and of the same day last week.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { dayText, money } from '@/i18n/format'
import UiChip from '@/ui/UiChip.vue'
import { useFormat } from '../../composables/useFormat'
import ChartView from '../../ui/ChartView.vue'
import PageSection from '../../ui/PageSection.vue'
import type { Dashboard } from './api'

const { sales, asOf } = defineProps<{ sales: NonNullable<Dashboard['sales']>; asOf: string }>()

const { t } = useI18n()
const format = useFormat()
const measure = ref<'revenue' | 'tickets'>('revenue')

// The total at each full hour, from 00:00 on.
function runningTotal({ hours }: typeof sales.today): [number, number][] {
  let sum = 0
  return [[0, 0], ...hours.map((hour, index): [number, number] => [index + 1, (sum += hour[measure.value])])]
}

const option = computed(() => {
  const hourNow = Number(asOf.slice(11, 13)) + Number(asOf.slice(14, 16)) / 60
  const today = runningTotal(sales.today).slice(0, Math.floor(hourNow) + 2).map(([hour, sum]) => [Math.min(hour, hourNow), sum])
  const valueText = (value: number) => (measure.value === 'revenue' ? money({ ...sales.today.revenue, amount: value }) : format.number(value))
  const hourText = (hour: number) => [Math.floor(hour), Math.round((hour % 1) * 60)].map((part) => String(part).padStart(2, '0')).join(':')
  const smallestStep = measure.value === 'revenue' ? 10 ** (sales.today.revenue.exponent ?? 2) : 1
  return {
    legend: {},
    tooltip: { trigger: 'axis', valueFormatter: valueText },
    xAxis: {
      type: 'value', min: 0, max: 24, interval: 4, splitLine: { show: false },
      axisLabel: { formatter: hourText },
      axisPointer: { label: { formatter: ({ value }: { value: number }) => hourText(value) } },
    },
    yAxis: { type: 'value', minInterval: smallestStep, axisLabel: { formatter: valueText } },
    series: [
      { name: t('c.dashboard.sales.today'), type: 'line', showSymbol: false, areaStyle: { opacity: 0.12 }, z: 3, data: today },
      { name: t('c.dashboard.sales.weekAgo', { date: dayText(sales.last_week.date) }), type: 'line', showSymbol: false, lineStyle: { type: 'dashed' }, data: runningTotal(sales.last_week) },
    ],
  }
})
</script>

<template>
  <PageSection :heading="t('c.dashboard.sales.chart')" :description="t('c.dashboard.sales.chartText')">
    <template #actions>
      <UiChip v-for="each in ['revenue', 'tickets'] as const" :key="each" :pressed="measure === each" @click="measure = each">
        {{ t(`c.dashboard.sales.measures.${each}`) }}
      </UiChip>
    </template>
    <ChartView :label="t('c.dashboard.sales.chartText')" :option="option" height="16rem" />
  </PageSection>
</template>
