<script setup lang="ts">
// Sets or deletes one translation. One whose source is gone can only be copied or deleted.
import { useI18n } from 'vue-i18n'
import { put } from '@/api/client'
import type { Schemas } from '@/api/types'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { languages, languageTag, type Language } from '@/i18n/languages'

const props = defineProps<{ language: Language; entry: Schemas['OperatorText'] }>()
const emit = defineEmits<{ saved: []; close: [] }>()

const { t } = useI18n()
const isPage = props.entry.kind === 'page'
const isUnused = props.entry.kind === 'unused'
const isLong = isPage || props.entry.source.includes('\n')
const form = useForm({ text: props.entry.text ?? '' }, {
  async submit(values) {
    const text = isUnused ? '' : values.text.trim()
    await put('/admin/translations/{language}', { path: { language: props.language }, body: { source: props.entry.source, text } })
    toast(t(text ? 'c.wording.translations.saved' : 'c.wording.translations.deleted'))
    emit('saved')
    emit('close')
  },
})
</script>

<template>
  <FormDialog
    :heading="t('c.wording.translations.heading', { name: languages[language].name })"
    :action="t(isUnused ? 'c.wording.translations.delete' : 'c.wording.translations.save')"
    :danger="isUnused"
    :wide="isLong"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit"
    @close="emit('close')"
  >
    <FormField v-if="isLong" :model-value="entry.source" multiline rows="8" readonly :label="t('c.wording.original')" />
    <div v-else>
      <p class="text-sm font-medium">{{ t('c.wording.original') }}</p>
      <p class="wrap-anywhere">{{ entry.source }}</p>
    </div>
    <FormField
      v-model="form.values.text"
      :multiline="isLong"
      :rows="isLong ? 12 : undefined"
      :readonly="isUnused"
      :lang="languageTag(language)"
      :label="t('c.wording.translations.own')"
      :hint="t(`c.wording.translations.hints.${isUnused ? 'unused' : isPage ? 'page' : 'line'}`)"
      :error="form.errors.text"
    />
  </FormDialog>
</template>
