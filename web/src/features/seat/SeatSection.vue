<script setup lang="ts">
import { computed, ref } from 'vue'
import type { ExtraOffer, SeatChoice } from '@/api/types'
import type { BookingLeg } from '@/features/booking/useBookingLegs'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import SeatPicker from './SeatPicker.vue'
import { useSeatList } from './seatText'

// A leg without selected seats gets them assigned. `showErrors`: the passenger has tried to submit.
const { legs, wanted, feeOn } = defineProps<{
  legs: readonly BookingLeg[]
  wanted: number
  showErrors: boolean
  rejected: boolean
  feeOn?: (leg: BookingLeg) => ExtraOffer | undefined
  holdersOn?: (leg: BookingLeg, extra: string) => number
}>()
const emit = defineEmits<{ select: [leg: BookingLeg, seats: SeatChoice[]] }>()

const choosing = ref(legs.some(({ seats }) => seats.length > 0))
const seatList = useSeatList()
const fees = computed(() => [...new Set(legs.flatMap((leg) => feeOn?.(leg)?.price ?? []).filter(({ amount }) => amount).map(money))].join(' / '))

function assignAutomatically(): void {
  choosing.value = false
  for (const leg of legs) emit('select', leg, [])
}
</script>

<template>
  <section class="card px-4 pt-3 pb-1 sm:p-6">
    <h2 id="seats-heading" class="text-xl sm:mb-3 font-semibold">{{ $t('seat.heading') }}</h2>
    <div role="radiogroup" aria-labelledby="seats-heading" class="grid sm:grid-cols-2 sm:gap-1">
      <label class="flex min-h-11 cursor-pointer items-center gap-3">
        <input type="radio" name="seats" class="size-5 shrink-0 accent-rail" :checked="!choosing" @change="assignAutomatically" />
        {{ $t('seat.auto') }}
      </label>
      <label class="flex min-h-11 cursor-pointer items-center gap-3">
        <input type="radio" name="seats" class="size-5 shrink-0 accent-rail" :checked="choosing" @change="choosing = true" />
        <span>{{ $t('seat.choose') }} <span v-if="fees" class="ms-1 text-sm text-muted">{{ pt('seatFee', { amount: fees }) }}</span></span>
      </label>
    </div>
    <template v-if="choosing">
      <div v-for="each in legs" :key="each.key" class="mt-2 border-t border-line py-3">
        <h3 class="mb-2 flex flex-wrap justify-between gap-x-4">
          <span><span class="me-1 font-semibold">{{ serviceTitle(each.leg) }}</span> {{ placeName(each.leg.from) }} → {{ placeName(each.leg.to) }}</span>
          <span class="text-rail">{{ seatList(each.seats, each.classCode, each.leg.mode) }}</span>
        </h3>
        <p v-if="showErrors && each.seats.length && each.seats.length < wanted" role="alert" tabindex="-1" data-form-error class="mb-2 text-danger">
          {{ $t('seat.incomplete') }}
        </p>
        <slot name="problem" :leg="each" />
        <SeatPicker
          :model-value="each.seats"
          :leg="each.leg"
          :class-code="each.classCode"
          :wanted="wanted"
          :own="each.ownSeats"
          :holders="holdersOn && ((extra) => holdersOn!(each, extra))"
          :version="String(each.offer?.available)"
          :rejected="rejected"
          @update:model-value="emit('select', each, $event)"
        />
      </div>
    </template>
  </section>
</template>
