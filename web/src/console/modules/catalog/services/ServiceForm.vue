<script setup lang="ts">
// The form of a service: its number and coaches, its stops and its days.
import { computed, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteLeave, useRouter } from 'vue-router'
import { useEventListener } from '@vueuse/core'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { confirmAction } from '../../../composables/confirm'
import { toast } from '../../../composables/toast'
import { useForm } from '../../../composables/useForm'
import FormField from '../../../ui/FormField.vue'
import PageSection from '../../../ui/PageSection.vue'
import { keyOf } from '../api'
import { daysError, daysValues } from '../days/days'
import DaysEditor from '../days/DaysEditor.vue'
import EditProblem from '../EditProblem.vue'
import { serviceLink } from '../links'
import StopGrid from '../StopGrid.vue'
import { plainText } from '../stops/cells'
import LineSelect from '../lines/LineSelect.vue'
import { blankRows, rowsOf } from '../stops/rows'
import type { Entity, Mode } from '../types'
import { useWorkingDraft } from '../workingDraft'
import ZoneField from '../ZoneField.vue'
import ModeSelect from './ModeSelect.vue'
import { titleOf, type Service } from './serviceActions'

const props = defineProps<{ service?: Service; formations: string[]; usualFormation: string; calendars: Entity<'calendars'>[]; reload: () => Promise<void> }>()

const { t } = useI18n()
const router = useRouter()
const draft = useWorkingDraft()
const grid = useTemplateRef<InstanceType<typeof StopGrid>>('grid')
// What the form was filled from. Its etag detects the changes of other editors.
const base = shallowRef<Service>()
const rows = ref(blankRows(0))
const savedState = ref('')

// A vehicle that the operator has drawn does not always show that it is a bus or a ferry.
const [mainMode = 'rail', ...otherModes] = useSettingsStore().settings?.modes ?? []
const usualMode = mainMode !== 'rail' && otherModes.length === 0 ? mainMode : ''

const valuesOf = (service?: Service) => ({
  numbers: service ? titleOf(service) : '',
  key: '',
  kind: service?.kind ?? '',
  mode: (service ? (service.mode ?? '') : usualMode) as Mode | '',
  route: service?.route ?? '',
  zone: service?.zone ?? '',
  formation: service?.formation ?? props.usualFormation,
  calendar: service?.calendar ?? '',
  days: daysValues(typeof service?.days === 'object' ? service.days : undefined),
})

// An imported number may itself contain a separator, so an unchanged text is not split again.
const numbersIn = (typed: string) => (base.value && typed === titleOf(base.value) ? base.value.numbers : plainText(typed).split(/[/,、]/).map((number) => number.trim()).filter(Boolean))

const form = useForm(valuesOf(), {
  validate: ({ numbers, calendar, days }) => ({ numbers: numbersIn(numbers).length === 0 && t('c.ui.required'), days: !calendar && daysError(days) }),
  async submit({ key: typedKey, numbers: typedNumbers, mode, calendar, days, ...fields }) {
    const ready = await grid.value?.check()
    if (!ready) return
    const numbers = numbersIn(typedNumbers)
    const value = { ...fields, mode: mode || undefined, numbers, stops: ready.stops, ...(calendar ? { calendar } : { days }) }
    const key = base.value?.key ?? keyOf(typedKey.trim() || numbers[0])
    const saved = (await draft.apply([...ready.newStations, { collection: 'services', key, value, etag: base.value?.etag }])).at(-1) as Service
    fill(saved)
    toast(t('c.catalog.saved'))
    if (!props.service) await router.replace(serviceLink(saved.key))
  },
})

const state = computed(() => JSON.stringify([form.values, rows.value]))
const isDirty = computed(() => state.value !== savedState.value)

function fill(service?: Service) {
  base.value = service
  form.reset(valuesOf(service))
  rows.value = service ? rowsOf(service.stops, service.station_names) : blankRows(3)
  savedState.value = state.value
}

