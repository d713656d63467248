<script setup lang="ts">
// A block of seat rows: its settings, and a drawing in which seats and aisles are switched on and off.
import { computed } from 'vue'
import { useEventListener } from '@vueuse/core'
import { Minus, Plus } from '@lucide/vue'
import IconButton from '../form/IconButton.vue'
import NumberInput from '../form/NumberInput.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import type { Block } from '../types'
import { useOptions } from '../useOptions'
import { areLettersValid, lettersOf, placesOf, rowsMax, rowsOf } from './layout'
import { addColumn, moveFirstRow, removeColumn, setSeat, toggleAisle } from './layoutEdits'
import { useGridKeys } from './useGridKeys'

const block = defineModel<Block>({ required: true })
const emit = defineEmits<{ rows: [count: number] }>()

const options = useOptions()
const rows = computed(() => rowsOf(block.value))
const letters = computed(() => [...new Set(lettersOf(block.value))])
const labels = computed(() => new Map(placesOf(block.value).map((place) => [`${place.row},${place.column}`, place.label])))
const { cell, onKeydown } = useGridKeys(() => ({ rows: rows.value.length, columns: letters.value.length }))

const hasAisleAfter = (letter: string) => block.value.letters?.includes(`${letter}-`) === true
const exists = (label: string) => !block.value.missing?.includes(label)
const isRow = (row: number | undefined): row is number => row !== undefined && row >= 1 && row <= rowsMax
const setRows = (count: number | undefined) => isRow(count) && emit('rows', count)

// Dragging the mouse gives every seat that it crosses the state of the first.
let painting: boolean | undefined
let wasPainted = false
function press(label: string, event: PointerEvent) {
  wasPainted = event.pointerType === 'mouse' && event.button === 0 && !(event.currentTarget as HTMLElement).matches(':disabled')
  if (wasPainted) setSeat(block.value, label, (painting = !exists(label)))
}
function click(label: string, event: MouseEvent) {
  if (event.detail === 0 || !wasPainted) setSeat(block.value, label, !exists(label))
}
const enter = (label: string) => painting !== undefined && setSeat(block.value, label, painting)
useEventListener('pointerup', () => (painting = undefined))
</script>

<template>
  <div class="grid items-start gap-x-6 gap-y-4 md:grid-cols-[17rem_minmax(0,1fr)]">
    <div class="grid grid-cols-2 gap-3">
      <slot />
      <TextInput
        :model-value="block.letters"
        class="col-span-2"
        :label="$t('c.pricing.seats.letters')"
        :hint="$t('c.pricing.seats.lettersHint')"
        :error="!areLettersValid(block.letters ?? '') && $t('c.pricing.seats.lettersWrong')"
        @update:model-value="block.letters = ($event ?? '').normalize('NFKC').toUpperCase().replace(/[ |]/g, '-')"
      />
      <NumberInput :model-value="block.rows" :label="$t('c.pricing.seats.rows')" :min="1" :max="rowsMax + 1 - (block.first_row ?? 1)" required @update:model-value="setRows" />
      <NumberInput :model-value="block.first_row ?? 1" :label="$t('c.pricing.seats.firstRow')" :min="1" :max="rowsMax" required @update:model-value="isRow($event) && moveFirstRow(block, $event)" />
      <SelectInput v-model="block.labels" class="col-span-2" :label="$t('c.pricing.seats.labels')" :options="options('labels', ['letter', 'number'])" />
    </div>

    <div class="overflow-x-auto p-1">
      <div class="mb-1 flex items-center text-sm text-muted">
        {{ $t('c.pricing.seats.rows') }}
        <IconButton :icon="Minus" :label="$t('c.pricing.seats.removeRow')" @click="setRows(rows.length - 1)" />
        <IconButton :icon="Plus" :label="$t('c.pricing.seats.addRow')" class="me-4" @click="setRows(rows.length + 1)" />
        {{ $t('c.pricing.seats.letters') }}
        <IconButton :icon="Minus" :label="$t('c.pricing.seats.removeColumn')" @click="removeColumn(block)" />
        <IconButton :icon="Plus" :label="$t('c.pricing.seats.addColumn')" @click="addColumn(block)" />
      </div>
      <div role="group" :aria-label="$t('c.pricing.seats.drawing')" class="w-fit space-y-1 rounded-2xl border-2 border-line-strong bg-paper p-3 select-none" @keydown="onKeydown">
        <div class="flex items-center text-sm text-muted">
          <span class="w-7" />
          <template v-for="(letter, column) in letters" :key="letter">
            <span class="w-9 text-center">{{ letter }}</span>
            <button
              v-if="column < letters.length - 1"
              type="button"
              class="h-7 rounded border border-dashed border-line-strong hover:border-rail aria-pressed:border-solid aria-pressed:bg-rail-soft aria-pressed:text-rail-deep"
              :class="hasAisleAfter(letter) ? 'w-9' : 'w-3'"
              :aria-pressed="hasAisleAfter(letter)"
              :aria-label="$t('c.pricing.seats.aisleAfter', { letter })"
              :title="$t('c.pricing.seats.aisleAfter', { letter })"
              @click="toggleAisle(block, letter)"
            >
              <span v-if="hasAisleAfter(letter)" aria-hidden="true">↕</span>
            </button>
          </template>
        </div>
        <div v-for="(row, index) in rows" :key="row" class="flex items-center">
          <span class="w-7 text-sm text-muted">{{ row }}</span>
          <button
            v-for="(letter, column) in letters"
            :key="letter"
            type="button"
            v-bind="cell(index, column)"
            class="h-8 w-9 rounded-t-xl rounded-b-md border text-xs"
            :class="[exists(row + letter) ? 'border-rail bg-rail-soft text-rail-deep' : 'border-dashed border-line-strong', hasAisleAfter(letter) ? 'me-9' : 'me-3']"
            :aria-pressed="exists(row + letter)"
            :aria-label="$t('c.pricing.seats.seat', { label: labels.get(`${row},${column}`) ?? row + letter })"
            @pointerdown="press(row + letter, $event)"
            @pointerenter="enter(row + letter)"
            @click="click(row + letter, $event)"
          >
            {{ labels.get(`${row},${column}`) }}
          </button>
        </div>
      </div>
      <p class="mt-2 text-sm text-muted">{{ $t('c.pricing.seats.drawingHint') }}</p>
    </div>
  </div>
</template>
