<script setup lang="ts">
// The fares of a class side by side, with their prices and terms. `products` has their names.
import { useId } from 'vue'
import { Check, Coins, X } from 'lucide-vue-next'
import type { FareOffer, Product } from '@/api/types'
import { money } from '@/i18n/format'
import { hasEnough } from './fareChoice'
import { isForType } from './productStore'
import { descriptionOf, nameOf, productText as pt } from './productText'

const { products, passengers, passengerTypes = [] } = defineProps<{
  offers: readonly FareOffer[]
  products: readonly Product[]
  passengers: number
  passengerTypes?: readonly string[]
  label?: string
}>()
const chosen = defineModel<string>({ required: true })

const group = useId()
const icons = { free: Check, fee: Coins, none: X }

const productOf = ({ code }: FareOffer): Product | undefined => products.find((product) => product.code === code)
const fitsParty = (fare: FareOffer): boolean => passengerTypes.every((type) => isForType(productOf(fare) ?? { passenger_types: [] }, type))
const isOpen = (fare: FareOffer): boolean => hasEnough(fare, passengers) && fitsParty(fare)

function fareName(fare: FareOffer): string {
  const product = productOf(fare)
  if (product) return nameOf(product)
  return fare.code === 'standard' ? pt('fare.standard') : fare.code
}

function availability(fare: FareOffer): string {
  if (!fitsParty(fare)) return pt('fare.notForParty')
  if (fare.available === undefined) return ''
  return fare.available ? pt('fare.left', { count: fare.available }) : pt('fare.soldOut')
}
</script>

<template>
  <div role="radiogroup" :aria-label="label ?? pt('fare.heading')" class="grid grid-cols-[repeat(auto-fit,minmax(13rem,1fr))] gap-2">
    <label
      v-for="fare in offers"
      :key="fare.code"
      class="relative flex flex-col gap-1 rounded-[10px] border px-3 py-2 leading-snug outline-offset-2 outline-rail has-focus-visible:outline-3"
      :class="fare.code === chosen ? 'border-rail bg-rail-soft ring-1 ring-rail' : isOpen(fare) ? 'border-line-strong bg-white hover:border-rail' : 'border-line bg-paper text-muted'"
    >
      <input v-model="chosen" type="radio" :name="group" :value="fare.code" :disabled="!isOpen(fare) && fare.code !== chosen" class="absolute inset-0 size-full opacity-0 enabled:cursor-pointer" />
      <span class="flex items-baseline justify-between gap-x-3">
        <span class="min-w-0 font-semibold wrap-anywhere">{{ fareName(fare) }}</span>
        <span class="text-lg font-semibold whitespace-nowrap">{{ money(fare.price) }}</span>
      </span>
      <span v-for="topic in ['refund', 'change'] as const" :key="topic" class="flex items-center gap-2 text-sm">
        <component :is="icons[fare.terms[topic]]" class="size-4 shrink-0" :class="fare.terms[topic] === 'free' ? 'text-rail' : 'text-muted'" aria-hidden="true" />
        {{ pt(`fare.${topic}.${fare.terms[topic]}`) }}
      </span>
      <span class="text-sm wrap-anywhere text-muted empty:hidden">{{ productOf(fare) && descriptionOf(productOf(fare)!) }}</span>
      <span class="mt-auto text-sm font-medium empty:hidden" :class="{ 'text-warn': isOpen(fare) }">{{ availability(fare) }}</span>
    </label>
  </div>
</template>
