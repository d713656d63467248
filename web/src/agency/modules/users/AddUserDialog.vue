<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useForm } from '@/console/composables/useForm'
import CheckField from '@/console/ui/CheckField.vue'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { emailOk, passwordOk, usernameOk } from '@/features/account/accountRules'
import { locale } from '@/i18n'
import { useAccessStore } from '@/stores/access'
import { useBranches } from '../../shared/branches'
import { taskTypes } from '../../shared/tasks'
import { addMember, type Member } from './api'
import ContactFields from './ContactFields.vue'
import RightsFields from './RightsFields.vue'
import { cleanUsername } from './typedText'

const { scope } = defineProps<{ scope: string }>()
const emit = defineEmits<{ done: [Member]; close: [] }>()

const { t } = useI18n()
const branches = useBranches()
const access = useAccessStore()

const form = useForm({ username: '', password: '', email: '', name: '', company: '', phone: '', scope, types: taskTypes.filter((type): boolean => type !== 'change_ticket'), offices: [] as string[], administrator: false }, {
  validate: (values) => ({
    username: !usernameOk(cleanUsername(values.username)) && t('account.usernameInvalid'),
    password: !passwordOk(values.password) && t('account.passwordShort'),
    email: values.email.trim() !== '' && !emailOk(values.email) && t('account.emailInvalid'),
  }),
  async submit({ email, ...values }) {
    const cleaned = { username: cleanUsername(values.username), ...(email.trim() && { email }) }
    emit('done', await addMember({ ...values, ...cleaned, language: locale.value }))
  },
})
</script>

<template>
  <FormDialog :heading="t('a.users.add')" :action="t('a.users.create')" :pending="form.pending" :problem="form.problem" wide @submit="form.submit()" @close="emit('close')">
    <div class="grid gap-4 sm:grid-cols-3">
      <FormField v-model="form.values.username" :label="t('account.username')" :hint="t('account.usernameHint')" :error="form.errors.username" maxlength="64" autocomplete="off" autocapitalize="off" autofocus />
      <FormField v-model="form.values.password" :label="t('a.users.firstPassword')" :hint="t('a.users.firstPasswordHint')" :error="form.errors.password" type="password" maxlength="128" autocomplete="new-password" />
      <FormField v-model="form.values.email" :label="t('a.users.optionalEmail')" :error="form.errors.email" inputmode="email" autocomplete="off" autocapitalize="off" />
      <ContactFields v-model:name="form.values.name" v-model:company="form.values.company" v-model:phone="form.values.phone" :errors="form.errors" />
    </div>
    <RightsFields v-model:scope="form.values.scope" v-model:types="form.values.types" v-model:offices="form.values.offices" :errors="form.errors" />
    <template v-if="access.may('giveRole')">
      <CheckField
        v-model="form.values.administrator"
        :label="t('a.users.asAdministrator')"
        :hint="form.values.scope === '/' ? t('a.users.asSuperHint') : t('a.users.asAdministratorHint', { scope: branches.nameOf(form.values.scope) })"
      />
      <p v-if="form.errors.administrator" role="alert" class="text-sm text-danger">{{ form.errors.administrator }}</p>
    </template>
  </FormDialog>
</template>
