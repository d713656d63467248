<script setup lang="ts">
// The seats of a departure by segment, one coach at a time, with the controls for blocking them.
import { computed, ref, shallowRef, watch } from 'vue'
import { useFormat } from '@/console/composables/useFormat'
import EmptyState from '@/console/ui/EmptyState.vue'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import type { Chart, PassengerNames } from './api'
import BlockBar from './BlockBar.vue'
import BlockList from './BlockList.vue'
import { cellLooks } from './cellLooks'
import LoadBar from './LoadBar.vue'
import SeatGrid from './SeatGrid.vue'
import { coachesOf } from './seatRows'
import { servedRange } from './stops'
import { useChartText } from './useChartText'

// In the URL, the place of the tickets without a seat.
const unseated = '-'

const { chart, reload } = defineProps<{ chart: Chart; names?: PassengerNames; reload: () => Promise<void> }>()
const chosen = defineModel<string>('coach', { required: true })

const access = useAccessStore()
const format = useFormat()
const { className, coachName } = useChartText()

const coaches = computed(() => coachesOf(chart))
const coach = computed(() => coaches.value.find(({ number }) => (number || unseated) === chosen.value) ?? coaches.value[0])
const classes = computed(() => [...new Set(coach.value?.rows.map((row) => className(chart, row.class)))].filter(Boolean).join(' · '))
const isSelectable = computed(() => chart.operable && !!chart.coaches && !!coach.value?.number && (access.may('blockSeats') || access.may('releaseSeats')))

const selected = shallowRef<ReadonlySet<string>>(new Set())
const range = ref(servedRange(chart.stops))
const clearSelection = () => (selected.value = new Set())
watch([() => coach.value?.number, () => chart.formation], clearSelection)
watch(() => JSON.stringify(servedRange(chart.stops)), () => (range.value = servedRange(chart.stops)))

async function changed() {
  await reload()
  clearSelection()
}
</script>

<template>
  <UiNotice v-if="!chart.coaches">{{ $t('c.departures.chart.unknownSeats') }}</UiNotice>
  <EmptyState v-if="!coach" :heading="$t('c.departures.chart.empty')" class="card" />
  <template v-else>
    <div v-if="coaches.length > 1" role="group" :aria-label="$t('c.departures.chart.coaches')" class="-mx-1 -mt-1 mb-2 flex gap-1.5 overflow-x-auto p-1 sm:flex-wrap">
      <button
        v-for="each in coaches"
        :key="each.number"
        type="button"
        :aria-pressed="each === coach"
        class="min-w-20 shrink-0 rounded-lg border border-line-strong bg-card px-2 py-1.5 text-start hover:border-rail aria-pressed:border-rail aria-pressed:bg-rail-soft"
        @click="chosen = each.number || unseated"
      >
        <span class="block font-medium whitespace-nowrap">{{ coachName(chart, each.number) }}</span>
        <span class="block text-sm text-muted">{{ each.number ? format.percent(Math.round(each.load * 100) / 100) : $t('c.departures.chart.tickets', each.tickets) }}</span>
        <LoadBar v-if="each.number" :share="each.load" />
      </button>
    </div>
    <section class="card min-w-0">
      <div class="flex flex-wrap items-center gap-x-6 gap-y-2 px-4 py-2.5">
        <h2 class="text-lg font-semibold">{{ coachName(chart, coach.number) }} <span class="ms-1 text-base font-normal text-muted">{{ classes }}</span></h2>
        <ul class="flex grow flex-wrap gap-1.5 text-sm">
          <li v-for="status in ['held', 'sold', 'checked_in', 'blocked'] as const" :key="status" class="flex items-center gap-1 rounded px-1.5" :class="cellLooks[status].class">
            <component :is="cellLooks[status].icon" v-if="cellLooks[status].icon" class="size-3" aria-hidden="true" />{{ $t(`c.departures.statuses.${status}`) }}
          </li>
        </ul>
        <slot />
      </div>
      <BlockBar v-if="isSelectable" v-model:range="range" :chart="chart" :coach="coach" :selected="selected" :changed="changed" />
      <SeatGrid :key="coach.number" v-model:selected="selected" :coach="coach" :name="coachName(chart, coach.number)" :stops="chart.stops" :names="names" :range="isSelectable ? range : undefined" />
    </section>
  </template>
  <BlockList v-if="chart.blocks.length" :chart="chart" :changed="changed" />
</template>
