<script setup lang="ts">
// Where the emails or text messages about a guest's booking go. The browser that made the booking can correct the address.
import { computed, ref, watch } from 'vue'
import type { Booking } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { isPhoneNumber } from '@/features/account/accountRules'
import { firstOrder, ticketedOrders } from '@/features/trip/bookingSummary'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { guestApi } from './guestApi'
import { useGuestStore } from './guestStore'
import { contactError, contactOf, contactRefusal, useContactField, type ContactError } from './useContactField'

const { booking } = defineProps<{ booking: Booking }>()

const guest = useGuestStore()
const email = computed(() => guest.emailOf(booking.booking_id))
const isPhone = computed(() => isPhoneNumber(email.value ?? ''))
const field = useContactField()
// Staff may have corrected it.
watch(() => booking.guest_email ?? booking.guest_phone, (current) => current && email.value && current !== email.value && guest.setEmail(booking.booking_id, current), { immediate: true })
const isPaid = computed(() => ticketedOrders(booking).length > 0)
// A correction shows here before the booking is loaded again.
const hasBounced = computed(() => booking.guest_email_bounced && (email.value ?? booking.guest_email) === booking.guest_email)
// Undefined while the dialog is closed.
const typed = ref<string>()
const error = ref<ContactError>()

const { run: save, pending, problem } = useAsyncAction(async (address: string) => {
  error.value = contactError(address)
  if (error.value) return
  if (address !== email.value) await guestApi.correctAddress(contactOf(address))
  guest.setEmail(booking.booking_id, address)
  typed.value = undefined
})
watch(problem, (now) => now && (error.value = contactRefusal(now)))
watch(typed, () => (error.value = problem.value = undefined))
</script>

<template>
  <UiNotice v-if="isPaid || firstOrder(booking).status === 'RESERVED'" :tone="hasBounced ? 'warn' : 'info'" class="wrap-anywhere">
    <template v-if="email">
      <p v-if="isPhone">{{ $t(isPaid ? 'sms.texted' : 'sms.willText', { phone: email }) }}</p>
      <p v-else-if="hasBounced">{{ $t('reach.bounced', { email }) }}</p>
      <p v-else>{{ $t(isPaid ? 'guest.emailed' : 'guest.willEmail', { email }) }}</p>
      <button type="button" class="-mb-2 min-h-11 font-medium text-rail underline underline-offset-4" @click="typed = email">{{ $t(isPhone ? 'sms.correct' : 'guest.correct') }}</button>
    </template>
    <template v-else-if="hasBounced">{{ $t('reach.bounced', { email: booking.guest_email }) }}</template>
    <template v-else>{{ $t(booking.guest_phone ? 'sms.guestOrder' : 'guest.guestOrder') }}</template>
  </UiNotice>
  <UiDialog v-if="typed !== undefined" :heading="$t(isPhone ? 'sms.correct' : 'guest.correct')" @close="typed = undefined">
    <form novalidate class="space-y-4" @submit.prevent="save(typed.trim())">
      <UiTextField
        v-model="typed"
        v-bind="field"
        autofocus
        :hint="$t(isPaid ? 'guest.correctHint' : field.type === 'email' ? 'guest.emailHint' : 'sms.contactHint')"
        :error="error && $t(error)"
      />
      <UiProblem v-if="!error" :problem="problem" />
      <div class="text-end">
        <UiButton type="submit" variant="primary" :pending="pending">{{ $t(isPhoneNumber(typed) ? 'privacy.save' : 'guest.correctSave') }}</UiButton>
      </div>
    </form>
  </UiDialog>
</template>
