<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { useRoute, useRouter, type RouteLocationRaw } from 'vue-router'
import { api } from '@/api/endpoints'
import { asProblem } from '@/api/problem'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { isPhoneNumber, oneTimeCode } from '@/features/account/accountRules'
import SmsCodeField from '@/features/account/SmsCodeField.vue'
import { normalNumber } from '@/features/passenger/passengerRules'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { guestApi } from './guestApi'
import { contactError, contactRefusal, useContactField } from './useContactField'

const form = useTemplateRef('form')
const router = useRouter()
const session = useSessionStore()
const field = useContactField()
// The link of a text message may carry it.
const reference = ref(String(useRoute().query['reference'] ?? ''))
const code = ref('')
const email = ref('')
const submitted = ref(false)
const sent = ref(false)

const byPhone = computed(() => field.value.type === 'tel' || (field.value.type === 'text' && isPhoneNumber(email.value)))

// If no guest has the booking, the code is still valid, and the number may be an account's.
async function openByPhone(): Promise<RouteLocationRaw> {
  const proof = { phone: email.value, sms_code: oneTimeCode(code.value) }
  try {
    const { token } = await guestApi.openByPhone({ ...proof, reference: reference.value })
    return { name: 'guest-link', hash: `#token=${token}` }
  } catch (error) {
    if (asProblem(error).code !== 'unknown_order') throw error
    if (!session.signedIn) await session.signInByPhone({ ...proof, new_account: false }).catch(() => Promise.reject(error))
    return { name: 'order', params: { id: (await api.booking(reference.value)).booking_id } }
  }
}

const { run, pending, problem } = useAsyncAction(async () => {
  if (byPhone.value) return void (await router.push(await openByPhone()))
  await guestApi.resendLink({ reference: reference.value, email: email.value })
  sent.value = true
})

// An imported booking's reference may have any form, so only the server can refuse one.
const referenceError = computed(() => {
  if (problem.value?.code === 'unknown_order') return 'sms.noBooking'
  return !normalNumber(reference.value) || problem.value?.field === 'reference' ? 'guest.referenceInvalid' : undefined
})
const lacksCode = computed(() => byPhone.value && !code.value.trim())
const addressError = computed(() => contactError(email.value) ?? contactRefusal(problem.value))

watch([reference, email], () => {
  problem.value = undefined
  sent.value = false
})

async function submit(): Promise<void> {
  submitted.value = true
  sent.value = false
  if (!referenceError.value && !addressError.value && !lacksCode.value) await run()
  await nextTick()
  form.value?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
}
</script>

<template>
  <form ref="form" novalidate class="card space-y-4 p-5 sm:p-6" @submit.prevent="submit">
    <div>
      <h2 class="text-xl font-semibold">{{ $t(field.type === 'email' ? 'guest.resend' : 'sms.find') }}</h2>
      <p class="mt-1 text-sm text-muted">{{ $t(field.type === 'email' ? 'guest.resendIntro' : 'sms.findIntro') }}</p>
    </div>
    <UiTextField
      v-model="reference"
      autocomplete="off"
      :label="$t('guest.reference')"
      :hint="$t(field.type === 'email' ? 'guest.referenceHint' : 'sms.referenceHint')"
      :error="submitted && referenceError ? $t(referenceError) : undefined"
    />
    <UiTextField v-model="email" v-bind="field" :error="submitted && addressError ? $t(addressError) : undefined" />
    <SmsCodeField v-if="byPhone" v-model="code" :phone="email" :error="submitted && lacksCode ? $t('sms.codeMissing') : undefined" />
    <UiProblem v-if="!referenceError && !addressError" :problem="problem" />
    <UiNotice v-if="sent" tone="good">{{ $t('guest.sent') }}</UiNotice>
    <UiButton type="submit" variant="primary" :pending="pending">{{ $t(byPhone ? 'sms.open' : 'guest.send') }}</UiButton>
  </form>
</template>
