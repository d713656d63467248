<script setup lang="ts">
// The warning, before payment, that a part of a booking may not keep the discounts of the whole.
import type { Ticket } from '@/api/types'
import { productText as pt } from './productText'

defineProps<{ order: { promo_code?: string; tickets: readonly Pick<Ticket, 'discounts'>[] } }>()
</script>

<template>
  <p v-if="order.tickets.length > 1 && (order.promo_code || order.tickets.some(({ discounts }) => discounts?.length))" class="text-sm text-muted">{{ pt('discountsDepend') }}</p>
</template>
