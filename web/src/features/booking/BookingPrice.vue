<script setup lang="ts">
// The price of each ticket, train by train. Without a quote it is an estimate from the search results.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Money, NewPassenger } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { fareOf } from '@/features/journey/legOffers'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { kindOf } from '@/features/passenger/passengerKind'
import { typeOffer } from '@/features/passenger/passengerRules'
import { hasOwnTypes, typeName } from '@/features/passenger/passengerTypes'
import DiscountWarning from '@/features/product/DiscountWarning.vue'
import { useProductStore } from '@/features/product/productStore'
import { nameOf, productText as pt } from '@/features/product/productText'
import { useSeatList } from '@/features/seat/seatText'
import { money } from '@/i18n/format'
import UiDisclosure from '@/ui/UiDisclosure.vue'
import type { PriceDetails } from './ownHold'
import { counted, discountLines, extraLines, fareIn, itemisedMax, type PricedTicket, type PriceLine } from './priceLines'
import type { BookingLeg } from './useBookingLegs'

type PricedLeg = Pick<BookingLeg, 'leg' | 'offer'> & Partial<Pick<BookingLeg, 'fallback' | 'seats'>>

const { legs, passengers, quote, searchedTotal, expected } = defineProps<{
  legs: readonly PricedLeg[]
  passengers: readonly NewPassenger[]
  quote?: PriceDetails
  searchedTotal?: Money
  expected?: (legIndex: number, who: NewPassenger) => PricedTicket
  deposit?: boolean
}>()

const { t } = useI18n()
const className = useClassName()
const seatList = useSeatList()
const products = useProductStore()

// A type of the operator's own has no price in a search.
function estimate(offer: PricedLeg['offer'], who: NewPassenger): Money | undefined {
  const fare = offer && fareOf(offer, kindOf(who))
  const percent = who.type !== 'child' && hasOwnTypes() ? (typeOffer(who.type)?.percent ?? 100) : 100
  return fare && { ...fare, amount: Math.round((fare.amount * percent) / 100) }
}

// Seats go to the passengers in order, passing over lap infants. Where an extra has seats, the server decides who sits where.
function linesOf({ leg: { mode }, offer, fallback, seats }: PricedLeg, legIndex: number): PriceLine[] {
  const seated = passengers.filter(({ on_lap }) => !on_lap)
  const isItemised = passengers.length <= itemisedMax
  const quotes = passengers.map((_, index) => quote?.tickets.find(({ leg, passenger }) => leg === legIndex && passenger === index))
  const isInOrder = seated.length === 1
    || !passengers.some((who, index) => (quotes[index] ?? expected?.(legIndex, who))?.extras?.some(({ code }) => products.find(code)?.has_seats))
  const tickets = passengers.map((who, index) => {
    const quoted = quotes[index]
    const { product, pass, extras }: PricedTicket = quoted ?? expected?.(legIndex, who) ?? {}
    const position = seated.indexOf(who)
    const stands = quoted ? quoted.place === 'standing' : fallback === 'standing' && position >= (offer?.available ?? 0)
    const seat = isItemised && isInOrder ? seats?.[position] : undefined
    const place = stands ? t('booking.standing') : seat && offer && seatList([seat], offer.class, mode)
    const fare = estimate(offer, who)
    const price = quoted ? fareIn(quoted) : fare && pass ? { ...fare, amount: 0 } : fare
    return { name: [typeName(kindOf(who)), pass && nameOf(pass), product && nameOf(product), place].filter(Boolean).join(' · '), price, extras }
  })
  return [...(isItemised ? tickets : counted(tickets)), ...extraLines(tickets)]
}

const trains = computed(() =>
  legs.map((each, index) => ({ heading: [serviceTitle(each.leg), each.offer && className(each.offer)].filter(Boolean).join(' · '), lines: linesOf(each, index) })),
)
const isLong = computed(() => trains.value.flatMap(({ lines }) => lines).length > itemisedMax)
const sumOfLines = computed(() => {
  const prices = trains.value.flatMap(({ lines }) => lines.map(({ price }) => price))
  if (!prices[0] || prices.includes(undefined)) return undefined
  return { ...prices[0], amount: prices.reduce((sum, price) => sum + (price?.amount ?? 0), 0) }
})
const total = computed(() => quote?.total ?? searchedTotal ?? sumOfLines.value)
// The results do not say which discounts they include.
const discounts = computed(() => {
  if (quote) return discountLines(quote.tickets)
  const amount = searchedTotal && sumOfLines.value ? sumOfLines.value.amount - searchedTotal.amount : 0
  return searchedTotal && amount > 0 ? [{ name: t('booking.discounts'), price: { ...searchedTotal, amount } }] : []
})
</script>

<template>
  <div class="space-y-2">
    <component :is="isLong ? UiDisclosure : 'div'" :class="{ '-my-2': isLong }">
      <template v-if="isLong" #summary><span class="text-rail">{{ $t('booking.breakdown') }}</span></template>
      <div v-for="({ heading, lines }, index) in trains" :key="index" class="mb-2">
        <p class="font-medium">{{ heading }}</p>
        <ul class="text-sm text-muted">
          <li v-for="({ name, price }, n) in lines" :key="n" class="flex justify-between gap-4">
            <span>{{ name }}</span>
            <span v-if="price" class="whitespace-nowrap">{{ money(price) }}</span>
          </li>
        </ul>
      </div>
    </component>
    <p v-for="({ name, price }, index) in discounts" :key="index" class="flex justify-between gap-4 text-sm text-rail-deep">
      <span>{{ name }}</span>
      <span class="whitespace-nowrap">−{{ money(price) }}</span>
    </p>
    <!-- A quote does not say what the code took off each ticket, so the lines are after it. -->
    <p v-if="quote?.promo_code && quote.discount" class="text-sm wrap-anywhere text-rail-deep">
      {{ pt('promoIncluded', { promo: $t('promo.discount', { code: quote.promo_code }), amount: money(quote.discount) }) }}
    </p>
    <p v-if="total" aria-live="polite" aria-atomic="true" class="flex flex-wrap items-baseline justify-between gap-x-4 border-t border-line pt-3">
      <span class="text-muted">{{ $t(quote ? 'booking.total' : deposit ? 'waitlist.deposit' : 'booking.subtotal') }}</span>
      <span class="text-3xl font-semibold">{{ money(total) }}</span>
    </p>
    <DiscountWarning v-if="quote" :order="quote" />
    <p v-if="!quote" class="text-sm text-muted">{{ $t('booking.priceNote') }}</p>
  </div>
</template>
