<script setup lang="ts">
// The extras of each passenger. `offers` has a list for each direction.
import { computed } from 'vue'
import type { NewPassenger } from '@/api/types'
import { i18n } from '@/i18n'
import UiChevron from '@/ui/UiChevron.vue'
import UiDisclosure from '@/ui/UiDisclosure.vue'
import { chosenExtras, unitsOf, type ExtraCounts, type ListedExtra } from './extraChoice'
import ExtrasPicker from './ExtrasPicker.vue'
import { isForType } from './productStore'
import { countedName, nameOf, productText as pt } from './productText'

const { offers } = defineProps<{ offers: readonly ListedExtra[][]; hint: string }>()
const passengers = defineModel<NewPassenger[]>({ required: true })

const eligible = computed(() =>
  passengers.value
    .map((who, index) => ({ who, index, name: who.name.trim() || i18n.global.t('passenger.nth', { n: index + 1 }) }))
    .filter(({ who }) => !who.on_lap && offers.flat().some((offer) => isForType(offer, who.type))),
)
const isFolded = computed(() => eligible.value.length > 2)

function takenByOthers(who: NewPassenger, journey: number): ExtraCounts {
  const others = eligible.value.filter((other) => other.who !== who)
  return Object.fromEntries((offers[journey] ?? []).map(({ code }) => [code, others.reduce((sum, other) => sum + unitsOf(other.who.extraCounts?.[journey], code), 0)]))
}

function chosenText(who: NewPassenger): string {
  const names = offers.flatMap((own, journey) => own.flatMap((offer) => chosenExtras(who, journey, [offer]).map(({ quantity }) => countedName(nameOf(offer), quantity))))
  return [...new Set(names)].join(' · ')
}

function set(who: NewPassenger, journey: number, counts: ExtraCounts): void {
  passengers.value = passengers.value.map((each) => (each === who ? { ...who, extraCounts: { ...who.extraCounts, [journey]: counts } } : each))
}
</script>

<template>
  <section v-if="eligible.length" class="card px-4 sm:px-6" :class="isFolded ? 'py-1 sm:py-3' : 'py-4 sm:py-6'">
    <component :is="isFolded ? UiDisclosure : 'div'" :needed="(isFolded && eligible.some(({ who }) => chosenText(who))) || undefined">
      <template v-if="isFolded" #summary><h2 class="text-xl font-semibold">{{ pt('extras.heading') }}</h2></template>
      <h2 v-if="!isFolded" class="mb-1 text-xl font-semibold">{{ pt('extras.heading') }}</h2>
      <p class="mb-2 text-sm text-muted">{{ hint }}</p>
      <div class="divide-y divide-line">
        <!-- A party's lists are folded, or a group's page would be endless. -->
        <component :is="eligible.length > 1 ? 'details' : 'div'" v-for="{ who, index, name } in eligible" :key="index" class="group/passenger">
          <summary v-if="eligible.length > 1" class="flex min-h-12 cursor-pointer list-none items-center gap-3 [&::-webkit-details-marker]:hidden">
            <span class="min-w-0 font-semibold wrap-anywhere">{{ name }}</span>
            <span class="ms-auto text-end text-sm text-rail">{{ chosenText(who) }}</span>
            <UiChevron class="group-open/passenger:rotate-180" />
          </summary>
          <template v-for="(own, journey) in offers" :key="journey">
            <h3 v-if="offers.length > 1 && own.length" class="mt-2 text-sm font-medium text-muted">{{ $t(journey ? 'booking.inbound' : 'booking.outward') }}</h3>
            <ExtrasPicker
              v-if="own.length"
              :model-value="who.extraCounts?.[journey] ?? {}"
              :offers="own"
              :passenger-type="who.type"
              :taken="takenByOthers(who, journey)"
              :label="[pt('extras.for', { name }), offers.length > 1 && $t(journey ? 'booking.inbound' : 'booking.outward')].filter(Boolean).join(' · ')"
              @update:model-value="set(who, journey, $event)"
            />
          </template>
        </component>
      </div>
    </component>
  </section>
</template>
