<script setup lang="ts">
// The price, line by line. Without a quote it is an estimate at adult fares.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Money, OrderQuote } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import PromoDiscount from '@/features/promo/PromoDiscount.vue'
import { money } from '@/i18n/format'
import type { BookingLeg } from './useBookingLegs'

type PricedLeg = Pick<BookingLeg, 'leg' | 'offer'> & Partial<Pick<BookingLeg, 'fallback'>>

const { legs, passengers, quote } = defineProps<{ legs: readonly PricedLeg[]; passengers: number; quote?: OrderQuote; deposit?: boolean }>()

const { t } = useI18n()
const className = useClassName()

function ticketsOf({ offer, fallback }: PricedLeg, index: number): { price: Money; standing: boolean }[] {
  if (quote) return quote.tickets.filter(({ leg }) => leg === index).map(({ price, place }) => ({ price, standing: place === 'standing' }))
  const price = offer?.price
  return price ? Array.from({ length: passengers }, (_, n) => ({ price, standing: fallback === 'standing' && n >= offer.available })) : []
}

const lines = computed(() => {
  const grouped = new Map<string, { name: string; price: Money; count: number }>()
  for (const [index, each] of legs.entries()) {
    for (const { price, standing } of ticketsOf(each, index)) {
      const name = [each.leg.service, each.offer && className(each.offer), standing && t('booking.standing')].filter(Boolean).join(' · ')
      const key = `${index} ${name} ${price.amount}`
      grouped.set(key, { name, price, count: (grouped.get(key)?.count ?? 0) + 1 })
    }
  }
  return [...grouped.values()]
})
const total = computed(() => {
  const [first] = lines.value
  if (quote || !first || legs.some(({ offer }) => !offer?.price)) return quote?.total
  return { ...first.price, amount: lines.value.reduce((sum, { price, count }) => sum + price.amount * count, 0) }
})
</script>

<template>
  <div class="space-y-2">
    <p v-for="({ name, price, count }, index) in lines" :key="index" class="flex justify-between gap-4">
      <span>{{ name }}</span>
      <span class="whitespace-nowrap text-muted">{{ quote?.discount ? '' : money(price) }} × {{ count }}</span>
    </p>
    <!-- A quote's ticket prices are already discounted, so they would not add up to the amount before the discount. -->
    <template v-if="quote?.promo_code && quote.discount">
      <p class="flex justify-between gap-4 text-muted">
        <span>{{ $t('booking.beforeDiscount') }}</span>
        <span>{{ money({ ...quote.total, amount: quote.total.amount + quote.discount.amount }) }}</span>
      </p>
      <PromoDiscount :code="quote.promo_code" :discount="quote.discount" />
    </template>
    <p v-if="total" aria-live="polite" aria-atomic="true" class="flex flex-wrap items-baseline justify-between gap-x-4 border-t border-line pt-3">
      <span class="text-muted">{{ $t(quote ? 'booking.total' : deposit ? 'waitlist.deposit' : 'booking.subtotal') }}</span>
      <span class="text-3xl font-semibold">{{ money(total) }}</span>
    </p>
    <p v-if="!quote" class="text-sm text-muted">{{ $t('booking.priceNote') }}</p>
  </div>
</template>
