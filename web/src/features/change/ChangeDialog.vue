<script setup lang="ts">
// Reviews and confirms a change: its trains, classes, seats and cost. The slot offers ways around a refusal.
import { computed, defineAsyncComponent, reactive, ref, watch } from 'vue'
import type { BookingChange, FareOffer, Order, SeatChoice, Ticket } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { useLoad } from '@/composables/useLoad'
import { fareIn } from '@/features/booking/priceLines'
import ChangeCost from '@/features/itinerary/ChangeCost.vue'
import ConnectionNote from '@/features/itinerary/ConnectionNote.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import DroppedExtras from '@/features/product/DroppedExtras.vue'
import { hasChosenSeat } from '@/features/product/extraChoice'
import { useProductStore } from '@/features/product/productStore'
import { productText as pt } from '@/features/product/productText'
import { extrasOn, seatFeeIn, sellsExtras } from '@/features/product/rideExtras'
import SeatPicker from '@/features/seat/SeatPicker.vue'
import TripTimes from '@/features/trip/TripTimes.vue'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import type { NewLeg } from './newRoute'
import { useQuotedChange } from './useQuotedChange'

const FarePicker = defineAsyncComponent(() => import('@/features/product/FarePicker.vue'))

// `tickets` are those of `ticketIds`. Without them no fare is offered.
const { bookingId, ticketIds, legs, seatCount, tickets = [] } = defineProps<{ bookingId: string; ticketIds: string[]; legs: NewLeg[]; seatCount: number; tickets?: Ticket[]; promoCode?: string }>()
const emit = defineEmits<{ changed: [to: Order]; close: [] }>()

const className = useClassName()
const choices = reactive(legs.map((leg) => ({ ...leg, seats: [] as SeatChoice[], product: '' })))
const choosingSeats = ref(false)
const lacksSeats = computed(() => choosingSeats.value && choices.some(({ seats }) => seats.length && seats.length !== seatCount))
const droppedExtras = ref<string[]>([])
const request = computed<BookingChange>(() => ({
  ticket_ids: ticketIds,
  ...(droppedExtras.value.length > 0 && { without_extras: droppedExtras.value }),
  legs: choices.map(({ departure_id, from, to, class: code, seats, product }) => ({
    departure_id,
    from: from.code,
    to: to.code,
    class: code,
    ...(product && { product }),
    ...(choosingSeats.value && seats.length === seatCount && { seats }),
  })),
}))

const { quote, noQuote, quoting, pending, problem, retry, confirm } = useQuotedChange(bookingId, () => request.value)

const catalog = useProductStore()
const payingTypes = computed(() => tickets.filter((ticket) => ticket.place !== 'lap' && (!ticket.pass || fareIn(ticket).amount > 0)).map(({ passenger }) => passenger.type))
function faresOn(leg: NewLeg): FareOffer[] {
  const fares = leg.classes.find((offer) => offer.class === leg.class)?.products ?? []
  return fares.length > 1 && payingTypes.value.length ? fares : []
}
watch(() => choices.some((leg) => faresOn(leg).length), (hasFares) => hasFares && void catalog.load(), { immediate: true })
// Until one is selected, the server keeps each ticket's fare if it can. The quote names that of the first train.
const quotedFare = computed(() => quote.value && (quote.value.tickets.find((line) => line.new_product)?.new_product?.code ?? 'standard'))
// A later train keeps the fare that all tickets have, if it has room for the party.
function expectedFare(leg: NewLeg, index: number): string | undefined {
  const isKept = ({ code, available = Infinity }: FareOffer): boolean => available >= seatCount && tickets.every(({ place, product }) => place === 'lap' || (product?.code ?? 'standard') === code)
  return index ? faresOn(leg).find(isKept)?.code : quotedFare.value
}

const seatFee = useLoad(async (signal) => {
  return choices[0] && !tickets.every(hasChosenSeat) && sellsExtras() ? seatFeeIn(await extrasOn(choices[0], choices[0].class, signal))?.price : undefined
})
watch(() => choices[0]?.class, seatFee.load, { immediate: true })

async function submit(): Promise<void> {
  const done = await confirm()
  if (done) emit('changed', done)
}
</script>

<template>
  <UiDialog :heading="$t('change.cost')" :wide="choosingSeats || choices.some((leg) => faresOn(leg).length)" @close="$emit('close')">
    <div class="space-y-3">
      <template v-for="(leg, index) in choices" :key="index">
        <ConnectionNote v-if="index" :before="choices[index - 1]!" :after="leg" />
        <div><TripTimes :ride="{ ...leg, departs_at: leg.expected_departs_at, arrives_at: leg.expected_arrives_at }" /></div>
        <UiSelect
          v-if="leg.classes.length > 1"
          v-model="leg.class"
          :label="$t('change.classOn', { service: serviceTitle(leg) })"
          :options="leg.classes.map((offer) => ({ value: offer.class, text: className(offer) }))"
          @update:model-value="Object.assign(leg, { seats: [], product: '' })"
        />
        <p v-else-if="leg.classes[0]" class="text-sm text-muted">{{ className(leg.classes[0]) }}</p>
        <FarePicker
          v-if="catalog.catalog && faresOn(leg).length"
          :model-value="leg.product || expectedFare(leg, index) || ''"
          :offers="faresOn(leg)"
          :products="catalog.products"
          :passengers="seatCount"
          :passenger-types="payingTypes"
          :label="pt('fare.of', { service: serviceTitle(leg) })"
          @update:model-value="leg.product = $event"
        />
        <SeatPicker v-if="choosingSeats" v-model="leg.seats" :leg="leg" :class-code="leg.class" :wanted="seatCount" version="" :rejected="problem?.code === 'seat_taken'" />
      </template>
      <label v-if="seatCount" class="flex min-h-11 cursor-pointer items-center gap-3">
        <input v-model="choosingSeats" type="checkbox" class="size-5 shrink-0 accent-rail" />
        <span>{{ $t('seat.choose') }} <span v-if="seatFee.data.value?.amount" class="ms-1 text-sm text-muted">{{ pt('seatFee', { amount: money(seatFee.data.value) }) }}</span></span>
      </label>
      <p v-if="lacksSeats" role="status" class="text-warn">{{ $t('seat.incomplete') }}</p>
      <UiLoading v-if="quoting && !quote" :label="$t('common.loading')" :rows="1" />
      <ChangeCost v-if="quote && !noQuote" :quote="quote" :promo-code="promoCode" class="border-t border-line pt-3" :class="{ 'opacity-50': quoting }" :aria-busy="quoting" aria-live="polite" />
      <UiProblem :problem="problem" :retry="retry" />
      <DroppedExtras v-model="droppedExtras" :refusal="problem" />
      <slot :refusal="problem?.code" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
        <UiButton v-if="!noQuote" variant="primary" :disabled="!quote || quoting || lacksSeats" :pending="pending" @click="submit">
          {{ $t(quote?.to_pay.amount ? 'change.confirmPay' : 'change.confirm') }}
        </UiButton>
      </div>
    </div>
  </UiDialog>
</template>
