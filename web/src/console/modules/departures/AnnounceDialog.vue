<script lang="ts">
export interface Announcement {
  what: 'delay' | 'platform'
  // The index of the stop to begin with.
  stop?: number
}
</script>

<script setup lang="ts">
import { computed, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import UiSelect from '@/ui/UiSelect.vue'
import { type Chart, departuresApi } from './api'
import { stopOptions } from './stops'
import UnreachableBookings from './UnreachableBookings.vue'

const minutesMax = 48 * 60

const { what, stop, chart } = defineProps<{ what: Announcement['what']; stop?: number; chart: Chart }>()
const emit = defineEmits<{ changed: []; close: [] }>()

const { t } = useI18n()
const options = computed(() => stopOptions(chart.stops))
const minutesIn = (typed: string) => Number(/^\+?(\d{1,4})$/.exec(typed.normalize('NFKC').trim())?.[1])

const form = useForm({ stop: stop === undefined ? (options.value[0]?.value ?? '') : String(stop), minutes: '', platform: '' }, {
  validate: ({ minutes }) => ({ minutes: what === 'delay' && !(minutesIn(minutes) <= minutesMax) && t('c.departures.announce.minutesInvalid', { max: minutesMax }) }),
  async submit({ stop, minutes, platform }) {
    const id = chart.departure.departure_id
    const station = chart.stops[Number(stop)]?.station.code ?? ''
    await (what === 'delay' ? departuresApi.delay(id, station, minutesIn(minutes)) : departuresApi.setPlatform(id, station, platform.trim()))
    toast(t('c.departures.announce.done'))
    emit('changed')
    emit('close')
  },
})
watch(() => form.values.stop, (index) => (form.values.platform = chart.stops[Number(index)]?.platform ?? ''), { immediate: true })
</script>

<template>
  <FormDialog
    :heading="`${$t(`c.departures.announce.${what}`)} · ${serviceTitle(chart.departure)}`"
    :action="$t('c.departures.announce.publish')"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit"
    @close="$emit('close')"
  >
    <UiSelect v-model="form.values.stop" :label="$t(what === 'delay' ? 'c.departures.announce.from' : 'c.departures.board.station')" :options="options" />
    <FormField
      v-if="what === 'delay'"
      v-model="form.values.minutes"
      :label="$t('c.departures.announce.minutes')"
      :hint="$t('c.departures.announce.delayHint')"
      :error="form.errors.minutes"
      inputmode="numeric"
      autocomplete="off"
      autofocus
    />
    <FormField
      v-else
      v-model="form.values.platform"
      :label="$t('c.departures.platform')"
      :hint="$t('c.departures.announce.platformHint')"
      :error="form.errors.platform"
      autocomplete="off"
      maxlength="32"
      autofocus
    />
    <UnreachableBookings :departure-ids="[chart.departure.departure_id]" />
  </FormDialog>
</template>
