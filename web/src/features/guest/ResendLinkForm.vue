<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { normalNumber } from '@/features/passenger/passengerRules'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { emailError } from './emailError'
import { guestApi } from './guestApi'

const form = useTemplateRef('form')
const reference = ref('')
const email = ref('')
const submitted = ref(false)
const sent = ref(false)

const { run, pending, problem } = useAsyncAction(async () => {
  await guestApi.resendLink({ reference: reference.value, email: email.value })
  sent.value = true
})

// An imported booking's reference may have any form, so only the server can refuse one.
const referenceError = computed(() => (!normalNumber(reference.value) || problem.value?.field === 'reference' ? 'referenceInvalid' : undefined))
const addressError = computed(() => emailError(email.value) ?? (problem.value?.field === 'email' ? 'emailInvalid' : undefined))

watch([reference, email], () => {
  problem.value = undefined
  sent.value = false
})

async function submit(): Promise<void> {
  submitted.value = true
  sent.value = false
  if (!referenceError.value && !addressError.value) await run()
  await nextTick()
  form.value?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
}
</script>

<template>
  <form ref="form" novalidate class="card space-y-4 p-5 sm:p-6" @submit.prevent="submit">
    <div>
      <h2 class="text-xl font-semibold">{{ $t('guest.resend') }}</h2>
      <p class="mt-1 text-sm text-muted">{{ $t('guest.resendIntro') }}</p>
    </div>
    <UiTextField
      v-model="reference"
      autocomplete="off"
      :label="$t('guest.reference')"
      :hint="$t('guest.referenceHint')"
      :error="submitted && referenceError ? $t(`guest.${referenceError}`) : undefined"
    />
    <UiTextField v-model="email" type="email" autocomplete="email" :label="$t('guest.email')" :error="submitted && addressError ? $t(`guest.${addressError}`) : undefined" />
    <UiProblem v-if="!referenceError && !addressError" :problem="problem" />
    <UiNotice v-if="sent" tone="good">{{ $t('guest.sent') }}</UiNotice>
    <UiButton type="submit" variant="primary" :pending="pending">{{ $t('guest.send') }}</UiButton>
  </form>
</template>
