<script setup lang="ts">
// The ARIA grid around a coach's seats: one tab stop, moved by the arrow keys, Home and End.
import { computed, inject, ref, useTemplateRef } from 'vue'
import type { SeatMapCoach } from '@/api/types'
import { nextCell } from './gridKeys'
import { seatKey, seatMapMode } from './seatText'

const { coach, picked } = defineProps<{ coach: SeatMapCoach; picked: ReadonlySet<string> }>()

const mode = inject(seatMapMode, () => undefined)
const grid = useTemplateRef<HTMLElement>('grid')
const focused = ref<{ coach: string; seat?: string }>()

const tabStop = computed(() => {
  const { seats, number } = coach
  const last = focused.value?.coach === number ? focused.value.seat : undefined
  const seat =
    seats.find(({ label }) => label === last) ?? seats.find(({ label }) => picked.has(label)) ?? seats.find(({ status }) => status === 'free')
  return (seat ?? seats[0])?.label
})

function remember({ target }: FocusEvent): void {
  focused.value = { coach: coach.number, seat: (target as HTMLElement).dataset['seat'] }
}

function navigate(event: KeyboardEvent): void {
  if (event.altKey || event.metaKey) return
  const seats = [...(grid.value?.querySelectorAll<HTMLElement>('[data-seat]') ?? [])]
  const centres = seats.map((seat) => seat.getBoundingClientRect()).map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 }))
  const next = nextCell(centres, seats.indexOf(event.target as HTMLElement), event)
  if (next === undefined) return
  event.preventDefault()
  seats[next]?.focus()
}
</script>

<template>
  <div ref="grid" role="grid" :aria-label="$t(seatKey('map', coach.number, mode()), { mode: mode(), coach: coach.number })" @keydown="navigate" @focusin="remember">
    <slot :tab-stop="tabStop" />
  </div>
</template>
