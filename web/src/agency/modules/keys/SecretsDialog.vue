<script setup lang="ts">
// Shows new secrets, once. A stray click beside the dialog must not lose them, so it closes only after a confirmation.
import { ref } from 'vue'
import CheckField from '@/console/ui/CheckField.vue'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import CodeBlock from '@/console/ui/CodeBlock.vue'
import type { Secrets } from './api'

defineProps<{ secrets: Secrets }>()
const emit = defineEmits<{ close: [] }>()

const names = ['api_key', 'secret', 'webhook_secret'] as const
const isSaved = ref(false)
const triedToClose = ref(false)

function close(): void {
  if (isSaved.value) emit('close')
  else triedToClose.value = true
}
</script>

<template>
  <UiDialog :heading="$t('a.keys.secrets.heading')" @close="close">
    <div class="space-y-3">
      <UiNotice tone="warn">{{ $t('a.keys.secrets.once') }}</UiNotice>
      <template v-for="name in names" :key="name">
        <div v-if="secrets[name]" class="space-y-1">
          <p><code class="font-mono font-medium">{{ name }}</code> <span class="ms-1 text-sm text-muted">{{ $t(`a.keys.secrets.${name}`) }}</span></p>
          <CodeBlock :text="secrets[name]" :label="name" wrap />
        </div>
      </template>
      <CheckField v-model="isSaved" :label="$t('a.keys.secrets.saved')" />
      <p v-if="triedToClose && !isSaved" role="alert" class="text-danger">{{ $t('a.keys.secrets.confirmFirst') }}</p>
      <div class="flex justify-end"><UiButton variant="primary" @click="close">{{ $t('a.keys.secrets.done') }}</UiButton></div>
    </div>
  </UiDialog>
</template>
