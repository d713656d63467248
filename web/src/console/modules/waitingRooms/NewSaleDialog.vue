<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useSettingsStore } from '@/stores/settings'
import { useForm } from '../../composables/useForm'
import { instantIn } from '../../composables/zonedTime'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { waitingRoomApi } from './api'
import { wholeNumber } from './wholeNumber'

const emit = defineEmits<{ done: []; close: [] }>()

const { t } = useI18n()
const zone = useSettingsStore().settings?.zone
const label = (name: string) => t(`c.waitingRooms.${name}`)
const initial = { name: '', first_date: '', last_date: '', services: '', doors_at: '', opens_at: '', ends_at: '', at_once: '100', per_minute: '600' }
type Field = keyof typeof initial

const form = useForm(initial, {
  validate(values) {
    const missing = (name: Field) => !values[name].trim() && t('c.ui.required')
    const after = (name: Field, earlier: Field) => missing(name) || (values[name] < values[earlier] && t('c.waitingRooms.notBefore', { field: label(earlier) }))
    const count = (name: Field) => wholeNumber(values[name]) === undefined && label('wholeNumber')
    return {
      name: missing('name'),
      first_date: missing('first_date'),
      last_date: after('last_date', 'first_date'),
      doors_at: missing('doors_at'),
      opens_at: after('opens_at', 'doors_at'),
      ends_at: after('ends_at', 'opens_at'),
      at_once: count('at_once'),
      per_minute: count('per_minute'),
    }
  },
  async submit(values) {
    const services = values.services.normalize('NFKC').replace(/\b[a-z]\d/g, (start) => start.toUpperCase()).split(/[\s,;、]+/).filter(Boolean)
    await waitingRoomApi.create({
      name: values.name.trim(),
      first_date: values.first_date,
      last_date: values.last_date,
      ...(services.length > 0 && { services }),
      doors_at: instantIn(zone, values.doors_at),
      opens_at: instantIn(zone, values.opens_at),
      ends_at: instantIn(zone, values.ends_at),
      at_once: wholeNumber(values.at_once) ?? 0,
      per_minute: wholeNumber(values.per_minute) ?? 0,
    })
    emit('done')
  },
})
const field = (name: Field) => ({ label: label(name), error: form.errors[name] })
</script>

<template>
  <FormDialog :heading="label('create')" :action="label('create')" :pending="form.pending" :problem="form.problem" wide @submit="form.submit()" @close="emit('close')">
    <FormField v-model="form.values.name" v-bind="field('name')" maxlength="40" autofocus />
    <div class="grid gap-4 sm:grid-cols-2">
      <FormField v-for="name in ['first_date', 'last_date'] as const" :key="name" v-model="form.values[name]" v-bind="field(name)" type="date" />
    </div>
    <FormField v-model="form.values.services" :label="label('services')" :hint="label('servicesHint')" :error="form.errors.services && label('unknownTrain')" />
    <div class="grid gap-4 sm:grid-cols-3">
      <FormField
        v-for="name in ['doors_at', 'opens_at', 'ends_at'] as const"
        :key="name"
        v-model="form.values[name]"
        v-bind="field(name)"
        :hint="zone && t('c.waitingRooms.zoneHint', { zone })"
        type="datetime-local"
      />
    </div>
    <div class="grid gap-4 sm:grid-cols-2">
      <FormField v-for="name in ['at_once', 'per_minute'] as const" :key="name" v-model="form.values[name]" v-bind="field(name)" inputmode="numeric" />
    </div>
  </FormDialog>
</template>
