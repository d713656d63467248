<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Order, OrderLeg } from '@/api/types'
import { delayMinutes, isMissed } from '@/features/order/orderLegs'
import { asItRuns } from '@/features/ticket/asItRuns'
import { usePlaceText } from '@/features/ticket/placeText'
import { duration } from '@/i18n/format'
import TripTimes from './TripTimes.vue'

// One train of a trip, as it runs now.
const { order, leg, upcoming } = defineProps<{ order: Order; leg: OrderLeg; label?: string; upcoming: boolean }>()

const { t } = useI18n()
const placeText = usePlaceText()
const looks = { danger: 'bg-danger-soft text-danger', warn: 'bg-warn-soft text-warn', good: 'bg-rail-soft text-rail-deep' }

const tickets = computed(() => order.tickets.filter((ticket) => ticket.leg === leg.leg))
const live = computed(() => tickets.value.filter(({ status }) => status === 'TICKETED' || status === 'RESERVED'))
const badges = computed(() => {
  if (leg.status === 'cancelled') return [{ text: t('leg.badges.cancelled'), look: looks.danger }]
  if (!upcoming) return []
  if (!live.value.length) return [{ text: t(`ticket.status.${tickets.value[0]?.status}`), look: looks.warn }]
  return [
    leg.status === 'delayed' && { text: t('trip.late', { delay: duration(delayMinutes(leg)) }), look: looks.warn },
    isMissed(order, leg) && { text: t('leg.badges.missed'), look: looks.danger },
    leg.schedule_change && { text: t('leg.badges.changed'), look: looks.warn },
    leg.departure_platform && { text: t('trip.platform', { platform: leg.departure_platform }), look: looks.good },
  ].flatMap((badge) => badge || [])
})
</script>

<template>
  <div>
    <TripTimes :ride="asItRuns(leg)" :scheduled="leg.schedule_change ?? leg" :label="label" :cancelled="leg.status === 'cancelled'" />
    <p v-if="badges.length || (upcoming && live.length)" class="mt-2 flex flex-wrap items-center gap-x-2 gap-y-1 text-sm">
      <span v-for="{ text, look } in badges" :key="text" class="rounded-full px-2.5 py-0.5 font-semibold wrap-anywhere" :class="look">{{ text }}</span>
      <span v-if="upcoming" class="text-muted">{{ live.map(placeText).join(' · ') }}</span>
    </p>
  </div>
</template>
