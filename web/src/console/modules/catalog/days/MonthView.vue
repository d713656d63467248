<script setup lang="ts">
// A month whose days show whether a service runs. A click changes a day, and a Shift-click a range.
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { ChevronLeft, ChevronRight } from '@lucide/vue'
import { locale } from '@/i18n'
import { addDays, daysBetween, weekdayIndex } from '@/i18n/format'
import { allWeekdays, runsByPattern, runsOn, weekdayName, withDates, type DaysValues } from './days'

const props = defineProps<{ disabled?: boolean }>()
const days = defineModel<DaysValues>({ required: true })
// The day that has the keyboard, whose month is shown.
const cursor = defineModel<string>('cursor', { required: true })

const root = useTemplateRef<HTMLElement>('root')
const anchor = ref<string>()
const first = computed(() => `${cursor.value.slice(0, 8)}01`)
const dates = computed(() => Array.from({ length: 31 }, (_, index) => addDays(first.value, index)).filter((day) => day.startsWith(cursor.value.slice(0, 7))))
const dateText = (day: string, options: Intl.DateTimeFormatOptions) => new Date(day).toLocaleDateString(locale.value === 'zh' ? 'zh-CN' : 'en-GB', { ...options, timeZone: 'UTC' })
const monthAfter = (step: number) => `${addDays(first.value, step > 0 ? 31 : -1).slice(0, 8)}01`

const looks = {
  runs: 'bg-rail-soft text-rail-deep',
  added: 'bg-rail font-semibold text-white',
  removed: 'bg-danger-soft text-danger line-through',
  rests: 'border border-line text-muted',
}

function stateOf(day: string): keyof typeof looks {
  const isUsual = runsByPattern(days.value, day)
  return runsOn(days.value, day) ? (isUsual ? 'runs' : 'added') : isUsual ? 'removed' : 'rests'
}

function toggle(day: string, isRange: boolean) {
  cursor.value = day
  if (props.disabled) return
  const other = isRange ? anchor.value : undefined
  const [from = day, until = day] = [other ?? day, day].sort()
  const range = Array.from({ length: daysBetween(from, until) + 1 }, (_, index) => addDays(from, index))
  days.value = withDates(days.value, range, other ? runsOn(days.value, other) : !runsOn(days.value, day))
  anchor.value = day
}

async function press(event: KeyboardEvent) {
  const step = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -7, ArrowDown: 7 }[event.key]
  const months = { PageUp: -1, PageDown: 1 }[event.key]
  if (!step && !months) return
  event.preventDefault()
  const day = step ? addDays(cursor.value, step) : monthAfter(months ?? 0)
  cursor.value = day
  await nextTick()
  root.value?.querySelector<HTMLElement>(`[data-day="${day}"]`)?.focus()
}

const arrow = 'grid size-9 place-items-center rounded-md hover:bg-rail-soft'
</script>

<template>
  <div ref="root" role="group" :aria-label="$t('c.catalog.days.month')" class="w-full max-w-80">
    <div class="flex items-center justify-between">
      <button type="button" :class="arrow" :aria-label="$t('c.catalog.days.previousMonth')" @click="cursor = monthAfter(-1)"><ChevronLeft class="size-5" aria-hidden="true" /></button>
      <p class="font-semibold" aria-live="polite">{{ dateText(first, { year: 'numeric', month: 'long' }) }}</p>
      <button type="button" :class="arrow" :aria-label="$t('c.catalog.days.nextMonth')" @click="cursor = monthAfter(1)"><ChevronRight class="size-5" aria-hidden="true" /></button>
    </div>
    <div class="grid grid-cols-7 gap-1 text-center select-none" @keydown="press">
      <span v-for="weekday in allWeekdays" :key="weekday" class="text-sm text-muted" aria-hidden="true">{{ weekdayName(weekday) }}</span>
      <button
        v-for="(day, index) in dates"
        :key="day"
        type="button"
        :data-day="day"
        :tabindex="day === cursor ? 0 : -1"
        :aria-label="dateText(day, { dateStyle: 'full' })"
        :aria-pressed="runsOn(days, day)"
        :aria-disabled="disabled"
        class="h-9 rounded-md outline-offset-0"
        :class="looks[stateOf(day)]"
        :style="index === 0 ? { gridColumnStart: weekdayIndex(day) + 1 } : undefined"
        @click="toggle(day, $event.shiftKey)"
      >
        {{ index + 1 }}
      </button>
    </div>
    <p class="mt-2 flex flex-wrap gap-1.5 text-sm" aria-hidden="true">
      <span v-for="(look, state) in looks" :key="state" class="rounded px-1.5" :class="look">{{ $t(`c.catalog.days.states.${state}`) }}</span>
    </p>
  </div>
</template>
