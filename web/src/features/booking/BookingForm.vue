<script setup lang="ts">
import { computed, defineAsyncComponent, nextTick, useTemplateRef, watch } from 'vue'
import type { NewPassenger, Order } from '@/api/types'
import { useSaleStart } from '@/composables/useSaleStart'
import SignInDialog from '@/features/account/SignInDialog.vue'
import GuestCheckout from '@/features/guest/GuestCheckout.vue'
import PassengerSection from '@/features/passenger/PassengerSection.vue'
import { atFare } from '@/features/product/fareChoice'
import { useProductStore } from '@/features/product/productStore'
import { productText as pt } from '@/features/product/productText'
import UnofferedExtras from '@/features/product/UnofferedExtras.vue'
import PromoCodeField from '@/features/promo/PromoCodeField.vue'
import SeatSection from '@/features/seat/SeatSection.vue'
import TermsSection from '@/features/terms/TermsSection.vue'
import { byProduct, hasTerms } from '@/features/terms/useTicketTerms'
import WaitlistSection from '@/features/waitlist/WaitlistSection.vue'
import { useDraftStore } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import BookingPrice from './BookingPrice.vue'
import BookingSummary from './BookingSummary.vue'
import FormProblem from './FormProblem.vue'
import HoldConflictDialog from './HoldConflictDialog.vue'
import HoldSummary from './HoldSummary.vue'
import JourneySection from './JourneySection.vue'
import { searchedTotal } from './searchedTotal'
import UnconfirmedOrder from './UnconfirmedOrder.vue'
import type { TicketProducts } from './useBookingProducts'
import { useCheckout } from './useCheckout'
import { useHoldSeconds } from './useHoldSeconds'

const PartyExtras = defineAsyncComponent(() => import('@/features/product/PartyExtras.vue'))
const PassSection = defineAsyncComponent(() => import('./PassSection.vue'))

const emit = defineEmits<{ placed: [order: Order] }>()

const draft = useDraftStore()
const store = useSettingsStore()
const catalog = useProductStore()
const form = useTemplateRef<HTMLFormElement>('form')
const {
  legs, selectSeats, selectFallback, waitlist, products, price, promoCode, promoProblem, hold, conflict, resume,
  submit, retry, needsSignIn, showErrors, errors, pending, unconfirmed, problem, problemAt,
} = useCheckout((order) => emit('placed', order))

const opensAt = useSaleStart(() => legs.value.map(({ leg }) => leg))
const holdSeconds = useHoldSeconds(() => legs.value.map(({ leg }) => leg))
const seatedLegs = computed(() => legs.value.filter(({ tooFewSeats }) => !tooFewSeats))
const passengersMax = computed(() => (waitlist.active ? store.settings?.waitlist.passengers_max : undefined) ?? store.passengersMax)
const fares = computed(() => legs.value.map(products.faresOn))
const expected = (legIndex: number, who: NewPassenger): TicketProducts => products.expectedOn(legs.value[legIndex]!, who)
const termsLegs = computed(() => {
  if (waitlist.active) return waitlist.options.map(({ leg }) => ({ ...leg, product: fares.value[0]?.chosen?.code }))
  return legs.value.flatMap(({ leg }, index) => {
    const quoted = price.value?.tickets.filter((ticket) => ticket.leg === index && hasTerms(ticket))
    const tickets = quoted ?? draft.passengers.filter((who) => !who.on_lap).map((who) => expected(index, who))
    return byProduct(tickets, fares.value[index]?.chosen?.code).map((group) => ({ ...leg, ...group }))
  })
})
const pricedLegs = computed(() =>
  (waitlist.dearest ? [waitlist.dearest] : legs.value).map((each, index) => {
    const fare = fares.value[index]?.chosen
    return { ...each, offer: each.offer && atFare(each.offer, waitlist.active ? each.offer.products?.find(({ code }) => code === fare?.code) : fare) }
  }),
)
// The next step that a larger party would reach.
const groupDiscount = computed(() => catalog.catalog?.group_discounts.find(({ passengers_min }) => draft.seatsNeeded > 1 && draft.seatsNeeded < passengers_min))

// Booking another train from the waitlist dialog removes the control that had the focus.
watch(() => draft.chosen?.journey, () => form.value?.querySelector<HTMLElement>('input:checked')?.focus(), { flush: 'post' })
watch(() => unconfirmed.value || conflict.value !== undefined, (covered) => covered || focusError())

async function submitOrShowErrors(replaced?: Order): Promise<void> {
  await submit(replaced)
  if (!needsSignIn.value && !conflict.value) await focusError()
}

async function focusError(): Promise<void> {
  await nextTick()
  const selectors = ['[data-seat-offer]', '[aria-invalid="true"], [data-form-error]', '[data-submit-error]']
  const error = selectors.map((selector) => form.value?.querySelector<HTMLElement>(selector)).find(Boolean)
  error?.closest('details')?.setAttribute('open', '')
  error?.focus()
}
</script>

