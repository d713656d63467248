<script setup lang="ts">
// Adds a station, or edits the one with `code`.
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { toast } from '../../../composables/toast'
import { useForm } from '../../../composables/useForm'
import { useResource } from '../../../composables/useResource'
import AsyncContent from '../../../ui/AsyncContent.vue'
import CheckField from '../../../ui/CheckField.vue'
import FormField from '../../../ui/FormField.vue'
import EditDialog from '../EditDialog.vue'
import { parseTime } from '../stops/cells'
import { useWorkingDraft } from '../workingDraft'
import ZoneField from '../ZoneField.vue'
import { loadStation, numberIn, stationEdits, stationValues } from './stationForm'

const { code } = defineProps<{ code?: string }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const stored = useResource(async (signal) => (code === undefined ? null : loadStation(code, signal)))
const notANumber = (typed: string) => numberIn(typed) !== null && !Number.isFinite(numberIn(typed)) && t('c.catalog.notANumber')

const form = useForm(stationValues(), {
  validate: (values) => ({
    code: !values.code.trim() && t('c.ui.required'),
    name: !values.name.trim() && t('c.ui.required'),
    latitude: notANumber(values.latitude),
    longitude: notANumber(values.longitude),
    minutes: notANumber(values.minutes),
    time: values.time.trim() !== '' && !parseTime(values.time) && t('c.catalog.stops.errors.time'),
  }),
  async submit(values) {
    await draft.apply(stationEdits(values, stored.data ?? undefined))
    toast(t('c.catalog.saved'))
    emit('close')
  },
})
watch(() => stored.data, (now) => now && form.reset(stationValues(now)))

const namesakes = computed(() => (form.values.name === stored.data?.station.name ? '' : stored.data?.namesakes.map((other) => other.code).join(', ')))
const label = (name: string) => t(`c.catalog.fields.${name}`)
</script>

<template>
  <EditDialog
    v-slot="{ disabled }"
    :heading="code === undefined ? $t('c.catalog.station.add') : (stored.data?.station.name ?? code)"
    :pending="form.pending"
    :problem="form.problem"
    :is-loading="stored.data === undefined"
    @submit="form.submit"
    @reload="stored.reload"
    @close="emit('close')"
  >
    <AsyncContent :of="stored">
      <fieldset :disabled="disabled" class="grid min-w-0 gap-3 sm:grid-cols-2">
        <FormField v-model="form.values.name" :label="label('name')" :error="form.errors.name" />
        <FormField v-model="form.values.code" :label="label('code')" :error="form.errors.code" :hint="$t('c.catalog.station.codeHint')" :disabled="code !== undefined" autocomplete="off" />
        <CheckField v-if="namesakes" v-model="form.values.renamesPlace" class="col-span-full" :label="$t('c.catalog.station.renamePlace', { codes: namesakes })" :hint="$t('c.catalog.station.renamePlaceHint')" />
        <FormField v-model="form.values.name_en" :label="label('name_en')" :error="form.errors.name_en" />
        <FormField v-model="form.values.city" :label="label('city')" :error="form.errors.city" :hint="$t('c.catalog.station.cityHint')" />
        <FormField v-model="form.values.address" :label="label('address')" :error="form.errors.address" />
        <FormField v-model="form.values.directions" :label="label('directions')" :error="form.errors.directions" :hint="$t('c.catalog.station.directionsHint')" />
        <FormField v-model="form.values.pinyin" :label="label('pinyin')" :error="form.errors.pinyin" :hint="$t('c.catalog.station.pinyinHint')" />
        <FormField v-model="form.values.initials" :label="label('initials')" :error="form.errors.initials" />
        <FormField v-model="form.values.other_names" :label="label('other_names')" :error="form.errors.other_names" :hint="$t('c.catalog.station.otherNamesHint')" multiline rows="2" />
        <ZoneField v-model="form.values.zone" :error="form.errors.zone" />
        <FormField v-model="form.values.latitude" :label="label('latitude')" :error="form.errors.latitude" />
        <FormField v-model="form.values.longitude" :label="label('longitude')" :error="form.errors.longitude" />
        <FormField v-model="form.values.time" :label="label('time')" :error="form.errors.time" :hint="$t('c.catalog.station.defaultHint')" />
        <FormField v-model="form.values.minutes" :label="label('minutes')" :error="form.errors.minutes" :hint="$t('c.catalog.station.defaultHint')" inputmode="numeric" />
      </fieldset>
    </AsyncContent>
  </EditDialog>
</template>
