<script setup lang="ts">
// The editor of a calendar: weekdays, a range, and single days on a month view.
import { computed, ref, watch } from 'vue'
import { useSettingsStore } from '@/stores/settings'
import FormField from '../../../ui/FormField.vue'
import { allWeekdays, runsByPattern, weekdayName, withDates, type DaysValues } from './days'
import MonthView from './MonthView.vue'

defineProps<{ disabled?: boolean; error?: string }>()
const days = defineModel<DaysValues>({ required: true })

const listedMax = 24
const today = useSettingsStore().settings?.today ?? new Date().toISOString().slice(0, 10)
const field = <Name extends keyof DaysValues>(name: Name) => computed({ get: () => days.value[name], set: (value) => (days.value = { ...days.value, [name]: value }) })
const [weekdays, from, until] = [field('weekdays'), field('from'), field('until')]

// The month view opens where the calendar has days. A year that is still being typed starts with 0.
const cursor = ref(today)
watch(
  () => (weekdays.value.length > 0 ? from.value : undefined),
  (start) => {
    const day = start ?? days.value.added.find((each) => each >= today) ?? days.value.added[0]
    if (day && /^2\d{3}-/.test(day) && (day > today || start === undefined)) cursor.value = day
  },
  { immediate: true },
)

// Those still to come are listed first.
const exceptions = computed(() =>
  (['added', 'removed'] as const)
    .map((kind) => ({ kind, dates: [...days.value[kind]].sort((a, b) => Number(a < today) - Number(b < today)) }))
    .filter(({ dates }) => dates.length > 0),
)
</script>

<template>
  <div class="@container">
    <div class="grid gap-x-6 gap-y-4 @xl:grid-cols-[minmax(0,1fr)_18rem]">
      <fieldset :disabled="disabled" class="min-w-0 space-y-3">
        <fieldset class="min-w-0">
          <legend class="mb-1 text-sm text-muted">{{ $t('c.catalog.fields.weekdays') }}</legend>
          <div class="flex flex-wrap gap-x-3">
            <label v-for="weekday in allWeekdays" :key="weekday" class="flex min-h-9 items-center gap-1.5">
              <input v-model="weekdays" type="checkbox" :value="weekday" class="size-5" />{{ weekdayName(weekday) }}
            </label>
          </div>
        </fieldset>
        <div class="grid max-w-md grid-cols-2 gap-3">
          <FormField v-model="from" type="date" max="2199-12-31" :label="$t('c.catalog.days.from')" :hint="$t('c.catalog.days.openHint')" />
          <FormField v-model="until" type="date" max="2199-12-31" :label="$t('c.catalog.days.until')" :hint="$t('c.catalog.days.openHint')" />
        </div>
        <div v-for="{ kind, dates } in exceptions" :key="kind">
          <p class="mb-1 text-sm text-muted">{{ $t(`c.catalog.fields.${kind}`) }} ({{ dates.length }})</p>
          <ul class="flex flex-wrap items-center gap-1.5 text-sm">
            <li v-for="day in dates.slice(0, listedMax)" :key="day">
              <button
                type="button"
                class="min-h-7 rounded-full border border-line-strong px-2 enabled:hover:border-danger"
                :aria-label="$t('c.catalog.days.dropDate', { date: day })"
                @click="days = withDates(days, [day], runsByPattern(days, day))"
              >
                {{ day }}<span v-if="!disabled" aria-hidden="true"> ×</span>
              </button>
            </li>
            <li v-if="dates.length > listedMax">…</li>
          </ul>
        </div>
        <p v-if="!disabled" class="text-sm text-muted">{{ $t('c.catalog.days.hint') }}</p>
        <p v-if="error" role="alert" class="text-danger">{{ error }}</p>
      </fieldset>
      <MonthView v-model="days" v-model:cursor="cursor" :disabled="disabled" />
    </div>
  </div>
</template>
