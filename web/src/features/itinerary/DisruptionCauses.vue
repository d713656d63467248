<script setup lang="ts">
// What has gone wrong on a journey, one sentence for each cause.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { BookingJourney, JourneyLeg } from '@/api/types'
import { delayMinutes } from '@/features/order/orderLegs'
import { asItRuns } from '@/features/ticket/asItRuns'
import { clockTime, duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

const { journey } = defineProps<{ journey: BookingJourney }>()

const { t } = useI18n()

function causesOf(leg: JourneyLeg, before: JourneyLeg | undefined): string[] {
  const values = {
    train: asItRuns(leg).service,
    from: placeName(leg.from),
    to: placeName(leg.to),
    delay: duration(delayMinutes(leg)),
    arrives: clockTime(before?.expected_arrives_at ?? ''),
    departs: clockTime(leg.expected_departs_at ?? ''),
  }
  // A journey's first train is missed because of the journey before it.
  const state = leg.state === 'missed' && !before ? 'missedFirst' : leg.state
  const causes = [leg.schedule_change && 'retimed', leg.status === 'delayed' && 'delayed', state !== 'valid' && state]
  return causes.flatMap((cause) => (cause ? t(`remedy.causes.${cause}`, values) : []))
}

const sentences = computed(() => journey.legs.flatMap((leg, index) => causesOf(leg, journey.legs[index - 1])))
</script>

<template>
  <div class="space-y-1">
    <p v-for="sentence in sentences" :key="sentence">{{ sentence }}</p>
  </div>
</template>
