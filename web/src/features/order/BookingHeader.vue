<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking } from '@/api/types'
import { nameOf } from '@/features/product/productText'
import { firstOrder, knownJourneys, summaryOf } from '@/features/trip/bookingSummary'
import { directionOf } from '@/features/trip/directions'
import { placeName } from '@/i18n/placeName'
import StatusBadge from './StatusBadge.vue'

// The heading stays the same element while the booking loads, so that it keeps the focus.
const { booking } = defineProps<{ booking: Booking | undefined }>()

const { t } = useI18n()
const summary = computed(() => booking && summaryOf(booking))
const card = computed(() => booking && firstOrder(booking).card)
const title = computed(() => {
  if (card.value) return nameOf(card.value)
  const journeys = booking ? knownJourneys(booking) : []
  const ends = journeys[0] ?? (booking && firstOrder(booking).waits_for?.wishes[0])
  const [from, to] = [ends?.from, ends?.to].map(placeName)
  return from && to ? t(directionOf(journeys, 0) ? 'order.returnTitle' : 'order.title', { from, to }) : t('order.heading')
})
</script>

<template>
  <header>
    <h1 class="text-2xl font-semibold tracking-tight sm:text-3xl">{{ title }}</h1>
    <div v-if="booking && summary" class="mt-2 flex flex-wrap items-center gap-x-4 gap-y-1">
      <StatusBadge :status="summary.status" :is-card="!!card" />
      <p class="text-muted">{{ $t('order.reference') }} <span class="font-mono font-semibold tracking-wider text-ink">{{ booking.reference }}</span></p>
      <p v-if="summary.remainder" class="text-muted">{{ $t('trip.ticketsLeft', summary.remainder) }}</p>
    </div>
  </header>
</template>
