<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useTheme } from '@/app/theme'
import ChartView from '@/console/ui/ChartView.vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { TaskFigures } from './api'
import { tasksIn } from './links'

const { tasks } = defineProps<{ tasks: TaskFigures }>()

const { t } = useI18n()
const format = useFormat()
const { isDark } = useTheme()
const total = (name: 'done' | 'failed'): string => format.number(tasks.hours.reduce((sum, hour) => sum + hour[name], 0))
const description = computed(() => t('a.dashboard.chartText', { done: total('done'), failed: total('failed') }))

// Equal points give the same text, so a reload does not redraw the chart under the pointer.
const points = computed(() => JSON.stringify(tasks.hours))
const option = computed(() => {
  const hours = JSON.parse(points.value) as TaskFigures['hours']
  return {
    legend: {},
    tooltip: { trigger: 'axis' },
    xAxis: { type: 'category', data: hours.map(({ begins }) => format.time(begins)) },
    yAxis: { type: 'value', minInterval: 1 },
    series: [
      { name: t('a.ui.states.DONE'), type: 'bar', stack: 'tasks', data: hours.map(({ done }) => done) },
      { name: t('a.tasks.stateGroups.unsuccessful'), type: 'bar', stack: 'tasks', color: isDark.value ? '#ff9d92' : '#b5483a', data: hours.map(({ failed }) => failed) },
    ],
  }
})
</script>

<template>
  <PageSection :heading="t('a.dashboard.chart')" :description="description">
    <ChartView :label="description" :option="option" height="14rem" />
    <ul :aria-label="t('a.dashboard.today')" class="mt-3 flex flex-wrap gap-x-5 gap-y-1 border-t border-line pt-3">
      <li class="text-muted">{{ t('a.dashboard.today') }}</li>
      <li v-for="(count, state) in tasks.today" :key="state">
        <RouterLink :to="tasksIn(state, tasks.today_begins)" class="hover:text-rail hover:underline">{{ t(`a.ui.states.${state}`) }} <b>{{ format.number(count) }}</b></RouterLink>
      </li>
    </ul>
  </PageSection>
</template>
