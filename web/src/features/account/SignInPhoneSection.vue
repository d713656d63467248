<script setup lang="ts">
// The number that the account signs in with.
import { reactive, ref } from 'vue'
import { put } from '@/api/client'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { oneTimeCode } from './accountRules'
import OwnPasswordField from './OwnPasswordField.vue'
import SmsCodeField from './SmsCodeField.vue'

defineProps<{ phone: string }>()
const emit = defineEmits<{ changed: [] }>()

const open = ref(false)
const form = reactive({ phone: '', code: '', password: '' })

const { run: change, pending, problem } = useAsyncAction(async () => {
  await put('/me/sign-in-phone', { body: { phone: form.phone, sms_code: oneTimeCode(form.code), password: form.password } })
  Object.assign(form, { phone: '', code: '', password: '' })
  open.value = false
  emit('changed')
})
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <div>
        <h2 class="text-xl font-semibold">{{ $t('sms.phone') }}</h2>
        <p>{{ phone }}</p>
      </div>
      <UiButton v-if="!open" @click="open = true">{{ $t('sms.change') }}</UiButton>
    </div>
    <form v-if="open" class="space-y-4" novalidate @submit.prevent="change()">
      <OwnPasswordField v-model="form.password" :phone="phone" />
      <UiTextField v-model="form.phone" type="tel" :label="$t('sms.newPhone')" autocomplete="tel" :maxlength="32" />
      <SmsCodeField v-model="form.code" :phone="form.phone" :label="$t('sms.newPhoneCode')" />
      <p class="text-sm text-muted">{{ $t('profile.othersEnd') }}</p>
      <UiProblem :problem="problem" />
      <UiButton type="submit" variant="primary" :pending="pending" :disabled="!form.phone || !form.code || !form.password">{{ $t('sms.change') }}</UiButton>
    </form>
  </section>
</template>
