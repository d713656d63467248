<script setup lang="ts">
// The prices, fees and kept discount of a quoted change.
import { computed } from 'vue'
import type { Money, Quote } from '@/api/types'
import { productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import ChangeBalance from './ChangeBalance.vue'

const { quote } = defineProps<{ quote: Quote }>()

const sum = (part: 'price' | 'new_price' | 'fee' | 'difference_fee'): Money => ({
  ...quote.fee,
  amount: quote.tickets.reduce((total, line) => total + (line[part]?.amount ?? 0), 0),
})
const lines = computed(() => ({
  oldPrice: sum('price'),
  newPrice: sum('new_price'),
  fee: sum('fee'),
  ...(sum('difference_fee').amount > 0 && { difference: sum('difference_fee') }),
}))
</script>

<template>
  <div class="space-y-2">
    <dl class="space-y-1">
      <div v-for="[name, amount] in Object.entries(lines)" :key="name" class="flex justify-between gap-4">
        <dt class="text-muted">{{ $t(`change.${name}`) }}</dt>
        <dd>{{ money(amount) }}</dd>
      </div>
    </dl>
    <p v-if="quote.lost_discount?.amount" class="text-sm text-muted">{{ pt('refund.lostDiscount', { amount: money(quote.lost_discount) }) }}</p>
    <p v-if="quote.returned_discount?.amount" class="text-sm text-muted">{{ pt('refund.returnedDiscount', { amount: money(quote.returned_discount) }) }}</p>
    <p v-if="quote.discount?.amount" class="text-sm wrap-anywhere text-rail-deep">
      {{ $t('change.keptDiscount', { code: quote.promo_code, amount: money(quote.discount) }) }}
    </p>
    <ChangeBalance :quote="quote" class="text-lg" />
  </div>
</template>
