<script setup lang="ts">
// The prices, fees and kept discount of a quoted change.
import { computed } from 'vue'
import type { Money, Quote } from '@/api/types'
import { money } from '@/i18n/format'
import ChangeBalance from './ChangeBalance.vue'
import DiscountChanges from './DiscountChanges.vue'
import { ownFee } from './ownFee'

// `promoCode` is that of the old tickets.
const { quote } = defineProps<{ quote: Quote; promoCode?: string }>()

const sum = (part: 'price' | 'new_price' | 'fee' | 'difference_fee'): Money => ({
  ...quote.fee,
  amount: quote.tickets.reduce((total, line) => total + (line[part]?.amount ?? 0), 0),
})
const lines = computed(() => ({
  oldPrice: sum('price'),
  newPrice: sum('new_price'),
  fee: ownFee(sum('fee'), quote),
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
    <div class="empty:hidden"><DiscountChanges :quote="quote" /></div>
    <p v-if="quote.discount?.amount" class="text-sm wrap-anywhere text-rail-deep">
      {{ $t('change.keptDiscount', { code: quote.promo_code, amount: money(quote.discount) }) }}
    </p>
    <p v-else-if="promoCode && !quote.promo_code && lines.newPrice.amount" class="text-sm wrap-anywhere text-warn">{{ $t('change.lostPromo', { code: promoCode }) }}</p>
    <ChangeBalance :quote="quote" class="text-lg" />
  </div>
</template>
