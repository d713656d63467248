<script setup lang="ts">
// Blocks or releases the selected seats of a coach between two stops.
import { computed } from 'vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { Chart } from './api'
import { type Coach, seatsToSend } from './seatRows'
import StopRangeSelect from './StopRangeSelect.vue'
import type { StopRange } from './stops'
import { useBlocking } from './useBlocking'

const props = defineProps<{ chart: Chart; coach: Coach; selected: ReadonlySet<string>; changed: () => Promise<void> }>()
const range = defineModel<StopRange>('range', { required: true })

const access = useAccessStore()
const { run, pending, problem } = useBlocking(props)
const toBlock = computed(() => seatsToSend(props.coach, props.selected, range.value, 'block'))
const toRelease = computed(() => seatsToSend(props.coach, props.selected, range.value, 'release'))
</script>

<template>
  <div class="flex flex-wrap items-end gap-3 border-t border-line bg-paper px-4 py-2.5">
    <StopRangeSelect v-model="range" :stops="chart.stops" :from-label="$t('c.departures.block.from')" :to-label="$t('c.departures.block.to')" class="max-sm:w-full" />
    <UiButton v-if="access.may('blockSeats')" :disabled="pending || !toBlock.seats.length" @click="run('block', toBlock.seats, range)">{{ $t('c.departures.block.block') }}</UiButton>
    <UiButton v-if="access.may('releaseSeats')" :disabled="pending || !toRelease.seats.length" @click="run('release', toRelease.seats, range)">{{ $t('c.departures.block.release') }}</UiButton>
    <p role="status" class="flex min-h-11 flex-1 basis-60 items-center text-sm text-muted">
      <template v-if="!selected.size">{{ $t('c.departures.block.none') }}</template>
      <template v-else>
        {{ $t('c.departures.block.selected', selected.size) }}
        {{ toBlock.leftOut ? $t(toBlock.isWholeCoach ? 'c.departures.block.takenInCoach' : 'c.departures.block.taken', toBlock.leftOut) : '' }}
      </template>
    </p>
    <UiProblem :problem="problem" class="w-full" />
  </div>
</template>
