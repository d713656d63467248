<script setup lang="ts">
// Changes a journey of any booking or the seat or extras of a ticket, and takes or pays out the difference. Render it with v-if.
import { computed, onMounted, ref, shallowRef, useTemplateRef, type ComponentPublicInstance } from 'vue'
import type { Booking, BookingJourney, Money, Order } from '@/api/types'
import DroppedExtras from '@/features/product/DroppedExtras.vue'
import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import { useAdmissionStore } from '@/stores/admission'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useFormat } from '../../composables/useFormat'
import { departureTime } from '../orders/orderText'
import AfterSaleResult from './AfterSaleResult.vue'
import { counterApi, type BookingChange, type CounterResult, type ExtrasChange } from './api'
import { changeableJourneys } from './bookingState'
import ChangeChoice from './ChangeChoice.vue'
import ExtrasChoice from './ExtrasChoice.vue'
import KeyHint from './KeyHint.vue'
import OrderCash from './OrderCash.vue'
import QuoteSummary from './QuoteSummary.vue'
import RequestProblem from './RequestProblem.vue'
import SeatChangeChoice from './SeatChangeChoice.vue'
import TenderForm from './TenderForm.vue'
import TicketLines from './TicketLines.vue'
import { useLoadWait, useRequestWait } from './typeAhead'
import { useAfterSale } from './useAfterSale'
import { ignoreHeldEnter } from './useShortcuts'

const props = withDefaults(defineProps<{ booking: Booking; kind?: 'change' | 'seat' | 'extras'; journeyId?: string }>(), { kind: 'change', journeyId: undefined })
const emit = defineEmits<{ close: [] }>()

useAdmissionStore()
const format = useFormat()
const access = useAccessStore()
const takesCash = access.may('takeCash')
const id = props.booking.booking_id
const journeys = changeableJourneys(props.booking)
const chosenId = ref(props.journeyId ?? journeys[0]?.journey_id ?? '')
const journey = computed(() => journeys.find(({ journey_id }) => journey_id === chosenId.value))
const optionOf = ({ journey_id, from, to, legs, passengers }: BookingJourney) => ({
  value: journey_id,
  text: `${placeName(from)} → ${placeName(to)} · ${departureTime(legs[0]?.departs_at ?? null)} · ${passengers.map(({ name }) => name || '–').join(', ')}`,
})
const choice = shallowRef<BookingChange | ExtrasChange>()
const droppedExtras = ref<string[]>([])
const isExtras = props.kind === 'extras'

const { confirm, confirmed, finish, retry, quote, quoted, shift, result, pending, problem, isUncertain, isResumed, alreadyDue } = useAfterSale<BookingChange | ExtrasChange>({
  bookingId: id,
  name: `${props.kind}.${id}`,
  body: () => choice.value && { ...choice.value, ...(droppedExtras.value.length > 0 && { without_extras: droppedExtras.value }) },
  quote: (body, signal) => ('legs' in body ? counterApi.quoteChange(id, body, signal) : counterApi.quoteExtras(body, signal)),
  async send(body, key, payOut) {
    const made = await ('legs' in body ? counterApi.change(id, body, key, payOut) : counterApi.changeExtras(body, key, payOut))
    // A repeated request reports the new order as it was then, and it may have been paid since.
    return made.order.status === 'RESERVED' ? { ...made, order: await counterApi.order(made.order.order_id) } : made
  },
})
const lacksShift = computed(() => takesCash && !access.isReseller && Boolean(quote.value?.to_pay.amount) && !shift.pending && !shift.data)

const tender = shallowRef<{ amount?: number; change: Money }>()

const picker = useTemplateRef<{ focus: () => unknown }>('picker')
const submit = useTemplateRef<ComponentPublicInstance>('submit')
onMounted(() => picker.value?.focus())

useRequestWait(() => pending.value, () => result.value !== undefined)
const afterQuote = useLoadWait(() => quoted.pending)
const focusSubmit = (): void =>
  afterQuote(() => {
    submit.value?.$el.focus()
    return Boolean(quote.value) && !lacksShift.value
  })

function settled(order: Order) {
  if (result.value) result.value = { ...result.value, order }
  if (order.status === 'CANCELLED') close()
}

