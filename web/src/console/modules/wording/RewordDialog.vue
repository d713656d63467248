<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { put } from '@/api/client'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { languageTag, type Language } from '@/i18n/languages'
import type { PassengerText } from './findTexts'

const props = defineProps<{ language: Language; entry: PassengerText }>()
const emit = defineEmits<{ saved: []; close: [] }>()

const { t } = useI18n()
const names = [...new Set(props.entry.original.match(/\{\w+\}/g))].join(' ')
const form = useForm({ text: props.entry.text ?? props.entry.original }, {
  validate: ({ text }) => ({ text: !text.trim() && t('c.wording.required') }),
  async submit({ text }) {
    await put('/admin/texts/{language}/{key}', { path: { language: props.language, key: props.entry.key }, body: { text: text.replace(/^\n+|\n+$/g, '') } })
    toast(t('c.wording.saved'))
    emit('saved')
    emit('close')
  },
})
</script>

<template>
  <FormDialog :heading="t('c.wording.reword')" :action="t('c.wording.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="emit('close')">
    <div>
      <p class="text-sm font-medium">{{ t('c.wording.original') }}</p>
      <p class="wrap-anywhere" :lang="languageTag(language)">{{ entry.original }}</p>
    </div>
    <FormField v-model="form.values.text" multiline rows="4" maxlength="1000" :lang="languageTag(language)" :label="t('c.wording.own')" :hint="names && t('c.wording.placeholders', { names })" :error="form.errors.text" />
  </FormDialog>
</template>
