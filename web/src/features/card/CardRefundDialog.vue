<script setup lang="ts">
import { ref, watch } from 'vue'
import { post } from '@/api/client'
import type { OrderCard } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import RefundShares from '@/features/order/RefundShares.vue'
import RefundSum from '@/features/order/RefundSum.vue'
import { useOrderActions } from '@/features/order/useOrderActions'
import { nameOf, productText as pt } from '@/features/product/productText'
import CreditChoice from '@/features/voucher/CreditChoice.vue'
import { money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { orderId } = defineProps<{ orderId: string; card: OrderCard; noCredit?: boolean }>()
const emit = defineEmits<{ close: [] }>()

const store = useSettingsStore()
const asCredit = ref(false)
const body = (): { as_credit?: true } => (asCredit.value ? { as_credit: true } : {})
const { data: quote, problem: noQuote, pending: quoting, load } = useLoad(() => post('/orders/{id}/refund-quotes', { path: { id: orderId }, body: body() }))
const { run: refund, pending, problem } = useOrderActions(() => orderId).refundCard

watch(asCredit, load, { immediate: true })

async function confirm(): Promise<void> {
  if (quote.value && (await refund({ ...body(), quote: quote.value.quote }))) emit('close')
  else if (problem.value?.code.startsWith('quote_')) void load()
}
</script>

<template>
  <UiDialog :heading="pt('card.refundHeading', { name: nameOf(card) })" @close="$emit('close')">
    <p class="text-muted">{{ pt('card.refundText') }}</p>
    <template v-if="quote">
      <div class="my-4" :class="{ 'opacity-50': quoting }" aria-live="polite">
        <p v-if="quote.used?.amount" class="text-muted">{{ pt('card.used', { amount: money(quote.used) }) }}</p>
        <p class="text-muted">{{ $t('ticket.refundFee', { amount: money(quote.fee) }) }}</p>
        <RefundSum :quote="quote" :as-credit="asCredit" />
        <RefundShares v-if="!quote.already_returned" :shares="quote.refunded_to" class="mt-2" />
      </div>
      <CreditChoice v-if="card.kind === 'pass' && store.settings?.vouchers && !noCredit" v-model="asCredit" />
    </template>
    <UiProblem :problem="problem ?? noQuote" class="my-4" />
    <div class="mt-4 flex flex-wrap justify-end gap-3">
      <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
      <UiButton variant="danger" :disabled="!quote || !!noQuote || quoting" :pending="pending" @click="confirm">{{ $t('ticket.refundConfirm') }}</UiButton>
    </div>
  </UiDialog>
</template>