<template>
  <UnconfirmedOrder v-if="unconfirmed" :problem="problem" @retry="retry" />
  <form v-else ref="form" novalidate class="grid gap-3 sm:gap-5 lg:grid-cols-[1fr_21rem]" @submit.prevent="submitOrShowErrors()">
    <div class="min-w-0 space-y-3 sm:space-y-5">
      <UiNotice v-if="hold" class="flex flex-wrap items-center justify-between gap-3">
        <div>
          <p class="font-semibold">{{ $t('hold.heading') }}</p>
          <HoldSummary :order="hold" />
        </div>
        <UiButton @click="resume(hold)">{{ $t('hold.resume') }}</UiButton>
      </UiNotice>
      <JourneySection
        v-for="({ journey, resultsPath }, index) in draft.chosenJourneys"
        :key="index"
        :journey="journey"
        :index="index"
        :legs="legs"
        :fares="products"
        :show-errors="showErrors"
        @fallback="selectFallback"
      >
        <template #problem="{ leg }">
          <FormProblem :problem="problemAt(`leg ${legs.indexOf(leg)}`)">
            <RouterLink :to="resultsPath ?? '/'" class="inline-flex min-h-11 items-center text-rail underline underline-offset-4">{{ $t('booking.otherTrain') }}</RouterLink>
          </FormProblem>
        </template>
        <template #fareProblem="{ leg }"><FormProblem :problem="problemAt(`fare ${legs.indexOf(leg)}`)" /></template>
      </JourneySection>
      <UnofferedExtras
        v-for="(codes, journey) in products.extras.unoffered.value"
        :key="journey"
        :codes="codes"
        :products="catalog.products"
        :direction="draft.chosenJourneys.length > 1 ? $t(journey ? 'booking.inbound' : 'booking.outward') : undefined"
      />
      <PassSection v-if="products.passes.usable.value.length" :passes="products.passes"><FormProblem :problem="problemAt('pass')" /></PassSection>
      <PassengerSection v-model="draft.passengers" :max="passengersMax" :errors="errors" :problem="problemAt('passenger')">
        <p v-if="groupDiscount && !waitlist.active" class="mb-2 text-sm text-rail-deep">{{ pt('group.discount', { count: groupDiscount.passengers_min, percent: groupDiscount.percent }) }}</p>
        <FormProblem :problem="problemAt('party')" />
      </PassengerSection>
      <FormProblem :problem="problemAt('waitlist')" />
      <WaitlistSection v-if="waitlist.active" :request="waitlist" />
      <GuestCheckout v-else />
      <div v-if="products.extras.problem.value" tabindex="-1" data-form-error class="outline-none"><UiProblem :problem="products.extras.problem.value" :retry="products.extras.load" /></div>
      <FormProblem :problem="problemAt('extras')" />
      <PartyExtras v-if="products.extras.offers.value.flat().length" v-model="draft.passengers" :offers="products.extras.offers.value" :hint="pt(waitlist.active ? 'extras.watchHint' : 'extras.optional')" />
      <SeatSection
        v-if="seatedLegs.length"
        :legs="seatedLegs"
        :wanted="draft.seatsNeeded"
        :show-errors="showErrors"
        :rejected="problem?.code === 'seat_taken'"
        :fee-on="products.extras.seatFeeOn"
        :holders-on="(leg, extra) => draft.passengers.filter((who) => products.extras.unitsOn(leg, who).some(({ code }) => code === extra)).length"
        @select="selectSeats"
      >
        <template #problem="{ leg }"><FormProblem :problem="problemAt(`seats ${legs.indexOf(leg)}`)" /></template>
      </SeatSection>
      <TermsSection :legs="termsLegs" :waitlist="waitlist.active" :folded="fares.length > 1 && fares.every(({ chosen }) => chosen)" />
    </div>
    <BookingSummary :hold-seconds="holdSeconds" :opens-at="opensAt" :pending="pending" :problem="problemAt('summary')" :is-free="price?.total.amount === 0" :waitlist="waitlist.active">
      <BookingPrice :legs="pricedLegs" :passengers="draft.passengers" :expected="expected" :quote="price" :searched-total="searchedTotal(legs, products)" :deposit="waitlist.active" />
      <PromoCodeField v-model="promoCode" :note="waitlist.active ? $t('promo.deferred') : undefined" :problem="promoProblem" :discount="price?.discount" />
    </BookingSummary>
  </form>
  <HoldConflictDialog
    v-if="conflict"
    :conflict="conflict"
    @resume="resume(conflict.order)"
    @replace="submitOrShowErrors(conflict.order)"
    @close="conflict = undefined"
  />
  <SignInDialog v-if="needsSignIn" @done="submitOrShowErrors()" @close="needsSignIn = false" />
</template>
