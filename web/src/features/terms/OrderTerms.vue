<script setup lang="ts">
// The terms of an unpaid order. Not for a change: its tickets carry restrictions from those they replace.
import { computed } from 'vue'
import type { Order } from '@/api/types'
import DiscountWarning from '@/features/product/DiscountWarning.vue'
import TermsSection from './TermsSection.vue'
import { byProduct, hasTerms } from './useTicketTerms'

const { order } = defineProps<{ order: Order }>()

const options = computed(() => (order.tickets.length ? undefined : order.waits_for?.wishes))
const legs = computed(() => {
  const soldAt = order.created_at
  if (options.value) return options.value.map((option) => ({ ...option, soldAt, product: order.waits_for?.product?.code }))
  return order.legs.flatMap((leg) => byProduct(order.tickets.filter((ticket) => ticket.leg === leg.leg && hasTerms(ticket))).map((group) => ({ ...leg, ...group, soldAt })))
})
</script>

<template>
  <TermsSection v-if="!order.replaces && legs.length" :legs="legs" :waitlist="!!options">
    <DiscountWarning :order="order" class="mt-3" />
  </TermsSection>
</template>
