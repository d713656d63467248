<script setup lang="ts">
import { computed } from 'vue'
import type { StationRef } from '@/api/types'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayShift, dayText, weekdayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

interface Times {
  departs_at: string | null
  arrives_at?: string | null
}

// The date, train, times and stations of a ride. A scheduled time that no longer holds is struck out.
const { ride, scheduled } = defineProps<{
  ride: Times & { service: string; title?: string; from: StationRef; to: StationRef }
  scheduled?: Times
  label?: string
  cancelled?: boolean
}>()

const ends = computed(() => [
  { station: ride.from, at: ride.departs_at, was: scheduled?.departs_at, days: 0 },
  { station: ride.to, at: ride.arrives_at, was: scheduled?.arrives_at, days: ride.departs_at && ride.arrives_at ? dayShift(ride.departs_at, ride.arrives_at) : 0 },
])
</script>

<template>
  <p class="text-sm text-muted">
    <span v-if="label" class="font-semibold text-rail">{{ label }} · </span>
    <span v-if="ride.departs_at" class="font-semibold text-ink">{{ $t('trip.date', { day: dayText(dayOf(ride.departs_at)), weekday: weekdayText(dayOf(ride.departs_at)) }) }} · </span>
    {{ serviceTitle(ride) }}
  </p>
  <div class="mt-1 grid grid-cols-[auto_1fr_auto] gap-x-2">
    <template v-for="({ station, at, was, days }, index) in ends" :key="index">
      <span v-if="index" class="pt-1 text-center text-rail" aria-hidden="true">→</span>
      <p class="min-w-0" :class="{ 'text-end': index }">
        <span v-if="at" class="block">
          <span class="text-2xl font-semibold" :class="{ 'line-through': cancelled, 'text-warn': was && was !== at }">{{ clockTime(at) }}</span>
          <sup v-if="days" class="ms-0.5">+{{ days }}</sup>
          <s v-if="was && was !== at" class="ms-1.5 text-sm text-muted"><span class="sr-only">{{ $t('trip.scheduled') }} </span>{{ clockTime(was) }}</s>
        </span>
        {{ placeName(station) }}
      </p>
    </template>
  </div>
</template>
