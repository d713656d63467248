<script setup lang="ts">
// The extras of each passenger, for each direction. The slot shows a refusal.
import { computed } from 'vue'
import type { NewPassenger } from '@/api/types'
import { unitsOf, type ExtraCounts } from '@/features/product/extraChoice'
import ExtrasPicker from '@/features/product/ExtrasPicker.vue'
import { isForType } from '@/features/product/productStore'
import { countedName, nameOf, productText as pt } from '@/features/product/productText'
import { i18n } from '@/i18n'
import { useDraftStore } from '@/stores/draft'
import UiChevron from '@/ui/UiChevron.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { BookingExtras } from './useBookingExtras'

const { extras } = defineProps<{ extras: BookingExtras }>()

const draft = useDraftStore()
const offers = computed(() => extras.offers.value)
const eligible = computed(() =>
  draft.passengers
    .map((who, index) => ({ who, index, name: who.name.trim() || i18n.global.t('passenger.nth', { n: index + 1 }) }))
    .filter(({ who }) => !who.on_lap && offers.value.flat().some((offer) => isForType(offer, who.type))),
)

function takenByOthers(who: NewPassenger, journey: number): ExtraCounts {
  const others = eligible.value.filter((other) => other.who !== who)
  return Object.fromEntries((offers.value[journey] ?? []).map(({ code }) => [code, others.reduce((sum, other) => sum + unitsOf(other.who.extraCounts?.[journey], code), 0)]))
}

function chosenText(who: NewPassenger): string {
  const names = extras.bodyOf(who).flatMap(({ code, quantity = 1 }) => offers.value.flat().flatMap((offer) => (offer.code === code ? countedName(nameOf(offer), quantity) : [])))
  return [...new Set(names)].join(' · ')
}

const set = (who: NewPassenger, journey: number, counts: ExtraCounts): void => void (who.extraCounts = { ...who.extraCounts, [journey]: counts })
</script>

<template>
  <section v-if="eligible.length || extras.problem.value" class="card p-4 sm:p-6">
    <h2 class="mb-1 text-xl font-semibold">{{ pt('extras.heading') }}</h2>
    <p class="mb-2 text-sm text-muted">{{ pt('extras.optional') }}</p>
    <div v-if="extras.problem.value" tabindex="-1" data-form-error class="outline-none"><UiProblem :problem="extras.problem.value" :retry="extras.load" /></div>
    <slot />
    <div class="divide-y divide-line">
      <!-- A party's lists are folded, or a group's page would be endless. -->
      <component :is="eligible.length > 1 ? 'details' : 'div'" v-for="{ who, index, name } in eligible" :key="index" class="group">
        <summary v-if="eligible.length > 1" class="flex min-h-12 cursor-pointer list-none items-center gap-3 [&::-webkit-details-marker]:hidden">
          <span class="min-w-0 font-semibold wrap-anywhere">{{ name }}</span>
          <span class="ms-auto text-end text-sm text-rail">{{ chosenText(who) }}</span>
          <UiChevron class="group-open:rotate-180" />
        </summary>
        <template v-for="(own, journey) in offers" :key="journey">
          <h3 v-if="draft.inbound && own.length" class="mt-2 text-sm font-medium text-muted">{{ $t(journey ? 'booking.inbound' : 'booking.outward') }}</h3>
          <ExtrasPicker
            v-if="own.length"
            :model-value="who.extraCounts?.[journey] ?? {}"
            :offers="own"
            :passenger-type="who.type"
            :taken="takenByOthers(who, journey)"
            :label="[pt('extras.for', { name }), draft.inbound && $t(journey ? 'booking.inbound' : 'booking.outward')].filter(Boolean).join(' · ')"
            @update:model-value="set(who, journey, $event)"
          />
        </template>
      </component>
    </div>
  </section>
</template>
