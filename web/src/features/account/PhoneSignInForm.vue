<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import LegalLinks from '@/features/shop/LegalLinks.vue'
import { language } from '@/i18n'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { oneTimeCode } from './accountRules'
import SmsCodeField from './SmsCodeField.vue'

defineProps<{ autofocus?: boolean }>()
const emit = defineEmits<{ done: []; usePassword: [] }>()

const session = useSessionStore()
const form = reactive({ phone: '', smsCode: '', factor: '' })
const tried = ref(false)
const wantsFactor = ref(false)

const { run: submit, pending, problem } = useAsyncAction(async (asNew?: true) => {
  tried.value = true
  if (!form.phone.trim() || !form.smsCode.trim()) return
  await session.signInByPhone({ phone: form.phone, sms_code: oneTimeCode(form.smsCode), code: oneTimeCode(form.factor) || undefined, language: language.value, new_account: asNew })
  emit('done')
})

const isUnlinked = computed(() => problem.value?.code === 'phone_not_linked')
watch(() => form.phone, () => (problem.value = undefined))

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
    <UiNotice v-if="isUnlinked" tone="warn">{{ $t('sms.notLinked') }}</UiNotice>
    <UiProblem v-else :problem="problem" />
    <LegalLinks />
    <template v-if="isUnlinked">
      <UiButton variant="primary" class="w-full" @click="$emit('usePassword')">{{ $t('sms.signInToLink') }}</UiButton>
      <UiButton class="w-full" @click="submit(true)">{{ $t('sms.newAccount') }}</UiButton>
    </template>
    <UiButton v-else type="submit" variant="primary" class="w-full" :pending="pending">{{ $t('account.signIn') }}</UiButton>
  </form>
</template>
