<script setup lang="ts">
// A calendar of up to five weeks at a time. It is one tab stop: arrow keys, Home, End, Page Up and Page Down move within it.
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import { addDays, dayText, daysBetween, monthText, weekColumn, weekdayText } from '@/i18n/format'
import UiChevron from '@/ui/UiChevron.vue'
import DayFare from './DayFare.vue'
import { cheapestDays, type DayRange, type Fares } from './fares'

const pageDays = 35

const { date, first, last, fares } = defineProps<{ date: string; first: string; last: string; today: string; fares?: Fares; note?: string }>()
const emit = defineEmits<{ choose: [day: string]; show: [DayRange] }>()

const root = useTemplateRef<HTMLElement>('root')
const clamp = (day: string): string => (day < first ? first : day > last ? last : day)
const cursor = ref(clamp(date))

const weekStart = computed(() => addDays(first, -weekColumn(first)))
const start = computed(() => addDays(weekStart.value, Math.floor(daysBetween(weekStart.value, cursor.value) / pageDays) * pageDays))
const range = computed<DayRange>(() => ({ first: clamp(start.value), last: clamp(addDays(start.value, pageDays - 1)) }))
const days = computed(() => {
  const weeks = Math.ceil((daysBetween(start.value, range.value.last) + 1) / 7)
  return Array.from({ length: weeks * 7 }, (_, index) => addDays(start.value, index))
})
const cheapest = computed(() => cheapestDays(fares, days.value))
const pages = computed(() => [
  { label: 'date.earlier', by: -pageDays, exists: range.value.first > first, turn: 'rotate-90' },
  { label: 'date.later', by: pageDays, exists: range.value.last < last, turn: '-rotate-90' },
])

async function focusDay(day: string): Promise<void> {
  cursor.value = clamp(day)
  await nextTick()
  root.value?.querySelector<HTMLElement>(`[data-day="${cursor.value}"]`)?.focus()
}

function move(event: KeyboardEvent, day: string): void {
  const weekday = weekColumn(day)
  const steps: Record<string, number> = {
    ArrowLeft: -1, ArrowRight: 1, ArrowUp: -7, ArrowDown: 7, Home: -weekday, End: 6 - weekday, PageUp: -pageDays, PageDown: pageDays,
  }
  const by = steps[event.key]
  if (by === undefined) return
  event.preventDefault()
  void focusDay(addDays(day, by))
}

watch(range, (shown) => emit('show', shown), { immediate: true })
onMounted(() => focusDay(cursor.value))
</script>

<template>
  <div ref="root">
    <div class="mb-1 flex items-center">
      <p class="grow ps-1 font-semibold" aria-live="polite">{{ dayText(range.first) }} – {{ dayText(range.last) }}</p>
      <template v-if="pages.some(({ exists }) => exists)">
        <button
          v-for="page in pages"
          :key="page.label"
          type="button"
          :aria-label="$t(page.label)"
          :disabled="!page.exists"
          class="grid size-11 place-items-center rounded-lg text-rail enabled:hover:bg-rail-soft disabled:text-line-strong"
          @click="focusDay(addDays(cursor, page.by))"
        >
          <UiChevron :class="page.turn" />
        </button>
      </template>
    </div>
    <div class="grid grid-cols-7 text-center text-xs text-muted" aria-hidden="true">
      <span v-for="index in 7" :key="index">{{ weekdayText(addDays(weekStart, index - 1)) }}</span>
    </div>
    <div class="mt-1 grid grid-cols-7">
      <button
        v-for="day in days"
        :key="day"
        type="button"
        :data-day="day === clamp(day) ? day : undefined"
        :disabled="day !== clamp(day)"
        :tabindex="day === cursor ? 0 : -1"
        :aria-pressed="day === date"
        class="relative flex min-h-12 min-w-0 flex-col items-center justify-center rounded-lg py-1 text-[0.6875rem] leading-tight focus-visible:z-10 disabled:text-line-strong"
        :class="day === date ? 'bg-rail text-white' : 'text-muted enabled:hover:bg-rail-soft'"
        @click="emit('choose', day)"
        @keydown="move($event, day)"
      >
        <span class="sr-only">{{ dayText(day, 'long') }}</span>
        <span aria-hidden="true" class="min-h-lh">{{ day === today ? $t('date.today') : day.endsWith('-01') ? monthText(day) : '' }}</span>
        <span aria-hidden="true" class="text-base leading-tight font-medium" :class="{ 'text-ink': day !== date && day === clamp(day) }">
          {{ Number(day.slice(8)) }}
        </span>
        <DayFare :fare="fares?.get(day)" :cheapest="cheapest.includes(day)" short class="tracking-tight" />
      </button>
    </div>
    <p class="mt-2 flex flex-wrap justify-between gap-x-3 px-1 text-sm text-muted">
      {{ note ?? $t('date.presale', { to: dayText(last) }) }}
      <span v-if="cheapest.length" aria-hidden="true"><span class="me-1 inline-block size-2.5 rounded-xs bg-stripe" />{{ $t('date.cheapest') }}</span>
    </p>
  </div>
</template>
