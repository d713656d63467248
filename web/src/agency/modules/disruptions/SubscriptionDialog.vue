<script setup lang="ts">
// Subscribes to disruption callbacks, or changes or ends the subscription.
import { computed, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { asProblem } from '@/api/problem'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import { useResource } from '@/console/composables/useResource'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { listKeys } from '../keys/api'
import { callbackAdvice } from '../keys/keyText'
import { subscribe, unsubscribe, type Subscription } from './api'

const { subscription } = defineProps<{ subscription: Subscription }>()
const emit = defineEmits<{ saved: []; close: [] }>()

const { t } = useI18n()
const keys = useResource((signal) => listKeys('', signal))
const options = computed(() => keys.data?.map(({ key_id: value, name, enabled }) => ({ value, text: enabled ? name : t('a.disruptions.callback.disabledKey', { name }) })) ?? [])
const urlAdvice = shallowRef<string>()

function finish(): void {
  toast(t('c.ui.saved'))
  emit('saved')
  emit('close')
}
const form = useForm(
  { key_id: subscription.key_id ?? '', url: subscription.url ?? '' },
  {
    validate: ({ url }) => ({ url: !url.trim() && t('c.ui.required') }),
    async submit(values) {
      urlAdvice.value = undefined
      try {
        await subscribe(values)
      } catch (error) {
        urlAdvice.value = callbackAdvice(asProblem(error))
        throw error
      }
      finish()
    },
  },
)
const end = useAsyncAction(() => unsubscribe().then(finish))
watch(options, ([first]) => (form.values.key_id ||= first?.value ?? ''))
</script>

<template>
  <FormDialog
    :heading="t('a.disruptions.callback.heading')"
    :action="t('c.ui.save')"
    :pending="form.pending"
    :disabled="!options.length"
    :problem="form.problem ?? end.problem.value ?? keys.problem"
    @submit="form.submit"
    @close="emit('close')"
  >
    <p class="text-muted">{{ t('a.disruptions.callback.text') }}</p>
    <UiNotice v-if="keys.data?.length === 0" tone="warn">
      {{ t('a.disruptions.callback.noKey') }} <RouterLink to="/api-keys" class="link">{{ t('a.keys.title') }}</RouterLink>
    </UiNotice>
    <UiSelect v-else v-model="form.values.key_id" :label="t('a.disruptions.callback.key')" :options="options" />
    <FormField v-model="form.values.url" :label="t('a.callbacks.address')" :error="form.errors.url && (urlAdvice ?? form.errors.url)" type="url" placeholder="https://" autocomplete="off" autofocus />
    <div v-if="subscription.url" class="flex flex-wrap items-center justify-between gap-2">
      <RouterLink to="/callbacks?about=disruptions" class="link">{{ t('a.disruptions.callback.deliveries') }}</RouterLink>
      <UiButton variant="quiet" :pending="end.pending.value" @click="end.run">{{ t('a.disruptions.callback.end') }}</UiButton>
    </div>
  </FormDialog>
</template>
