<script setup lang="ts">
// Refunds tickets or the card of any booking, with the fee of their rules. Render it with v-if.
import { computed, ref, useTemplateRef, watch, type ComponentPublicInstance } from 'vue'
import type { Booking } from '@/api/types'
import { ticketsAllowing } from '@/features/itinerary/openTickets'
import { productText as pt } from '@/features/product/productText'
import TicketChoice from '@/features/ticket/TicketChoice.vue'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import CheckField from '../../ui/CheckField.vue'
import AfterSaleResult from './AfterSaleResult.vue'
import { counterApi, type BookingRefund } from './api'
import { cardOrder, orderSum } from './bookingState'
import CardDetails from './CardDetails.vue'
import KeyHint from './KeyHint.vue'
import QuoteSummary from './QuoteSummary.vue'
import RequestProblem from './RequestProblem.vue'
import { useAfterSale } from './useAfterSale'
import { ignoreHeldEnter } from './useShortcuts'
import VoucherHandover from './VoucherHandover.vue'

const props = defineProps<{ booking: Booking; ticketIds?: string[] }>()
const emit = defineEmits<{ close: [] }>()

const id = props.booking.booking_id
const tickets = computed(() => ticketsAllowing(props.booking, 'refund'))
const chosen = ref(props.ticketIds ?? tickets.value.map(({ ticket_id }) => ticket_id))
const ofCard = cardOrder(props.booking)
const offersCredit = useSettingsStore().settings?.vouchers && ofCard?.card?.kind !== 'gift_card' && !props.booking.money.no_credit
const asCredit = ref(false)
const { confirm, confirmed, finish, retry, quote, quoted, result, pending, problem, isUncertain, isResumed, resumed, alreadyDue } = useAfterSale<BookingRefund>({
  bookingId: id,
  name: `refund.${id}`,
  body: () => (ofCard || chosen.value.length ? { ticket_ids: chosen.value, ...(asCredit.value && { as_credit: true }) } : undefined),
  quote: (body, signal) => (ofCard ? counterApi.quoteCardRefund : counterApi.quoteRefund)(id, body, signal),
  send: (body, key, payOut) => (ofCard ? counterApi.refundCard : counterApi.refund)(id, body, key, payOut),
})
asCredit.value = resumed?.body.as_credit === true

const submit = useTemplateRef<ComponentPublicInstance>('submit')
watch(quote, () => isUncertain.value || submit.value?.$el.focus(), { flush: 'post', once: true })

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
  <UiDialog :heading="$t(ofCard ? 'c.counter.card.refundOf' : 'c.counter.refundOf', { reference: booking.reference })" @close="close">
    <AfterSaleResult v-if="result" :text="$t(asCredit ? 'c.counter.voucher.refunded' : ofCard ? 'c.counter.card.refunded' : 'c.counter.refunded')" :result="result" :is-resumed="isResumed" :shares="confirmed?.refunded_to" :reseller="booking.money.reseller?.name" :already-due="alreadyDue" @done="close">
      <VoucherHandover v-if="asCredit && result.order.refunded_as_credit" :order-id="result.order.order_id" />
    </AfterSaleResult>
    <form v-else class="space-y-4" @submit.prevent="confirm" @keydown="ignoreHeldEnter">
      <div v-if="ofCard?.card"><CardDetails :card="ofCard.card" :price="ofCard.total" /></div>
      <TicketChoice v-else-if="tickets.length" v-model="chosen" :tickets="tickets" :inert="isUncertain" />
      <p v-else class="text-muted">{{ $t('c.counter.noUnused') }}</p>
      <CheckField v-if="offersCredit" v-model="asCredit" :label="pt('refund.asCredit')" :inert="isUncertain" />
      <UiProblem :problem="quoted.problem" :retry="quoted.reload" />
      <QuoteSummary v-if="quote" :quote="quote" :reseller="booking.money.reseller?.name" :already-due="alreadyDue" />
      <p v-if="!quote?.refunded_to" class="text-sm text-muted">
        {{ $t(asCredit ? 'c.counter.voucher.creditWay' : 'c.counter.refundWay') }}
        <template v-if="!asCredit && orderSum(booking, 'paid_by_voucher')">{{ $t('c.counter.voucher.backToVoucher') }}</template>
      </p>
      <RequestProblem :problem="problem" :is-uncertain="isUncertain" @retry="retry" @discard="discard" />
      <div class="flex flex-wrap justify-end gap-2">
        <UiButton @click="close">{{ $t('c.ui.cancel') }}</UiButton>
        <UiButton ref="submit" type="submit" variant="danger" :disabled="!quote" :aria-busy="pending || quoted.pending">{{ $t(ofCard ? 'c.counter.card.confirmRefund' : 'c.counter.confirmRefund') }} <KeyHint name="Enter" /></UiButton>
      </div>
    </form>
  </UiDialog>
</template>
