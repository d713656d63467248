<script setup lang="ts">
// Edits a carrier, or adds one, whose first name becomes its lasting id.
import { useI18n } from 'vue-i18n'
import { toast } from '../../../composables/toast'
import { useForm } from '../../../composables/useForm'
import FormField from '../../../ui/FormField.vue'
import EditDialog from '../EditDialog.vue'
import type { Entity } from '../types'
import { useWorkingDraft } from '../workingDraft'
import { unusedKey } from './unusedKey'

const { carrier } = defineProps<{ carrier?: Entity<'carriers'> }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const form = useForm(
  { name: carrier?.name ?? '', url: carrier?.url ?? '' },
  {
    validate: ({ name }) => ({ name: !name.trim() && t('c.ui.required') }),
    async submit(values) {
      await draft.save('carriers', carrier?.key ?? (await unusedKey('carriers', values.name)), values, carrier?.etag)
      toast(t('c.catalog.saved'))
      emit('close')
    },
  },
)
</script>

<template>
  <EditDialog v-slot="{ disabled }" :heading="carrier?.name ?? $t('c.catalog.line.addCarrier')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @reload="draft.noteNewVersion().then(() => emit('close'))" @close="emit('close')">
    <fieldset :disabled="disabled" class="grid min-w-0 gap-3 sm:grid-cols-2">
      <FormField v-model="form.values.name" :label="$t('c.catalog.fields.name')" :error="form.errors.name" />
      <FormField v-model="form.values.url" :label="$t('c.catalog.fields.url')" :error="form.errors.url" inputmode="url" />
    </fieldset>
  </EditDialog>
</template>
