<script setup lang="ts">
// One fare for all legs of a direction.
import { computed } from 'vue'
import FarePicker from '@/features/product/FarePicker.vue'
import { useProductStore } from '@/features/product/productStore'
import { productText as pt } from '@/features/product/productText'
import UiProblem from '@/ui/UiProblem.vue'
import { directionFares } from './directionFares'
import type { BookingFares } from './useBookingFares'
import type { BookingLeg } from './useBookingLegs'

const { legs, fares } = defineProps<{ legs: readonly BookingLeg[]; fares: BookingFares; label?: string }>()

const catalog = useProductStore()
const byLeg = computed(() => legs.map(fares.faresOn))
const choice = computed(() => directionFares(byLeg.value))
// A pass may pay for somebody on one leg only.
const payers = computed(() => byLeg.value.map(({ types }) => types).reduce((most, types) => (types.length > most.length ? types : most), []))

function select(option: string): void {
  choice.value.options.find(({ code }) => code === option)?.byLeg.forEach((code, index) => fares.selectFare(legs[index]!, code))
}
</script>

<template>
  <div v-if="choice.options.length">
    <p class="mt-3 mb-1" aria-hidden="true">
      <span class="me-1 font-semibold">{{ pt('fare.heading') }}</span>
      <span v-if="payers.length > 1" class="text-sm text-muted">{{ $t('journey.perAdult') }}</span>
    </p>
    <UiProblem v-if="catalog.problem" :problem="catalog.problem" :retry="catalog.load" />
    <FarePicker
      v-else-if="catalog.catalog"
      :model-value="choice.chosen"
      :offers="choice.options"
      :products="catalog.products"
      :passengers="payers.length"
      :passenger-types="payers"
      :label="label"
      @update:model-value="select"
    />
  </div>
</template>
