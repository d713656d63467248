<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import DiscountChanges from '@/features/itinerary/DiscountChanges.vue'
import { ownFee } from '@/features/itinerary/ownFee'
import RefundShares from '@/features/order/RefundShares.vue'
import RefundSum from '@/features/order/RefundSum.vue'
import { useOrderActions } from '@/features/order/useOrderActions'
import { productText as pt } from '@/features/product/productText'
import CreditChoice from '@/features/voucher/CreditChoice.vue'
import { money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import TicketChoice from './TicketChoice.vue'

const { bookingId, tickets, preselected } = defineProps<{ bookingId: string; tickets: readonly Ticket[]; preselected: readonly string[]; noCredit?: boolean; reseller?: string }>()
const emit = defineEmits<{ close: [] }>()

const { run: refund, pending, problem } = useOrderActions(() => bookingId).refund
const chosen = ref([...preselected])
const store = useSettingsStore()
const asCredit = ref(false)
const chosenTickets = computed(() => tickets.filter(({ ticket_id }) => chosen.value.includes(ticket_id)))
const forfeited = computed(() => chosenTickets.value.reduce((sum, ticket) => sum + (ticket.non_refundable?.amount ?? 0), 0))
const cost = useLoad(async () => (chosen.value.length ? api.refundQuote(bookingId, chosen.value, asCredit.value || undefined) : undefined))
const { data: quote, problem: noQuote, pending: asking } = cost

// A ticket can go while the dialog is open, as when its departure is cancelled.
watch(chosenTickets, (left) => {
  if (left.length < chosen.value.length) chosen.value = left.map(({ ticket_id }) => ticket_id)
})
// What it costs changes with the tickets and with time.
watch([chosen, asCredit], () => void cost.load(), { immediate: true })
watch(problem, (now) => now?.code.startsWith('quote_') && void cost.load())

async function confirm(): Promise<void> {
  if (quote.value && (await refund(chosen.value, quote.value.quote, asCredit.value || undefined))) emit('close')
}
</script>

<template>
  <UiDialog :heading="$t('ticket.refundHeading')" @close="$emit('close')">
    <p class="mb-3 text-muted">{{ $t('ticket.refundText') }}</p>
    <TicketChoice v-model="chosen" :tickets="tickets" class="-mx-1 max-h-[40dvh] overflow-y-auto px-1" />
    <div v-if="quote && chosen.length && !noQuote" class="my-4" :class="{ 'opacity-50': asking }" aria-live="polite">
      <p class="text-muted">{{ $t('ticket.refundFee', { amount: money(ownFee(quote.fee, quote)) }) }}</p>
      <p v-if="forfeited && quote.fee.amount >= forfeited" class="mb-1 text-sm text-muted">{{ pt('refund.forfeited', { amount: money({ ...quote.fee, amount: forfeited }) }) }}</p>
      <DiscountChanges :quote="quote" />
      <RefundSum :quote="quote" :as-credit="asCredit" />
      <p v-if="chosenTickets.some(({ pass }) => pass)" class="text-sm text-muted">{{ pt('refund.rideBack') }}</p>
      <RefundShares v-if="!quote.already_returned" :shares="quote.refunded_to" :reseller="reseller" class="mt-2" />
      <UiNotice v-if="quote.refunded_to?.some(({ unusable }) => unusable)" tone="warn" class="mt-2">{{ $t('order.refundTo.unusableAdvice') }}</UiNotice>
      <p v-if="quote.refunded_to?.some(({ voucher, unusable }) => voucher && !unusable)" class="text-sm text-muted">{{ pt('refund.toVoucher') }}</p>
    </div>
    <CreditChoice v-if="store.settings?.vouchers && !noCredit && (asCredit || (quote?.to_return.amount && !noQuote))" v-model="asCredit" />
    <UiProblem :problem="problem ?? noQuote" class="my-4" />
    <div class="mt-4 flex flex-wrap justify-end gap-3">
      <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
      <UiButton
        variant="danger"
        :disabled="!chosen.length || !quote || !!noQuote || asking"
        :pending="pending"
        @click="confirm"
      >
        {{ $t('ticket.refundConfirm') }}
      </UiButton>
    </div>
  </UiDialog>
</template>
