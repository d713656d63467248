<script setup lang="ts">
// An ECharts line or bar chart in the console's colours. A page shows the same numbers as text too.
import { onBeforeUnmount, shallowRef, useTemplateRef, watch } from 'vue'
import { useResizeObserver } from '@vueuse/core'
import type { ECElementEvent, EChartsCoreOption, EChartsType } from 'echarts/core'
import { useTheme } from '@/app/theme'

const { option, height = '18rem' } = defineProps<{ label: string; option: EChartsCoreOption; height?: string }>()
const emit = defineEmits<{ select: [event: ECElementEvent] }>()

const element = useTemplateRef<HTMLElement>('element')
const chart = shallowRef<EChartsType>()
const { isDark } = useTheme()

watch([element, isDark], async () => {
  const { createChart } = await import('./chartEngine')
  if (!element.value) return
  chart.value?.dispose()
  chart.value = createChart(element.value, isDark.value)
  chart.value.on('click', (event) => emit('select', event))
})
watch([chart, () => option], () => chart.value?.setOption({ animation: false, ...option }, { notMerge: true }))
useResizeObserver(element, () => chart.value?.resize())
onBeforeUnmount(() => chart.value?.dispose())
</script>

<template>
  <div ref="element" role="img" :aria-label="label" class="w-full min-w-0 overflow-hidden" :style="{ height }" />
</template>
