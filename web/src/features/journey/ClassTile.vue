<script setup lang="ts">
// A class with its price and what is left of it for the party. Nothing can be chosen before `opensAt`, or if it is `refused` to the party.
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { ClassOffer } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { atLowestFare, faresLeft, hasFareChoice } from '@/features/product/fareChoice'
import { useProductStore } from '@/features/product/productStore'
import { clockTime, money } from '@/i18n/format'
import { availabilityOf, type Party } from './legOffers'
import { totalsOf } from './partyTotals'

const fewAtMost = 9
const statusKeys = { standing: 'standing', waitlist: 'waitlist', too_few: 'tooFew', sold_out: 'soldOut', no_fare: 'noFare' }

const { offer, party, opensAt, refused } = defineProps<{ offer: ClassOffer; party: Party; opensAt?: string; refused?: boolean }>()
defineEmits<{ choose: [] }>()

const { t } = useI18n()
const className = useClassName()
const availability = computed(() => availabilityOf(offer, party))
const enabled = computed(() => !opensAt && !refused && ['seats', 'standing', 'waitlist'].includes(availability.value))
// The products say who may have each fare.
watch(() => hasFareChoice(offer) && !useProductStore().catalog, (lacksProducts) => lacksProducts && void useProductStore().load(), { immediate: true })
const totals = computed(() => totalsOf(offer))
const priceText = computed(() => {
  const price = refused ? undefined : (totals.value[0] ?? atLowestFare(offer, party).price)
  if (!price) return ''
  return (totals.value.length || faresLeft(offer, party).length) > 1 ? t('journey.fromPrice', { price: money(price) }) : money(price)
})
const isPlentiful = computed(() => enabled.value && availability.value === 'seats' && offer.available > fewAtMost)
const status = computed(() => {
  if (opensAt) return t('journey.onSaleAt', { time: clockTime(opensAt) })
  if (refused) return t('product.fare.notForParty')
  if (availability.value !== 'seats') return t(`journey.${statusKeys[availability.value]}`)
  return t(isPlentiful.value ? 'journey.left' : 'journey.few', { count: offer.available })
})
</script>

<template>
  <button
    type="button"
    data-choice
    :disabled="!enabled"
    class="relative flex min-h-11 flex-col items-start justify-between rounded-lg border border-line px-1.5 py-1 text-start text-xs leading-tight break-keep transition-colors sm:px-3 sm:py-2 sm:text-sm"
    :class="enabled ? 'bg-white hover:border-rail hover:bg-rail-soft' : 'bg-paper text-muted'"
    @click="$emit('choose')"
  >
    <span>{{ className(offer) }}</span>
    <span class="flex flex-wrap items-baseline gap-x-1.5 sm:flex-col">
      <span v-if="priceText" class="text-[0.9375rem] font-semibold whitespace-nowrap sm:text-lg" :class="enabled && availability !== 'waitlist' ? 'text-rail' : 'text-muted'">
        {{ priceText }}
      </span>
      <span v-if="priceText && party.hasTotals && !totals.length" class="text-muted">{{ $t('journey.perAdult') }}</span>
      <span :class="isPlentiful ? 'text-muted max-sm:sr-only' : { 'font-medium text-warn': enabled || opensAt }">{{ status }}</span>
    </span>
  </button>
</template>
