<script setup lang="ts">
// Renames a draft. Without one, it creates a draft and makes it the working one.
import { useI18n } from 'vue-i18n'
import { useForm } from '../../../composables/useForm'
import FormDialog from '../../../ui/FormDialog.vue'
import FormField from '../../../ui/FormField.vue'
import { draftsApi } from '../api'
import type { Draft } from '../types'
import { useWorkingDraft } from '../workingDraft'

const { draft } = defineProps<{ draft?: Draft }>()
const emit = defineEmits<{ saved: []; close: [] }>()

const { t } = useI18n()
const working = useWorkingDraft()
const form = useForm(
  { name: draft?.name ?? '', comment: draft?.comment ?? '' },
  {
    validate: ({ name }) => ({ name: !name.trim() && t('c.ui.required') }),
    async submit(values) {
      if (draft) await draftsApi.describe(draft, values)
      else working.choose(await draftsApi.create(values))
      emit('saved')
      emit('close')
    },
  },
)
</script>

<template>
  <FormDialog :heading="$t(draft ? 'c.catalog.draft.rename' : 'c.catalog.draft.add')" :action="$t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="emit('close')">
    <FormField v-model="form.values.name" :label="$t('c.catalog.fields.name')" :error="form.errors.name" />
    <FormField v-model="form.values.comment" :label="$t('c.catalog.comment')" :error="form.errors.comment" />
  </FormDialog>
</template>
