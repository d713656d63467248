<script setup lang="ts">
// Refunds tickets of any order, with the fee of its rules. Render it with v-if.
import { computed, ref, useTemplateRef, watch, type ComponentPublicInstance } from 'vue'
import type { Order } from '@/api/types'
import { isUnused } from '@/features/ticket/isUnused'
import TicketChoice from '@/features/ticket/TicketChoice.vue'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import AfterSaleResult from './AfterSaleResult.vue'
import { counterApi, type NewRefund } from './api'
import KeyHint from './KeyHint.vue'
import QuoteSummary from './QuoteSummary.vue'
import RequestProblem from './RequestProblem.vue'
import { useAfterSale } from './useAfterSale'
import { ignoreHeldEnter } from './useShortcuts'

const props = defineProps<{ order: Order }>()
const emit = defineEmits<{ close: []; done: [order: Order] }>()

const id = props.order.order_id
const tickets = computed(() => props.order.tickets.filter(isUnused))
const chosen = ref(tickets.value.map(({ ticket_id }) => ticket_id))
const { confirm, finish, retry, quote, quoted, result, pending, problem, isUncertain, isResumed } = useAfterSale<NewRefund>({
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
  finish()
  emit('done', result.value.order)
  emit('close')
}
</script>

<template>
  <UiDialog :heading="$t('c.counter.refundOf', { reference: order.reference })" @close="close">
    <AfterSaleResult v-if="result" :text="$t('c.counter.refunded')" :result="result" :is-resumed="isResumed" @done="close" />
    <form v-else class="space-y-4" @submit.prevent="confirm" @keydown="ignoreHeldEnter">
      <TicketChoice v-model="chosen" :tickets="tickets" :inert="isUncertain" />
      <p v-if="!tickets.length" class="text-muted">{{ $t('c.counter.noUnused') }}</p>
      <UiProblem :problem="quoted.problem" :retry="quoted.reload" />
      <QuoteSummary v-if="quote" :quote="quote" />
      <p class="text-sm text-muted">{{ $t('c.counter.refundWay') }}</p>
      <RequestProblem :problem="problem" :is-uncertain="isUncertain" @retry="retry" @discard="discard" />
      <div class="flex flex-wrap justify-end gap-2">
        <UiButton @click="close">{{ $t('c.ui.cancel') }}</UiButton>
        <UiButton ref="submit" type="submit" variant="danger" :disabled="!quote" :aria-busy="pending || quoted.pending">{{ $t('c.counter.confirmRefund') }} <KeyHint name="Enter" /></UiButton>
      </div>
    </form>
  </UiDialog>
</template>
