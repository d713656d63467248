<script setup lang="ts">
// Takes vouchers and the cash for a held order, or cancels the hold.
import { computed, nextTick, onMounted, ref, useTemplateRef } from 'vue'
import type { Money, Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useCountdown } from '@/composables/useCountdown'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { counterApi } from './api'
import KeyHint from './KeyHint.vue'
import { isRefusal } from './useDurableRequest'
import { ignoreHeldEnter, isPlainEnter } from './useShortcuts'

const props = defineProps<{ order: Order }>()
// `tender` comes before the request, so that the amount can outlive a reload.
const emit = defineEmits<{ tender: [amount: number, change: Money]; changed: [order: Order] }>()

const root = useTemplateRef('root')
const typed = ref<number>()
const isBlank = ref(true)
const tried = ref(false)
const due = computed(() => props.order.due ?? props.order.total)
const change = computed(() => (isBlank.value ? 0 : (typed.value ?? 0) - due.value.amount))
const { text: timeLeft } = useCountdown(() => props.order.hold_expires_at ?? undefined)
const focus = () => root.value?.querySelector<HTMLElement>('[inputmode=decimal]')?.focus()

const store = useSettingsStore()
const takesVoucher = computed(() => due.value.amount > 0 && props.order.card?.kind !== 'gift_card')
const asksVoucher = ref(false)
const code = ref('')
const key = useIdempotencyKey()
// A voucher may have paid without a response. Then the amount due is unknown, and no cash is taken.
const isDueUnknown = ref(false)

const { run, pending, problem } = useAsyncAction(async (step: (id: string) => Promise<Order>) => {
  try {
    emit('changed', await step(props.order.order_id))
  } catch (error) {
    // It may have worked, or the hold may have ended. If it was refused as paid, somebody else has the money.
    const now = await counterApi.order(props.order.order_id).catch(() => undefined)
    if (now) isDueUnknown.value = false
    const isSame = now?.status === props.order.status && now.due?.amount === props.order.due?.amount
    if (!now || isSame || (now.status === 'TICKETED' && isRefusal(error))) throw error
    emit('changed', now)
  }
})

async function askVoucher() {
  if (!takesVoucher.value) return
  asksVoucher.value = true
  await nextTick()
  root.value?.querySelector<HTMLElement>('[name=voucher]')?.focus()
}

async function redeem(id: string): Promise<Order> {
  isDueUnknown.value = true
  const now = await counterApi.redeem(id, code.value, key.keyFor(code.value))
  key.done()
  isDueUnknown.value = asksVoucher.value = false
  code.value = ''
  focus()
  return now
}

function pressInVoucher(event: KeyboardEvent) {
  event.preventDefault()
  if (isPlainEnter(event)) void (code.value.trim() ? run(redeem) : focus())
}

function takeCash() {
  if (isDueUnknown.value) return void run(redeem)
  tried.value = true
  if (change.value < 0) return focus()
  emit('tender', due.value.amount + change.value, { ...due.value, amount: change.value })
  void run(counterApi.takeCash)
}

onMounted(focus)
</script>

<template>
  <form ref="root" class="space-y-3" novalidate @submit.prevent="takeCash" @keydown="ignoreHeldEnter" @keydown.esc.prevent="run(counterApi.cancel)" @keydown.f7.prevent="askVoucher">
    <p v-if="order.paid_by_voucher" class="flex items-baseline justify-between gap-4">
      <span class="text-muted">{{ pt('voucher.paid') }}</span>
      <span class="font-semibold" data-amount="voucher">{{ money(order.paid_by_voucher) }}</span>
    </p>
    <p class="flex items-baseline justify-between gap-4">
      <span class="text-muted">{{ $t('c.counter.due') }}</span>
      <span class="text-3xl font-semibold" data-amount="due">{{ money(due) }}</span>
    </p>
    <div class="[&_input]:text-end [&_input]:text-xl" @input="isBlank = !($event.target as HTMLInputElement).value.trim()">
      <MoneyField
        v-model="typed"
        :label="$t('c.counter.tendered')"
        :hint="$t('c.counter.tenderedHint')"
        :error="tried && change < 0 ? $t('c.counter.short', { amount: money({ ...due, amount: -change }) }) : undefined"
      />
    </div>
    <p class="flex items-baseline justify-between gap-4" aria-live="polite">
      <span class="text-muted">{{ $t('c.counter.changeDue') }}</span>
      <span class="text-2xl font-semibold text-rail-deep">{{ change < 0 ? '–' : money({ ...due, amount: change }) }}</span>
    </p>
    <div v-if="asksVoucher" class="flex items-end gap-2">
      <FormField v-model="code" name="voucher" class="grow" :label="$t('c.vouchers.code')" maxlength="64" autocomplete="off" spellcheck="false" @keydown.enter="pressInVoucher" />
      <UiButton :disabled="!code.trim()" @click="run(redeem)">{{ pt('voucher.apply') }}</UiButton>
    </div>
    <UiButton v-else-if="takesVoucher && store.settings?.vouchers" class="w-full" aria-keyshortcuts="F7" @click="askVoucher">{{ $t('c.counter.voucher.take') }} <KeyHint name="F7" /></UiButton>
    <UiProblem :problem="problem" />
    <div class="flex flex-wrap gap-2 *:flex-1">
      <UiButton type="submit" variant="primary" :aria-busy="pending">{{ $t(isDueUnknown && !pending ? 'common.retry' : 'c.counter.takeCash') }} <KeyHint name="Enter" /></UiButton>
      <UiButton aria-keyshortcuts="Escape" @click="run(counterApi.cancel)">{{ $t('c.counter.cancelHold') }} <KeyHint name="Esc" /></UiButton>
    </div>
    <p v-if="order.tickets.length" class="text-sm text-muted">{{ $t('c.counter.heldFor', { time: timeLeft }) }}</p>
  </form>
</template>
