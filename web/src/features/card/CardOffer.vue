<script setup lang="ts">
// A pass or a gift card on sale, with its terms. The slot holds the way to buy it.
import type { Product } from '@/api/types'
import { typeName } from '@/features/passenger/passengerTypes'
import { descriptionOf, nameOf, productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import { refundText, scopeRows } from './cardText'

defineProps<{ product: Product; heading: 'h2' | 'h3' }>()
</script>

<template>
  <article class="card flex flex-col gap-2 p-4 wrap-anywhere sm:p-5" :aria-label="nameOf(product)">
    <div class="flex items-baseline justify-between gap-3">
      <component :is="heading" class="min-w-0 text-lg font-semibold">{{ nameOf(product) }}</component>
      <p class="text-2xl font-semibold whitespace-nowrap">{{ money(product.amount) }}</p>
    </div>
    <p v-if="descriptionOf(product)">{{ descriptionOf(product) }}</p>
    <ul v-if="product.kind === 'pass'" class="list-disc space-y-0.5 ps-5 text-sm text-muted">
      <li>{{ product.rides ? pt('card.rides', { count: product.rides }) : pt('card.unlimited') }} · {{ pt('card.validDays', { count: product.valid_days }) }}</li>
      <li v-for="row in scopeRows(product.scope)" :key="row.label">{{ pt('card.row', row) }}</li>
      <li v-if="product.passenger_types.length">{{ pt('card.onlyFor', { types: product.passenger_types.map(typeName).join(' · ') }) }}</li>
      <li v-if="product.without_reservation">{{ pt('card.withoutReservation') }}</li>
      <li>{{ refundText(product) }}</li>
    </ul>
    <p v-else-if="!descriptionOf(product)" class="text-sm text-muted">{{ pt('card.giftHint') }}</p>
    <slot />
  </article>
</template>
