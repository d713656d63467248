<script setup lang="ts">
// The trains and connections of a journey as they run now. The slot adds a line to each leg.
import { useI18n } from 'vue-i18n'
import type { BookingJourney, JourneyLeg } from '@/api/types'
import { delayMinutes, earlyMinutes } from '@/features/order/orderLegs'
import { asItRuns } from '@/features/ticket/asItRuns'
import TripTimes from '@/features/trip/TripTimes.vue'
import { duration } from '@/i18n/format'
import ConnectionNote from './ConnectionNote.vue'

const { upcoming = true } = defineProps<{ journey: Pick<BookingJourney, 'legs'>; upcoming?: boolean; label?: string }>()

const { t } = useI18n()
const looks = { danger: 'bg-danger-soft text-danger', warn: 'bg-warn-soft text-warn', good: 'bg-rail-soft text-rail-deep' }

const isCancelled = ({ state, status }: JourneyLeg): boolean => status === 'cancelled' || state === 'lost' || state === 'not_running'

function badgesOf(leg: JourneyLeg): { text: string; look: string }[] {
  if (isCancelled(leg)) return [{ text: t('leg.badges.cancelled'), look: looks.danger }]
  if (!upcoming) return []
  return [
    earlyMinutes(leg) > 0 && { text: t('journey.early', { delay: duration(earlyMinutes(leg)) }), look: looks.warn },
    leg.status === 'delayed' && !earlyMinutes(leg) && { text: t('trip.late', { delay: duration(delayMinutes(leg)) }), look: looks.warn },
    leg.state !== 'valid' && { text: t(`leg.badges.${leg.state}`), look: looks.danger },
    leg.schedule_change && { text: t('leg.badges.changed'), look: looks.warn },
    leg.departure_platform && { text: t('trip.platform', { mode: leg.mode, platform: leg.departure_platform }), look: looks.good },
  ].flatMap((badge) => badge || [])
}
</script>

<template>
  <div class="space-y-3">
    <template v-for="(leg, index) in journey.legs" :key="leg.leg">
      <ConnectionNote v-if="index && leg.state === 'valid'" :before="journey.legs[index - 1]!" :after="leg" />
      <div>
        <TripTimes :ride="asItRuns(leg)" :scheduled="leg.schedule_change ?? leg" :label="index ? undefined : label" :cancelled="isCancelled(leg)" />
        <p class="mt-1 flex flex-wrap items-center gap-x-2 gap-y-1 text-sm empty:hidden">
          <span v-for="{ text, look } in badgesOf(leg)" :key="text" class="rounded-full px-2.5 py-0.5 font-semibold wrap-anywhere" :class="look">{{ text }}</span>
          <slot :leg="leg" />
        </p>
      </div>
    </template>
  </div>
</template>
