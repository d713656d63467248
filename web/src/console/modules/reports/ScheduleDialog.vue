<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { newKey } from '@/api/key'
import { staffLanguages } from '@/console/i18n/staffLanguages'
import { locale } from '@/i18n'
import { useAccessStore } from '@/stores/access'
import UiSelect from '@/ui/UiSelect.vue'
import { useForm } from '../../composables/useForm'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { fileFormats, reportsApi, type NewSchedule, type Schedule } from './api'
import { reportKinds, reportNames } from './reportKinds'

const recipientsMax = 20
const languages = staffLanguages()

const { schedule } = defineProps<{ schedule?: Schedule }>()
const emit = defineEmits<{ saved: []; close: [] }>()

const { t } = useI18n()
const access = useAccessStore()

const id = schedule?.schedule_id ?? newKey().toLowerCase()
const readable = reportNames.filter((name) => access.may(reportKinds[name].permission))
// Also from a pasted "Li Na <lina@example.org>; ...".
const addressesIn = (text: string) => text.replace(/[^,;，；、\n<>]*<([^>]*)>/g, '$1,').split(/[\s,;，；、]+/).filter(Boolean)

const form = useForm<Omit<NewSchedule, 'recipients'> & { recipients: string }>(
  {
    name: schedule?.name ?? '',
    report: schedule?.report ?? readable[0] ?? 'sales',
    frequency: schedule?.frequency ?? 'daily',
    format: schedule?.format ?? 'xlsx',
    lang: schedule?.lang ?? locale.value,
    recipients: schedule?.recipients.join('\n') ?? '',
  },
  {
    validate({ name, recipients }) {
      const count = addressesIn(recipients).length
      return {
        name: !name.trim() && t('c.ui.required'),
        recipients: count === 0 ? t('c.ui.required') : count > recipientsMax && t('c.reports.schedules.recipientsHint', { most: recipientsMax }),
      }
    },
    async submit(values) {
      await reportsApi.putSchedule(id, { ...values, recipients: addressesIn(values.recipients) })
      emit('saved')
    },
  },
)

const optionsOf = <Value extends string>(group: string, values: readonly Value[]) => values.map((value) => ({ value, text: t(`c.reports.${group}.${value}`) }))
const reports = computed(() => optionsOf('names', readable))
</script>

<template>
  <FormDialog
    :heading="t(schedule ? 'c.reports.schedules.edit' : 'c.reports.schedules.add')"
    :action="t('c.ui.save')"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit()"
    @close="emit('close')"
  >
    <FormField v-model="form.values.name" :label="t('c.reports.schedules.name')" :error="form.errors.name" maxlength="80" />
    <div class="grid gap-4 sm:grid-cols-2">
      <UiSelect v-model="form.values.report" :label="t('c.reports.schedules.report')" :options="reports" :error="form.errors.report" />
      <UiSelect v-model="form.values.frequency" :label="t('c.reports.schedules.frequency')" :options="optionsOf('frequencies', ['daily', 'weekly', 'monthly'] as const)" />
      <UiSelect v-model="form.values.format" :label="t('c.reports.schedules.format')" :options="optionsOf('formats', fileFormats)" />
      <UiSelect v-model="form.values.lang" :label="t('c.reports.schedules.language')" :options="languages" />
    </div>
    <FormField
      v-model="form.values.recipients"
      multiline
      :label="t('c.reports.schedules.recipients')"
      :hint="t('c.reports.schedules.recipientsHint', { most: recipientsMax })"
      :error="form.errors.recipients"
    />
  </FormDialog>
</template>
