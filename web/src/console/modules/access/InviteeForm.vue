<script setup lang="ts">
// The new account of somebody who was invited.
import { useI18n } from 'vue-i18n'
import { passwordOk, usernameOk } from '@/features/account/accountRules'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useForm } from '../../composables/useForm'
import FormField from '../../ui/FormField.vue'
import { hasCode } from '../catalog/refusals'
import { accessApi } from './api'
import { cleanId } from './names'

const { token, email, done } = defineProps<{ token: string; email: string; done: () => Promise<void> }>()

const { t } = useI18n()
const session = useSessionStore()

const form = useForm({ username: cleanId(email).replace(/[+@].*|[^\w.-]/g, ''), password: '', repeated: '' }, {
  validate: ({ username, password, repeated }) => ({
    username: !usernameOk(cleanId(username)) && t('account.usernameInvalid'),
    password: !passwordOk(password) && t('account.passwordShort'),
    repeated: repeated !== password && t('c.setup.administrator.mismatch'),
  }),
  async submit({ username, password }) {
    const credentials = { username: cleanId(username), password }
    try {
      await accessApi.acceptInvitation({ token, ...credentials })
      await session.signIn(credentials)
    } catch (error) {
      if (!hasCode(error, 'invitation_invalid')) throw error
      // An earlier attempt may have succeeded without its response arriving.
      await session.signIn(credentials).catch(() => Promise.reject(error))
    }
    await done()
  },
})
</script>

<template>
  <form novalidate class="space-y-4" @submit.prevent="form.submit">
    <FormField v-model="form.values.username" :label="t('account.username')" :hint="t('c.access.accept.usernameHint')" :error="form.errors.username" autocomplete="username" autocapitalize="none" />
    <FormField v-model="form.values.password" :label="t('account.password')" :hint="t('account.passwordHint')" :error="form.errors.password" type="password" autocomplete="new-password" />
    <FormField v-model="form.values.repeated" :label="t('c.setup.administrator.repeat')" :error="form.errors.repeated" type="password" autocomplete="new-password" />
    <UiProblem :problem="form.problem" />
    <UiButton type="submit" variant="primary" class="w-full" :pending="form.pending">{{ t('c.access.accept.title') }}</UiButton>
  </form>
</template>
