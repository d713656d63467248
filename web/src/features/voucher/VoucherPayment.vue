<script setup lang="ts">
// Pays an order, or part of it, with vouchers.
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { Gift } from '@lucide/vue'
import type { Order } from '@/api/types'
import { useOrderActions } from '@/features/order/useOrderActions'
import { productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import VoucherField from './VoucherField.vue'

const { order } = defineProps<{ order: Order }>()

const store = useSettingsStore()
const root = useTemplateRef<HTMLElement>('root')
const isOpen = ref(false)
const isOffered = computed(() => store.settings?.vouchers && order.due?.amount && order.status === 'RESERVED' && order.card?.kind !== 'gift_card')
const { run, pending, problem } = useOrderActions(() => order.order_id).redeem

async function show(open: boolean): Promise<void> {
  isOpen.value = open
  await nextTick()
  root.value?.querySelector<HTMLElement>('input, button')?.focus()
}

async function redeem(code: string): Promise<void> {
  if (await run(code)) await show(false)
}
</script>

<template>
  <div v-if="isOffered || order.paid_by_voucher" ref="root" class="space-y-2">
    <UiNotice v-if="order.paid_by_voucher && order.due" tone="good">{{ pt('voucher.paidPart', { paid: money(order.paid_by_voucher), due: money(order.due) }) }}</UiNotice>
    <VoucherField v-if="isOpen" :action="pt('voucher.apply')" :pending="pending" :problem="problem" @submit="redeem" />
    <UiButton v-else-if="isOffered" variant="quiet" class="-ms-4" @click="show(true)"><Gift class="size-5" aria-hidden="true" />{{ pt('voucher.add') }}</UiButton>
  </div>
</template>
