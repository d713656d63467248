<script setup lang="ts">
// Adds copies of a service at other times, or its run in the other direction.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { ApiError } from '@/api/problem'
import { toast } from '../../../composables/toast'
import { useForm } from '../../../composables/useForm'
import CheckField from '../../../ui/CheckField.vue'
import FormDialog from '../../../ui/FormDialog.vue'
import FormField from '../../../ui/FormField.vue'
import { keyOf } from '../api'
import { hasCode } from '../refusals'
import { clockText, daySeconds, parseTime, plainText, timeText } from '../stops/cells'
import { firstTime, lastTime, numberAfter, returnStops, shiftedStops } from '../stops/variants'
import { routeOf } from '../suggestions'
import { useWorkingDraft } from '../workingDraft'
import { returnFares } from './returnFares'
import { titleOf, type Service } from './serviceActions'

const { service, isReturn } = defineProps<{ service: Service; isReturn: boolean }>()
const emit = defineEmits<{ close: [] }>()

const copiesMax = 100
const batchEditsMax = 2000
// Odd and even numbers tell the two directions apart.
const numberStep = 2

const { t } = useI18n()
const draft = useWorkingDraft()
const whole = (typed: string, most: number) => (/^\d+$/.test(plainText(typed)) && Number(plainText(typed)) <= most ? Number(plainText(typed)) : 0)
const suggestedTime = (isReturn ? lastTime(service.stops) + 1800 : firstTime(service.stops) + 3600) % daySeconds

const form = useForm(
  { number: numberAfter(service.numbers[0] ?? '', isReturn ? 1 : numberStep), departs: timeText(suggestedTime), count: '1', every: '60', mirrorsFares: isReturn },
  {
    validate: ({ number, departs, count, every }) => ({
      number: !number.trim() && t('c.ui.required'),
      departs: !parseTime(departs) && t('c.catalog.stops.errors.time'),
      count: !whole(count, copiesMax) && t('c.catalog.wholeNumber', { most: copiesMax }),
      every: whole(count, copiesMax) > 1 && !whole(every, 1440) && t('c.catalog.wholeNumber', { most: 1440 }),
    }),
    async submit({ mirrorsFares }) {
      const { kind, mode, route, zone, formation, calendar, days } = service
      const edits = copies.value.map(({ number, stops }) => ({ collection: 'services' as const, key: keyOf(number), value: { numbers: [number], kind, mode, route, zone, formation, calendar, days, stops } }))
      const fares = mirrorsFares ? await returnFares(service.key, kind) : []
      await draft.apply(edits).catch((error: unknown) => Promise.reject(hasCode(error, 'precondition_required') ? numberTaken(error) : error))
      while (fares.length > 0) await draft.apply(fares.splice(0, batchEditsMax))
      toast(t('c.catalog.service.copied', edits.length))
      emit('close')
    },
  },
)

function numberTaken({ problem }: ApiError) {
  const text = t('c.catalog.service.numberTaken', { number: copies.value[Number(problem.details?.['index'])]?.number })
  return new ApiError({ ...problem, field: 'number', text: { en: text, zh: text } })
}

const copies = computed(() => {
  const { number, departs, count, every } = form.values
  const start = parseTime(departs)?.seconds
  if (start === undefined) return []
  return Array.from({ length: whole(count, copiesMax) }, (_, index) => ({
    number: numberAfter(plainText(number), index * numberStep),
    stops: (isReturn ? returnStops : shiftedStops)(service.stops, timeText(start + index * whole(every, 1440) * 60)),
  }))
})
</script>

<template>
  <FormDialog
    :heading="$t(isReturn ? 'c.catalog.service.returnOf' : 'c.catalog.service.copyOf', { name: titleOf(service) })"
    :action="$t('c.catalog.save')"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit"
    @close="emit('close')"
  >
    <div class="grid grid-cols-2 gap-3">
      <FormField v-model="form.values.number" :label="$t('c.catalog.fields.numbers')" :error="form.errors.number" />
      <FormField v-model="form.values.departs" :label="$t('c.catalog.service.departsAt')" :error="form.errors.departs" />
      <FormField v-model="form.values.count" :label="$t('c.catalog.service.count')" :error="form.errors.count" inputmode="numeric" />
      <FormField v-model="form.values.every" :label="$t('c.catalog.service.every')" :error="form.errors.every" inputmode="numeric" :disabled="copies.length < 2" />
    </div>
    <CheckField v-if="isReturn" v-model="form.values.mirrorsFares" :label="$t('c.catalog.service.returnFares')" />
    <ul :aria-label="$t('c.catalog.service.preview')" tabindex="0" class="max-h-44 overflow-y-auto rounded-lg bg-paper px-3 py-2">
      <li v-for="{ number, stops } in copies" :key="number" class="flex flex-wrap gap-x-3">
        <span class="font-medium">{{ number }}</span>
        <span>{{ clockText(firstTime(stops)) }} – {{ clockText(lastTime(stops)) }}</span>
        <span class="text-muted">{{ routeOf({ stops, station_names: service.station_names }) }}</span>
      </li>
    </ul>
  </FormDialog>
</template>
