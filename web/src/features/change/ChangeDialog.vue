<script setup lang="ts">
// Reviews and confirms a change: its trains, classes, seats and cost. The slot offers ways around a refusal.
import { computed, reactive, ref, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { BookingChange, Order, SeatChoice } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { useLoad } from '@/composables/useLoad'
import ChangeCost from '@/features/itinerary/ChangeCost.vue'
import ConnectionNote from '@/features/itinerary/ConnectionNote.vue'
import { useOrderActions } from '@/features/order/useOrderActions'
import SeatPicker from '@/features/seat/SeatPicker.vue'
import TripTimes from '@/features/trip/TripTimes.vue'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import type { NewLeg } from './newRoute'

const { bookingId, ticketIds, legs, seatCount } = defineProps<{ bookingId: string; ticketIds: string[]; legs: NewLeg[]; seatCount: number }>()
const emit = defineEmits<{ changed: [to: Order]; close: [] }>()

const className = useClassName()
const choices = reactive(legs.map((leg) => ({ ...leg, seats: [] as SeatChoice[] })))
const choosingSeats = ref(false)
const lacksSeats = computed(() => choosingSeats.value && choices.some(({ seats }) => seats.length && seats.length !== seatCount))
const request = computed<BookingChange>(() => ({
  ticket_ids: ticketIds,
  legs: choices.map(({ departure_id, from, to, class: code, seats }) => ({
    departure_id,
    from: from.code,
    to: to.code,
    class: code,
    ...(choosingSeats.value && seats.length === seatCount && { seats }),
  })),
}))

const { data: quote, problem: noQuote, pending: quoting, load } = useLoad(() => api.changeQuote(bookingId, request.value))
const { change } = useOrderActions(() => bookingId)
const problem = computed(() => noQuote.value ?? change.problem.value)

function quoteAgain(): void {
  change.problem.value = undefined
  void load()
}

async function confirm(): Promise<void> {
  const done = quote.value && (await change.run(request.value, quote.value.quote))
  if (done) emit('changed', done)
  else if (change.problem.value?.code.startsWith('quote_')) void load()
}

watch(() => JSON.stringify(request.value), quoteAgain, { immediate: true })
</script>

<template>
  <UiDialog :heading="$t('change.cost')" :wide="choosingSeats" @close="$emit('close')">
    <div class="space-y-3">
      <template v-for="(leg, index) in choices" :key="index">
        <ConnectionNote v-if="index" :before="choices[index - 1]!" :after="leg" />
        <div><TripTimes :ride="{ ...leg, departs_at: leg.expected_departs_at, arrives_at: leg.expected_arrives_at }" /></div>
        <UiSelect
          v-if="leg.classes.length > 1"
          v-model="leg.class"
          :label="$t('change.classOn', { train: leg.service })"
          :options="leg.classes.map((offer) => ({ value: offer.class, text: className(offer) }))"
          @update:model-value="leg.seats = []"
        />
        <p v-else-if="leg.classes[0]" class="text-sm text-muted">{{ className(leg.classes[0]) }}</p>
        <SeatPicker v-if="choosingSeats" v-model="leg.seats" :leg="leg" :class-code="leg.class" :wanted="seatCount" version="" :rejected="problem?.code === 'seat_taken'" />
      </template>
      <label v-if="seatCount" class="flex min-h-11 cursor-pointer items-center gap-3">
        <input v-model="choosingSeats" type="checkbox" class="size-5 shrink-0 accent-rail" />
        {{ $t('seat.choose') }}
      </label>
      <p v-if="lacksSeats" role="status" class="text-warn">{{ $t('seat.incomplete') }}</p>
      <UiLoading v-if="quoting && !quote" :label="$t('common.loading')" :rows="1" />
      <ChangeCost v-if="quote && !noQuote" :quote="quote" class="border-t border-line pt-3" :class="{ 'opacity-50': quoting }" :aria-busy="quoting" aria-live="polite" />
      <UiProblem :problem="problem" :retry="noQuote && (!noQuote.status || noQuote.status >= 429) ? quoteAgain : undefined" />
      <slot :refusal="problem?.code" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
        <UiButton v-if="!noQuote" variant="primary" :disabled="!quote || quoting || lacksSeats" :pending="change.pending.value" @click="confirm">
          {{ $t(quote?.to_pay.amount ? 'change.confirmPay' : 'change.confirm') }}
        </UiButton>
      </div>
    </div>
  </UiDialog>
</template>
