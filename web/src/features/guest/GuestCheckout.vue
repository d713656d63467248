<script setup lang="ts">
import { ref, watch } from 'vue'
import SignInDialog from '@/features/account/SignInDialog.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { useGuestStore } from './guestStore'
import { useBuyer } from './useBuyer'
import { useContactField } from './useContactField'

defineProps<{ hint?: string }>()

const guest = useGuestStore()
const { isGuest, prepare } = useBuyer()
const field = useContactField()
const signingIn = ref(false)

guest.emailError = undefined
watch(() => guest.email, () => (guest.emailError = undefined), { flush: 'sync' })

// The exact price and promo codes need a guest. A failure shows when the form is submitted.
const beginEarly = (): void => void (guest.email.trim() && prepare().catch(() => undefined))
</script>

<template>
  <section v-if="isGuest" class="card px-4 py-3 sm:p-6">
    <h2 class="mb-1 text-xl sm:mb-3 font-semibold">{{ $t('guest.contact') }}</h2>
    <UiTextField
      v-model="guest.email"
      v-bind="field"
      class="max-w-md"
      :hint="field.type === 'email' ? hint ?? $t('guest.emailHint') : $t('sms.contactHint')"
      :error="guest.emailError && $t(guest.emailError)"
      @focusout="beginEarly"
    />
    <p class="-mb-2 text-sm text-muted">
      {{ $t('guest.haveAccount') }}
      <button type="button" class="min-h-11 px-1 font-medium text-rail underline underline-offset-4" @click="signingIn = true">{{ $t('guest.signIn') }}</button>
    </p>
    <!-- The dialog has a form of its own, and this section lies inside the booking form. -->
    <Teleport to="body">
      <SignInDialog v-if="signingIn" @done="signingIn = false" @close="signingIn = false" />
    </Teleport>
  </section>
</template>
