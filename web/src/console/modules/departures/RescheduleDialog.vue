<script lang="ts">
export type Reschedule = 'copy' | 'shift'
</script>

<script setup lang="ts">
// Adds an extra departure like this one, or shifts this one, and then opens the result.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import { useResource } from '@/console/composables/useResource'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { type Chart, departuresApi } from './api'
import { laterBy, signedMinutes } from './reschedule'
import { stopTime } from './stops'
import UnreachableBookings from './UnreachableBookings.vue'

const minutesMax = { copy: 7 * 24 * 60, shift: 6 * 60 }

const { what, chart } = defineProps<{ what: Reschedule; chart: Chart }>()
const emit = defineEmits<{ changed: []; close: [] }>()
const { t } = useI18n()
const router = useRouter()
const { departure_id: id, service } = chart.departure
const origin = chart.stops[0] ?? chart.departure.origin

const formations = useResource(async () => (what === 'copy' ? departuresApi.formations() : []))
const formationOptions = computed(() => [
  { value: '', text: t('c.departures.reschedule.plannedFormation') },
  ...(formations.data ?? []).map((each) => ({ value: each.name, text: t('c.departures.change.formationOption', each) })),
])

function departureAfter(typed: string): string | undefined {
  const minutes = signedMinutes(typed)
  return minutes !== undefined && Math.abs(minutes) <= minutesMax[what] ? laterBy(stopTime(origin), minutes) : undefined
}

const form = useForm({ minutes: '', number: `${service.split('/')[0]}A`, formation: '' }, {
  validate: ({ minutes, number }) => ({
    minutes: !departureAfter(minutes) && t('c.departures.reschedule.minutesInvalid', { max: minutesMax[what] }),
    number: what === 'copy' && !number.trim() && t('c.ui.required'),
  }),
  async submit({ minutes, number, formation }) {
    const departs_at = departureAfter(minutes) ?? ''
    const made = await (what === 'copy' ? departuresApi.copy(id, { departs_at, number: number.trim(), formation: formation || undefined }) : departuresApi.shift(id, departs_at))
    toast(t(`c.departures.reschedule.${what}.done`))
    emit('close')
    if (made.departure_id === id) emit('changed')
    else await router[what === 'copy' ? 'push' : 'replace'](`/departures/${made.departure_id}`)
  },
})
const leaves = computed(() => departureAfter(form.values.minutes))
const isPast = computed(() => Boolean(leaves.value) && Date.parse(leaves.value ?? '') <= Date.now())
</script>

<template>
  <FormDialog
    :heading="`${$t(`c.departures.reschedule.${what}.title`)} · ${serviceTitle(chart.departure)}`"
    :action="$t(`c.departures.reschedule.${what}.confirm`)"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit"
    @close="$emit('close')"
  >
    <p>{{ $t(`c.departures.reschedule.${what}.text`) }}</p>
    <FormField
      v-model="form.values.minutes"
      :label="$t('c.departures.reschedule.minutes', { time: clockTime(stopTime(origin)) })"
      :hint="$t('c.departures.reschedule.minutesHint')"
      :error="form.errors.minutes"
      autocomplete="off"
      autofocus
    />
    <template v-if="what === 'copy'">
      <FormField v-model="form.values.number" :label="$t('c.departures.reschedule.number')" :error="form.errors.number" autocomplete="off" maxlength="40" />
      <UiSelect v-model="form.values.formation" :label="$t('c.departures.reschedule.formation')" :options="formationOptions" />
    </template>
    <UiNotice v-if="leaves" :tone="isPast ? 'danger' : 'info'">
      {{ $t(`c.departures.reschedule.${isPast ? 'past' : 'leaves'}`, { station: placeName(origin.station), time: `${dayText(dayOf(leaves))} ${clockTime(leaves)}` }) }}
    </UiNotice>
    <UnreachableBookings v-if="what === 'shift'" :departure-ids="[chart.departure.departure_id]" />
  </FormDialog>
</template>
