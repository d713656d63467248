<script setup lang="ts">
// One coach as an ARIA grid with a single tab stop: a row for each seat, and a column for each segment.
import { computed, nextTick, reactive, ref, useTemplateRef } from 'vue'
import { clockTime } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import type { BoardStop, PassengerNames } from './api'
import SeatGridRow from './SeatGridRow.vue'
import { cellsOf, type Coach } from './seatRows'
import { type StopRange, stopTime } from './stops'

// With more segments, the names of the stops are set vertically.
const roomySegmentsMax = 10
const rowsPerPage = 10
// The column of the seat's own label.
const labelColumn = -1

// `range` is given if seats can be selected.
const { coach, stops, range } = defineProps<{ coach: Coach; name: string; stops: BoardStop[]; names?: PassengerNames; range?: StopRange }>()
const selected = defineModel<ReadonlySet<string>>('selected', { required: true })

const grid = useTemplateRef<HTMLElement>('grid')
const segments = computed(() => stops.length - 1)
const isDense = computed(() => segments.value > roomySegmentsMax)
const cursor = reactive({ row: 0, column: labelColumn })
const cursorRow = computed(() => Math.min(cursor.row, coach.rows.length - 1))
let anchor = 0

// A short bar has no room for its text, and a tooltip needs a mouse.
const focusedText = ref('')
const describe = ({ target }: FocusEvent) => (focusedText.value = (target as Element).closest('td')?.title ?? '')

function toggle(row: number, extend: boolean) {
  if (!range) return
  const next = new Set(selected.value)
  const adds = !next.has(coach.rows[row]?.seat ?? '')
  const start = extend ? anchor : row
  for (const { seat } of coach.rows.slice(Math.min(start, row), Math.max(start, row) + 1)) next[adds ? 'add' : 'delete'](seat)
  anchor = row
  selected.value = next
}

const isWholeCoach = computed({
  get: () => selected.value.size === coach.rows.length,
  set: (all) => (selected.value = new Set(all ? coach.rows.map(({ seat }) => seat) : [])),
})

async function navigate(event: KeyboardEvent) {
  const row = cursorRow.value
  const here = cellsOf(coach.rows[row]!, segments.value).find(({ from, to }) => from <= cursor.column && cursor.column < to) ?? { from: labelColumn, to: 0 }
  const moves: Record<string, Partial<typeof cursor>> = {
    ArrowUp: { row: row - 1 },
    ArrowDown: { row: row + 1 },
    PageUp: { row: row - rowsPerPage },
    PageDown: { row: row + rowsPerPage },
    ArrowLeft: { column: here.from - 1 },
    ArrowRight: { column: here.to },
    Home: event.ctrlKey ? { row: 0 } : { column: labelColumn },
    End: event.ctrlKey ? { row: Infinity } : { column: Infinity },
  }
  const move = moves[event.key]
  if (event.altKey || event.metaKey || !(move || event.key === ' ')) return
  event.preventDefault()
  if (!move) return toggle(row, event.shiftKey)
  cursor.row = Math.max(0, Math.min(move.row ?? row, coach.rows.length - 1))
  cursor.column = Math.max(labelColumn, Math.min(move.column ?? cursor.column, segments.value - 1))
  await nextTick()
  grid.value?.querySelector<HTMLElement>('tbody [tabindex="0"]')?.focus()
}
</script>

<template>
  <div class="relative max-h-[75dvh] scroll-pt-32 scroll-pl-28 overflow-auto border-y border-line">
    <table
      ref="grid"
      role="grid"
      :aria-label="$t('c.departures.chart.grid', { coach: name })"
      class="w-full table-fixed border-separate border-spacing-0 text-sm"
      :style="{ minWidth: `${7 + (segments + 1) * (isDense ? 2 : 6)}rem` }"
    >
      <thead class="sticky top-0 z-2 bg-card">
        <tr class="align-bottom *:border-b *:border-line *:py-1 *:text-start *:font-medium">
          <th scope="col" class="sticky left-0 w-28 bg-card px-3">
            <label class="flex min-h-6 items-center gap-2">
              <input v-if="range" v-model="isWholeCoach" type="checkbox" :indeterminate="selected.size > 0 && !isWholeCoach" :aria-label="$t('c.departures.chart.selectCoach')" class="size-4" />
              {{ $t('c.departures.chart.seat') }}
            </label>
          </th>
          <th v-for="(stop, index) in stops" :key="index" scope="col" class="border-s px-1" :class="{ 'text-muted line-through': !stop.served, 'w-24': !isDense && index === segments }">
            <span :title="placeName(stop.station)" :class="isDense ? 'block max-h-28 truncate [writing-mode:vertical-rl]' : 'block wrap-break-word'">{{ placeName(stop.station) }}</span>
            <span v-if="!isDense" class="block font-normal text-muted">{{ clockTime(stopTime(stop)) }}</span>
          </th>
        </tr>
      </thead>
      <tbody @keydown="navigate" @focusin="describe" @focusout="focusedText = ''">
        <SeatGridRow
          v-for="(row, index) in coach.rows"
          :key="index"
          :row="row"
          :stops="stops"
          :names="names"
          :range="range"
          :is-selected="selected.has(row.seat)"
          :cursor="index === cursorRow ? cursor.column : undefined"
          @toggle="toggle(index, $event)"
          @point="Object.assign(cursor, { row: index, column: $event })"
        />
      </tbody>
    </table>
  </div>
  <p class="min-h-9 px-4 py-2 text-sm">
    <template v-if="focusedText">{{ focusedText }}</template>
    <span v-else class="text-muted pointer-coarse:hidden">{{ $t('c.departures.chart.keys') }}</span>
  </p>
</template>
