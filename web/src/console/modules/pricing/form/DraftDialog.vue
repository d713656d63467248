<script setup lang="ts">
// A dialog that saves a nested form into the working draft. Without permission it only shows the values.
import { useI18n } from 'vue-i18n'
import { toast } from '@/console/composables/toast'
import FormDialog from '@/console/ui/FormDialog.vue'
import EditProblem from '../../catalog/EditProblem.vue'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { provideForm } from './nestedForm'

const props = defineProps<{ heading: string; save: () => Promise<unknown>; wide?: boolean }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const form = provideForm(() => props.save())

async function submit() {
  if (!(await form.submit())) return
  toast(t('c.pricing.savedToDraft'))
  emit('close')
}

async function loadTheirs() {
  await draft.noteNewVersion()
  emit('close')
}
</script>

<template>
  <FormDialog :heading="heading" :action="$t('c.ui.save')" :wide="wide" :pending="form.pending" :disabled="!draft.editable" @submit="submit" @close="emit('close')">
    <fieldset :disabled="!draft.editable" class="min-w-0 space-y-4"><slot /></fieldset>
    <EditProblem :problem="form.problem" @reload="loadTheirs" />
  </FormDialog>
</template>
