<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import LegalLinks from '@/features/shop/LegalLinks.vue'
import { language } from '@/i18n'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { emailOk, oneTimeCode, passwordOk, usernameOk } from './accountRules'
import DemoAccounts from './DemoAccounts.vue'
import DeviceSignInPanel from './DeviceSignInPanel.vue'

defineProps<{ autofocus?: boolean }>()
const emit = defineEmits<{ done: [] }>()

const { t } = useI18n()
const session = useSessionStore()
const key = useIdempotencyKey()

const isNew = ref(false)
const byDevice = ref(false)
const wantsCode = ref(false)
const tried = ref(false)
const form = reactive({ username: '', password: '', email: '' })
const code = ref('')

// Existing passwords may be shorter than new ones have to be.
function passwordError() {
  if (isNew.value) return passwordOk(form.password) ? undefined : t('account.passwordShort')
  return form.password ? undefined : t('account.passwordMissing')
}

function nameError() {
  if (isNew.value) return usernameOk(form.username) ? undefined : t('account.usernameInvalid')
  return form.username.trim() ? undefined : t('account.nameMissing')
}

const errors = computed(() => {
  if (!tried.value) return {}
  return {
    username: nameError(),
    password: passwordError(),
    email: !isNew.value || emailOk(form.email) ? undefined : t('account.emailInvalid'),
  }
})

const { run: submit, pending, problem } = useAsyncAction(async () => {
  tried.value = true
  if (Object.values(errors.value).some(Boolean)) return
  const { username, password } = form
  if (isNew.value) await session.register({ ...form, language: language.value }, key.keyFor(form))
  else await session.signIn({ username: username.trim(), password, ...(code.value && { code: oneTimeCode(code.value) }) })
  key.done()
  emit('done')
})

// The password was right; the form goes on with the code.
watch(problem, (now) => {
  if (now?.code !== 'second_factor_required') return
  wantsCode.value = true
  problem.value = undefined
})

function show(asNew: boolean) {
  isNew.value = asNew
  byDevice.value = false
  wantsCode.value = false
  code.value = ''
  tried.value = false
  problem.value = undefined
}

function fill(account: { username: string; password: string }) {
  show(false)
  Object.assign(form, account)
}
</script>

<template>
  <div>
    <div class="mb-5 grid grid-cols-2 rounded-[10px] border border-line-strong bg-white p-0.5">
      <button
        v-for="asNew in [false, true]"
        :key="String(asNew)"
        type="button"
        :aria-pressed="isNew === asNew"
        class="min-h-11 rounded-lg"
        :class="isNew === asNew ? 'bg-rail-soft font-medium text-rail-deep' : 'text-muted'"
        @click="show(asNew)"
      >
        {{ asNew ? $t('account.newHere') : $t('account.haveAccount') }}
      </button>
    </div>
    <DeviceSignInPanel v-if="byDevice" @done="$emit('done')" />
    <form v-else class="space-y-4" novalidate @submit.prevent="submit()">
      <UiTextField
        v-model="form.username"
        :label="$t('account.username')"
        :hint="$t(isNew ? 'account.usernameHint' : 'account.orEmail')"
        :error="errors.username"
        autocomplete="username"
        :autofocus="autofocus"
        :maxlength="isNew ? 64 : 254"
      />
      <UiTextField
        v-model="form.password"
        type="password"
        :label="$t('account.password')"
        :hint="isNew ? $t('account.passwordHint') : undefined"
        :error="errors.password"
        :autocomplete="isNew ? 'new-password' : 'current-password'"
        :maxlength="128"
      />
      <UiTextField
        v-if="isNew"
        v-model="form.email"
        type="email"
        :label="$t('account.email')"
        :error="errors.email"
        autocomplete="email"
      />
      <UiTextField
        v-if="wantsCode"
        v-model="code"
        :label="$t('factor.code')"
        :hint="$t('factor.codeHint')"
        autocomplete="one-time-code"
        :maxlength="16"
      />
      <UiProblem :problem="problem" />
      <LegalLinks v-if="isNew" />
      <UiButton type="submit" variant="primary" class="w-full" :pending="pending">
        {{ isNew ? $t('account.create') : $t('account.signIn') }}
      </UiButton>
    </form>
    <div v-if="!isNew" class="mt-3 flex flex-wrap justify-between gap-x-4">
      <button type="button" class="min-h-11 text-rail underline" @click="byDevice = !byDevice">
        {{ byDevice ? $t('device.byPassword') : $t('device.byDevice') }}
      </button>
      <RouterLink :to="{ name: 'recover' }" class="flex min-h-11 items-center text-rail underline">
        {{ $t('recovery.link') }}
      </RouterLink>
    </div>
    <DemoAccounts class="mt-5" @fill="fill" />
  </div>
</template>
