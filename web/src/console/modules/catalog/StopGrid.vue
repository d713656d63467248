<script setup lang="ts">
// The editor of a stop list. It is worked by keyboard, and takes a paste from a spreadsheet.
import { computed, nextTick, reactive, ref, shallowRef, useId, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { ArrowDown, ArrowUp, BetweenHorizontalStart, Plus, X } from '@lucide/vue'
import { asProblem, type Problem } from '@/api/problem'
import { useProblemText } from '@/composables/useProblemText'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { daySeconds, parseTime } from './stops/cells'
import NewStations from './stops/NewStations.vue'
import { pasteStops, stopsMax } from './stops/paste'
import { isBlankRow, readRows, stopsOf, textColumns, tidyTime, type StopRow, type TextColumn } from './stops/rows'
import { useGridKeys } from './stops/useGridKeys'
import { useStationNames } from './stops/useStationNames'
import SuggestInput from './SuggestInput.vue'
import { suggestStations } from './suggestions'

const props = defineProps<{
  // A refusal of the last save. One that names a stop is shown at its cell.
  problem?: Problem
  disabled?: boolean
  // Unknown names become new stations without a question.
  createStations?: boolean
}>()
const rows = defineModel<StopRow[]>({ required: true })

const { t } = useI18n()
const problemText = useProblemText()
const id = useId()
const root = useTemplateRef<HTMLElement>('root')
const stations = reactive(useStationNames(rows))
const keys = useGridKeys(root, rows)
const read = computed(() => readRows(rows.value))
const typing = ref<{ id: number; column: TextColumn }>()
const wasChecked = ref(false)
const lookUpProblem = shallowRef<Problem>()
const pasted = shallowRef<{ before: StopRow[]; count: number }>()
const filledCount = computed(() => rows.value.filter((row) => !isBlankRow(row)).length)

async function lookingUp(work: () => Promise<unknown>): Promise<boolean> {
  lookUpProblem.value = await work().then(() => undefined, asProblem)
  return lookUpProblem.value === undefined
}

const resolve = () => lookingUp(() => stations.resolve(() => (typing.value?.column === 'station' ? rows.value.find((row) => row.id === typing.value?.id) : undefined)))

function errorAt(index: number, column: TextColumn): string | undefined {
  const row = rows.value[index]
  if (!row || (typing.value?.id === row.id && typing.value.column === column)) return undefined
  const own = read.value[index]?.errors[column]
  // A row that is still being filled in is not wrong yet.
  if (own && (wasChecked.value || !own.name.endsWith('Missing'))) return t(`c.catalog.stops.errors.${own.name}`, own.values ?? {})
  const candidates = column === 'station' ? stations.matchesOf(row) : undefined
  if (candidates && candidates.length > 1) return t('c.catalog.stops.errors.ambiguous', { codes: candidates.map(({ code, city }) => (city ? `${code} (${city})` : code)).join(', ') })
  if (candidates?.length === 0 && !props.createStations) return t('c.catalog.stops.errors.unknown')
  const field = `stops[${index}].${column === 'km' ? 'distance_m' : column}`
  return props.problem?.field === field ? problemText(props.problem).replace(field, '').replace(/^[:：\s]+/, '') : undefined
}

const errorsOf = (index: number) => textColumns.map((column) => ({ column, text: errorAt(index, column) })).filter(({ text }) => text)

const cell = (index: number, column: TextColumn) => ({
  'data-row': index,
  'data-column': column,
  'aria-label': t('c.catalog.stops.cell', { column: t(`c.catalog.stops.${column}`), number: index + 1 }),
  'aria-invalid': errorAt(index, column) !== undefined,
  'aria-describedby': errorAt(index, column) && `${id}-${index}-${column}`,
  autocomplete: 'off',
  class: 'scroll-my-24 min-h-9! rounded-md! px-2! pointer-coarse:min-h-11!',
})

// The day that the grid inferred for a time without one.
function inferredDay(row: StopRow, index: number, column: 'arrive' | 'depart'): number {
  return parseTime(row[column])?.hasDay ? 0 : Math.floor((read.value[index]?.[column] ?? 0) / daySeconds)
}

function type(event: Event) {
  const at = keys.cellOf(event)
  const row = at && rows.value[at.row]
  if (row) typing.value = { id: row.id, column: at.column }
  pasted.value = undefined
}

function leave(event: FocusEvent) {
  const at = keys.cellOf(event)
  const row = at && rows.value[at.row]
  typing.value = undefined
  if (row && (at.column === 'arrive' || at.column === 'depart')) row[at.column] = tidyTime(row[at.column])
  if (at?.column === 'station') void resolve()
}

async function paste(event: ClipboardEvent) {
  const at = keys.cellOf(event)
  const result = at && pasteStops(rows.value, at, event.clipboardData?.getData('text/plain') ?? '')
  if (!at || !result) return
  event.preventDefault()
  pasted.value = { before: rows.value, count: result.count }
  typing.value = undefined
  if (result.count > stopsMax) return
  rows.value = result.rows
  await keys.focus(at.row, at.column)
  await resolve()
}

function undoPaste() {
  if (pasted.value) rows.value = pasted.value.before
  pasted.value = undefined
}

// The stops and the stations to create with them. If something is wrong, its cell gets the focus instead.
async function check() {
  wasChecked.value = true
  typing.value = undefined
  if (filledCount.value < 2) return void keys.focus(filledCount.value, 'station')
  rows.value = rows.value.filter((row) => !isBlankRow(row))
  await nextTick()
  const isLookedUp = await lookingUp(async () => {
    await stations.resolve()
    if (props.createStations && stations.unknown.length > 0) await stations.createUnknown()
    await stations.checkCodes()
  })
  await nextTick()
  const wrong = root.value?.querySelector<HTMLElement>('[aria-invalid=true]')
  const hasOwnErrors = read.value.some(({ errors }) => Object.keys(errors).length > 0) || rows.value.some((row) => !stations.codeOf(row))
  if (!isLookedUp || hasOwnErrors || stations.created.some(stations.isBadCode)) return void wrong?.focus()
  wasChecked.value = false
  pasted.value = undefined
  const codeOf = (row: StopRow) => stations.codeOf(row) ?? ''
  return { stops: stopsOf(rows.value, codeOf), newStations: stations.edits(), names: Object.fromEntries(rows.value.map((row) => [codeOf(row), row.station])) }
}

defineExpose({ check })

const layout = 'grid grid-cols-[1.5rem_repeat(3,minmax(0,1fr))] items-center gap-x-1.5 gap-y-1 @2xl:grid-cols-[1.5rem_minmax(8rem,1fr)_6.5rem_6.5rem_5.5rem_8rem_8rem]'
const tools = [
  { name: 'insert', icon: BetweenHorizontalStart, run: (index: number) => keys.insert(index) },
  { name: 'moveUp', icon: ArrowUp, run: (index: number) => keys.move(index, -1) },
  { name: 'moveDown', icon: ArrowDown, run: (index: number) => keys.move(index, 1) },
  { name: 'remove', icon: X, run: (index: number) => keys.remove(index) },
]
</script>

<template>
  <fieldset ref="root" :disabled="disabled" class="@container min-w-0 space-y-3">
    <legend class="sr-only">{{ $t('c.catalog.stops.title') }}</legend>
    <div @keydown="keys.press" @input="type" @focusout="leave" @paste="paste">
      <div :class="layout" class="border-b border-line pb-1 text-sm text-muted" aria-hidden="true">
        <span />
        <span class="ps-2 @max-2xl:hidden">{{ $t('c.catalog.stops.station') }}</span>
        <span v-for="column in ['arrive', 'depart', 'km']" :key="column" class="ps-2">{{ $t(`c.catalog.stops.${column}`) }}</span>
        <span class="grid grid-cols-2 text-center @max-2xl:hidden"><span>{{ $t('c.catalog.stops.boards') }}</span><span>{{ $t('c.catalog.stops.alights') }}</span></span>
      </div>
      <div v-for="(row, index) in rows" :key="row.id" :class="layout" class="py-0.5 @max-2xl:border-b @max-2xl:border-line @max-2xl:py-2">
        <span class="text-end text-sm text-muted" aria-hidden="true">{{ index + 1 }}</span>
        <div class="relative @max-2xl:col-span-3">
          <SuggestInput
            v-bind="cell(index, 'station')"
            :model-value="row.station"
            :search="suggestStations"
            :placeholder="$t('c.catalog.stops.station')"
            class="pe-20!"
            @update:model-value="Object.assign(row, { station: $event, code: undefined })"
            @pick="Object.assign(row, { station: $event.text, code: $event.value })"
          />
          <span class="pointer-events-none absolute end-2 top-1/2 max-w-18 -translate-y-1/2 truncate text-sm text-muted">{{ stations.codeOf(row) }}</span>
        </div>
        <div v-for="column in ['arrive', 'depart'] as const" :key="column" class="relative" :class="{ '@max-2xl:col-start-2': column === 'arrive' }">
          <input v-model="row[column]" v-bind="cell(index, column)" inputmode="numeric" class="control" />
          <span v-if="inferredDay(row, index, column)" class="pointer-events-none absolute end-2 top-1/2 -translate-y-1/2 text-sm font-semibold text-warn">
            +{{ inferredDay(row, index, column) }}
          </span>
        </div>
        <input v-model="row.km" v-bind="cell(index, 'km')" inputmode="decimal" class="control" />
        <div class="contents @max-2xl:col-span-3 @max-2xl:col-start-2 @max-2xl:flex @max-2xl:items-center @max-2xl:justify-between">
          <div class="flex gap-3 @2xl:grid @2xl:grid-cols-2 @2xl:justify-items-center @2xl:gap-0">
            <label v-for="door in ['boards', 'alights'] as const" :key="door" class="flex min-h-8 items-center gap-1.5 text-sm">
              <input v-model="row[door]" type="checkbox" class="size-5" :aria-label="$t('c.catalog.stops.cell', { column: $t(`c.catalog.stops.${door}`), number: index + 1 })" />
              <span class="@2xl:hidden" aria-hidden="true">{{ $t(`c.catalog.stops.${door}`) }}</span>
            </label>
          </div>
          <div v-if="!disabled" class="flex">
            <button
              v-for="tool in tools"
              :key="tool.name"
              type="button"
              tabindex="-1"
              :title="$t(`c.catalog.stops.${tool.name}`, { number: index + 1 })"
              class="grid size-8 place-items-center rounded-md text-muted hover:bg-rail-soft hover:text-rail"
              @click="tool.run(index)"
            >
              <component :is="tool.icon" class="size-4" aria-hidden="true" />
              <span class="sr-only">{{ $t(`c.catalog.stops.${tool.name}`, { number: index + 1 }) }}</span>
            </button>
          </div>
        </div>
        <p v-for="error in errorsOf(index)" :id="`${id}-${index}-${error.column}`" :key="error.column" class="col-start-2 -col-end-1 text-sm text-danger">
          {{ $t('c.catalog.stops.cellError', { column: $t(`c.catalog.stops.${error.column}`), error: error.text }) }}
        </p>
      </div>
    </div>

    <p v-if="wasChecked && filledCount < 2" role="alert" class="text-danger">{{ $t('c.catalog.stops.errors.tooFew') }}</p>
    <UiProblem :problem="lookUpProblem" :retry="resolve" />
    <UiNotice v-if="pasted && pasted.count > stopsMax" tone="danger">{{ $t('c.catalog.stops.errors.tooMany', { count: stopsMax }) }}</UiNotice>
    <p v-else-if="pasted" role="status">
      {{ $t('c.catalog.stops.pasted', pasted.count) }}
      <button type="button" class="link ms-2" @click="undoPaste">{{ $t('c.catalog.stops.undo') }}</button>
    </p>
    <NewStations
      v-if="!createStations"
      :unknown="stations.unknown"
      :codes="stations.created.map((name) => ({ name, code: stations.newCodes.get(name) ?? '', isBad: stations.isBadCode(name) }))"
      @create="lookingUp(stations.createUnknown)"
      @recode="(name, code) => stations.newCodes.set(name, code)"
    />
    <div v-if="!disabled" class="flex flex-wrap items-start gap-x-4 gap-y-2">
      <UiButton @click="keys.insert(rows.length)"><Plus class="size-4" aria-hidden="true" />{{ $t('c.catalog.stops.add') }}</UiButton>
      <div class="min-w-0 flex-1 basis-64 text-sm text-muted">
        <p>{{ $t('c.catalog.stops.pasteHint') }}</p>
        <p class="pointer-coarse:hidden">{{ $t('c.catalog.stops.keysHint') }}</p>
      </div>
    </div>
  </fieldset>
</template>
