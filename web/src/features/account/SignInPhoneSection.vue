<script setup lang="ts">
// The number that the account signs in with: linking, changing and removing it.
import { reactive, ref } from 'vue'
import { put } from '@/api/client'
import { api } from '@/api/endpoints'
import type { Me } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { oneTimeCode } from './accountRules'
import OwnPasswordField from './OwnPasswordField.vue'
import SmsCodeField from './SmsCodeField.vue'

const { me } = defineProps<{ me: Me }>()
const emit = defineEmits<{ changed: [] }>()

const open = ref(false)
const form = reactive({ phone: '', code: '', password: '' })

const { run: begin, pending: beginning, problem: beginProblem } = useAsyncAction(async () => {
  if (!me.sign_in_phone) form.phone = (await api.phone()).phone ?? ''
  open.value = true
})

const { run: link, pending, problem } = useAsyncAction(async () => {
  await put('/me/sign-in-phone', { body: { phone: form.phone, sms_code: oneTimeCode(form.code), password: form.password } })
  Object.assign(form, { phone: '', code: '', password: '' })
  open.value = false
  emit('changed')
})

const { run: unlink, pending: unlinking, problem: unlinkProblem } = useAsyncAction(async () => {
  await api.erasePhone()
  emit('changed')
})
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <div>
        <h2 class="text-xl font-semibold">{{ $t('sms.phone') }}</h2>
        <p v-if="me.sign_in_phone">{{ me.sign_in_phone }}</p>
        <p v-else class="text-sm text-muted">{{ $t('sms.linkHint') }}</p>
      </div>
      <div v-if="!open" class="flex flex-wrap gap-3">
        <UiButton :pending="beginning" @click="begin()">{{ $t(me.sign_in_phone ? 'sms.change' : 'sms.link') }}</UiButton>
        <UiButton v-if="me.sign_in_phone && me.email" :pending="unlinking" @click="unlink()">{{ $t('sms.unlink') }}</UiButton>
      </div>
    </div>
    <UiProblem :problem="beginProblem ?? unlinkProblem" />
    <form v-if="open" class="space-y-4" novalidate @submit.prevent="link()">
      <OwnPasswordField v-model="form.password" :phone="me.sign_in_phone" />
      <UiTextField v-model="form.phone" type="tel" :label="$t(me.sign_in_phone ? 'sms.newPhone' : 'sms.phone')" autocomplete="tel" :maxlength="32" />
      <SmsCodeField v-model="form.code" :phone="form.phone" :label="me.sign_in_phone && $t('sms.newPhoneCode')" />
      <p class="text-sm text-muted">{{ $t('profile.othersEnd') }}</p>
      <UiProblem :problem="problem" />
      <UiButton type="submit" variant="primary" :pending="pending" :disabled="!form.phone || !form.code || !form.password">{{ $t(me.sign_in_phone ? 'sms.change' : 'sms.link') }}</UiButton>
    </form>
  </section>
</template>
