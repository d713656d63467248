<script setup lang="ts">
// Shows the balance for a voucher's code. The server answers only accounts and guests.
import { ref, shallowRef } from 'vue'
import { post } from '@/api/client'
import type { Voucher } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import SignInDialog from '@/features/account/SignInDialog.vue'
import { useGuestStore } from '@/features/guest/guestStore'
import { productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import { useSessionStore } from '@/stores/session'
import VoucherField from './VoucherField.vue'

const session = useSessionStore()
const guest = useGuestStore()
const voucher = shallowRef<Voucher>()
const awaitingSignIn = ref<string>()

const { run: check, pending, problem } = useAsyncAction(async (code: string) => {
  voucher.value = undefined
  awaitingSignIn.value = session.signedIn || guest.checkout ? undefined : code
  if (!awaitingSignIn.value) voucher.value = await post('/voucher-checks', { body: { code } })
})
</script>

<template>
  <section class="card space-y-3 p-4 sm:p-6">
    <h2 class="text-xl font-semibold">{{ pt('voucher.checkHeading') }}</h2>
    <VoucherField :action="pt('voucher.check')" :pending="pending" :problem="problem" @submit="check" />
    <p role="status" class="text-lg font-semibold">{{ voucher && pt('card.balance', { amount: money(voucher.balance) }) }}</p>
    <SignInDialog v-if="awaitingSignIn" @done="check(awaitingSignIn)" @close="awaitingSignIn = undefined" />
  </section>
</template>
