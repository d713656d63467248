<script setup lang="ts">
// A free layout: each cell of a grid may hold a place with its own label and position.
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import type { Block } from '../types'
import { acrossMax, placesOf, placeText, rowsMax, type Place } from './layout'
import { useGridKeys } from './useGridKeys'

const block = defineModel<Block>({ required: true })

const { t } = useI18n()
const positions = (['window', 'middle', 'aisle', 'lower_berth', 'middle_berth', 'upper_berth', 'other'] as const).map((value) => ({ value, text: t(`seat.position.${value}`) }))
const places = computed(() => placesOf(block.value))
const chosen = reactive({ row: places.value[0]?.row ?? 1, column: places.value[0]?.column ?? 0 })

// With a spare row and column to grow into.
const firstRow = chosen.row > 1 ? Math.min(...places.value.map(({ row }) => row)) : 1
const rows = computed(() => Math.min(Math.max(firstRow, ...places.value.map(({ row }) => row)) + 1, rowsMax) - firstRow + 1)
const columns = computed(() => Math.min(Math.max(0, ...places.value.map(({ column }) => column)) + 2, acrossMax))
const { cell, onKeydown } = useGridKeys(() => ({ rows: rows.value, columns: columns.value }))

const placeAt = (row: number, column: number) => places.value.find((place) => place.row === row && place.column === column)
const current = computed(() => placeAt(chosen.row, chosen.column))

function put(place: Place | undefined) {
  const all = [...places.value.filter((each) => each !== current.value), ...(place ? [place] : [])]
  block.value.seats = all.sort((a, b) => a.row - b.row || a.column - b.column).map(placeText)
}

function choose(row: number, column: number) {
  Object.assign(chosen, { row, column })
  if (!current.value) put({ row, column, position: 'other', label: `${row}${String.fromCharCode(65 + column)}` })
}

const plainLabel = (typed: string | null | undefined) => (typed ?? '').normalize('NFKC').toUpperCase().replace(/\s/g, '')
</script>

<template>
  <div class="grid items-start gap-x-6 gap-y-4 md:grid-cols-[17rem_minmax(0,1fr)]">
    <div class="grid grid-cols-2 gap-3">
      <slot />
      <template v-if="current">
        <TextInput
          :model-value="current.label"
          :label="$t('c.pricing.seats.label')"
          :error="!/^[0-9A-Z]{1,8}$/.test(current.label) && $t('c.pricing.seats.labelWrong')"
          @update:model-value="put({ ...current, label: plainLabel($event) })"
        />
        <SelectInput :model-value="current.position" :label="$t('c.pricing.seats.position')" :options="positions" @update:model-value="put({ ...current, position: $event ?? 'other' })" />
        <UiButton class="col-span-2" @click="put(undefined)">{{ $t('c.pricing.seats.removePlace') }}</UiButton>
      </template>
    </div>
    <div class="overflow-x-auto p-1">
      <div role="group" :aria-label="$t('c.pricing.seats.drawing')" class="w-fit space-y-1 rounded-2xl border-2 border-line-strong bg-paper p-3" @keydown="onKeydown">
        <div v-for="(_, index) in rows" :key="index" class="flex items-center gap-1">
          <span class="w-7 text-sm text-muted">{{ firstRow + index }}</span>
          <button
            v-for="(__, column) in columns"
            :key="column"
            type="button"
            v-bind="cell(index, column)"
            class="h-8 min-w-10 rounded-md border text-xs aria-pressed:bg-rail aria-pressed:text-white"
            :class="placeAt(firstRow + index, column) ? 'border-rail bg-rail-soft text-rail-deep' : 'border-dashed border-line-strong'"
            :aria-pressed="current !== undefined && current === placeAt(firstRow + index, column)"
            :aria-label="$t('c.pricing.seats.cell', { row: firstRow + index, column: column + 1, label: placeAt(firstRow + index, column)?.label ?? $t('c.pricing.seats.noPlace') })"
            @click="choose(firstRow + index, column)"
          >
            {{ placeAt(firstRow + index, column)?.label }}
          </button>
        </div>
      </div>
      <p class="mt-2 text-sm text-muted">{{ $t('c.pricing.seats.listedHint') }}</p>
    </div>
  </div>
</template>
