<script setup lang="ts">
// The password that confirms a change. An account that signs in by phone may have none, and gives a texted code.
import { ref } from 'vue'
import UiTextField from '@/ui/UiTextField.vue'
import { oneTimeCode } from './accountRules'
import SmsCodeField from './SmsCodeField.vue'

defineProps<{ phone?: string; label?: string }>()
const secret = defineModel<string>({ required: true })

const byPassword = ref(false)

function toggle(): void {
  byPassword.value = !byPassword.value
  secret.value = ''
}
</script>

<template>
  <div>
    <SmsCodeField v-if="phone && !byPassword" :model-value="secret" :phone="phone" :label="$t('sms.codeTo', { phone })" @update:model-value="secret = oneTimeCode($event)" />
    <UiTextField v-else v-model="secret" type="password" :label="label ?? $t('account.password')" autocomplete="current-password" :maxlength="128" />
    <button v-if="phone" type="button" class="min-h-11 text-sm text-rail underline" @click="toggle">{{ $t(byPassword ? 'sms.useCode' : 'sms.usePassword') }}</button>
  </div>
</template>
