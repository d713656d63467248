<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { api } from '@/api/endpoints'
import type { Departure, Leg } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { clockTime, minutesBetween } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiProblem from '@/ui/UiProblem.vue'
import UiSpinner from '@/ui/UiSpinner.vue'
import { delayText } from './delayText'
import { riddenStops } from './riddenStops'

const { leg } = defineProps<{ leg: Leg }>()

const departure = shallowRef<Departure>()
const { run: load, pending, problem } = useAsyncAction(async () => {
  departure.value = await api.departure(leg.departure_id)
})
void load()

const stops = computed(() => {
  const calls = departure.value?.stops ?? []
  const { from, to } = riddenStops(calls, leg)
  return calls.map((stop, index) => ({
    ...stop, index, ridden: index >= from && index <= to, ends: index === from || index === to,
    delay: minutesBetween(stop.departs_at ?? stop.arrives_at ?? '', stop.expected_departs_at ?? stop.expected_arrives_at ?? ''),
  }))
})
</script>

<template>
  <div>
    <UiSpinner v-if="pending" class="text-rail" />
    <UiProblem :problem="problem" :retry="load" />
    <ol :class="{ 'sm:columns-2': stops.length > 8, 'lg:columns-3': stops.length > 20 }">
      <li
        v-for="stop in stops"
        :key="stop.index"
        class="grid min-h-9 break-inside-avoid grid-cols-[2.6rem_2.9rem_1.25rem_minmax(0,1fr)] items-center gap-1"
        :class="stop.ridden ? 'text-ink' : 'text-muted'"
      >
        <span class="text-end text-sm">{{ stop.arrives_at ? clockTime(stop.arrives_at) : '' }}</span>
        <span class="text-end">{{ stop.departs_at ? clockTime(stop.departs_at) : '' }}</span>
        <span class="relative h-full justify-self-center" aria-hidden="true">
          <span class="absolute inset-y-0 start-1/2 w-0.5 -translate-x-1/2" :class="stop.ridden ? 'bg-rail' : 'bg-line'" />
          <span
            class="absolute start-1/2 top-1/2 size-2.5 -translate-1/2 rounded-full border-2 bg-card"
            :class="[stop.ridden ? 'border-rail' : 'border-line-strong', { '!bg-rail': stop.ends }]"
          />
        </span>
        <span class="flex flex-wrap items-baseline gap-x-2 wrap-break-word break-keep max-sm:text-sm">
          <span :class="{ 'font-semibold': stop.ends }">{{ placeName(stop) }}</span>
          <span v-if="stop.status === 'cancelled'" class="text-sm text-danger">{{ $t('leg.badges.cancelled') }}</span>
          <span v-else-if="stop.delay" class="text-sm text-warn">{{ delayText(stop.delay) }}</span>
          <span v-if="stop.platform" class="text-sm text-muted">{{ $t('journey.platform', { mode: leg.mode, platform: stop.platform }) }}</span>
        </span>
      </li>
    </ol>
  </div>
</template>
