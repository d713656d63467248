<script setup lang="ts">
import { useForm } from '@/console/composables/useForm'
import { staffLanguages } from '@/console/i18n/staffLanguages'
import CheckField from '@/console/ui/CheckField.vue'
import { download } from '@/console/ui/download'
import FormDialog from '@/console/ui/FormDialog.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { locale } from '@/i18n'
import { useAccessStore } from '@/stores/access'
import UiSelect from '@/ui/UiSelect.vue'
import type { BoardDeparture } from './api'

const formats = ['pdf', 'xlsx', 'csv'].map((value) => ({ value, text: value.toUpperCase() }))
const languages = staffLanguages()

const { departure } = defineProps<{ departure: BoardDeparture }>()
const emit = defineEmits<{ close: [] }>()

const access = useAccessStore()
const form = useForm({ format: 'pdf', lang: locale.value as string, names: false }, {
  async submit({ format, lang, names }) {
    const name = `manifest-${departure.service.replace(/[^\p{L}\p{N}]+/gu, '-')}-${departure.date}.${format}`
    await download('/admin/departures/{id}/manifest', name, { path: { id: departure.departure_id }, query: { format, lang, names } })
    emit('close')
  },
})
</script>

<template>
  <FormDialog
    :heading="`${$t('c.departures.manifest.title')} · ${serviceTitle(departure)}`"
    :action="$t('c.departures.manifest.download')"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit"
    @close="$emit('close')"
  >
    <p class="text-muted">{{ $t('c.departures.manifest.text') }}</p>
    <div class="grid grid-cols-2 gap-3">
      <UiSelect v-model="form.values.format" :label="$t('c.departures.manifest.format')" :options="formats" />
      <UiSelect v-model="form.values.lang" :label="$t('c.departures.manifest.language')" :options="languages" />
    </div>
    <CheckField v-if="access.may('getDeparturePassengers')" v-model="form.values.names" :label="$t('c.departures.manifest.names')" />
  </FormDialog>
</template>