fill(props.service)
watch(() => props.service, (now) => now && now.etag !== base.value?.etag && !isDirty.value && fill(now))

async function loadTheirs() {
  await props.reload()
  await nextTick()
  fill(props.service)
}

useEventListener('beforeunload', (event) => isDirty.value && event.preventDefault())
onBeforeRouteLeave(() => !isDirty.value || confirmAction({ heading: t('c.catalog.unsaved.heading'), text: t('c.catalog.unsaved.text'), action: t('c.catalog.unsaved.leave'), danger: true }))

const shared = computed(() => props.calendars.find(({ name }) => name === form.values.calendar))
const calendarOptions = computed(() => [{ value: '', text: t('c.catalog.service.ownDays') }, ...props.calendars.map(({ name = '' }) => ({ value: name, text: name }))])
const label = (name: string) => t(`c.catalog.fields.${name}`)
</script>

<template>
  <form class="space-y-4" novalidate @submit.prevent="form.submit">
    <fieldset :disabled="!draft.editable" class="card min-w-0 p-4">
      <div class="grid grid-cols-2 gap-3 lg:grid-cols-4">
        <FormField v-model="form.values.numbers" :label="label('numbers')" :error="form.errors.numbers" :hint="$t('c.catalog.service.numbersHint')" autocomplete="off" />
        <FormField v-model="form.values.kind" :label="label('kind')" :error="form.errors.kind" :hint="$t('c.catalog.service.kindHint')" autocomplete="off" />
        <UiSelect v-model="form.values.formation" :label="label('formation')" :error="form.errors.formation" :options="formations.map((value) => ({ value, text: value }))" />
        <ModeSelect v-model="form.values.mode" :error="form.errors.mode" optional />
        <LineSelect v-model="form.values.route" />
      </div>
      <details class="mt-2" :open="Boolean(base?.zone || form.errors.zone || form.errors.key || form.errors.route) || form.problem?.code === 'precondition_required' || undefined">
        <summary class="py-1 text-muted">{{ $t('c.catalog.service.more') }}</summary>
        <div class="mt-2 grid gap-3 sm:grid-cols-3">
          <FormField v-if="!base" v-model="form.values.key" :label="label('key')" :error="form.errors.key" :hint="$t('c.catalog.service.keyHint')" autocomplete="off" />
          <FormField v-model="form.values.route" :label="label('route')" :error="form.errors.route" autocomplete="off" />
          <ZoneField v-model="form.values.zone" :error="form.errors.zone" />
        </div>
      </details>
    </fieldset>

    <PageSection :heading="$t('c.catalog.stops.title')">
      <StopGrid ref="grid" v-model="rows" :problem="form.problem" :disabled="!draft.editable" />
    </PageSection>

    <PageSection :heading="label('days')">
      <UiSelect v-model="form.values.calendar" :label="label('calendar')" :error="form.errors.calendar" :options="calendarOptions" :disabled="!draft.editable" class="mb-3 max-w-md" />
      <DaysEditor v-if="shared" :key="shared.key" :model-value="daysValues(shared)" disabled />
      <DaysEditor v-else v-model="form.values.days" :disabled="!draft.editable" :error="form.errors.days" />
    </PageSection>

    <div v-if="draft.editable" class="sticky bottom-0 z-10 space-y-2 border-t border-line bg-paper py-2">
      <EditProblem :problem="form.problem" @reload="loadTheirs" />
      <div class="flex flex-wrap items-center gap-2">
        <UiButton type="submit" variant="primary" :pending="form.pending">{{ $t('c.catalog.save') }}</UiButton>
        <template v-if="isDirty && base">
          <UiButton @click="fill(service)">{{ $t('c.catalog.unsaved.revert') }}</UiButton>
          <span class="text-warn max-sm:sr-only">{{ $t('c.catalog.unsaved.note') }}</span>
        </template>
      </div>
    </div>
  </form>
</template>
