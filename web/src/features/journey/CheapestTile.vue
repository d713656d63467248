<script setup lang="ts">
import type { CheapestClasses, Money } from '@/api/types'
import { clockTime, money } from '@/i18n/format'

// What a journey with changes costs at the least; its classes can be changed when booking.
defineProps<{ cheapest: CheapestClasses | null | undefined; total?: Money; opensAt?: string }>()
defineEmits<{ choose: [] }>()
</script>

<template>
  <button
    type="button"
    data-choice
    :disabled="!cheapest || !!opensAt"
    class="flex min-h-11 flex-col items-start justify-center rounded-lg border border-line px-2 py-1 text-start text-xs leading-tight whitespace-nowrap transition-colors sm:px-3 sm:py-2 sm:text-sm"
    :class="cheapest && !opensAt ? 'bg-white hover:border-rail hover:bg-rail-soft' : 'bg-paper text-muted'"
    @click="$emit('choose')"
  >
    <template v-if="cheapest">
      <span>{{ $t('journey.allLegs') }}</span>
      <span class="text-[0.9375rem] font-semibold text-rail sm:text-lg">{{ $t('journey.fromPrice', { price: money(cheapest.price) }) }}</span>
      <span v-if="total" class="text-muted">{{ $t('party.total', { price: money(total) }) }}</span>
      <span v-if="opensAt" class="font-medium text-warn">{{ $t('journey.onSaleAt', { time: clockTime(opensAt) }) }}</span>
    </template>
    <span v-else>{{ $t('journey.soldOut') }}</span>
  </button>
</template>
