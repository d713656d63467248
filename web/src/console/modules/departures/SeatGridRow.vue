<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSeatText } from '@/features/seat/seatText'
import { extrasText } from '../counter/productLines'
import type { BoardStop, PassengerNames } from './api'
import { cellLooks } from './cellLooks'
import OrderLink from './OrderLink.vue'
import { type Cell, cellsOf, type SeatRow } from './seatRows'
import { overlaps, rangeText, type StopRange } from './stops'
import { useChartText } from './useChartText'

// `cursor` is the column of the grid's tab stop if that is in this row; -1 is the label.
const { row, stops, names, cursor } = defineProps<{ row: SeatRow; stops: BoardStop[]; names?: PassengerNames; range?: StopRange; isSelected: boolean; cursor?: number }>()
defineEmits<{ toggle: [extend: boolean]; point: [column: number] }>()

const { t, locale } = useI18n()
const seatText = useSeatText()
const { typeName } = useChartText()
// "12 lower berth" is too long for the column, so English keeps the printed label.
const seatLabel = () => (locale.value === 'zh' ? seatText(row.seat, row.class) : row.seat)
const label = computed(() => (row.place === 'seat' ? seatLabel() : t(`ticket.places.${row.place}`)))

const cells = computed(() =>
  cellsOf(row, stops.length - 1).map((cell) => {
    const { ticket } = cell
    const name = ticket && names?.get(ticket.ticket_id)?.name
    const parts = [name, ticket?.booking_reference, t(`c.departures.statuses.${cell.status}`), rangeText(stops, cell), ticket && typeName(ticket), ticket && extrasText(ticket), ticket?.lost && t(`c.departures.statuses.${ticket.kept ? 'kept' : 'lost'}`)]
    return { ...cell, name, description: parts.filter(Boolean).join(' · ') }
  }),
)
const tabindex = ({ from, to }: Pick<Cell, 'from' | 'to'>) => (cursor !== undefined && from <= cursor && cursor < to ? 0 : -1)
</script>

<template>
  <tr class="*:h-7 *:border-b *:border-line/70 pointer-coarse:*:h-9">
    <th scope="row" class="sticky left-0 z-1 px-3 text-start font-medium" :class="isSelected ? 'bg-warn-soft' : 'bg-card'" :tabindex="range ? undefined : tabindex({ from: -1, to: 0 })" @pointerdown="$emit('point', -1)">
      <label v-if="range" class="flex h-full cursor-pointer items-center gap-2 whitespace-nowrap">
        <input
          type="checkbox"
          class="size-4 shrink-0"
          :checked="isSelected"
          :tabindex="tabindex({ from: -1, to: 0 })"
          :aria-label="$t('c.departures.chart.selectSeat', { seat: label })"
          @keyup.space.prevent
          @click="$emit('toggle', $event.shiftKey)"
        />
        <span class="truncate" :title="label">{{ label }}</span>
      </label>
      <span v-else class="block truncate" :title="label">{{ label }}</span>
    </th>
    <td
      v-for="cell in cells"
      :key="cell.from"
      :colspan="cell.to - cell.from"
      :title="cell.description"
      :aria-label="cell.ticket ? undefined : cell.description"
      :tabindex="cell.ticket ? undefined : tabindex(cell)"
      class="border-s p-0.5 -outline-offset-3 select-none"
      :class="{ 'bg-warn-soft': isSelected && range && overlaps(cell, range), 'cursor-pointer': range && !cell.ticket }"
      @pointerdown="$emit('point', cell.from)"
      @click="cell.ticket || $emit('toggle', $event.shiftKey)"
    >
      <OrderLink v-if="cell.ticket" :order="cell.ticket" :tabindex="tabindex(cell)" class="relative flex h-full items-center gap-1 overflow-hidden rounded px-1 text-xs outline-offset-0" :class="cellLooks[cell.status].class">
        <component :is="cellLooks[cell.status].icon" v-if="cellLooks[cell.status].icon" class="size-3 shrink-0" aria-hidden="true" />
        <span aria-hidden="true" class="truncate" :class="{ 'line-through': cell.ticket.lost }">
          {{ cell.name }} <span class="font-mono">{{ cell.ticket.booking_reference }}</span>
        </span>
        <span class="sr-only">{{ cell.description }}</span>
      </OrderLink>
      <span v-else-if="cell.status === 'blocked'" class="flex h-full items-center rounded px-1" :class="cellLooks.blocked.class">
        <component :is="cellLooks.blocked.icon" class="size-3" aria-hidden="true" />
      </span>
    </td>
    <td aria-hidden="true" class="border-s bg-paper" />
  </tr>
</template>
