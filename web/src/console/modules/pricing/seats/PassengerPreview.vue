<script setup lang="ts">
// A coach as the shop draws it, class by class, with the shop's own components. It is only a picture,
// so that the keyboard does not have to pass every seat.
import { computed } from 'vue'
import type { SeatMapCoach } from '@/api/types'
import BerthGrid from '@/features/seat/BerthGrid.vue'
import SeatGrid from '@/features/seat/SeatGrid.vue'
import { hasBerths } from '@/features/seat/coachPlan'
import { usePricing } from '../context'
import type { Block } from '../types'
import { placesOf } from './layout'

const { blocks } = defineProps<{ blocks: Block[] }>()

const pricing = usePricing()
const picked = new Set<string>()
const coaches = computed(() =>
  [...new Set(blocks.map((block) => block.class))].map((code): SeatMapCoach => ({
    number: '01',
    type: code,
    seats: blocks.filter((block) => block.class === code).flatMap(placesOf).map((place) => ({ ...place, status: 'free' })),
  })),
)
</script>

<template>
  <div class="space-y-4">
    <div v-for="coach in coaches" :key="coach.type">
      <h3 class="mb-1 font-medium">{{ pricing.className(coach.type) }}</h3>
      <div role="img" tabindex="0" :aria-label="`${pricing.className(coach.type)}: ${$t('c.pricing.seats.places', { count: coach.seats.length }, coach.seats.length)}`" class="overflow-x-auto">
        <BerthGrid v-if="hasBerths(coach)" inert :coach="coach" :picked="picked" />
        <SeatGrid v-else inert :coach="coach" :picked="picked" class="w-fit min-w-full" />
      </div>
    </div>
  </div>
</template>
