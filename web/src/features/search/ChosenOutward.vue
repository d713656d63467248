<script setup lang="ts">
// The outward journey, above the trains for the return.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useClassName } from '@/composables/useClassName'
import { arrivesAt, departsAt } from '@/features/journey/journeyFilter'
import { legOffers, type Party } from '@/features/journey/legOffers'
import { totalsOf } from '@/features/journey/partyTotals'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { atLowestFare, faresLeft } from '@/features/product/fareChoice'
import { clockTime, dayOf, dayShift, dayText, money } from '@/i18n/format'
import type { Chosen } from '@/stores/draft'

const { chosen, party } = defineProps<{ chosen: Chosen; party: Party }>()
defineEmits<{ change: [] }>()

const { t } = useI18n()
const className = useClassName()
const journey = computed(() => chosen.journey)
const days = computed(() => dayShift(departsAt(journey.value), arrivesAt(journey.value)))
const offers = computed(() => chosen.classes.flatMap((code, index) => legOffers(journey.value, index).find((offer) => offer.class === code) ?? []))
const classNames = computed(() => [...new Set(offers.value.map(className))].join(' / '))
const price = computed(() => {
  if (party.hasTotals) {
    const [total, ...dearer] = journey.value.legs.length > 1 ? [journey.value.cheapest?.total] : offers.value.flatMap(totalsOf)
    return total && (dearer.length ? t('journey.fromPrice', { price: money(total) }) : money(total))
  }
  const first = offers.value[0]?.price
  const lowest = first && money({ ...first, amount: offers.value.reduce((sum, offer) => sum + (atLowestFare(offer, party).price?.amount ?? 0), 0) })
  return offers.value.some((offer) => faresLeft(offer, party).length > 1) ? t('journey.fromPrice', { price: lowest }) : lowest
})
</script>

<template>
  <section :aria-label="$t('journey.directions.outward')" class="flex items-center justify-between gap-2 rounded-[10px] bg-rail-soft ps-3 text-sm text-rail-deep">
    <p class="flex min-w-0 flex-wrap gap-x-2 py-1 leading-snug break-keep">
      <span class="font-semibold">
        {{ $t('journey.directions.outward') }} {{ dayText(dayOf(departsAt(journey))) }}
        {{ clockTime(departsAt(journey)) }}–{{ clockTime(arrivesAt(journey)) }}
        <span v-if="days" class="font-normal whitespace-nowrap">{{ $t('journey.nextDay', { count: days }) }}</span>
      </span>
      <span>{{ [...journey.legs.map((leg) => serviceTitle(leg)), classNames, price].filter(Boolean).join(' · ') }}</span>
    </p>
    <button
      type="button"
      :aria-label="$t('journey.changeOutward')"
      class="min-h-11 shrink-0 px-3 font-medium underline underline-offset-4"
      @click="$emit('change')"
    >
      {{ $t('journey.change') }}
    </button>
  </section>
</template>
