<script setup lang="ts">
import type { ClassOffer, Journey, Leg } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { atFare } from '@/features/product/fareChoice'
import { clockTime, dayShift, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import ChangeNote from './ChangeNote.vue'
import { departsAt } from './journeyFilter'
import { legOffers, seatsLeft } from './legOffers'
import { serviceTitle } from './serviceTitle'
import { staysOnBoard } from './throughService'

// The legs of a journey with changes, one under the other, with the cheapest class of each. With `brief`, phones show only the changes.
// With `passengers`, a leg that lacks seats for them says so.
const { journey, passengers = 0 } = defineProps<{ journey: Journey; brief?: boolean; passengers?: number }>()

const className = useClassName()
function cheapest(index: number): ClassOffer | undefined {
  const offer = legOffers(journey, index).find((each) => each.class === journey.cheapest?.classes[index])
  const fare = offer?.products?.find(({ code }) => code === journey.cheapest?.products?.[index])
  return offer && atFare(offer, fare)
}
const shift = (time: string) => dayShift(departsAt(journey), time)
const before = (index: number) => journey.legs[index - 1] as Leg
</script>

<template>
  <ol class="min-w-0 text-sm wrap-break-word break-keep">
    <li v-for="(leg, index) in journey.legs" :key="leg.departure_id" :class="{ 'max-sm:hidden': brief && index === 0 }">
      <p v-if="index > 0" class="border-s-2 border-dashed border-warn ps-2 text-xs text-warn sm:my-1 sm:text-sm">
        <ChangeNote :before="before(index)" :after="leg" :stay-on-board="staysOnBoard(journey, index)" />
      </p>
      <div class="flex flex-wrap items-baseline justify-between gap-x-4 border-s-2 border-rail ps-2" :class="{ 'max-sm:hidden': brief }">
        <p>
          <span class="me-2 font-semibold">{{ serviceTitle(leg) }}</span>
          {{ placeName(leg.from) }} {{ clockTime(leg.departs_at) }} – {{ clockTime(leg.arrives_at)
          }}<sup v-if="shift(leg.arrives_at)" class="ms-0.5 whitespace-nowrap text-warn">{{ $t('journey.nextDay', { count: shift(leg.arrives_at) }) }}</sup>
          {{ placeName(leg.to) }}
        </p>
        <p v-for="offer in [cheapest(index)].filter((known) => known !== undefined)" :key="offer.class" class="text-sm text-muted">
          {{ className(offer) }} {{ offer.price && !journey.cheapest?.total ? money(offer.price) : '' }} · {{ $t('journey.left', { count: offer.available }) }}
        </p>
        <p v-if="seatsLeft(journey, index) < passengers" class="font-medium text-warn">{{ $t(seatsLeft(journey, index) ? 'journey.tooFew' : 'journey.soldOut') }}</p>
      </div>
    </li>
  </ol>
</template>
