<script setup lang="ts">
// The blocked seats of all coaches, grouped by coach and stops.
import { computed } from 'vue'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { Chart } from './api'
import { rangeText, type StopRange } from './stops'
import { useBlocking } from './useBlocking'
import { useChartText } from './useChartText'

const props = defineProps<{ chart: Chart; changed: () => Promise<void> }>()

const access = useAccessStore()
const { coachName } = useChartText()
const { run, pending, problem } = useBlocking(props)

const groups = computed(() => {
  const found = new Map<string, StopRange & { coach: string; seats: { coach: string; seat: string }[] }>()
  for (const { coach, seat, from, to } of props.chart.blocks) {
    const key = `${from} ${to} ${coach}`
    const group = found.get(key) ?? { coach, from, to, seats: [] }
    group.seats.push({ coach, seat })
    found.set(key, group)
  }
  return found
})
</script>

<template>
  <PageSection :heading="$t('c.departures.block.list')">
    <UiProblem :problem="problem" />
    <ul class="-my-2 divide-y divide-line">
      <li v-for="[key, group] in groups" :key="key" class="flex items-center justify-between gap-3 py-2">
        <div class="min-w-0">
          <p>{{ coachName(chart, group.coach) }} · {{ rangeText(chart.stops, group) }}</p>
          <p class="text-sm text-muted">{{ group.seats.map(({ seat }) => seat).join(' ') }}</p>
        </div>
        <UiButton v-if="chart.operable && access.may('releaseSeats')" :disabled="pending" @click="run('release', group.seats, group)">{{ $t('c.departures.block.release') }}</UiButton>
      </li>
    </ul>
  </PageSection>
</template>