function paidOut({ cash_due, tenders_due }: CounterResult) {
  if (result.value) result.value = { ...result.value, cash_due, tenders_due }
}

function discard() {
  finish()
  emit('close')
}

function close() {
  if (!result.value) return void (pending.value || emit('close'))
  discard()
}
</script>

<template>
  <UiDialog :heading="$t(isExtras ? 'c.counter.extras.of' : 'c.counter.changeOf', { reference: booking.reference })" :wide="!result && !isExtras" @close="close">
    <div v-if="result" class="flex flex-col gap-5">
      <TicketLines :tickets="result.order.tickets" />
      <template v-if="result.order.status === 'RESERVED' && takesCash">
        <!-- The refund of a cancelled train pays for its replacement. -->
        <OrderCash :booking="booking" only-due @paid-out="paidOut" />
        <TenderForm :order="result.order" @tender="(amount, change) => (tender = { amount, change })" @changed="settled" />
      </template>
      <template v-else-if="result.order.hold_expires_at">
        <UiNotice tone="warn">{{ $t('c.counter.notice.unpaidChange', { time: format.dateTime(result.order.hold_expires_at) }) }}</UiNotice>
        <UiButton variant="primary" class="w-full" @click="close">{{ $t('c.counter.done') }}</UiButton>
      </template>
      <AfterSaleResult
        v-else-if="result.order.status === 'TICKETED'"
        :text="$t(isExtras ? 'c.counter.extras.changed' : 'c.counter.changed', { reference: booking.reference })"
        :result="result"
        :is-resumed="isResumed"
        :shares="confirmed?.refunded_to"
        :reseller="booking.money.reseller?.name"
        :already-due="alreadyDue"
        :tendered="tender?.amount"
        :change="tender?.amount ? tender.change : undefined"
        @done="close"
      />
      <UiNotice v-else tone="warn">{{ $t('c.counter.notSold', { status: $t(`order.status.${result.order.status}`) }) }}</UiNotice>
    </div>
    <form v-else class="space-y-3" novalidate @submit.prevent="confirm" @keydown="ignoreHeldEnter">
      <ExtrasChoice v-if="isExtras" ref="picker" :booking="booking" :inert="isUncertain" @chosen="choice = $event" @keydown.enter.prevent="focusSubmit" />
      <SeatChangeChoice v-else-if="kind === 'seat'" ref="picker" :booking="booking" :rejected="(quoted.problem ?? problem)?.code === 'seat_taken'" :inert="isUncertain" @chosen="choice = $event" />
      <div v-else class="space-y-3" :inert="isUncertain">
        <UiSelect v-if="journeys.length > 1" v-model="chosenId" :label="$t('c.orders.journey')" :options="journeys.map(optionOf)" />
        <ChangeChoice v-if="journey" ref="picker" :key="chosenId" :booking="booking" :journey="journey" @chosen="choice = $event" @next="focusSubmit" />
        <p v-else class="text-muted">{{ $t('c.counter.noUnused') }}</p>
      </div>
      <UiProblem :problem="quoted.problem" :retry="quoted.reload" />
      <div v-if="!isExtras" class="empty:hidden" :inert="isUncertain"><DroppedExtras v-model="droppedExtras" :refusal="quoted.problem ?? problem" /></div>
      <UiNotice v-if="lacksShift" tone="warn">{{ $t('c.counter.needsShift') }}</UiNotice>
      <RequestProblem :problem="problem" :is-uncertain="isUncertain" @retry="retry" @discard="discard" />
      <div class="flex flex-wrap items-end justify-end gap-2">
        <QuoteSummary v-if="quote" :quote="quote" :reseller="booking.money.reseller?.name" :already-due="alreadyDue" class="me-auto w-full" :class="{ 'sm:w-80': !isExtras }" />
        <UiButton @click="close">{{ $t('c.ui.cancel') }}</UiButton>
        <UiButton ref="submit" type="submit" variant="primary" :disabled="!quote || lacksShift" :aria-busy="pending || quoted.pending">
          {{ $t(isExtras ? 'c.counter.extras.confirm' : 'c.counter.confirmChange') }} <KeyHint name="Enter" />
        </UiButton>
      </div>
    </form>
  </UiDialog>
</template>
