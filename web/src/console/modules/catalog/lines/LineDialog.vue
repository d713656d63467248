<script setup lang="ts">
// Edits a line, or adds one, whose first name becomes its lasting id.
import { useI18n } from 'vue-i18n'
import UiSelect from '@/ui/UiSelect.vue'
import { toast } from '../../../composables/toast'
import { useForm } from '../../../composables/useForm'
import FormField from '../../../ui/FormField.vue'
import EditDialog from '../EditDialog.vue'
import type { Entity } from '../types'
import { useWorkingDraft } from '../workingDraft'
import { unusedKey } from './unusedKey'

const { line } = defineProps<{ line?: Entity<'lines'>; carriers: Entity<'carriers'>[] }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const form = useForm(
  { name: line?.name ?? '', carrier: line?.carrier ?? '' },
  {
    validate: ({ name }) => ({ name: !name.trim() && t('c.ui.required') }),
    async submit(values) {
      await draft.save('lines', line?.key ?? (await unusedKey('lines', values.name)), { ...values, carrier: values.carrier || null }, line?.etag)
      toast(t('c.catalog.saved'))
      emit('close')
    },
  },
)
</script>

<template>
  <EditDialog v-slot="{ disabled }" :heading="line?.name ?? $t('c.catalog.line.add')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @reload="draft.noteNewVersion().then(() => emit('close'))" @close="emit('close')">
    <fieldset :disabled="disabled" class="grid min-w-0 gap-3 sm:grid-cols-2">
      <FormField v-model="form.values.name" :label="$t('c.catalog.fields.name')" :error="form.errors.name" />
      <UiSelect v-model="form.values.carrier" :label="$t('c.catalog.fields.carrier')" :error="form.errors.carrier" :options="[{ value: '', text: '' }, ...carriers.map(({ id = '', name }) => ({ value: id, text: name }))]" />
    </fieldset>
  </EditDialog>
</template>
