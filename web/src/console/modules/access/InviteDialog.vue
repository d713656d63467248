<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { staffLanguages } from '@/console/i18n/staffLanguages'
import { locale } from '@/i18n'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useForm } from '../../composables/useForm'
import { instantIn } from '../../composables/zonedTime'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { accessApi, type IssuedInvitation, type Role } from './api'
import { roleTitle } from './names'

const { roles } = defineProps<{ roles: readonly Role[]; lacksEmail: boolean }>()
const emit = defineEmits<{ done: [issued: IssuedInvitation]; close: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const zone = useSettingsStore().settings?.zone
const everybodys = roles.find(({ name }) => name === 'customer')?.permissions ?? []
const offered = roles.filter(({ name, permissions }) => name !== 'customer' && permissions.every((each) => access.may(each) || everybodys.includes(each)))
const options = computed(() => offered.map((role) => ({ value: role.name, text: roleTitle(role) })))
const languages = staffLanguages()

const form = useForm({ email: '', role: (offered.find(({ name }) => name === 'clerk') ?? offered[0])?.name ?? '', language: locale.value, until: '' }, {
  validate: ({ email }) => ({ email: !email.trim() && t('c.ui.required') }),
  submit: async ({ until, ...rest }) => emit('done', await accessApi.invite({ ...rest, ...(until && { until: instantIn(zone, until) }) })),
})
</script>

<template>
  <FormDialog
    :heading="t('c.access.invitations.invite')"
    :action="t(lacksEmail ? 'c.access.invitations.createLink' : 'c.access.invitations.send')"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit()"
    @close="emit('close')"
  >
    <UiNotice v-if="lacksEmail" tone="warn">{{ t('c.access.invitations.noEmail') }}</UiNotice>
    <FormField v-model="form.values.email" :label="t('c.access.invitations.email')" :error="form.errors.email" inputmode="email" maxlength="254" autocomplete="off" autocapitalize="off" autofocus />
    <UiSelect v-model="form.values.role" :label="t('c.access.staff.role')" :options="options" :error="form.errors.role" />
    <UiSelect v-model="form.values.language" :label="t('c.access.invitations.language')" :options="languages" />
    <FormField v-model="form.values.until" :label="t('c.access.invitations.until')" :hint="t('c.access.staff.untilHint', { zone })" :error="form.errors.until" type="datetime-local" />
  </FormDialog>
</template>
