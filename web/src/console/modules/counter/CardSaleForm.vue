<script setup lang="ts">
// The first half of the sale of a pass or a gift card, up to its order.
import { computed, nextTick, onMounted, reactive, ref, useId, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Order, Product } from '@/api/types'
import { useProblemText } from '@/composables/useProblemText'
import { startDays } from '@/features/card/passRules'
import { passengerErrors } from '@/features/passenger/passengerRules'
import { descriptionOf, nameOf, productText as pt } from '@/features/product/productText'
import { dayText, money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import FormField from '../../ui/FormField.vue'
import PageSection from '../../ui/PageSection.vue'
import { counterApi } from './api'
import KeyHint from './KeyHint.vue'
import { passengerLanguage } from './passengerLanguage'
import PassengerLanguageSelect from './PassengerLanguageSelect.vue'
import PassengerRows from './PassengerRows.vue'
import RequestProblem from './RequestProblem.vue'
import { salePassenger } from './salePassenger'
import { useRequestWait } from './typeAhead'
import { useDurableRequest } from './useDurableRequest'
import { isPlainEnter } from './useShortcuts'

const props = defineProps<{ cards: readonly Product[] }>()
const emit = defineEmits<{ held: [order: Order]; refused: [] }>()

const { t } = useI18n()
const problemText = useProblemText()
const store = useSettingsStore()
const group = useId()
const root = useTemplateRef('root')
const rows = useTemplateRef('rows')

const order = useDurableRequest('card', counterApi.orderCard, { isHarmless: true })
const code = ref(order.resumed?.card.product ?? props.cards[0]?.code)
const product = computed(() => props.cards.find((card) => card.code === code.value))
const isPass = computed(() => product.value?.kind === 'pass')
const holders = ref([salePassenger(order.resumed?.card.holder)])
const typed = reactive({ first_day: order.resumed?.card.first_day ?? '', username: order.resumed?.username ?? '', email: order.resumed?.email ?? '' })
const { isReseller } = useAccessStore()
const tried = ref(false)

const today = computed(() => store.settings?.today)
const starts = computed(() => (product.value && today.value ? startDays(product.value, today.value) : undefined))
const startsHint = computed(() => starts.value && t('c.counter.card.firstDayHint', { first: dayText(starts.value.first, 'long'), last: dayText(starts.value.last, 'long') }))
// Today is left to the server, because the page may have been open since yesterday.
const firstDay = computed(() => typed.first_day || (starts.value?.first === today.value ? undefined : starts.value?.first))

const refusalAt = (field: string) => (order.problem.value?.field === field ? problemText(order.problem.value) : undefined)
const ownErrors = computed(() => (isPass.value ? Object.entries(passengerErrors([holders.value[0]!.person])[0] ?? {}) : []))
const holderErrors = computed(() => ({
  ...Object.fromEntries(['name', 'document_number', 'type'].map((name) => [name, refusalAt(`holder.${name}`)])),
  ...(tried.value && Object.fromEntries(ownErrors.value.map(([name, key]) => [name, t(`passenger.${key}`)]))),
}))
const isShownAtField = computed(() => ['holder.name', 'holder.document_number', 'holder.type', ...Object.keys(typed)].some(refusalAt))

const termsOf = ({ kind, rides, valid_days: days }: Product) =>
  kind === 'pass' ? `${rides ? pt('card.rides', { count: rides }) : pt('card.unlimited')} · ${pt('card.validDays', { count: days })}` : ''

async function checkAndSend() {
  if (order.isUncertain.value) return order.retry()
  tried.value = true
  if (product.value && !ownErrors.value.length) {
    const [username, email] = [typed.username.trim(), typed.email.trim()]
    const ofPass = isPass.value && { holder: { ...holders.value[0]!.person }, ...(firstDay.value && { first_day: firstDay.value }) }
    await order.send({ card: { product: product.value.code, price: product.value.amount.amount, ...ofPass }, ...(username ? { username } : { ...(email && { email }), language: passengerLanguage.value }) })
    if (order.problem.value) emit('refused')
  }
  await nextTick()
  root.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
}

const isSubmitting = ref(false)
useRequestWait(() => isSubmitting.value || order.pending.value, () => order.result.value !== undefined)

async function submit(): Promise<void> {
  isSubmitting.value = true
  await checkAndSend().finally(() => (isSubmitting.value = false))
}

function pressInCards(event: KeyboardEvent) {
  event.preventDefault()
  if (isPlainEnter(event)) void (isPass.value ? rows.value?.focus() : submit())
}

watch(order.result, (made) => {
  if (made) emit('held', made)
  order.finish()
})
onMounted(() => root.value?.querySelector<HTMLElement>('input:checked')?.focus())
defineExpose({ isBusy: computed(() => order.pending.value || order.isUncertain.value) })
</script>

<template>
  <form ref="root" class="space-y-4" novalidate @submit.prevent="submit">
    <div class="space-y-4" :inert="order.isUncertain.value">
      <PageSection :heading="$t(isReseller ? 'c.counter.card.kinds.pass' : 'c.counter.card.sell')">
        <div role="radiogroup" :aria-label="$t(isReseller ? 'c.counter.card.kinds.pass' : 'c.counter.card.sell')" class="grid grid-cols-[repeat(auto-fill,minmax(15rem,1fr))] gap-2" @keydown.enter="pressInCards">
          <label v-for="card in cards" :key="card.code" class="relative rounded-lg border border-line-strong bg-white px-3 py-2 outline-offset-2 outline-rail has-checked:border-rail has-checked:bg-rail-soft has-checked:ring-1 has-checked:ring-rail has-focus:outline-2">
            <input v-model="code" type="radio" :name="group" :value="card.code" class="absolute inset-0 size-full cursor-pointer opacity-0" />
            <span class="flex items-baseline justify-between gap-3 font-semibold">
              <span class="min-w-0 wrap-anywhere">{{ nameOf(card) }}</span> {{ money(card.amount) }}
            </span>
            <span class="block text-sm">{{ termsOf(card) }}</span>
            <span class="block text-sm wrap-anywhere text-muted">{{ descriptionOf(card) }}</span>
          </label>
        </div>
      </PageSection>
      <PageSection :heading="isPass ? pt('card.holder') : $t('c.orders.customer')">
        <PassengerRows v-if="isPass" ref="rows" v-model="holders" :errors="[holderErrors]" class="mb-3" is-holder />
        <div class="grid items-start gap-3 md:auto-cols-fr md:grid-flow-col">
          <FormField v-if="isPass" v-model="typed.first_day" type="date" :label="pt('card.firstDay')" :min="starts?.first" :max="starts?.last" :hint="startsHint" :error="refusalAt('first_day')" />
          <FormField v-if="!isReseller" v-model="typed.username" :label="$t('c.counter.card.account')" :hint="$t('c.counter.card.accountHint')" :error="refusalAt('username')" autocomplete="off" />
          <FormField v-model="typed.email" type="email" :label="$t('c.counter.email')" :error="refusalAt('email')" :disabled="typed.username.trim() !== ''" autocomplete="off" />
          <UiButton type="submit" variant="primary" class="md:mt-6" :aria-busy="order.pending.value">{{ $t('c.counter.card.order') }} <KeyHint name="Enter" /></UiButton>
        </div>
        <PassengerLanguageSelect class="mt-3" />
      </PageSection>
    </div>
    <RequestProblem v-if="!isShownAtField" :problem="order.problem.value" :is-uncertain="order.isUncertain.value" @retry="order.retry" @discard="order.finish" />
  </form>
</template>
