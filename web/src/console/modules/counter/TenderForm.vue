<script setup lang="ts">
// Takes vouchers and one or several tenders for a held order, charges it to an account, or cancels the hold.
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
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
import { billingApi, type ChargeableAccount } from '../billingAccounts/api'
import ChargeChoice from '../billingAccounts/ChargeChoice.vue'
import { counterApi } from './api'
import KeyHint from './KeyHint.vue'
import TenderChoice from './TenderChoice.vue'
import { cashTender, tenderName, useTenders, type Tender } from './tenders'
import { useRequestWait } from './typeAhead'
import { isRefusal } from './useDurableRequest'
import { ignoreHeldEnter, isPlainEnter } from './useShortcuts'
import { useUnseenAmount } from './useUnseenAmount'

const props = defineProps<{ order: Order }>()
// `tender` comes before the request, so that the cash tendered or the account's name can outlive a reload.
const emit = defineEmits<{ tender: [amount: number | undefined, change: Money, chargedTo?: string]; changed: [order: Order] }>()

const { t } = useI18n()
const root = useTemplateRef('root')
const typed = ref<number>()
const isBlank = ref(true)
const tried = ref<'pay' | 'split'>()
const due = computed(() => props.order.due ?? props.order.total)
const { tenders, request } = useTenders({ cached: true })
// The earlier parts of a split payment. They are sent with the last one.
const parts = ref<{ tender: Tender; amount: number }[]>([])
const unused = computed(() => tenders.value.filter(({ code }) => !parts.value.some(({ tender }) => tender.code === code)))
const tenderCode = ref(cashTender.code)
const isCash = computed(() => tenderCode.value === cashTender.code)
const chosen = computed(() => unused.value.find(({ code }) => code === tenderCode.value))
const amountLabel = computed(() => (isCash.value || !chosen.value ? t('c.counter.tendered') : t('c.counter.tender.amount', { tender: tenderName(chosen.value) })))
const rest = computed(() => parts.value.reduce((left, { amount }) => left - amount, due.value.amount))
const change = computed(() => (isBlank.value ? 0 : (typed.value ?? 0) - rest.value))
const inMoney = (amount: number): string => money({ ...due.value, amount })
const payError = computed(() =>
  change.value < 0 ? t('c.counter.short', { amount: inMoney(-change.value) }) : change.value > 0 && !isCash.value ? t('c.counter.tender.tooMuch', { amount: inMoney(rest.value) }) : undefined,
)
const splitError = computed(() => (typed.value && change.value < 0 ? undefined : t('c.counter.tender.partNeeded', { amount: inMoney(rest.value) })))
const { text: timeLeft } = useCountdown(() => props.order.hold_expires_at ?? undefined)
const focus = () => root.value?.querySelector<HTMLElement>('[inputmode=decimal]')?.focus()

const store = useSettingsStore()
const takesVoucher = computed(() => due.value.amount > 0 && !parts.value.length && props.order.card?.kind !== 'gift_card')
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

useRequestWait(() => request.pending, () => !request.problem)
useRequestWait(() => pending.value, () => !problem.value)
const { isUnseen, guardEnter } = useUnseenAmount(() => due.value.amount)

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

function moveTender(step: number) {
  const index = unused.value.findIndex(({ code }) => code === tenderCode.value)
  tenderCode.value = unused.value.at((index + step) % unused.value.length)!.code
}

function split() {
  if (unused.value.length < 2 || !chosen.value || isDueUnknown.value) return
  focus()
  tried.value = 'split'
  if (splitError.value) return
  parts.value.push({ tender: chosen.value, amount: typed.value! })
  tenderCode.value = unused.value[0]!.code
  typed.value = tried.value = undefined
  isBlank.value = true
  asksVoucher.value = false
}

function removePart(index: number) {
  parts.value.splice(index, 1)
  focus()
}

// While an account is chosen, nothing takes cash.
const account = ref<ChargeableAccount>()
const mayCharge = computed(() => takesVoucher.value && !isDueUnknown.value && !props.order.waits_for)
const chargeChoice = useTemplateRef('chargeChoice')
watch(mayCharge, () => (account.value = undefined))

function charge({ number, name }: ChargeableAccount) {
  emit('tender', undefined, { ...due.value, amount: 0 }, name)
  void run((id) => billingApi.charge(id, number))
}

