<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Order } from '@/api/types'
import { directionsOf } from '@/features/trip/directions'
import { remainderOf } from '@/features/trip/remainder'
import { placeName } from '@/i18n/placeName'
import StatusBadge from './StatusBadge.vue'

// The heading stays the same element while the order loads, so that it keeps the focus.
const { order } = defineProps<{ order: Order | undefined }>()

const { t } = useI18n()
const remainder = computed(() => order && remainderOf(order))
const title = computed(() => {
  const [journey] = directionsOf(order?.legs ?? [])
  const wish = order?.waits_for?.wishes[0]
  const [from, to] = [(journey?.legs[0] ?? wish)?.from, (journey?.legs.at(-1) ?? wish)?.to].map(placeName)
  return from && to ? t(journey?.name ? 'order.returnTitle' : 'order.title', { from, to }) : t('order.heading')
})
</script>

<template>
  <header>
    <h1 class="text-2xl font-semibold tracking-tight sm:text-3xl">{{ title }}</h1>
    <div v-if="order" class="mt-2 flex flex-wrap items-center gap-x-4 gap-y-1">
      <StatusBadge :order="order" />
      <p class="text-muted">{{ $t('order.reference') }} <span class="font-mono font-semibold tracking-wider text-ink">{{ order.reference }}</span></p>
      <p v-if="remainder" class="text-muted">{{ $t('trip.ticketsLeft', { left: remainder.left, total: remainder.total }) }}</p>
    </div>
  </header>
</template>
