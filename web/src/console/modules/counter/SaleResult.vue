<script setup lang="ts">
// The end of a sale: the change to give and the printout, or why nothing was sold.
import { computed, onMounted, ref, useTemplateRef, type ComponentPublicInstance } from 'vue'
import type { Money, Order } from '@/api/types'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import CheckField from '../../ui/CheckField.vue'
import KeyHint from './KeyHint.vue'
import PrintButtons from './PrintButtons.vue'
import { useTenders } from './tenders'
import { usePrintSettings } from './usePrinter'
import { ignoreHeldEnter, useShortcuts } from './useShortcuts'
import VoidDialog from './VoidDialog.vue'
import VoucherHandover from './VoucherHandover.vue'

const props = defineProps<{ order: Order; tendered?: number; change?: Money; chargedTo?: string; justPaid: boolean }>()
defineEmits<{ next: [] }>()

const { autoPrint } = usePrintSettings()
const rest = computed(() => ({ ...props.order.total, amount: props.order.total.amount - (props.order.paid_by_voucher?.amount ?? 0) }))
const next = useTemplateRef<ComponentPublicInstance>('next')
const printer = useTemplateRef('printer')
const access = useAccessStore()
const { terms } = useTenders({ cached: true })
const canVoid = computed(() => props.order.status === 'TICKETED' && access.may('voidSale') && terms.value?.void_minutes !== 0)
const isVoiding = ref(false)

useShortcuts({ F6: () => (isVoiding.value = canVoid.value) })
onMounted(() => {
  next.value?.$el.focus()
  if (props.justPaid && autoPrint.value) void printer.value?.print()
})
</script>

<template>
  <div class="space-y-3" @keydown="ignoreHeldEnter">
    <template v-if="order.status === 'TICKETED'">
      <UiNotice v-if="chargedTo" tone="good">{{ $t('c.billingAccounts.counter.sold', { amount: money(rest), name: chargedTo }) }}</UiNotice>
      <UiNotice v-else tone="good">
        {{ order.paid_by_voucher ? $t('c.counter.voucher.sold', { voucher: money(order.paid_by_voucher), rest: money(rest) }) : $t(order.card ? 'c.counter.card.sold' : 'c.counter.sold', { amount: money(order.total) }) }}
      </UiNotice>
      <p v-if="tendered !== undefined && change" class="flex items-baseline justify-between gap-4">
        <span class="text-muted">{{ $t('c.counter.changeDue') }}</span>
        <span class="text-3xl font-semibold text-rail-deep" data-amount="change">{{ money(change) }}</span>
      </p>
      <VoucherHandover v-if="order.card?.kind === 'gift_card'" :order-id="order.order_id" />
    </template>
    <UiNotice v-else tone="warn">{{ $t('c.counter.notSold', { status: $t(`order.status.${order.status}`) }) }}</UiNotice>
    <UiButton ref="next" variant="primary" class="w-full" @click="$emit('next')">{{ $t('c.counter.nextSale') }} <KeyHint name="Enter" /></UiButton>
    <template v-if="order.status === 'TICKETED'">
      <PrintButtons ref="printer" :order="order" :tendered="tendered" is-new shortcut />
      <CheckField v-model="autoPrint" :label="$t('c.counter.autoPrint')" />
    </template>
    <UiButton v-if="canVoid" class="w-full" aria-keyshortcuts="F6" @click="isVoiding = true">{{ $t('c.counter.void.action') }} <KeyHint name="F6" /></UiButton>
    <VoidDialog v-if="isVoiding" :order="order" @close="isVoiding = false" @voided="$emit('next')" />
  </div>
</template>
