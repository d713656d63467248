<script setup lang="ts">
import { computed } from 'vue'
import type { Leg } from '@/api/types'
import { clockTime, minutesBetween } from '@/i18n/format'
import { delayText } from './delayText'
import { isSold } from './legOffers'
import { serviceTitle } from './serviceTitle'

// How a leg runs on the day. Shows nothing for a train that is on time, on sale and has no platform yet.
// `named`: with the train's number, among other legs.
const { leg } = defineProps<{ leg: Leg; named?: boolean }>()

// That of the departure comes first, because people decide by it when to be at the station.
const delay = computed(() => minutesBetween(leg.departs_at, leg.expected_departs_at) || minutesBetween(leg.arrives_at, leg.expected_arrives_at))
// The train is early, or a new catalog version has moved it since the page was loaded.
const isRetimed = computed(() => leg.status === 'scheduled' && (leg.expected_departs_at !== leg.departs_at || leg.expected_arrives_at !== leg.arrives_at))
</script>

<template>
  <p v-if="leg.status === 'delayed' || isRetimed || !isSold(leg) || leg.departure_platform" class="flex flex-wrap items-center gap-x-2 gap-y-1 text-sm">
    <span v-if="named" class="font-semibold">{{ serviceTitle(leg) }}</span>
    <span v-if="leg.status === 'cancelled'" class="rounded-full bg-danger-soft px-2.5 py-0.5 font-semibold text-danger">
      {{ $t('leg.badges.cancelled') }}
    </span>
    <template v-if="leg.status === 'delayed' || isRetimed">
      <span v-if="!isRetimed || delay < 0" class="rounded-full bg-warn-soft px-2.5 py-0.5 font-semibold text-warn">{{ delayText(delay) }}</span>
      <span class="text-warn">
        {{ $t('journey.expected', { times: `${clockTime(leg.expected_departs_at)}–${clockTime(leg.expected_arrives_at)}` }) }}
      </span>
    </template>
    <span v-if="leg.sales_closed" class="rounded-full bg-paper px-2.5 py-0.5 font-semibold">{{ $t('journey.salesClosed') }}</span>
    <span v-if="leg.departure_platform" class="rounded-full bg-rail-soft px-2.5 py-0.5 wrap-break-word text-rail-deep">
      {{ $t('journey.platform', { mode: leg.mode, platform: leg.departure_platform }) }}
    </span>
  </p>
</template>
