<script setup lang="ts">
import { reactive, ref, watch } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import LegalLinks from '@/features/shop/LegalLinks.vue'
import { language } from '@/i18n'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { oneTimeCode } from './accountRules'
import SmsCodeField from './SmsCodeField.vue'

defineProps<{ autofocus?: boolean }>()
const emit = defineEmits<{ done: [] }>()

const session = useSessionStore()
const form = reactive({ phone: '', smsCode: '', factor: '' })
const tried = ref(false)
const wantsFactor = ref(false)

const { run: submit, pending, problem } = useAsyncAction(async () => {
  tried.value = true
  if (!form.phone.trim() || !form.smsCode.trim()) return
  await session.signInByPhone({ phone: form.phone, sms_code: oneTimeCode(form.smsCode), code: oneTimeCode(form.factor) || undefined, language: language.value })
  emit('done')
})

watch(problem, (now) => {
  if (now?.code !== 'second_factor_required') return
  wantsFactor.value = true
  problem.value = undefined
})
</script>

<template>
  <form class="space-y-4" novalidate @submit.prevent="submit()">
    <UiTextField
      v-model="form.phone"
      type="tel"
      :label="$t('sms.phone')"
      :hint="$t('sms.signInHint')"
      :error="tried && !form.phone.trim() ? $t('sms.phoneMissing') : undefined"
      autocomplete="tel"
      :autofocus="autofocus"
      :maxlength="32"
    />
    <SmsCodeField v-model="form.smsCode" :phone="form.phone" :error="tried && !form.smsCode.trim() ? $t('sms.codeMissing') : undefined" />
    <UiTextField v-if="wantsFactor" v-model="form.factor" :label="$t('factor.code')" :hint="$t('factor.codeHint')" autocomplete="one-time-code" :maxlength="16" />
    <UiProblem :problem="problem" />
    <LegalLinks />
    <UiButton type="submit" variant="primary" class="w-full" :pending="pending">{{ $t('account.signIn') }}</UiButton>
  </form>
</template>
