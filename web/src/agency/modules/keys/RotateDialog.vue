<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useForm } from '@/console/composables/useForm'
import CheckField from '@/console/ui/CheckField.vue'
import FormDialog from '@/console/ui/FormDialog.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { rotateSecret, type ApiKey, type SecretName, type Secrets } from './api'

const { user, apiKey } = defineProps<{ user: string; apiKey: ApiKey }>()
const emit = defineEmits<{ saved: [secrets: Secrets]; close: [] }>()

const { t } = useI18n()
const form = useForm(
  { which: 'secret' as SecretName, endsNow: false },
  { submit: async ({ which, endsNow }) => emit('saved', await rotateSecret(user, apiKey.key_id, which, endsNow)) },
)
const options = computed(() => (['secret', 'webhook_secret'] as const).map((value) => ({ value, text: `${value} · ${t(`a.keys.secrets.${value}`)}` })))
</script>

<template>
  <FormDialog :heading="t('a.keys.rotate.heading', { name: apiKey.name })" :action="t('a.keys.rotate.action')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="emit('close')">
    <UiSelect v-model="form.values.which" :label="t('a.keys.rotate.which')" :options="options" />
    <CheckField v-model="form.values.endsNow" :label="t('a.keys.rotate.endsNow')" :hint="t('a.keys.rotate.endsNowHint')" />
  </FormDialog>
</template>
