<script setup lang="ts">
// Voids a sale, and says what to hand back. Render it with v-if.
import { computed, onMounted, shallowRef, useTemplateRef, type ComponentPublicInstance } from 'vue'
import type { Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import type { RefundShare } from '@/features/order/refundShare'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import AfterSaleResult from './AfterSaleResult.vue'
import { counterApi, type CounterResult } from './api'
import KeyHint from './KeyHint.vue'
import { ignoreHeldEnter } from './useShortcuts'

const { order } = defineProps<{ order: Order }>()
const emit = defineEmits<{ close: []; voided: [] }>()

const shares = computed((): RefundShare[] | undefined => order.paid_by_voucher && [{ method: 'voucher', amount: order.paid_by_voucher }])
const result = shallowRef<CounterResult>()
const { run, pending, problem } = useAsyncAction(async () => (result.value = await counterApi.voidSale(order.order_id)))
const submit = useTemplateRef<ComponentPublicInstance>('submit')

function close() {
  if (result.value) emit('voided')
  if (!pending.value) emit('close')
}

onMounted(() => submit.value?.$el.focus())
</script>

<template>
  <UiDialog :heading="$t('c.counter.void.of', { reference: order.reference })" @close="close">
    <AfterSaleResult v-if="result" :text="$t('c.counter.void.done')" :result="result" :is-resumed="false" :shares="shares" @done="close">
      <p v-if="order.paid_by_voucher">{{ $t('c.counter.voucher.backToVoucher') }}</p>
    </AfterSaleResult>
    <form v-else class="space-y-4" @submit.prevent="run()" @keydown="ignoreHeldEnter">
      <p>{{ $t('c.counter.void.text', { amount: money(order.total) }) }}</p>
      <UiProblem :problem="problem" />
      <div class="flex flex-wrap justify-end gap-2">
        <UiButton @click="close">{{ $t('c.ui.cancel') }}</UiButton>
        <UiButton ref="submit" type="submit" variant="danger" :aria-busy="pending">{{ $t('c.counter.void.confirm') }} <KeyHint name="Enter" /></UiButton>
      </div>
    </form>
  </UiDialog>
</template>
