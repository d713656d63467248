<script setup lang="ts">
// Everything that a breakdown needs: where the vehicle is, what carries its passengers on, and who drives that.
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { serverNow } from '@/api/clock'
import { toast } from '@/console/composables/toast'
import { type FieldErrors, useForm } from '@/console/composables/useForm'
import { useResource } from '@/console/composables/useResource'
import CheckField from '@/console/ui/CheckField.vue'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { type Chart, departuresApi } from './api'
import { breakdownStops, expectedArrival, inMinutes, mayHaveReached, passengersAt, seatsNeeded, stopOfUnseated, stopReached } from './breakdown'
import ReplacementPicker from './ReplacementPicker.vue'
import { signedMinutes } from './reschedule'
import { rangeCodes, servedRange, stopName } from './stops'
import UnreachableBookings from './UnreachableBookings.vue'

type Remedy = 'relief' | 'swap' | 'end'
const minutesMax = 24 * 60

// With `onlyUnseated`, the departure goes on as it is, and seats are sought for those who were left without one.
const { chart, onlyUnseated = false } = defineProps<{ chart: Chart; onlyUnseated?: boolean }>()
const concerned = computed<Chart>(() => (onlyUnseated ? { ...chart, tickets: chart.tickets.filter(({ kept }) => kept) } : chart))
const emit = defineEmits<{ changed: []; close: [] }>()
const { t } = useI18n()
const { departure_id: id, service } = chart.departure

const formations = useResource(() => departuresApi.formations())
const drivers = useResource((signal) => departuresApi.drivers(id, signal))

const initial = {
  at: String(onlyUnseated ? stopOfUnseated(chart) : stopReached(chart, serverNow())),
  reached: true,
  remedy: 'relief' as Remedy,
  continues_at: '30',
  formation: '',
  number: `${service.split('/')[0]}R`,
  drivers: '',
  move_to: [] as string[],
}
const form = useForm(initial, {
  validate: ({ remedy, number, move_to }): FieldErrors<typeof initial> => ({
    continues_at: remedy !== 'end' && !leaves.value && t('c.departures.breakdown.minutesInvalid', { min: minutesMin.value, max: minutesMax }),
    move_to: onlyUnseated && remedy === 'end' && move_to.length === 0 && t('c.departures.breakdown.noneChosen'),
    number: remedy === 'relief' && !number.trim() && t('c.ui.required'),
  }),
  async submit({ remedy, formation, number, drivers: driver, move_to }): Promise<void> {
    const vehicle = { continues_at: leaves.value, formation: formation || undefined, drivers: driver ? [driver] : [], number: remedy === 'relief' ? number.trim() : undefined }
    await departuresApi.breakdown(id, { at: stop.value.station.code, reached: isThere.value, remedy, move_to, only_unseated: onlyUnseated || undefined, ...(remedy === 'end' ? {} : vehicle) })
    toast(t('c.departures.breakdown.done'))
    emit('changed')
    emit('close')
  },
})

const index = computed(() => Number(form.values.at))
const stop = computed(() => chart.stops[index.value]!)
const names = computed(() => ({ stop: stopName(chart.stops, index.value) }))
const isFirst = computed(() => index.value <= Math.max(0, servedRange(chart.stops).from))
const hasEnded = computed(() => index.value >= servedRange(chart.stops).to)
// Only the dispatcher knows whether a vehicle that is not due yet is there.
const isInDoubt = computed(() => !isFirst.value && expectedArrival(stop.value) > serverNow() && mayHaveReached(chart.stops, index.value, serverNow()))
const isThere = computed(() => (isInDoubt.value ? form.values.reached : mayHaveReached(chart.stops, index.value, serverNow())))
const minutesMin = computed(() => {
  const due = isThere.value ? Date.parse(stop.value.arrives_at ?? '') : expectedArrival(stop.value)
  return isFirst.value ? 1 : Math.max(1, Math.ceil((due - serverNow()) / 60_000))
})
const leaves = computed(() => {
  const minutes = signedMinutes(form.values.continues_at)
  return minutes !== undefined && minutes >= minutesMin.value && minutes <= minutesMax ? inMinutes(stop.value, minutes, serverNow()) : undefined
})

