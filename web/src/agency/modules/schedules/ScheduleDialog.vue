<script setup lang="ts">
// Adds or edits a schedule.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { quoteTask } from '@/agency/modules/entry/api'
import { hasTrip } from '@/agency/modules/entry/draft'
import QuoteLine from '@/agency/modules/entry/QuoteLine.vue'
import TaskForm from '@/agency/modules/entry/TaskForm.vue'
import { useQuote } from '@/agency/modules/entry/useQuote'
import { useTaskForm } from '@/agency/modules/entry/useTaskForm'
import { firstDraft, type Workplace } from '@/agency/modules/entry/useWorkplace'
import { isWrite } from '@/agency/shared/tasks'
import { serverNow } from '@/api/clock'
import { asProblem } from '@/api/problem'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { useSettingsStore } from '@/stores/settings'
import UiSelect from '@/ui/UiSelect.vue'
import { saveSchedule, type Schedule, type ScheduleInput } from './api'
import ConfirmSchedule from './ConfirmSchedule.vue'
import { repeats, timesOf, timingOf } from './timing'

const { workplace, schedule } = defineProps<{ workplace: Workplace; schedule?: Schedule }>()
const emit = defineEmits<{ saved: []; close: [] }>()
const { t } = useI18n()
const nameBytesMax = 100

const task = useTaskForm(firstDraft(workplace, schedule?.task))
const quote = useQuote(task)
const confirming = shallowRef<ScheduleInput>()
const zone = schedule?.zone ?? useSettingsStore().settings?.zone ?? 'Asia/Shanghai'

const form = useForm(
  { name: schedule?.name ?? '', times: timingOf(schedule?.times ?? '', zone), zone, when_late: schedule?.when_late ?? 'skip' },
  {
    validate({ name, times: timing, zone: chosenZone }) {
      const times = timesOf(timing, chosenZone)
      const isPast = timing.repeat === 'once' && Date.parse(times) <= serverNow()
      const isBadCron = timing.repeat === 'cron' && !/^([\d*,/-]+ ){4}[\d*,/-]+$/.test(times)
      return {
        name: name.trim() ? new TextEncoder().encode(name.trim()).length > nameBytesMax && t('a.schedules.errors.name') : t('c.ui.required'),
        times: times ? (isPast && t('a.schedules.errors.past')) || (isBadCron && t('a.schedules.errors.cron')) : t('c.ui.required'),
      }
    },
    async submit({ name, times, ...rest }) {
      const order = await task.check()
      if (!order) return
      // Saving checks only the task's shape; a quote also checks the office, the terminals and the price.
      const refusal = await quoteTask(order).then(() => undefined, asProblem)
      task.refuse(order, refusal)
      if (refusal) return
      const input = { ...rest, name: name.trim(), times: timesOf(times, rest.zone), on: schedule?.on ?? true, task: order }
      if (isWrite(order.type)) return void (confirming.value = input)
      await saveSchedule(input, schedule?.schedule_id)
      emit('saved')
    },
  },
)

const timing = form.values.times
const options = <Value extends string>(values: readonly Value[], key: string): { value: Value; text: string }[] =>
  values.map((value) => ({ value, text: t(`a.schedules.${key}.${value}`) }))
const zones = [...new Set([zone, ...Intl.supportedValuesOf('timeZone')])].map((value) => ({ value, text: value }))
const action = computed(() => t(isWrite(task.draft.type) ? 'a.schedules.review' : 'c.ui.save'))
</script>

<template>
  <FormDialog wide :heading="t(schedule ? 'a.schedules.edit' : 'a.schedules.add')" :action="action" :pending="form.pending" :problem="form.problem ?? task.problem" @submit="form.submit" @close="emit('close')">
    <div class="grid items-start gap-3 border-b border-line pb-4 sm:grid-cols-3">
      <FormField v-model="form.values.name" :label="t('a.schedules.name')" :error="form.errors.name" />
      <UiSelect v-model="timing.repeat" :label="t('a.schedules.repeat')" :options="options(repeats, 'repeats')" />
      <FormField v-if="timing.repeat === 'once'" v-model="timing.at" type="datetime-local" max="2199-12-31T23:59" :label="t('a.schedules.at')" :error="form.errors.times" />
      <FormField v-else-if="timing.repeat === 'cron'" v-model="timing.cron" :label="t('a.schedules.cron')" :hint="t('a.schedules.cronHint')" :error="form.errors.times" />
      <FormField v-else-if="timing.repeat !== 'hourly'" v-model="timing.time" type="time" :label="t('a.schedules.time')" :error="form.errors.times" />
      <UiSelect v-model="form.values.zone" class="sm:col-start-1" :label="t('a.schedules.zone')" :options="zones" :error="form.errors.zone" />
      <UiSelect v-model="form.values.when_late" :label="t('a.schedules.whenLate')" :options="options(['skip', 'run_once', 'run_all'] as const, 'late')" />
    </div>
    <TaskForm v-model="task.draft" :workplace="workplace" :errors="task.errors" />
    <p v-if="timing.repeat !== 'once' && hasTrip(task.draft.type)" class="text-muted">{{ t('a.schedules.fixedDates') }}</p>
    <QuoteLine v-if="quote" :quote="quote" />
  </FormDialog>
  <ConfirmSchedule v-if="confirming" :id="schedule?.schedule_id" :input="confirming" @saved="emit('saved')" @close="confirming = undefined" />
</template>
