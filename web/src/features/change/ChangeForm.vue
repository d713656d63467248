<script setup lang="ts">
// A change of one journey: which trains, for whom, and to what. It starts with the ticket `pressed`, or else with all.
import { computed, ref, shallowRef } from 'vue'
import type { Booking, BookingJourney, Order, Settings } from '@/api/types'
import { isBroken, ticketsOf } from '@/features/itinerary/bookingTickets'
import { lapInfant } from '@/features/passenger/passengerKind'
import { typeName } from '@/features/passenger/passengerTypes'
import { asItRuns } from '@/features/ticket/asItRuns'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import ChangeDialog from './ChangeDialog.vue'
import { changeableLegs, laterJourneys, passengersOn } from './changeScope'
import ChangeSearch from './ChangeSearch.vue'
import type { NewLeg } from './newRoute'

const { booking, journey, pressed = '' } = defineProps<{ booking: Booking; journey: BookingJourney; pressed?: string; settings: Settings }>()
defineEmits<{ changed: [to: Order] }>()

const openLegs = changeableLegs(booking, journey, pressed)
const pressedLeg = openLegs.find(({ ticket_ids }) => ticket_ids.includes(pressed))
const scope = ref<number | 'journey'>(pressedLeg?.leg ?? 'journey')
const legs = computed(() => openLegs.filter(({ leg }) => scope.value === 'journey' || leg === scope.value))
const candidates = computed(() => passengersOn(journey, legs.value))
const chosen = ref(candidates.value.filter(({ ticket_ids }) => !pressedLeg || ticket_ids.includes(pressed)).map(({ index }) => index))
const party = computed(() => candidates.value.filter(({ index }) => chosen.value.includes(index)))
const seatCount = computed(() => party.value.filter(({ on_lap }) => !on_lap).length)
const tickets = computed(() => ticketsOf(booking, party.value.flatMap(({ ticket_ids }) => ticket_ids)))
const promoCode = computed(() => booking.orders.find((order) => order.promo_code && order.tickets.some((ticket) => tickets.value.includes(ticket)))?.promo_code)
const picked = shallowRef<NewLeg[]>()
const otherJourneys = booking.journeys.filter((other) => other.from.code !== journey.from.code && changeableLegs(booking, other).length)
const later = laterJourneys(booking, journey)
const missesReturn = computed(() => later.some((next) => Date.parse(next.legs[0]?.expected_departs_at ?? '') <= Date.parse(picked.value?.at(-1)?.expected_arrives_at ?? '')))
const leavesReturnBehind = computed(
  () => legs.value.at(-1)?.leg === journey.legs.length && picked.value?.at(-1)?.to.code !== journey.to.code && later.some(({ from }) => from.code === journey.to.code),
)

function changeWholeJourney(): void {
  picked.value = undefined
  scope.value = 'journey'
}

const choice = 'flex min-h-11 cursor-pointer items-center gap-3'
const link = 'flex min-h-11 items-center font-medium text-rail underline underline-offset-4'
</script>

<template>
  <div class="card grid gap-4 p-5 md:grid-cols-2">
    <fieldset class="min-w-0">
      <legend class="font-semibold">{{ $t('change.what') }}</legend>
      <label v-if="openLegs.length > 1" :class="choice">
        <input v-model="scope" type="radio" name="scope" value="journey" class="size-5 shrink-0 accent-rail" />
        {{ $t(openLegs.length < journey.legs.length ? 'change.rest' : 'change.whole') }}
      </label>
      <component :is="openLegs.length > 1 ? 'label' : 'p'" v-for="leg in openLegs" :key="leg.leg" class="py-1" :class="openLegs.length > 1 && choice">
        <input v-if="openLegs.length > 1" v-model="scope" type="radio" name="scope" :value="leg.leg" class="size-5 shrink-0 accent-rail" />
        <span>
          {{ asItRuns(leg).service }} {{ placeName(leg.from) }} → {{ placeName(leg.to) }}
          <span v-if="leg.expected_departs_at" class="block text-sm text-muted">{{ dayText(dayOf(leg.expected_departs_at), 'long') }} {{ clockTime(leg.expected_departs_at) }}</span>
        </span>
      </component>
    </fieldset>
    <fieldset class="min-w-0">
      <legend class="font-semibold">{{ $t('change.who') }}</legend>
      <label v-for="{ index, name, type, on_lap } in candidates" :key="index" :class="choice">
        <input v-model="chosen" type="checkbox" :value="index" class="size-5 shrink-0 accent-rail" />
        <span class="wrap-anywhere">{{ name }} <span class="ms-1 text-sm text-muted">{{ typeName(on_lap ? lapInfant : type) }}</span></span>
      </label>
    </fieldset>
  </div>
  <UiNotice v-if="!party.length" tone="warn">{{ $t('change.nobody') }}</UiNotice>
  <ChangeSearch v-show="party.length" :legs="legs" :seat-count="seatCount" :ends-journey="legs.at(-1)?.leg === journey.legs.length" :settings="settings" @choose="picked = $event" />
  <ChangeDialog
    v-if="picked"
    v-slot="{ refusal }"
    :booking-id="booking.booking_id"
    :ticket-ids="party.flatMap(({ ticket_ids }) => ticket_ids)"
    :legs="picked"
    :tickets="tickets"
    :promo-code="promoCode"
    :seat-count="seatCount"
    @changed="$emit('changed', $event)"
    @close="picked = undefined"
  >
    <UiButton v-if="refusal === 'connection_broken' && legs.length < openLegs.length" variant="primary" class="w-full" @click="changeWholeJourney">
      {{ $t('change.wholeInstead') }}
    </UiButton>
    <UiButton
      v-else-if="(refusal === 'child_alone' || refusal === 'too_many_lap_children') && party.length < candidates.length"
      variant="primary"
      class="w-full"
      @click="chosen = candidates.map(({ index }) => index)"
    >
      {{ $t('change.everybody') }}
    </UiButton>
    <template v-else-if="refusal === 'return_before_outward' || (refusal === 'journey_conflict' && missesReturn)">
      <p v-if="missesReturn && isBroken(journey)">{{ $t('change.returnFirst') }}</p>
      <RouterLink v-for="other in otherJourneys" :key="other.journey_id" :to="{ query: { journey: other.journey_id } }" :class="link">
        {{ $t('change.otherFirst', { to: placeName(other.to) }) }}
      </RouterLink>
    </template>
    <RouterLink v-else-if="refusal === 'change_pending'" :to="{ name: 'order', params: { id: booking.booking_id } }" :class="link">{{ $t('change.viewUnpaid') }}</RouterLink>
    <template v-else-if="!refusal">
      <UiNotice v-if="leavesReturnBehind" tone="warn">{{ $t('change.returnStays', { from: placeName(journey.to) }) }}</UiNotice>
      <p v-if="!tickets.some(({ product, pass }) => product || pass)" class="text-sm text-muted">{{ $t('change.further') }}</p>
    </template>
  </ChangeDialog>
</template>
