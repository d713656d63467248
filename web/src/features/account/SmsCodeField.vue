<script setup lang="ts">
// A code from a text message, with the button that asks for one.
import { ref, watch } from 'vue'
import { useCountdown } from '@vueuse/core'
import { post } from '@/api/client'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { language } from '@/i18n'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'

const { phone } = defineProps<{ phone: string; label?: string; error?: string }>()
const code = defineModel<string>({ required: true })

const sentTo = ref<string>()
const { remaining, start, reset } = useCountdown(0)

const { run: send, pending, problem } = useAsyncAction(async () => {
  const sent = await post('/sms-codes', { body: { phone, language: language.value }, anonymous: true })
  sentTo.value = sent.phone
  start(sent.resend_seconds)
})

watch(() => phone, () => {
  sentTo.value = problem.value = undefined
  reset(0)
})
</script>

<template>
  <div class="space-y-3">
    <UiButton :pending="pending" :disabled="!phone.trim() || remaining > 0" @click="send()">
      {{ remaining > 0 ? $t('sms.sendAgainIn', { seconds: remaining }) : $t(sentTo ? 'sms.sendAgain' : 'sms.send') }}
    </UiButton>
    <UiProblem :problem="problem" />
    <p role="status" class="text-sm text-muted empty:hidden">{{ sentTo && $t('sms.sent', { phone: sentTo }) }}</p>
    <UiTextField v-model="code" :label="label ?? $t('sms.code')" :error="error" autocomplete="one-time-code" inputmode="numeric" :maxlength="16" />
  </div>
</template>
