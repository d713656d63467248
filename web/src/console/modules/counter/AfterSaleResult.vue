<script setup lang="ts">
// The end of a refund or change: the money to hand back, the printout, and the way out of the dialog.
import { computed, onMounted, useTemplateRef, type ComponentPublicInstance } from 'vue'
import type { Money } from '@/api/types'
import { agencyFunds, onAccount, shareName, type RefundShare } from '@/features/order/refundShare'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import type { CounterResult } from './api'
import KeyHint from './KeyHint.vue'
import PrintButtons from './PrintButtons.vue'
import { amountsText, tenderName } from './tenders'
import { ignoreHeldEnter } from './useShortcuts'

// `change` is that of the cash tendered for a dearer ticket.
const { result, shares } = defineProps<{ text: string; result: CounterResult; isResumed: boolean; tendered?: number; change?: Money; alreadyDue?: string; shares?: RefundShare[]; reseller?: string }>()
defineEmits<{ done: [] }>()
const done = useTemplateRef<ComponentPublicInstance>('done')
const printer = useTemplateRef('printer')
const hasPaidOut = computed(() => result.cash_paid_out.amount > 0 || result.tenders_paid_out.length > 0)
const due = computed(() => amountsText(result.cash_due, result.tenders_due))
const access = useAccessStore()
// The operator pays a reseller back, and the reseller its passenger.
const automaticShares = computed(() => shares?.filter((each) => !each.tender || each.tender.code === onAccount || (each.tender.code === agencyFunds && !access.isReseller)))

onMounted(() => done.value?.$el.focus())
</script>

<template>
  <div class="space-y-3" @keydown="ignoreHeldEnter" @keydown.f8.prevent="printer?.print()">
    <UiNotice tone="good">{{ text }}</UiNotice>
    <slot />
    <p v-if="result.cash_paid_out.amount || change" class="flex items-baseline justify-between gap-4">
      <span class="font-medium">{{ $t(change ? 'c.counter.changeDue' : 'c.counter.handOver') }}</span>
      <span class="text-3xl font-semibold text-rail-deep" data-amount="hand-over">{{ money(change ?? result.cash_paid_out) }}</span>
    </p>
    <p v-if="access.isReseller && hasPaidOut" class="text-muted">{{ $t('c.resellers.credited') }}</p>
    <p v-for="{ tender, amount } in result.tenders_paid_out" :key="tender.code" class="flex items-baseline justify-between gap-4">
      <span class="font-medium">{{ tender.code === 'card' ? $t('c.counter.tender.backToCard') : $t('c.counter.tender.backAs', { tender: tenderName(tender) }) }}</span>
      <span class="text-3xl font-semibold text-rail-deep" :data-amount="`back-${tender.code}`">{{ money(amount) }}</span>
    </p>
    <p v-for="(share, index) in automaticShares" :key="index" class="flex items-baseline justify-between gap-4">
      <span>{{ reseller && share.tender?.code === agencyFunds ? $t('c.resellers.collectsAt', { name: reseller }) : $t('c.counter.backByItself', { source: shareName(share, $t) }) }}</span>
      <span class="font-semibold">{{ money(share.amount) }}</span>
    </p>
    <p v-if="alreadyDue && hasPaidOut && !due" class="text-muted">{{ $t('c.counter.includesDue', { amount: alreadyDue }) }}</p>
    <UiNotice v-if="isResumed && hasPaidOut" tone="warn">{{ $t('c.counter.resumed') }}</UiNotice>
    <UiNotice v-if="due" tone="warn">{{ $t(access.isReseller ? 'c.resellers.youOwe' : 'c.counter.stillDue', { amount: due }) }}</UiNotice>
    <div class="flex flex-wrap items-start justify-end gap-2">
      <PrintButtons ref="printer" :order="result.order" :tendered="tendered" :has-receipt="hasPaidOut || Boolean(result.order.refunded_as_credit)" shortcut />
      <UiButton ref="done" variant="primary" @click="$emit('done')">{{ $t('c.counter.done') }} <KeyHint name="Enter" /></UiButton>
    </div>
  </div>
</template>
