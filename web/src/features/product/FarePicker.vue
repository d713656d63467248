<script setup lang="ts">
// The fares of a class side by side, with their prices and terms. `products` has their names. A phone has room for the terms of the chosen one only.
import { computed, useId } from 'vue'
import { Check, Coins, X } from '@lucide/vue'
import type { FareOffer, Product } from '@/api/types'
import { money } from '@/i18n/format'
import { hasEnough } from './fareChoice'
import { isForType } from './productStore'
import { descriptionOf, nameOf, productText as pt } from './productText'

const { offers, products, passengers, passengerTypes = [] } = defineProps<{
  // A code may be several, separated by spaces, for a journey with a fare on each leg.
  offers: readonly FareOffer[]
  products: readonly Product[]
  passengers: number
  passengerTypes?: readonly string[]
  label?: string
}>()
const chosen = defineModel<string>({ required: true })

const group = useId()
const topics = ['refund', 'change'] as const
const icons = { free: Check, fee: Coins, none: X }

const productOf = (code: string): Product | undefined => products.find((product) => product.code === code)
const codesOf = ({ code }: FareOffer): string[] => code.split(' ')
const fitsParty = (fare: FareOffer): boolean => codesOf(fare).every((code) => passengerTypes.every((type) => isForType(productOf(code) ?? { passenger_types: [] }, type)))
const isOpen = (fare: FareOffer): boolean => hasEnough(fare, passengers) && fitsParty(fare)
const descriptionIn = ({ code }: FareOffer): string | undefined => productOf(code) && descriptionOf(productOf(code)!)

function fareName(code: string): string {
  const product = productOf(code)
  if (product) return nameOf(product)
  return code === 'standard' ? pt('fare.standard') : code
}

const chosenTerms = computed(() => {
  const fare = offers.find(({ code }) => code === chosen.value)
  return fare && [...topics.map((topic) => pt(`fare.${topic}.${fare.terms[topic]}`)), isOpen(fare) && availability(fare), descriptionIn(fare)].filter(Boolean).join(' · ')
})

function availability(fare: FareOffer): string {
  if (!fitsParty(fare)) return pt('fare.notForParty')
  if (fare.available === undefined) return ''
  return fare.available ? pt('fare.left', { count: fare.available }) : pt('fare.soldOut')
}
</script>

<template>
  <div>
    <div role="radiogroup" :aria-label="label ?? pt('fare.heading')" class="grid grid-cols-[repeat(auto-fit,minmax(5.5rem,1fr))] gap-1.5 sm:grid-cols-[repeat(auto-fit,minmax(13rem,1fr))] sm:gap-2">
      <label
        v-for="fare in offers"
        :key="fare.code"
        class="relative flex flex-col rounded-[10px] border px-2 py-1.5 leading-snug outline-offset-2 outline-rail has-focus-visible:outline-3 sm:gap-1 sm:px-3 sm:py-2"
        :class="fare.code === chosen ? 'border-rail bg-rail-soft ring-1 ring-rail' : isOpen(fare) ? 'border-line-strong bg-white hover:border-rail' : 'border-line bg-paper text-muted'"
      >
        <input v-model="chosen" type="radio" :name="group" :value="fare.code" :disabled="!isOpen(fare) && fare.code !== chosen" class="absolute inset-0 size-full opacity-0 enabled:cursor-pointer" />
        <span class="flex items-baseline justify-between gap-x-3 max-sm:flex-col">
          <span class="min-w-0 font-semibold wrap-anywhere">{{ codesOf(fare).map(fareName).join(' + ') }}</span>
          <span class="font-semibold whitespace-nowrap sm:text-lg">{{ money(fare.price) }}</span>
        </span>
        <span v-for="topic in topics" :key="topic" class="flex items-center gap-2 text-sm max-sm:sr-only">
          <component :is="icons[fare.terms[topic]]" class="size-4 shrink-0" :class="fare.terms[topic] === 'free' ? 'text-rail' : 'text-muted'" aria-hidden="true" />
          {{ pt(`fare.${topic}.${fare.terms[topic]}`) }}
        </span>
        <span class="text-sm wrap-anywhere text-muted empty:hidden max-sm:sr-only">{{ descriptionIn(fare) }}</span>
        <span class="mt-auto text-xs font-medium wrap-anywhere empty:hidden sm:text-sm" :class="{ 'text-warn max-sm:sr-only': isOpen(fare) }">{{ availability(fare) }}</span>
      </label>
    </div>
    <p class="mt-1.5 text-sm wrap-anywhere empty:hidden sm:hidden" aria-hidden="true">{{ chosenTerms }}</p>
  </div>
</template>
