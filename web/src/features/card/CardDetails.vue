<script setup lang="ts">
// The pass or gift card of an order, and what can be done with it.
import { computed, ref, watch } from 'vue'
import { get, getBlob } from '@/api/client'
import { serverNow } from '@/api/clock'
import type { Order, OrderCard } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import { useGuestStore } from '@/features/guest/guestStore'
import InvoiceDialog from '@/features/order/InvoiceDialog.vue'
import { saveFile } from '@/features/order/saveFile'
import { productText as pt } from '@/features/product/productText'
import OrderVoucher from '@/features/voucher/OrderVoucher.vue'
import { language } from '@/i18n'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import CardRefundDialog from './CardRefundDialog.vue'
import { spentText } from './cardText'
import PassCard from './PassCard.vue'
import { ridesLeft } from './passRules'

const { order, card } = defineProps<{ order: Order; card: OrderCard; noCredit?: boolean }>()

const guest = useGuestStore()
const dialog = ref<'refund' | 'invoice'>()
const isPaid = computed(() => order.status === 'TICKETED')
const isPass = computed(() => card.kind === 'pass')
const pass = useLoad((signal) => get('/orders/{id}/pass', { path: { id: order.order_id }, signal }))
const isOpen = computed(() => isPass.value && isPaid.value && !spentText(card))
watch(isOpen, (open) => open && void pass.loadQuietly(), { immediate: true })
const isBlocked = computed(() => isOpen.value && pass.data.value?.blocked === true)
const canReserve = computed(() => isOpen.value && !isBlocked.value)
// The booking form knows only the passes of an account.
const isGuest = computed(() => guest.canOpen(order.order_id))
const canRefund = computed(() => isPaid.value && card.refund_fee_percent !== 100 && ridesLeft(card) > 0 && Date.parse(card.refundable_until) > serverNow())
const pdf = useAsyncAction(async () =>
  saveFile(await getBlob('/orders/{id}/pass.pdf', { path: { id: order.order_id }, query: { lang: language.value } }), `${order.reference}.pdf`),
)
</script>

<template>
  <UiNotice v-if="isBlocked" tone="warn">{{ pt('card.blocked') }}</UiNotice>
  <PassCard v-if="isPass" :order="order" :card="card" :is-blocked="isBlocked" />
  <OrderVoucher v-else-if="isPaid" :order="order" />
  <UiNotice v-if="canReserve && isGuest">{{ pt('card.atCounter') }}</UiNotice>
  <div class="flex flex-wrap gap-3 empty:hidden">
    <RouterLink v-if="canReserve && !isGuest" to="/" class="inline-flex min-h-11 items-center rounded-[9px] bg-rail px-4 font-medium text-white hover:bg-rail-deep">{{ pt('card.reserve') }}</RouterLink>
    <UiButton v-if="isPass && isPaid" :pending="pdf.pending.value" @click="pdf.run()">{{ pt('card.pdf') }}</UiButton>
    <UiButton v-if="isPass && (isPaid || order.status === 'REFUNDED')" @click="dialog = 'invoice'">{{ $t('invoice.heading') }}</UiButton>
    <UiButton v-if="canRefund" variant="danger" class="ms-auto" @click="dialog = 'refund'">{{ pt('card.refund') }}</UiButton>
  </div>
  <UiProblem :problem="pdf.problem.value" />
  <CardRefundDialog v-if="dialog === 'refund'" :order-id="order.order_id" :card="card" :no-credit="noCredit" @close="dialog = undefined" />
  <InvoiceDialog v-if="dialog === 'invoice'" :booking-id="order.booking_id" :reference="order.reference" @close="dialog = undefined" />
</template>
