<script setup lang="ts">
// The terms of an unpaid order. Not for a change: its tickets carry restrictions from those they replace.
import { computed } from 'vue'
import type { Order } from '@/api/types'
import TermsSection from './TermsSection.vue'

const { order } = defineProps<{ order: Order }>()

const options = computed(() => (order.tickets.length ? undefined : order.waits_for?.wishes))
const legs = computed(() => {
  const soldAt = order.created_at
  if (options.value) return options.value.map((option) => ({ ...option, soldAt }))
  return order.legs.map((leg) => ({ ...leg, soldAt, prices: order.tickets.filter((ticket) => ticket.leg === leg.leg).map(({ price }) => price.amount) }))
})
</script>

<template>
  <TermsSection v-if="!order.replaces && legs.length" :legs="legs" :waitlist="!!options" />
</template>
