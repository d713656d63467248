<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useForm } from '../../composables/useForm'
import FormField from '../../ui/FormField.vue'
import { hasCode } from '../catalog/refusals'
import { createAdministrator } from './api'
import StepCard from './StepCard.vue'

const props = defineProps<{ token: string; done: () => Promise<void> }>()

const { t } = useI18n()
const session = useSessionStore()

const form = useForm(
  { username: '', email: '', password: '', repeated: '' },
  {
    validate: ({ username, email, password, repeated }) => ({
      username: !username.trim() && t('c.ui.required'),
      email: !email.trim() && t('c.ui.required'),
      password: !password && t('c.ui.required'),
      repeated: repeated !== password && t('c.setup.administrator.mismatch'),
    }),
    async submit({ email, password, ...typed }) {
      const username = typed.username.normalize('NFKC').trim().toLowerCase()
      try {
        await createAdministrator({ token: props.token, username, email, password, language: locale.value })
      } catch (error) {
        // An earlier attempt may have succeeded without its response arriving.
        if (!hasCode(error, 'setup_complete')) throw error
      }
      await session.signIn({ username, password }).finally(props.done)
    },
  },
)
</script>

<template>
  <StepCard :heading="$t('c.setup.administrator.heading')" :text="$t('c.setup.administrator.text')">
    <form novalidate class="space-y-5" @submit.prevent="form.submit">
      <div class="grid gap-4 sm:grid-cols-2">
        <FormField v-model="form.values.username" :label="$t('account.username')" :hint="$t('account.usernameHint')" :error="form.errors.username" autocomplete="username" autocapitalize="none" />
        <FormField v-model="form.values.email" :label="$t('account.email')" :hint="$t('c.setup.administrator.emailHint')" :error="form.errors.email" inputmode="email" autocomplete="email" />
        <FormField v-model="form.values.password" :label="$t('account.password')" :hint="$t('account.passwordHint')" :error="form.errors.password" type="password" autocomplete="new-password" />
        <FormField v-model="form.values.repeated" :label="$t('c.setup.administrator.repeat')" :error="form.errors.repeated" type="password" autocomplete="new-password" />
      </div>
      <UiProblem :problem="form.problem" />
      <UiButton type="submit" variant="primary" :pending="form.pending">{{ $t('c.setup.administrator.action') }}</UiButton>
    </form>
  </StepCard>
</template>
