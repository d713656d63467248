<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import UiNotice from '@/ui/UiNotice.vue'
import CodeBlock from '@/console/ui/CodeBlock.vue'
import { serverText } from '../../shared/serverText'
import { testCallback, type ApiKey, type CallbackTest } from './api'
import { callbackAdvice } from './keyText'

const { user, apiKey } = defineProps<{ user: string; apiKey: ApiKey }>()
defineEmits<{ close: [] }>()

const { t } = useI18n()
const url = ref(apiKey.callback_url ?? '')
const result = shallowRef<CallbackTest>()
const { run, pending, problem } = useAsyncAction(async () => {
  result.value = undefined
  result.value = await testCallback(user, apiKey.key_id, url.value)
})
const urlError = computed(() => problem.value && callbackAdvice(problem.value))
</script>

<template>
  <FormDialog :heading="t('a.keys.test.open')" :action="t('a.keys.test.send')" :pending="pending" :problem="urlError ? undefined : problem" @submit="run" @close="$emit('close')">
    <p class="text-muted">{{ t('a.keys.test.text', { name: apiKey.name }) }}</p>
    <FormField v-model="url" :label="t('a.keys.test.url')" :error="urlError" type="url" placeholder="https://" autocomplete="off" autofocus />
    <template v-if="result">
      <UiNotice :tone="result.delivered ? 'good' : 'danger'">
        <p class="font-semibold">{{ t(result.delivered ? 'a.keys.test.delivered' : 'a.keys.test.failed') }}</p>
        <p><template v-if="result.status">HTTP {{ result.status }} · </template>{{ result.milliseconds }} ms</p>
        <p v-if="result.failure">{{ serverText(result.failure, 'text') }}</p>
      </UiNotice>
      <div v-if="result.server_flags" class="space-y-1">
        <p>{{ t('a.keys.test.flags') }}</p>
        <CodeBlock :text="result.server_flags" :label="t('a.keys.test.flagsLabel')" wrap />
      </div>
    </template>
  </FormDialog>
</template>
