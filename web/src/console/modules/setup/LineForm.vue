<script setup lang="ts">
// The first line, built by hand. What is typed outlives a reload of the tab.
import { computed, ref, useTemplateRef, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSessionStorage } from '@vueuse/core'
import { addDays, weekdayText } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useForm } from '../../composables/useForm'
import CheckField from '../../ui/CheckField.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import ModeSelect from '../catalog/services/ModeSelect.vue'
import StopGrid from '../catalog/StopGrid.vue'
import { parseTime, plainText } from '../catalog/stops/cells'
import { blankRow, blankRows, isBlankRow, type StopRow } from '../catalog/stops/rows'
import { numberAfter } from '../catalog/stops/variants'
import type { Mode } from '../catalog/types'
import { useWorkingDraft } from '../catalog/workingDraft'
import { lineEdits, lineStopsMax, seatsMax, type Pricing } from './firstLine'

const { usualMode } = defineProps<{ currency: string; exponent?: number; usualMode: Mode }>()
const emit = defineEmits<{ back: []; done: [] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const grid = useTemplateRef('grid')
const weekdays = [1, 2, 3, 4, 5, 6, 7]
const aSunday = '2024-01-07'

// `numbers` is named as in the API, so that its refusals show at the field.
const initial = {
  numbers: '', weekdays, seats: '49', fare: undefined as number | undefined, pricing: 'by-time' as Pricing,
  mode: '' as Mode | '', hasReturn: true, returnNumber: '', returnAt: '',
}
const stored = useSessionStorage('chepiao.setup-line', { values: initial, rows: blankRows(3) as StopRow[] })
// The stations may have gone with an earlier attempt, so they are looked up again.
const rows = ref<StopRow[]>(stored.value.rows.map((row) => ({ ...row, id: blankRow().id, code: undefined })))
const stopsMax = computed((): number => lineStopsMax(form.values.hasReturn))
const hasTooManyStops = computed(() => rows.value.filter((row) => !isBlankRow(row)).length > stopsMax.value)
const seatsIn = (typed: string) => (/^\d+$/.test(plainText(typed)) ? Number(plainText(typed)) : 0)

const form = useForm(
  { ...initial, ...stored.value.values },
  {
    validate: (values) => ({
      numbers: !plainText(values.numbers) && t('c.ui.required'),
      weekdays: values.weekdays.length === 0 && t('c.setup.line.noDays'),
      seats: (seatsIn(values.seats) < 1 || seatsIn(values.seats) > seatsMax) && t('c.setup.line.seatsInvalid', { max: seatsMax }),
      fare: values.fare === undefined && t('c.ui.invalidAmount', { example: 20 }),
      returnNumber: values.hasReturn && Boolean(values.returnNumber) && plainText(values.returnNumber) === plainText(values.numbers) && t('c.setup.line.sameNumber'),
      returnAt: values.hasReturn && Boolean(plainText(values.returnAt)) && !parseTime(values.returnAt) && t('c.catalog.stops.errors.time'),
    }),
    async submit({ numbers, seats, fare = 0, mode, hasReturn, returnNumber, returnAt, ...rest }) {
      const ready = await grid.value?.check()
      if (!ready || hasTooManyStops.value) return
      const back = hasReturn ? { number: plainText(returnNumber), departs: parseTime(returnAt)?.seconds } : undefined
      await draft.apply([...ready.newStations, ...lineEdits({ ...rest, mode: mode || usualMode, back, number: plainText(numbers), seats: seatsIn(seats), fare, stops: ready.stops })])
      emit('done')
    },
  },
)
watchEffect(() => (stored.value = { values: { ...form.values }, rows: rows.value }))

const pricings = computed((): { value: Pricing; text: string }[] => [
  { value: 'by-time', text: t('c.setup.line.byTime') },
  { value: 'flat', text: t('c.setup.line.flat') },
])
</script>

<template>
  <form novalidate class="space-y-5" @submit.prevent="form.submit">
    <div class="grid gap-4 sm:grid-cols-3">
      <FormField v-model="form.values.numbers" :label="$t('c.setup.line.number')" :hint="$t('c.setup.line.numberHint')" :error="form.errors.numbers" autocomplete="off" />
      <fieldset class="sm:col-span-2">
        <legend class="mb-1 text-sm text-muted">{{ $t('c.setup.line.days') }}</legend>
        <div class="flex flex-wrap gap-x-4">
          <label v-for="day in weekdays" :key="day" class="flex min-h-11 items-center gap-1.5">
            <input v-model="form.values.weekdays" type="checkbox" :value="day" :aria-invalid="form.errors.weekdays ? true : undefined" class="size-5" />
            {{ weekdayText(addDays(aSunday, day)) }}
          </label>
        </div>
        <p v-if="form.errors.weekdays" role="alert" class="text-sm text-danger">{{ form.errors.weekdays }}</p>
      </fieldset>
    </div>
    <div>
      <h3 class="mb-2 font-semibold">{{ $t('c.setup.line.stops') }}</h3>
      <StopGrid ref="grid" v-model="rows" :problem="form.problem" create-stations />
    </div>
    <UiNotice v-if="hasTooManyStops" tone="danger">{{ $t('c.setup.line.tooManyStops', { max: stopsMax }) }}</UiNotice>
    <div class="grid gap-4 sm:grid-cols-3">
      <CheckField v-model="form.values.hasReturn" :label="$t('c.setup.line.hasReturn')" :hint="$t('c.setup.line.hasReturnHint')" />
      <template v-if="form.values.hasReturn">
        <FormField v-model="form.values.returnNumber" :label="$t('c.setup.line.returnNumber')" :placeholder="form.values.numbers && numberAfter(plainText(form.values.numbers), 1)" :error="form.errors.returnNumber" autocomplete="off" />
        <FormField v-model="form.values.returnAt" :label="$t('c.setup.line.returnAt')" :hint="$t('c.setup.line.returnAtHint')" :error="form.errors.returnAt" autocomplete="off" />
      </template>
    </div>
    <div class="grid gap-4 sm:grid-cols-2">
      <ModeSelect :model-value="form.values.mode || usualMode" @update:model-value="form.values.mode = $event" />
      <FormField v-model="form.values.seats" :label="$t('c.setup.line.seats')" :hint="$t('c.setup.line.seatsHint')" :error="form.errors.seats" inputmode="numeric" />
      <MoneyField v-model="form.values.fare" :label="$t('c.setup.line.fare')" :hint="currency" :error="form.errors.fare" :exponent="exponent" />
      <UiSelect v-model="form.values.pricing" :label="$t('c.setup.line.shorter')" :options="pricings" />
    </div>
    <UiProblem :problem="form.problem" />
    <div class="flex gap-3">
      <UiButton type="submit" variant="primary" :pending="form.pending">{{ $t('c.setup.continue') }}</UiButton>
      <UiButton @click="emit('back')">{{ $t('c.setup.back') }}</UiButton>
    </div>
  </form>
</template>
