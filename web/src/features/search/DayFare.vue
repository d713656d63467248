<script setup lang="ts">
// The lowest fare of a day, or why it has none. It keeps its height while the fare is unknown.
import { computed } from 'vue'
import { money } from '@/i18n/format'
import { priceOf, shortPrice, type FareOfDay } from './fares'

const { fare } = defineProps<{ fare: FareOfDay | undefined; cheapest: boolean; short?: boolean }>()

const price = computed(() => priceOf(fare))
</script>

<template>
  <span class="block min-h-lh rounded whitespace-nowrap" :class="{ 'bg-stripe text-on-stripe': cheapest, 'px-0.5 sm:px-1.5': !short, 'min-[360px]:px-0.5': short }" :data-fare="fare?.status">
    <template v-if="price">
      <span aria-hidden="true" class="font-semibold">{{ short ? shortPrice(price) : money(price) }}</span>
      <span class="sr-only">, {{ $t('journey.fromPrice', { price: money(price) }) }}{{ cheapest ? `, ${$t('date.cheapest')}` : '' }}</span>
    </template>
    <template v-else-if="fare">
      <span aria-hidden="true">{{ $t(`date.${short ? 'faresShort' : 'fares'}.${fare.status}`) }}</span>
      <span class="sr-only">, {{ $t(`date.fares.${fare.status}`) }}</span>
    </template>
  </span>
</template>
