<script setup lang="ts">
import { ref, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { useOrderActions } from '@/features/order/useOrderActions'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import TicketChoice from './TicketChoice.vue'

const { bookingId, preselected } = defineProps<{ bookingId: string; tickets: readonly Ticket[]; preselected: readonly string[] }>()
const emit = defineEmits<{ close: [] }>()

const { run: refund, pending, problem } = useOrderActions(() => bookingId).refund
const chosen = ref([...preselected])
const cost = useLoad(async () => (chosen.value.length ? api.refundQuote(bookingId, chosen.value) : undefined))
const { data: quote, problem: noQuote, pending: asking } = cost

// What it costs changes with the tickets and with time.
watch(chosen, () => void cost.load(), { immediate: true })
watch(problem, (now) => now?.code.startsWith('quote_') && void cost.load())

async function confirm(): Promise<void> {
  if (quote.value && (await refund(chosen.value, quote.value.quote))) emit('close')
}
</script>

<template>
  <UiDialog :heading="$t('ticket.refundHeading')" @close="$emit('close')">
    <p class="mb-3 text-muted">{{ $t('ticket.refundText') }}</p>
    <TicketChoice v-model="chosen" :tickets="tickets" />
    <div v-if="quote && chosen.length" class="my-4" :class="{ 'opacity-50': asking }" aria-live="polite">
      <p class="text-muted">{{ $t('ticket.refundFee', { amount: money(quote.fee) }) }}</p>
      <p class="text-lg font-semibold">{{ $t('ticket.refundSum', { amount: money(quote.to_return) }) }}</p>
    </div>
    <UiProblem :problem="problem ?? noQuote" class="my-4" />
    <div class="mt-4 flex justify-end gap-3">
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
