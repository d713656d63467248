<script setup lang="ts">
// The date and time of one direction. With `query`, the calendar shows the lowest fares.
import { computed, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { JourneyQuery } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import DateField from './DateField.vue'
import type { DayRange } from './fares'
import SegmentedChoice from './SegmentedChoice.vue'
import { isArriveBy, type TimeMode, type When } from './trip'
import { useLowestFares } from './useLowestFares'

const { query } = defineProps<{ direction: 'single' | 'outward' | 'inbound'; first: string; query: JourneyQuery | undefined }>()
const when = defineModel<When>({ required: true })

const { t } = useI18n()
const store = useSettingsStore()
const dateField = useTemplateRef('dateField')
const calendarDays = ref<DayRange>()
const fares = useLowestFares(() => query, () => calendarDays.value)

const modes = computed(() => (['depart_after', 'arrive_by'] as TimeMode[]).map((value) => ({ value, text: t(`search.modes.${value}`) })))
const halfHours = Array.from({ length: 48 }, (_, index) => `${String(Math.floor(index / 2)).padStart(2, '0')}:${index % 2 ? '30' : '00'}`)
// An address may name any minute.
const times = computed(() => [...new Set([...halfHours, when.value.time])].filter(Boolean).sort())
const time = computed({ get: () => when.value.time, set: (value) => (when.value = { ...when.value, time: value }) })

defineExpose({ focus: (): void => dateField.value?.focus() })
</script>

<template>
  <div class="grid min-w-0 items-end gap-2 xl:grid-cols-[12rem_1fr]">
    <DateField
      ref="dateField"
      :model-value="when.date"
      :label="$t(`search.when.${direction}.${isArriveBy(when) ? 'arrivalDate' : 'date'}`)"
      :first="first"
      :last="store.settings?.last_date ?? ''"
      :today="store.settings?.today ?? ''"
      :fares="fares"
      @update:model-value="when = { ...when, date: $event }"
      @show="calendarDays = $event"
    />
    <div class="flex flex-wrap gap-2 xl:min-h-13">
      <SegmentedChoice
        :model-value="when.mode"
        :label="$t(`search.when.${direction}.mode`)"
        :options="modes"
        class="grow"
        @update:model-value="when = { ...when, mode: $event }"
      />
      <select v-model="time" :aria-label="$t(`search.when.${direction}.time`)" class="control w-auto! grow px-2!">
        <option value="">{{ $t('search.anyTime') }}</option>
        <option v-for="each in times" :key="each" :value="each">{{ each }}</option>
      </select>
    </div>
  </div>
</template>
