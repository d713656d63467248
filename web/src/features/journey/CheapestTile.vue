<script setup lang="ts">
import type { CheapestClasses } from '@/api/types'
import { clockTime, money } from '@/i18n/format'

// What a journey with changes costs at the least; its classes can be changed when booking. It cannot be chosen if it is `refused` to the party.
// `tooFew`: every leg has seats, though not for the whole party.
defineProps<{ cheapest: CheapestClasses | null | undefined; hasTotals?: boolean; refused?: boolean; tooFew?: boolean; opensAt?: string }>()
defineEmits<{ choose: [] }>()
</script>

<template>
  <button
    type="button"
    data-choice
    :disabled="!cheapest || refused || !!opensAt"
    class="flex min-h-11 flex-col items-start justify-center rounded-lg border border-line px-2 py-1 text-start text-xs leading-tight whitespace-nowrap transition-colors sm:px-3 sm:py-2 sm:text-sm"
    :class="cheapest && !refused && !opensAt ? 'bg-white hover:border-rail hover:bg-rail-soft' : 'bg-paper text-muted'"
    @click="$emit('choose')"
  >
    <span v-if="cheapest && refused" class="max-w-28 whitespace-normal">{{ $t('product.fare.notForParty') }}</span>
    <template v-else-if="cheapest">
      <span>{{ $t('journey.allLegs') }}</span>
      <span class="text-[0.9375rem] font-semibold text-rail sm:text-lg">{{ $t('journey.fromPrice', { price: money(cheapest.total ?? cheapest.price) }) }}</span>
      <span v-if="hasTotals && !cheapest.total" class="text-muted">{{ $t('journey.perAdult') }}</span>
      <span v-if="opensAt" class="font-medium text-warn">{{ $t('journey.onSaleAt', { time: clockTime(opensAt) }) }}</span>
    </template>
    <span v-else class="max-w-28 whitespace-normal">{{ $t(tooFew ? 'journey.tooFew' : 'journey.soldOut') }}</span>
  </button>
</template>