function pay() {
  if (isDueUnknown.value) return void run(redeem)
  if (account.value) return charge(account.value)
  tried.value = 'pay'
  if (payError.value) return focus()
  emit('tender', isCash.value ? rest.value + change.value : undefined, { ...due.value, amount: change.value })
  const shares = [...parts.value.map(({ tender, amount }) => ({ code: tender.code, amount })), { code: tenderCode.value, amount: rest.value }]
  void run((id) => counterApi.pay(id, shares))
}

onMounted(focus)
</script>

<template>
  <form ref="root" class="space-y-3" novalidate :data-unseen="isUnseen || undefined" @submit.prevent="pay" @keydown.capture="guardEnter" @keydown="ignoreHeldEnter" @keydown.esc.prevent="run(counterApi.cancel)" @keydown.f1.prevent="chargeChoice?.open()" @keydown.f6.prevent="split" @keydown.f7.prevent="askVoucher">
    <p v-if="order.paid_by_voucher" class="flex items-baseline justify-between gap-4">
      <span class="text-muted">{{ pt('voucher.paid') }}</span>
      <span class="font-semibold" data-amount="voucher">{{ money(order.paid_by_voucher) }}</span>
    </p>
    <p v-for="({ tender, amount }, index) in parts" :key="tender.code" class="flex items-baseline gap-4">
      <span class="text-muted">{{ tenderName(tender) }}</span>
      <button type="button" class="link me-auto text-sm" @click="removePart(index)">{{ $t('c.counter.tender.remove') }}</button>
      <span class="font-semibold">{{ inMoney(amount) }}</span>
    </p>
    <p class="flex items-baseline justify-between gap-4">
      <span class="text-muted">{{ $t('c.counter.due') }}</span>
      <span class="text-3xl font-semibold" data-amount="due">{{ inMoney(rest) }}</span>
    </p>
    <TenderChoice v-if="tenders.length > 1" v-model="tenderCode" :tenders="unused" />
    <div class="[&_input]:text-end [&_input]:text-xl" @input="isBlank = !($event.target as HTMLInputElement).value.trim()">
      <MoneyField
        v-model="typed"
        :label="amountLabel"
        :hint="$t(unused.length > 1 ? 'c.counter.tender.hint' : 'c.counter.tenderedHint')"
        :error="tried && (tried === 'pay' ? payError : splitError)"
        @keydown.down.prevent="moveTender(1)"
        @keydown.up.prevent="moveTender(-1)"
      />
    </div>
    <p v-if="isCash" class="flex items-baseline justify-between gap-4" aria-live="polite">
      <span class="text-muted">{{ $t('c.counter.changeDue') }}</span>
      <span class="text-2xl font-semibold text-rail-deep">{{ change < 0 ? '–' : inMoney(change) }}</span>
    </p>
    <UiButton v-if="unused.length > 1" class="w-full" aria-keyshortcuts="F6" @click="split">{{ $t('c.counter.tender.split') }} <KeyHint name="F6" /></UiButton>
    <div v-if="asksVoucher" class="flex items-end gap-2">
      <FormField v-model="code" name="voucher" class="grow" :label="$t('c.vouchers.code')" maxlength="64" autocomplete="off" spellcheck="false" @keydown.enter="pressInVoucher" />
      <UiButton :disabled="!code.trim()" @click="run(redeem)">{{ pt('voucher.apply') }}</UiButton>
    </div>
    <UiButton v-else-if="takesVoucher && store.settings?.vouchers" class="w-full" aria-keyshortcuts="F7" @click="askVoucher">{{ $t('c.counter.voucher.take') }} <KeyHint name="F7" /></UiButton>
    <ChargeChoice v-if="mayCharge" ref="chargeChoice" v-model="account" @confirm="pay" />
    <UiProblem :problem="request.problem" :retry="request.reload" />
    <UiProblem :problem="problem" />
    <div class="flex flex-wrap gap-2 *:flex-1">
      <UiButton v-if="!account" type="submit" variant="primary" :aria-busy="pending">{{ $t(isDueUnknown && !pending ? 'common.retry' : isCash ? 'c.counter.takeCash' : 'c.counter.tender.confirm') }} <KeyHint name="Enter" /></UiButton>
      <UiButton aria-keyshortcuts="Escape" @click="run(counterApi.cancel)">{{ $t('c.counter.cancelHold') }} <KeyHint name="Esc" /></UiButton>
    </div>
    <p v-if="order.tickets.length" class="text-sm text-muted">{{ $t('c.counter.heldFor', { time: timeLeft }) }}</p>
  </form>
</template>
