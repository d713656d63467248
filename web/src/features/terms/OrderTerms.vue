<script setup lang="ts">
// The terms of an unpaid order. Not for a change: its tickets carry restrictions from those they replace.
import { computed } from 'vue'
import type { Order } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import TermsSection from './TermsSection.vue'
import { productOf } from './useTicketTerms'

const { order } = defineProps<{ order: Order }>()

const store = useSettingsStore()
const options = computed(() => (order.tickets.length ? undefined : order.waits_for?.wishes))
const legs = computed(() => {
  const soldAt = order.created_at
  // A waitlist order does not say which fare it waits for, and the default's terms could be wrong.
  if (options.value && store.settings?.product_kinds?.includes('fare')) return []
  if (options.value) return options.value.map((option) => ({ ...option, soldAt }))
  return order.legs.map((leg) => {
    const tickets = order.tickets.filter((ticket) => ticket.leg === leg.leg)
    return { ...leg, soldAt, prices: tickets.map(({ price }) => price.amount), product: productOf(tickets.find(({ pass }) => !pass) ?? tickets[0]) }
  })
})
</script>

<template>
  <TermsSection v-if="!order.replaces && legs.length" :legs="legs" :waitlist="!!options" />
</template>
