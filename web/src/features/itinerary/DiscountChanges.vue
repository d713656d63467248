<script setup lang="ts">
// What a quoted refund or change does to the discounts of the rest of the booking.
import type { Quote } from '@/api/types'
import { productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'

defineProps<{ quote: Pick<Quote, 'lost_discount' | 'returned_discount'> }>()
</script>

<template>
  <template v-if="quote.lost_discount?.amount">
    <p class="text-muted">{{ pt('refund.lostDiscount', { amount: money(quote.lost_discount) }) }}</p>
    <p class="mb-1 text-sm text-muted">{{ pt('refund.lostDiscountReason') }}</p>
  </template>
  <p v-if="quote.returned_discount?.amount" class="text-muted">{{ pt('refund.returnedDiscount', { amount: money(quote.returned_discount) }) }}</p>
</template>
