<script setup lang="ts">
// The buttons of the order page and their dialogs.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { newKey } from '@/api/key'
import type { Order } from '@/api/types'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import ActionMenu from '../../ui/ActionMenu.vue'
import ChangeDialog from '../counter/ChangeDialog.vue'
import PrintButtons from '../counter/PrintButtons.vue'
import RefundDialog from '../counter/RefundDialog.vue'
import { ordersApi } from './api'
import { orderPath } from './orderText'
import TakeCashDialog from './TakeCashDialog.vue'
import WaiverDialog from './WaiverDialog.vue'

const { order } = defineProps<{ order: Order }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const router = useRouter()
const { may } = useAccessStore()
const dialog = ref<'cash' | 'waiver' | 'refund' | 'change'>()
const isTicketed = computed(() => order.status === 'TICKETED')

// Also after a dialog is dismissed: a refund is made before its cash is paid out.
function close(message?: string) {
  dialog.value = undefined
  if (message) toast(message)
  emit('changed')
}

async function resend() {
  const key = newKey()
  const run = () => ordersApi.resend(order.order_id, key)
  if (await confirmAction({ heading: t('c.orders.resend.action'), text: t('c.orders.resend.text'), action: t('c.orders.resend.send'), run })) close(t('c.orders.resend.done'))
}

const moreActions = computed(() => [
  may('resendConfirmation') && { text: t('c.orders.resend.action'), run: resend },
  may('waiveFee') && { text: t('c.orders.waiver.action'), danger: true, run: () => (dialog.value = 'waiver') },
])
</script>

<template>
  <UiButton v-if="order.due && may('takeCash')" variant="primary" @click="dialog = 'cash'">{{ $t('c.orders.cash.action') }}</UiButton>
  <template v-if="isTicketed">
    <PrintButtons :order="order" />
    <UiButton v-if="may('changeAnyOrder')" @click="dialog = 'change'">{{ $t('c.orders.change') }}</UiButton>
    <UiButton v-if="may('refundAnyOrder')" @click="dialog = 'refund'">{{ $t('c.orders.refund') }}</UiButton>
    <ActionMenu :label="$t('c.orders.more')" :actions="moreActions" />
  </template>
  <TakeCashDialog v-if="dialog === 'cash'" :order="order" @done="close($t('c.orders.cash.done'))" @close="dialog = undefined" />
  <WaiverDialog v-if="dialog === 'waiver'" :order="order" @done="close($t('c.orders.waiver.done'))" @close="dialog = undefined" />
  <RefundDialog v-if="dialog === 'refund'" :order="order" @done="close()" @close="close()" />
  <ChangeDialog v-if="dialog === 'change'" :order="order" @done="router.push(orderPath($event))" @close="close()" />
</template>
