<script setup lang="ts">
// The buttons of the order page and their dialogs.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { newKey } from '@/api/key'
import type { Booking, Order } from '@/api/types'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import ActionMenu from '../../ui/ActionMenu.vue'
import { counterApi } from '../counter/api'
import { cardOrder, currentOrder, unpaidOrder, type AfterSaleStep } from '../counter/bookingState'
import PrintButtons from '../counter/PrintButtons.vue'
import { useOpenSteps } from '../counter/useOpenSteps'
import { ordersApi } from './api'
import TakeCashDialog from './TakeCashDialog.vue'
import WaiverDialog from './WaiverDialog.vue'

const { booking } = defineProps<{ booking: Booking }>()
const emit = defineEmits<{ changed: []; open: [step: AfterSaleStep] }>()

const { t } = useI18n()
const { may } = useAccessStore()
const dialog = shallowRef<{ kind: 'cash' | 'waiver'; order: Order }>()
const unpaid = computed(() => unpaidOrder(booking))
const can = useOpenSteps(() => booking)
const ticketed = computed(() => booking.orders.filter(({ status }) => status === 'TICKETED'))

function close(message: string) {
  dialog.value = undefined
  toast(message)
  emit('changed')
}

async function resend() {
  const key = newKey()
  const run = () => ordersApi.resend(booking.booking_id, key)
  if (await confirmAction({ heading: t('c.orders.resend.action'), text: t('c.orders.resend.text'), action: t('c.orders.resend.send'), run })) close(t('c.orders.resend.done'))
}

async function cancelChange({ order_id }: Order): Promise<void> {
  const run = () => counterApi.cancel(order_id)
  const texts = { heading: t('c.orders.cancelChange.heading'), text: t('c.orders.cancelChange.text'), action: t('c.orders.cancelChange.action') }
  if (await confirmAction({ ...texts, danger: true, run })) close(t('c.orders.cancelChange.done'))
}

const moreActions = computed(() => [
  may('resendConfirmation') && { text: t('c.orders.resend.action'), run: resend },
  ...ticketed.value.map((order) => may('waiveFee') && {
    text: t('c.orders.waiver.action') + (ticketed.value.length > 1 ? ` · ${order.reference}` : ''),
    danger: true,
    run: () => (dialog.value = { kind: 'waiver', order }),
  }),
])
</script>

<template>
  <UiButton v-if="unpaid && may('takeCash')" variant="primary" @click="dialog = { kind: 'cash', order: unpaid }">{{ $t('c.orders.cash.action') }}</UiButton>
  <UiButton v-if="unpaid?.replaces && may('cancelCounterOrder')" @click="cancelChange(unpaid)">{{ $t('c.orders.cancelChange.action') }}</UiButton>
  <PrintButtons :order="currentOrder(booking)" />
  <UiButton v-if="can.change" @click="$emit('open', { kind: 'change' })">{{ $t('c.orders.change') }}</UiButton>
  <UiButton v-if="can.seat" @click="$emit('open', { kind: 'seat' })">{{ $t('ticket.changeSeat') }}</UiButton>
  <UiButton v-if="can.extras" @click="$emit('open', { kind: 'extras' })">{{ $t('c.counter.options.extras') }}</UiButton>
  <UiButton v-if="can.refund" @click="$emit('open', { kind: 'refund' })">{{ $t(cardOrder(booking) ? 'c.counter.card.refund' : 'c.orders.refund') }}</UiButton>
  <ActionMenu v-if="ticketed.length" :label="$t('c.orders.more')" :actions="moreActions" />
  <TakeCashDialog v-if="dialog?.kind === 'cash'" :order="dialog.order" @done="close($t('c.orders.cash.done'))" @close="dialog = undefined" />
  <WaiverDialog v-if="dialog?.kind === 'waiver'" :order="dialog.order" :no-credit="booking.money.no_credit" :reseller="booking.money.reseller?.name" @done="close($t(cardOrder(booking) ? 'c.counter.card.refunded' : 'c.orders.waiver.done'))" @close="dialog = undefined" />
</template>
