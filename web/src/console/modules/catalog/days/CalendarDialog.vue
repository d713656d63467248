<script setup lang="ts">
// Edits a shared calendar, or adds one, which may start as a copy.
import { useI18n } from 'vue-i18n'
import { toast } from '../../../composables/toast'
import { useForm } from '../../../composables/useForm'
import { useResource } from '../../../composables/useResource'
import FormField from '../../../ui/FormField.vue'
import { keyOf } from '../api'
import EditDialog from '../EditDialog.vue'
import type { Days, Entity } from '../types'
import { useWorkingDraft } from '../workingDraft'
import { daysError, daysValues } from './days'
import DaysEditor from './DaysEditor.vue'

const { calendar, copyOf } = defineProps<{ calendar?: Entity<'calendars'>; copyOf?: Days }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const users = useResource(async (signal) => calendar && draft.list('services', { where: `calendar:${calendar.name}`, limit: 10 }, signal))
let etag = calendar?.etag

const form = useForm(
  { name: calendar?.name ?? '', days: daysValues(calendar ?? copyOf) },
  {
    validate: ({ name, days }) => ({ name: !name.trim() && t('c.ui.required'), days: daysError(days) }),
    async submit({ name, days }) {
      await draft.save('calendars', calendar?.key ?? keyOf(name.trim()), days, etag)
      toast(t('c.catalog.saved'))
      emit('close')
    },
  },
)

async function reload() {
  const theirs = calendar && (await draft.find('calendars', calendar.key))
  etag = theirs?.etag
  form.reset({ name: form.values.name, days: daysValues(theirs ?? form.values.days) })
}
</script>

<template>
  <EditDialog v-slot="{ disabled }" :heading="calendar?.name ?? $t('c.catalog.days.add')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @reload="reload" @close="emit('close')">
    <FormField v-if="!calendar" v-model="form.values.name" :label="$t('c.catalog.fields.name')" :error="form.errors.name" :hint="$t('c.catalog.days.nameHint')" />
    <DaysEditor v-model="form.values.days" :disabled="disabled" :error="form.errors.days" />
    <p v-if="users.data?.total" class="text-muted wrap-anywhere">
      {{ $t('c.catalog.days.usedBy', users.data.total) }} {{ users.data.items.map(({ numbers }) => numbers.join('/')).join(', ') }}{{ users.data.next_cursor ? ' …' : '' }}
    </p>
  </EditDialog>
</template>
