<script setup lang="ts">
import { useId } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ClassOffer } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import type { PassengerKind } from '@/features/passenger/passengerKind'
import { atLowestFare, faresLeft } from '@/features/product/fareChoice'
import { money } from '@/i18n/format'
import { fallbacksOf } from './useBookingLegs'

// `refused` are the classes that the search would not sell to this party.
const { passengers, kinds, legCount, refused } = defineProps<{ offers: readonly ClassOffer[]; passengers: number; kinds: PassengerKind[]; legCount: number; refused: string[] }>()
const chosen = defineModel<string>({ required: true })

const { t } = useI18n()
const group = useId()
const className = useClassName()

const hasSeats = (offer: ClassOffer): boolean => offer.available >= passengers
const isOpen = (offer: ClassOffer): boolean => offer.price !== null && !refused.includes(offer.class) && (hasSeats(offer) || fallbacksOf(offer, passengers, legCount).length > 0)

function priceText(offer: ClassOffer): string {
  const { price } = atLowestFare(offer, { passengers, kinds })
  if (!price) return ''
  return faresLeft(offer, { passengers, kinds }).length > 1 ? t('journey.fromPrice', { price: money(price) }) : money(price)
}

function availability(offer: ClassOffer): string {
  if (!offer.price) return t('booking.notSold')
  if (refused.includes(offer.class)) return t('product.fare.notForParty')
  if (offer.available > 0) return t('booking.left', { count: offer.available })
  const [fallback] = fallbacksOf(offer, passengers, legCount)
  return t(fallback === 'standing' ? 'booking.standing' : fallback ? 'waitlist.join' : 'booking.soldOut')
}
</script>

<template>
  <div role="radiogroup" class="grid grid-cols-[repeat(auto-fit,minmax(9rem,1fr))] gap-2">
    <label
      v-for="offer in offers"
      :key="offer.class"
      class="relative rounded-[10px] border px-3 py-2 leading-snug outline-offset-2 outline-rail has-focus-visible:outline-3"
      :class="offer.class === chosen ? 'border-rail bg-rail-soft ring-1 ring-rail' : isOpen(offer) ? 'border-line-strong bg-white hover:border-rail' : 'border-line bg-paper text-muted'"
    >
      <input
        v-model="chosen"
        type="radio"
        :name="group"
        :value="offer.class"
        :disabled="!isOpen(offer) && offer.class !== chosen"
        class="absolute inset-0 size-full opacity-0 enabled:cursor-pointer"
      />
      <span class="block text-[0.95rem]">{{ className(offer) }}</span>
      <span class="flex flex-wrap items-baseline justify-between gap-x-2">
        <span v-if="offer.price" class="text-lg font-semibold">{{ priceText(offer) }}</span>
        <span class="text-sm" :class="isOpen(offer) && !hasSeats(offer) ? 'font-medium text-warn' : 'text-muted'">{{ availability(offer) }}</span>
      </span>
    </label>
  </div>
</template>
