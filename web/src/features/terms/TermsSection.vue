<script setup lang="ts">
// The operator's refund and change terms, for each train and fare of a booking.
import { computed, useId } from 'vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { nameOf, productText as pt } from '@/features/product/productText'
import { dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiDisclosure from '@/ui/UiDisclosure.vue'
import LegTerms from './LegTerms.vue'
import type { TermsLeg } from './useTicketTerms'

type DatedLeg = TermsLeg & { departs_at: string | null }

// `folded`: the page has already summed them up.
const { legs } = defineProps<{ legs: readonly DatedLeg[]; waitlist?: boolean; folded?: boolean }>()

const headingId = useId()
const rideOf = ({ departure_id, from, to }: DatedLeg): string => `${departure_id} ${from.code} ${to.code}`
// The classes of one train share their terms.
const trains = computed(() => new Map(legs.map((leg) => [`${rideOf(leg)} ${leg.product}`, leg])))

function title(leg: DatedLeg): string {
  const { from, to, departs_at, product, productName } = leg
  const isMixed = legs.some((other) => rideOf(other) === rideOf(leg) && other.product !== product)
  const fare = isMixed && (productName ? nameOf(productName) : pt('fare.standard'))
  return [serviceTitle(leg), departs_at && dayText(dayOf(departs_at)), `${placeName(from)} → ${placeName(to)}`, fare].filter(Boolean).join(' · ')
}
</script>

<template>
  <section :aria-labelledby="headingId" class="card px-4 sm:px-6" :class="folded ? 'py-1 sm:py-3' : 'py-4 sm:py-6'">
    <component :is="folded ? UiDisclosure : 'div'">
      <template v-if="folded" #summary><h2 :id="headingId" class="text-xl font-semibold">{{ $t('terms.heading') }}</h2></template>
      <h2 v-if="!folded" :id="headingId" class="text-xl font-semibold">{{ $t('terms.heading') }}</h2>
      <p v-if="waitlist" class="mt-1 text-sm text-muted">{{ $t('terms.waitlist') }}</p>
      <div class="divide-y divide-line" :class="{ 'pb-3': folded }">
        <LegTerms v-for="[key, leg] in trains" :key="key" :leg="leg" :title="trains.size > 1 ? title(leg) : undefined" class="py-3 last:pb-0" />
      </div>
    </component>
    <slot />
  </section>
</template>
