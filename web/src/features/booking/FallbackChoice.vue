<script setup lang="ts">
// The choice between standing and the waitlist, for a class with too few seats.
import { computed, useId } from 'vue'
import type { BookingLeg, Fallback } from './useBookingLegs'

const { leg, showErrors } = defineProps<{ leg: BookingLeg; showErrors: boolean }>()
defineEmits<{ select: [fallback: Fallback] }>()

const id = useId()
const count = computed(() => leg.offer?.available ?? 0)
const missing = computed(() => showErrors && !leg.fallback)
const hintKey = (fallback: Fallback): string => (fallback === 'standing' && count.value ? 'booking.standingPartHint' : `booking.${fallback}Hint`)
</script>

<template>
  <div class="rounded-[10px] border border-stripe bg-warn-soft px-4 py-3" tabindex="-1" :data-form-error="missing || undefined">
    <p :id="id" role="status" class="font-semibold">{{ count ? $t('booking.tooFewSeats', { mode: leg.leg.mode, count }, count) : $t('booking.noSeats', { mode: leg.leg.mode }) }}</p>
    <p v-if="!leg.fallbacks.length">{{ $t('booking.otherClass', { mode: leg.leg.mode }) }}</p>
    <div v-else role="radiogroup" :aria-labelledby="id" class="grid gap-x-4 sm:grid-cols-2">
      <label v-for="fallback in leg.fallbacks" :key="fallback" class="flex cursor-pointer items-start gap-3 py-2">
        <input type="radio" :name="id" class="mt-0.5 size-5 shrink-0 accent-rail" :checked="leg.fallback === fallback" @change="$emit('select', fallback)" />
        <span>
          {{ $t(`booking.${fallback}Choice`) }}
          <span class="block text-sm text-muted">{{ $t(hintKey(fallback), { count }) }}</span>
        </span>
      </label>
    </div>
    <p v-if="missing && leg.fallbacks.length" role="alert" class="text-danger">{{ $t('booking.standingMissing', { mode: leg.leg.mode }) }}</p>
  </div>
</template>
