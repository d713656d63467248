<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import type { Receipt } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { oneTimeCode, passwordOk } from '@/features/account/accountRules'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'

const route = useRoute()
const router = useRouter()
const store = useSettingsStore()

// From the link of a letter; what stands behind '#' is sent to nobody.
const token = ref(route.hash.slice(1))
// The link may open in a tab that shows this page already.
watch(() => route.hash, (hash) => (token.value = hash.slice(1) || token.value))
const account = ref('')
const receipt = shallowRef<Receipt>()
const code = ref('')
const password = ref('')
const tried = ref(false)
const done = ref(false)

const mayChoose = computed(() => token.value !== '' || receipt.value !== undefined)

const { run: ask, pending: asking, problem: askProblem } = useAsyncAction(async () => {
  if (account.value.trim()) receipt.value = await api.askRecovery(account.value.trim())
})

const { run: reset, pending, problem } = useAsyncAction(async () => {
  tried.value = true
  if (!passwordOk(password.value)) return
  const proof = token.value ? { token: token.value } : { receipt: receipt.value!.receipt, code: oneTimeCode(code.value) }
  await api.resetPassword(proof, password.value)
  done.value = true
  // The link is used up: it should not stay in the history.
  await router.replace({ name: 'recover' })
})

// A link does not say whose it was, so the form asks again.
async function startAgain(): Promise<void> {
  token.value = code.value = ''
  receipt.value = problem.value = undefined
  await router.replace({ name: 'recover' })
  await ask()
}
</script>

<template>
  <div class="mx-auto max-w-md">
    <h1 class="mb-5 text-3xl font-semibold tracking-tight">{{ $t('recovery.heading') }}</h1>
    <div class="card space-y-4 p-5 sm:p-6">
      <template v-if="done">
        <UiNotice tone="good">{{ $t('recovery.done') }}</UiNotice>
        <RouterLink :to="{ name: 'sign-in' }" class="flex min-h-11 items-center text-rail underline">{{ $t('account.signIn') }}</RouterLink>
      </template>
      <UiNotice v-else-if="!mayChoose && store.settings?.sends_email === false" tone="warn"><slot name="noMail">{{ $t('recovery.noMail') }}</slot></UiNotice>
      <form v-else-if="!mayChoose" class="space-y-4" novalidate @submit.prevent="ask()">
        <p class="text-muted">{{ $t('recovery.how') }}</p>
        <UiTextField v-model="account" :label="$t('recovery.account')" autocomplete="username" :maxlength="254" />
        <UiProblem :problem="askProblem" />
        <UiButton type="submit" variant="primary" class="w-full" :pending="asking" :disabled="!account.trim()">
          {{ $t('recovery.send') }}
        </UiButton>
      </form>
      <form v-else class="space-y-4" novalidate @submit.prevent="reset()">
        <template v-if="!token">
          <UiNotice>{{ $t('recovery.sent') }}</UiNotice>
          <UiTextField v-model="code" :label="$t('recovery.code')" autocomplete="one-time-code" :maxlength="16" />
        </template>
        <UiTextField
          v-model="password"
          type="password"
          :label="$t('profile.newPassword')"
          :hint="$t('account.passwordHint')"
          :error="tried && !passwordOk(password) ? $t('account.passwordShort') : undefined"
          autocomplete="new-password"
          :maxlength="128"
        />
        <UiProblem :problem="problem" />
        <UiButton type="submit" variant="primary" class="w-full" :pending="pending">{{ $t('recovery.set') }}</UiButton>
        <UiButton v-if="problem?.code === 'code_invalid'" class="w-full" @click="startAgain">{{ $t('recovery.sendAgain') }}</UiButton>
      </form>
    </div>
  </div>
</template>
