<script setup lang="ts">
// Orders one pass or gift card.
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import type { NewPassenger, Order, Product } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import SignInDialog from '@/features/account/SignInDialog.vue'
import GuestCheckout from '@/features/guest/GuestCheckout.vue'
import { useBuyer } from '@/features/guest/useBuyer'
import KnownTravellers from '@/features/passenger/KnownTravellers.vue'
import PassengerForm from '@/features/passenger/PassengerForm.vue'
import { passengerBody, passengerErrors } from '@/features/passenger/passengerRules'
import { useProductStore } from '@/features/product/productStore'
import { productText as pt } from '@/features/product/productText'
import DateField from '@/features/search/DateField.vue'
import LegalLinks from '@/features/shop/LegalLinks.vue'
import { blankPassenger } from '@/stores/draft'
import { useOrderStore } from '@/stores/orders'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import CardOffer from './CardOffer.vue'
import { startDays } from './passRules'

const { product, today } = defineProps<{ product: Product; today: string }>()
const emit = defineEmits<{ placed: [order: Order] }>()

const orders = useOrderStore()
const products = useProductStore()
const session = useSessionStore()
const buyer = useBuyer()
const key = useIdempotencyKey()
const form = useTemplateRef<HTMLElement>('form')
const isPass = product.kind === 'pass'
const starts = startDays(product, today)
const holder = ref<NewPassenger>({ ...blankPassenger(), type: product.passenger_types[0] ?? 'adult' })
const firstDay = ref(starts.first)
const tried = ref(false)
const needsSignIn = ref(false)
const errors = computed(() => (isPass && passengerErrors([holder.value])[0]) || {})

const { run: order, pending, problem } = useAsyncAction(async () => {
  tried.value = true
  if (Object.keys(errors.value).length) return
  const state = await buyer.prepare({ needsAccount: isPass })
  needsSignIn.value = state === 'sign-in'
  if (state !== 'ready') return
  const body = { product: product.code, price: product.amount.amount, ...(isPass && { holder: passengerBody(holder.value), first_day: firstDay.value }) }
  emit('placed', await orders.orderCard(body, key.keyFor(body)))
})
const holderProblem = computed(() => (problem.value?.field?.startsWith('holder') ? { ...problem.value, field: problem.value.field.replace('holder', 'passengers[0]') } : undefined))

async function submit(): Promise<void> {
  await order()
  if (problem.value?.code === 'quote_outdated') await products.load()
  await nextTick()
  if (!needsSignIn.value) form.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
}
</script>

<template>
  <form ref="form" novalidate class="space-y-4" @submit.prevent="submit">
    <CardOffer :product="product" heading="h2" />
    <section v-if="isPass" class="card space-y-3 p-4 sm:p-6">
      <KnownTravellers v-if="session.signedIn" :model-value="[holder]" :max="2" @update:model-value="holder = $event.at(-1)!" />
      <PassengerForm v-model="holder" :n="1" :heading="pt('card.holder')" :errors="tried ? errors : {}" :problem="holderProblem" />
      <div class="sm:w-1/2 sm:pe-2"><DateField v-model="firstDay" :label="pt('card.firstDay')" :first="starts.first" :last="starts.last" :today="today" /></div>
      <p v-if="!session.signedIn" class="text-sm text-muted">{{ pt('card.signIn') }}</p>
    </section>
    <GuestCheckout v-else :hint="pt('card.emailHint')" />
    <UiProblem v-if="!holderProblem" :problem="problem" />
    <RouterLink v-if="problem?.code === 'unpaid_order_exists'" :to="{ name: 'orders' }" class="flex min-h-11 items-center text-rail underline underline-offset-4">{{ $t('order.list') }}</RouterLink>
    <UiButton type="submit" variant="primary" :pending="pending" class="min-h-13 w-full text-lg">{{ $t('booking.hold') }}</UiButton>
    <LegalLinks />
  </form>
  <SignInDialog v-if="needsSignIn" @done="submit" @close="needsSignIn = false" />
</template>
