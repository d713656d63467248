<script setup lang="ts">
// The week around the chosen date and a calendar for the rest. With `query`, each day shows its lowest fare.
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import type { JourneyQuery } from '@/api/types'
import { addDays, dayText, weekdayText } from '@/i18n/format'
import DateGrid from './DateGrid.vue'
import DatePopover from './DatePopover.vue'
import DayFare from './DayFare.vue'
import { cheapestDays, type DayRange } from './fares'
import RovingToolbar from './RovingToolbar.vue'
import { useLowestFares } from './useLowestFares'

const dayCount = 7

const { first, last, query, refreshes = 0 } = defineProps<{ first: string; last: string; today: string; query?: JourneyQuery; refreshes?: number }>()
const date = defineModel<string>({ required: true })

const scroller = useTemplateRef<HTMLElement>('scroller')
const calendarButton = useTemplateRef<HTMLElement>('calendarButton')
const calendarOpen = ref(false)
const calendarDays = ref<DayRange>()

const days = computed(() => {
  const centred = addDays(date.value, -Math.floor(dayCount / 2))
  const latest = addDays(last, 1 - dayCount)
  const start = centred > latest ? latest : centred
  return Array.from({ length: dayCount }, (_, index) => addDays(start < first ? first : start, index)).filter((day) => day <= last)
})
const fares = useLowestFares(
  () => query,
  () => (calendarOpen.value && calendarDays.value) || { first: days.value[0] ?? first, last: days.value.at(-1) ?? last },
  () => `${date.value} ${refreshes}`, // whenever the list below is loaded, so that the two agree
)
const cheapest = computed(() => cheapestDays(fares.value, days.value))

function closeCalendar(day = date.value): void {
  date.value = day
  calendarOpen.value = false
  calendarButton.value?.focus()
}

// Not scrollIntoView, which would also move the page.
async function centreChosenDay(): Promise<void> {
  await nextTick()
  const chosen = scroller.value?.querySelector<HTMLElement>('[aria-pressed=true]')
  if (chosen && scroller.value) scroller.value.scrollLeft = chosen.offsetLeft - (scroller.value.clientWidth - chosen.offsetWidth) / 2
}

onMounted(centreChosenDay)
watch(date, centreChosenDay)
</script>

<template>
  <div class="relative">
    <RovingToolbar :label="$t('date.strip')" class="flex gap-1">
      <div ref="scroller" class="relative flex min-w-0 grow gap-1 overflow-x-auto [scrollbar-width:none]">
        <button
          v-for="day in days"
          :key="day"
          type="button"
          :data-date="day"
          :aria-pressed="day === date"
          class="relative flex min-h-12 shrink-0 grow basis-[calc((100%-1rem)/5)] flex-col items-center justify-center rounded-[10px] border text-xs leading-snug whitespace-nowrap focus-visible:-outline-offset-3 max-[359px]:basis-[calc((100%-0.5rem)/3)] sm:min-h-14 sm:basis-0 sm:text-sm lg:text-base"
          :class="day === date ? 'border-rail bg-rail text-white focus-visible:outline-stripe' : 'border-line bg-card hover:border-rail'"
          @click="date = day"
        >
          <span class="sr-only">{{ dayText(day, 'long') }}</span>
          <span aria-hidden="true" :class="{ 'text-muted': query && day !== date }">
            {{ day === today ? $t('date.today') : weekdayText(day) }}
            <span v-if="day !== today" class="md:hidden">{{ Number(day.slice(8)) }}</span>
            <span class="max-md:hidden">{{ dayText(day) }}</span>
          </span>
          <DayFare v-if="query" :fare="fares.get(day)" :cheapest="cheapest.includes(day)" />
        </button>
      </div>
      <button
        ref="calendarButton"
        type="button"
        aria-haspopup="dialog"
        :aria-expanded="calendarOpen"
        :aria-label="$t('date.calendar')"
        class="grid w-11 shrink-0 place-items-center rounded-[10px] border border-line bg-card text-rail hover:border-rail sm:w-14"
        @click="calendarOpen = !calendarOpen"
      >
        <svg viewBox="0 0 24 24" class="size-5" fill="none" stroke="currentColor" stroke-width="2" stroke-linecap="round" aria-hidden="true">
          <rect x="3" y="5" width="18" height="16" rx="3" />
          <path d="M8 3v4m8-4v4M3 11h18" />
        </svg>
      </button>
    </RovingToolbar>
    <DatePopover v-if="calendarOpen" @cancel="closeCalendar()" @leave="calendarOpen = false">
      <DateGrid :date="date" :first="first" :last="last" :today="today" :fares="fares" @choose="closeCalendar" @show="calendarDays = $event" />
    </DatePopover>
  </div>
</template>
