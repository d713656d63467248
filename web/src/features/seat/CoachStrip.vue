<script setup lang="ts">
import { inject, useId } from 'vue'
import type { SeatMapCoach } from '@/api/types'
import { seatMapMode } from './seatText'

defineProps<{ coaches: readonly SeatMapCoach[]; pickedIn: ReadonlySet<string> }>()
const current = defineModel<string>({ required: true })

const mode = inject(seatMapMode, () => undefined)
const group = useId()
const free = ({ seats }: SeatMapCoach): number => seats.filter((seat) => seat.status === 'free').length

// Radio buttons bring the arrow keys, but not Home and End.
function jump({ currentTarget }: KeyboardEvent, index: number): void {
  const target = [...(currentTarget as HTMLElement).querySelectorAll('input')].at(index)
  target?.focus()
  target?.click()
}
</script>

<template>
  <div
    role="radiogroup"
    :aria-label="$t('seat.coach', { mode: mode() })"
    class="flex gap-0.5 overflow-x-auto p-1.5"
    @keydown.home.prevent="jump($event, 0)"
    @keydown.end.prevent="jump($event, -1)"
    @keydown.enter.prevent
  >
    <label
      v-for="coach in coaches"
      :key="coach.number"
      class="relative grid min-h-14 min-w-16 shrink-0 content-center border px-2 text-center leading-tight outline-offset-2 outline-rail first:rounded-s-3xl first:ps-4 last:rounded-e-3xl last:pe-4 has-focus-visible:z-10 has-focus-visible:outline-3"
      :class="
        coach.number === current
          ? 'border-rail bg-rail text-white'
          : free(coach)
            ? 'border-line-strong bg-white hover:border-rail'
            : 'border-line bg-paper text-muted'
      "
    >
      <input
        v-model="current"
        type="radio"
        :name="group"
        :value="coach.number"
        :aria-label="$t('seat.coachFree', { mode: mode(), number: coach.number, count: free(coach) })"
        class="absolute inset-0 size-full cursor-pointer opacity-0"
      />
      <span class="font-semibold">{{ coach.number }}</span>
      <span class="text-xs">{{ free(coach) ? $t('seat.left', { count: free(coach) }) : $t('seat.full') }}</span>
      <span v-if="pickedIn.has(coach.number)" aria-hidden="true" class="absolute end-2 top-2 size-2 rounded-full bg-stripe" />
    </label>
  </div>
</template>