const remedies = computed(() =>
  (isThere.value && !hasEnded.value && !onlyUnseated ? ['relief', 'swap', 'end'] : ['relief', 'end']).map((value) => ({ value, text: t(`c.departures.breakdown.remedies.${value}`) })),
)
const formationOptions = computed(() => [
  { value: '', text: t('c.departures.breakdown.sameFormation', { name: chart.formation }) },
  ...(formations.data ?? []).filter(({ name }) => name !== chart.formation).map((each) => ({ value: each.name, text: t('c.departures.change.formationOption', each) })),
])
const shortage = computed(() => {
  const vehicle = formations.data?.find(({ name }) => name === form.values.formation)
  const needed = seatsNeeded(concerned.value, index.value)
  return form.values.remedy !== 'end' && vehicle && vehicle.seats < needed ? { name: vehicle.name, seats: vehicle.seats, needed } : undefined
})
const driverOptions = computed(() => [{ value: '', text: t('c.departures.breakdown.noDriver') }, ...(drivers.data ?? []).map((name) => ({ value: name, text: name }))])
const onward = computed(() => rangeCodes(chart.stops, { from: index.value, to: chart.stops.length - 1 }))

watch(index, () => (form.values.move_to = []))
watch(remedies, (offered) => offered.some(({ value }) => value === form.values.remedy) || (form.values.remedy = 'relief'))
</script>

<template>
  <FormDialog
    :heading="`${$t(`c.departures.breakdown.${onlyUnseated ? 'findSeats' : 'title'}`)} · ${serviceTitle(chart.departure)}`"
    :action="$t('c.departures.breakdown.confirm')"
    :pending="form.pending"
    :problem="form.problem"
    danger
    @submit="form.submit"
    @close="$emit('close')"
  >
    <UiSelect v-if="!onlyUnseated" v-model="form.values.at" :label="$t('c.departures.breakdown.at')" :options="breakdownStops(chart)" :error="form.errors.at" />
    <CheckField v-if="isInDoubt && !onlyUnseated" v-model="form.values.reached" :label="$t('c.departures.breakdown.reached', names)" :hint="$t('c.departures.breakdown.reachedHint')" />
    <UiSelect v-model="form.values.remedy" :label="$t('c.departures.breakdown.remedy')" :options="remedies" />
    <div v-if="form.values.remedy !== 'end'" class="grid gap-4 sm:grid-cols-2">
      <FormField
        v-model="form.values.continues_at"
        :label="$t('c.departures.breakdown.minutes')"
        :hint="leaves && $t('c.departures.breakdown.leaves', { station: names.stop, time: clockTime(leaves) })"
        :error="form.errors.continues_at"
        inputmode="numeric"
        autocomplete="off"
      />
      <UiSelect v-model="form.values.formation" :label="$t('c.departures.change.formation')" :options="formationOptions" :error="form.errors.formation" />
      <UiSelect v-model="form.values.drivers" :label="$t('c.departures.breakdown.driver')" :options="driverOptions" :error="form.errors.drivers" />
      <FormField v-if="form.values.remedy === 'relief'" v-model="form.values.number" :label="$t('c.departures.reschedule.number')" :error="form.errors.number" autocomplete="off" maxlength="40" />
    </div>
    <UiNotice v-if="shortage" tone="danger">{{ $t('c.departures.breakdown.shortage', shortage) }}</UiNotice>
    <ReplacementPicker :key="index" v-model="form.values.move_to" :departure="chart.departure" :between="onward" />
    <UiNotice v-if="form.errors.move_to" tone="danger">{{ form.errors.move_to }}</UiNotice>
    <UiNotice tone="warn">
      <p v-if="onlyUnseated" class="font-semibold">{{ $t('c.departures.breakdown.unseated', { ...names, count: concerned.tickets.length }) }}</p>
      <p v-else class="font-semibold">{{ $t(`c.departures.breakdown.${isFirst ? 'all' : 'concerned'}`, { ...names, ...passengersAt(chart, index), count: passengersAt(chart, index).aboard + passengersAt(chart, index).later }) }}</p>
      <p>{{ $t('c.departures.breakdown.text') }}</p>
    </UiNotice>
    <UnreachableBookings :departure-ids="[chart.departure.departure_id]" />
  </FormDialog>
</template>
