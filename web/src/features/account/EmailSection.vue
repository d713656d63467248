<script setup lang="ts">
import { computed, reactive, ref, shallowRef } from 'vue'
import { api } from '@/api/endpoints'
import type { Me, Receipt } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { emailOk, oneTimeCode } from './accountRules'
import OwnPasswordField from './OwnPasswordField.vue'

const { me } = defineProps<{ me: Me }>()
const emit = defineEmits<{ changed: [] }>()

const store = useSettingsStore()
const sendsEmail = computed(() => store.settings?.sends_email !== false)
const open = ref(false)
const tried = ref(false)
const form = reactive({ email: '', password: '' })
const receipt = shallowRef<Receipt>()
const code = ref('')

const { run: ask, pending: asking, problem: askProblem } = useAsyncAction(async (another: boolean) => {
  tried.value = another
  if (another && !(emailOk(form.email) && form.password)) return
  receipt.value = await api.askConfirmation(another ? { ...form } : {})
  open.value = false
})

const { run: confirm, pending, problem } = useAsyncAction(async () => {
  await api.confirmEmail({ receipt: receipt.value!.receipt, code: oneTimeCode(code.value) })
  receipt.value = undefined
  Object.assign(form, { email: '', password: '' })
  code.value = ''
  emit('changed')
})
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <div class="min-w-0">
        <h2 class="text-xl font-semibold">{{ $t('account.email') }}</h2>
        <p class="break-all">{{ me.email }}</p>
        <p v-if="!sendsEmail" class="text-sm text-warn">{{ $t('reach.noMail') }}</p>
        <p v-else-if="me.email" class="text-sm" :class="me.email_confirmed ? 'text-rail' : 'text-warn'">
          {{ me.email_confirmed ? $t('profile.confirmed') : $t('profile.notConfirmed') }}
        </p>
      </div>
      <div v-if="sendsEmail" class="flex flex-wrap gap-3">
        <UiButton v-if="me.email && !me.email_confirmed && !receipt" :pending="asking" @click="ask(false)">{{ $t('profile.confirm') }}</UiButton>
        <UiButton v-if="!open" @click="open = true">{{ $t(me.email ? 'profile.changeEmail' : 'sms.addEmail') }}</UiButton>
      </div>
    </div>
    <form v-if="open" class="space-y-4" novalidate @submit.prevent="ask(true)">
      <UiTextField
        v-model="form.email"
        type="email"
        :label="$t('profile.newEmail')"
        :error="tried && !emailOk(form.email) ? $t('account.emailInvalid') : undefined"
        autocomplete="email"
      />
      <OwnPasswordField v-model="form.password" :phone="me.sign_in_phone" />
      <UiButton type="submit" variant="primary" :pending="asking">{{ $t('profile.sendLetter') }}</UiButton>
    </form>
    <UiProblem :problem="askProblem" />
    <form v-if="receipt && !open" class="space-y-4" novalidate @submit.prevent="confirm()">
      <UiNotice>{{ $t('profile.letterSent') }}</UiNotice>
      <UiTextField v-model="code" :label="$t('recovery.code')" autocomplete="one-time-code" :maxlength="16" />
      <UiProblem :problem="problem" />
      <UiButton type="submit" variant="primary" :pending="pending">{{ $t('profile.confirm') }}</UiButton>
    </form>
  </section>
</template>
