<script setup lang="ts">
import { computed } from 'vue'
import type { JourneyLeg } from '@/api/types'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { asItRuns } from '@/features/ticket/asItRuns'
import { clockTime, dayOf, dayText, duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiNotice from '@/ui/UiNotice.vue'
import { delayMinutes, deviationOf, earlyMinutes } from './orderLegs'

// What has changed on one leg since the sale. Shows nothing if nothing has. `isOpen`: it has tickets to give back.
const { leg, isOpen } = defineProps<{ leg: JourneyLeg; isOpen: boolean }>()

type Times = Pick<JourneyLeg, 'departs_at' | 'arrives_at'>

const now = computed(() => asItRuns(leg))
const cancelled = computed(() => leg.status === 'cancelled')
const missed = computed(() => leg.state === 'missed' || leg.state === 'unreachable')
const isFree = computed(() => leg.fee_free && isOpen)
const early = computed(() => earlyMinutes(leg))
const upset = computed(() => leg.status !== 'scheduled' || early.value || leg.schedule_change || missed.value || isFree.value)

const times = ({ departs_at, arrives_at }: Times) =>
  departs_at && arrives_at ? `${dayText(dayOf(departs_at))} ${clockTime(departs_at)}–${clockTime(arrives_at)}` : ''
</script>

<template>
  <UiNotice v-if="upset || leg.departure_platform || leg.arrival_platform" :tone="cancelled ? 'danger' : upset ? 'warn' : 'info'" class="space-y-1">
    <p class="font-semibold">{{ now.service }} {{ placeName(now.from) }} → {{ placeName(now.to) }}</p>
    <p v-if="leg.schedule_change">
      {{ $t('leg.changed', { mode: leg.mode, now: `${now.service} ${times(leg.schedule_change)}`, sold: `${serviceTitle(leg)} ${times(leg)}` }) }}
    </p>
    <p v-if="cancelled">{{ $t('leg.cancelled', { mode: leg.mode }) }}</p>
    <template v-else>
      <p v-if="deviationOf(leg)">{{ $t(`leg.${deviationOf(leg)}`, { delay: duration(early || delayMinutes(leg)), times: times(now) }) }}</p>
      <p v-if="leg.departure_platform">{{ $t('leg.platform', { mode: leg.mode, platform: leg.departure_platform }) }}</p>
      <p v-if="leg.arrival_platform">{{ $t('leg.arrivalPlatform', { mode: leg.mode, platform: leg.arrival_platform }) }}</p>
    </template>
    <p v-if="missed">{{ $t('leg.missed', { mode: leg.mode }) }}</p>
    <p v-if="isFree">{{ $t('leg.feeFree') }}</p>
  </UiNotice>
</template>
