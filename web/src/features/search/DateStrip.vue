<script setup lang="ts">
import { computed } from 'vue'
import { addDays, dayText, weekdayText } from '@/i18n/format'

const { first, last, around = 3 } = defineProps<{ first: string; last: string; today: string; around?: number }>()
const date = defineModel<string>({ required: true })

const days = computed(() => {
  const span = around * 2
  const wanted = addDays(date.value, -around)
  const latest = addDays(last, -span)
  const start = wanted > latest ? latest : wanted
  const from = start < first ? first : start
  return Array.from({ length: span + 1 }, (_, index) => addDays(from, index)).filter((day) => day <= last)
})
</script>

<template>
  <div class="flex items-stretch gap-1">
    <button
      v-for="day in days"
      :key="day"
      type="button"
      :aria-pressed="day === date"
      :aria-label="dayText(day, 'long')"
      class="min-h-14 min-w-0 flex-1 rounded-[10px] border leading-tight transition-colors sm:px-3"
      :class="[
        day === date ? 'border-rail bg-rail text-white' : 'border-line bg-card hover:border-rail',
        { 'max-sm:hidden': Math.abs(days.indexOf(day) - days.indexOf(date)) > 2 && days.length > 5 },
      ]"
      @click="date = day"
    >
      <span class="block text-xs" :class="day === date ? 'text-white' : 'text-muted'">{{
        day === today ? $t('date.today') : weekdayText(day)
      }}</span>
      <span class="block font-medium whitespace-nowrap max-sm:text-[0.8125rem]">{{ dayText(day) }}</span>
    </button>
  </div>
</template>
