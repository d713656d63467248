<script setup lang="ts">
// Refunds tickets of any booking, with the fee of their rules. Render it with v-if.
import { computed, ref, useTemplateRef, watch, type ComponentPublicInstance } from 'vue'
import type { Booking } from '@/api/types'
import { ticketsToRefund } from '@/features/itinerary/openTickets'
import TicketChoice from '@/features/ticket/TicketChoice.vue'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import AfterSaleResult from './AfterSaleResult.vue'
import { counterApi, type BookingRefund } from './api'
import KeyHint from './KeyHint.vue'
import QuoteSummary from './QuoteSummary.vue'
import RequestProblem from './RequestProblem.vue'
import { useAfterSale } from './useAfterSale'
import { ignoreHeldEnter } from './useShortcuts'

const props = defineProps<{ booking: Booking; ticketIds?: string[] }>()
const emit = defineEmits<{ close: [] }>()

const id = props.booking.booking_id
const tickets = computed(() => ticketsToRefund(props.booking))
const chosen = ref(props.ticketIds ?? tickets.value.map(({ ticket_id }) => ticket_id))
const { confirm, finish, retry, quote, quoted, result, pending, problem, isUncertain, isResumed, alreadyDue } = useAfterSale<BookingRefund>({
  bookingId: id,
  name: `refund.${id}`,
  body: () => (chosen.value.length ? { ticket_ids: chosen.value } : undefined),
  quote: (body, signal) => counterApi.quoteRefund(id, body, signal),
  send: (body, key, payOut) => counterApi.refund(id, body, key, payOut),
})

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
  <UiDialog :heading="$t('c.counter.refundOf', { reference: booking.reference })" @close="close">
    <AfterSaleResult v-if="result" :text="$t('c.counter.refunded')" :result="result" :is-resumed="isResumed" :already-due="alreadyDue" @done="close" />
    <form v-else class="space-y-4" @submit.prevent="confirm" @keydown="ignoreHeldEnter">
      <TicketChoice v-model="chosen" :tickets="tickets" :inert="isUncertain" />
      <p v-if="!tickets.length" class="text-muted">{{ $t('c.counter.noUnused') }}</p>
      <UiProblem :problem="quoted.problem" :retry="quoted.reload" />
      <QuoteSummary v-if="quote" :quote="quote" :already-due="alreadyDue" />
      <p class="text-sm text-muted">{{ $t('c.counter.refundWay') }}</p>
      <RequestProblem :problem="problem" :is-uncertain="isUncertain" @retry="retry" @discard="discard" />
      <div class="flex flex-wrap justify-end gap-2">
        <UiButton @click="close">{{ $t('c.ui.cancel') }}</UiButton>
        <UiButton ref="submit" type="submit" variant="danger" :disabled="!quote" :aria-busy="pending || quoted.pending">{{ $t('c.counter.confirmRefund') }} <KeyHint name="Enter" /></UiButton>
      </div>
    </form>
  </UiDialog>
</template>
