<script setup lang="ts">
// The form that creates an API client, or replaces the secret of `client`.
import { useI18n } from 'vue-i18n'
import { useForm } from '../../composables/useForm'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { accessApi, type ApiClient, type ClientSecret } from './api'
import { cleanId, idError } from './names'

const { client, taken } = defineProps<{ client?: ApiClient; taken: readonly string[] }>()
const emit = defineEmits<{ done: [secret: ClientSecret]; close: [] }>()

const { t } = useI18n()
const form = useForm({ name: client?.client_id ?? '', title: client?.title ?? '' }, {
  validate: ({ name, title }) => ({ name: !client && idError(name, 3, taken), title: !title.trim() && t('c.ui.required') }),
  submit: async ({ name, title }) => emit('done', await accessApi.saveClient(cleanId(name), title.trim(), !client)),
})
</script>

<template>
  <FormDialog
    :heading="t(client ? 'c.access.clients.renew' : 'c.access.clients.add')"
    :action="t('c.access.clients.createSecret')"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit()"
    @close="emit('close')"
  >
    <p v-if="client">{{ t('c.access.clients.renewText', { name: client.client_id }) }}</p>
    <FormField
      v-model="form.values.name"
      :label="t('c.access.clients.id')"
      :hint="t('c.access.idHint', { least: 3 })"
      :error="form.errors.name"
      :disabled="client !== undefined"
      autocomplete="off"
      autocapitalize="off"
      autofocus
    />
    <FormField v-model="form.values.title" :label="t('c.access.clients.name')" :error="form.errors.title" maxlength="64" autocomplete="off" />
  </FormDialog>
</template>
