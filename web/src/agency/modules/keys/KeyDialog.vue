<script setup lang="ts">
// Creates an API key, or edits `apiKey`.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { asProblem } from '@/api/problem'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import CheckField from '@/console/ui/CheckField.vue'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { addKey, changeKey, type ApiKey, type Secrets } from './api'
import { addressList, callbackAdvice } from './keyText'

const { user, apiKey } = defineProps<{ user: string; apiKey?: ApiKey }>()
const emit = defineEmits<{ saved: [secrets?: Secrets]; close: [] }>()

const { t } = useI18n()
const urlAdvice = shallowRef<string>()
const form = useForm(
  {
    name: apiKey?.name ?? '',
    callback_url: apiKey?.callback_url ?? '',
    addresses: apiKey?.addresses.join('\n') ?? '',
    tier: apiKey?.tier ?? 'hmac',
    style: apiKey?.style ?? 'kv_key',
    may_omit_time: apiKey?.may_omit_time ?? false,
    always_200: apiKey?.always_200 ?? false,
  },
  {
    validate: ({ name }) => ({ name: !name.trim() && t('c.ui.required') }),
    async submit(values) {
      const md5Options = values.tier === 'md5' ? {} : ({ style: 'kv_key', may_omit_time: false } as const)
      const changes = { ...values, ...md5Options, name: values.name.trim(), addresses: addressList(values.addresses) }
      try {
        if (!apiKey) return emit('saved', await addKey(user, changes))
        await changeKey(user, apiKey.key_id, changes)
        toast(t('c.ui.saved'))
        emit('saved')
      } catch (error) {
        urlAdvice.value = callbackAdvice(asProblem(error))
        throw error
      }
    },
  },
)
const isAtLimit = computed(() => form.problem?.code === 'invalid_field' && form.problem.field === 'user')
const methods = computed(() => (['raw', 'hmac', 'md5'] as const).map((value) => ({ value, text: t(`a.keys.methods.${value}`) })))
const styles = computed(() => (['kv_key', 'kv_append', 'top'] as const).map((value) => ({ value, text: t(`a.keys.styles.${value}`) })))
</script>

<template>
  <FormDialog
    :heading="t(apiKey ? 'a.keys.edit' : 'a.keys.add')"
    :action="t(apiKey ? 'c.ui.save' : 'a.keys.create')"
    :pending="form.pending"
    :problem="isAtLimit ? undefined : form.problem"
    @submit="form.submit"
    @close="emit('close')"
  >
    <FormField v-model="form.values.name" :label="t('a.keys.name')" :hint="t('a.keys.nameHint')" :error="form.errors.name" maxlength="64" autocomplete="off" autofocus />
    <FormField
      v-model="form.values.callback_url"
      :label="t('a.keys.callbackUrl')"
      :hint="t('a.keys.callbackHint')"
      :error="form.errors.callback_url && (urlAdvice ?? form.errors.callback_url)"
      type="url"
      placeholder="https://"
      autocomplete="off"
    />
    <FormField v-model="form.values.addresses" :label="t('a.keys.addresses')" :hint="t('a.keys.addressesHint')" :error="form.errors.addresses && t('a.keys.badAddresses')" multiline rows="2" spellcheck="false" />
    <UiSelect v-model="form.values.tier" :label="t('a.keys.method')" :hint="t('a.keys.methodHint')" :options="methods" />
    <template v-if="form.values.tier === 'md5'">
      <UiSelect v-model="form.values.style" :label="t('a.keys.style')" :options="styles" />
      <CheckField v-model="form.values.may_omit_time" :label="t('a.keys.mayOmitTime')" />
    </template>
    <CheckField v-model="form.values.always_200" :label="t('a.keys.always200')" :hint="t('a.keys.always200Hint')" />
    <p v-if="isAtLimit" role="alert" class="text-danger">{{ t('a.keys.tooMany') }}</p>
  </FormDialog>
</template>
