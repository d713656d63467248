<script setup lang="ts">
// Writes to all passengers of a departure. Only a text that has been previewed can be sent.
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Schemas } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { toast } from '@/console/composables/toast'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { locale } from '@/i18n'
import UiNotice from '@/ui/UiNotice.vue'
import { departuresApi } from './api'
import UnreachableList from './UnreachableList.vue'

const { departureId } = defineProps<{ departureId: string }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const key = useIdempotencyKey()
const text = ref('')
const previewed = shallowRef<{ text: string; preview: Schemas['DepartureMessagePreview'] }>()
const preview = computed(() => (previewed.value?.text === text.value ? previewed.value.preview : undefined))
const languageName = (code: string): string | undefined => new Intl.DisplayNames(locale.value, { type: 'language' }).of(code)

const { run, pending, problem } = useAsyncAction(async () => {
  if (!preview.value) {
    previewed.value = { text: text.value, preview: await departuresApi.previewMessage(departureId, text.value) }
    return
  }
  const { bookings } = await departuresApi.sendMessage(departureId, text.value, key.keyFor(text.value))
  toast(t('c.departures.message.queued', bookings))
  emit('close')
})
</script>

<template>
  <FormDialog
    :heading="$t('c.departures.message.title')"
    :action="preview ? $t('c.departures.message.send', preview.bookings) : $t('c.departures.message.preview')"
    :disabled="preview ? !preview.can_send || !preview.bookings : !text.trim()"
    :pending="pending"
    :problem="problem"
    wide
    @submit="run"
    @close="emit('close')"
  >
    <FormField v-model="text" :label="$t('c.departures.message.text')" :hint="$t('c.departures.message.hint')" maxlength="2000" multiline autofocus />
    <template v-if="preview">
      <UiNotice v-if="!preview.can_send" tone="warn">{{ $t('c.departures.message.noMail') }}</UiNotice>
      <p role="status" class="font-medium">{{ $t('c.departures.message.reaches', preview.passengers) }}</p>
      <UnreachableList :bookings="preview.unreachable" />
      <details v-for="(email, index) in preview.emails" :key="email.language" :open="index === 0" class="rounded-lg border border-line p-3">
        <summary class="cursor-pointer text-muted">{{ $t('c.departures.message.example', { language: languageName(email.language) }, email.bookings) }}</summary>
        <div :lang="email.language" class="mt-2 space-y-2 wrap-anywhere">
          <p class="font-semibold">{{ email.subject }}</p>
          <p v-for="(paragraph, line) in email.paragraphs" :key="line">{{ paragraph }}</p>
        </div>
      </details>
    </template>
  </FormDialog>
</template>
