<script setup lang="ts">
// Payment inside WeChat. `pay` leaves for WeChat's authorization, which returns to the order's page, where the payment sheet opens.
import { computed, onMounted, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { serverNow } from '@/api/clock'
import { api } from '@/api/endpoints'
import type { Payment, Schemas } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import OpenInBrowser from './OpenInBrowser.vue'
import { openPayment } from './openPayment'
import { showSheet } from './weChatBridge'

// `shown` is false while another method is chosen.
const { orderId, amount } = defineProps<{ orderId: string; amount: number; shown: boolean; guestLink?: string }>()
const emit = defineEmits<{ begun: [payment: Payment]; stale: [] }>()

const route = useRoute()
const router = useRouter()
const key = useIdempotencyKey()
const sheetFailed = ref(false)
// A buyer who closed the sheet gets the same one again, since an order can have only a few open payments.
let latest: { paymentId: string; sheet: Schemas['WeChatSheet'] } | undefined

const { run, pending, problem } = useAsyncAction((step: () => Promise<void>) => {
  sheetFailed.value = false
  return step()
})

// False if there is no sheet that can still pay the amount.
async function openSheet(): Promise<boolean> {
  if (!latest) return false
  const payment = await api.payment(latest.paymentId)
  if (payment.total.amount !== amount || !payment.payable_until || Date.parse(payment.payable_until) <= serverNow()) return false
  openPayment.remember(orderId, payment.payment_id)
  emit('begun', payment)
  await showSheet(latest.sheet, () => (sheetFailed.value = true))
  return true
}

async function authorize(): Promise<void> {
  const { way } = await api.beginPayment(orderId, 'wechat_pay', 'wechat', key.keyFor([orderId]))
  key.done()
  // Replaces this page, which comes back in its place.
  if (way) location.replace(way.text)
}

async function pay(): Promise<void> {
  await run(async () => void ((await openSheet()) || (await authorize())))
  if (problem.value?.status === 409) emit('stale')
}

onMounted(() => {
  const { payment, code, state } = route.query
  if (route.params['id'] !== orderId || typeof payment !== 'string' || typeof code !== 'string' || typeof state !== 'string') return
  void run(async () => {
    // The code works once, and must not stay in an address that can be reloaded or shared.
    await router.replace({ query: {} })
    latest = { paymentId: payment, sheet: await api.weChatSheet(payment, code, state) }
    await openSheet()
  })
})

const offersBrowser = computed(() => sheetFailed.value || problem.value?.code === 'payment_provider_failed')

defineExpose({ pay, pending })
</script>

<template>
  <div v-if="shown && (problem || sheetFailed)" class="mt-4 space-y-3">
    <UiProblem :problem="problem" />
    <UiNotice v-if="sheetFailed" tone="warn">{{ $t('payment.sheetFailed') }}</UiNotice>
    <OpenInBrowser v-if="offersBrowser" method="wechat_pay" :guest-link="guestLink" />
  </div>
</template>
