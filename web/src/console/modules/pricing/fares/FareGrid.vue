<script setup lang="ts">
// The prices between the stations of a line as a grid of inputs, which takes a paste from a spreadsheet.
import { computed, nextTick, ref, shallowReactive, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import CheckField from '@/console/ui/CheckField.vue'
import { amountText } from '@/console/ui/amountText'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import EditProblem from '../../catalog/EditProblem.vue'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import type { FareMatrix } from '../types'
import { byPair, isSymmetric, matrixEdits, pairKey, typedAmount, type TypedFare } from './matrixEdits'

const props = defineProps<{ matrix: FareMatrix; kind: string; reload: () => Promise<void> }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const pricing = usePricing()
const table = useTemplateRef<HTMLElement>('table')
const typed = shallowReactive(new Map<string, TypedFare>())
const withReturn = ref(isSymmetric(props.matrix))
const tried = ref(false)

const stations = computed(() => props.matrix.stations.slice(0, props.matrix.priced_stations).map(({ code, name, name_en }) => ({ code, name: placeName({ name, name_en: name_en ?? undefined }) })))
const fares = computed(() => byPair(props.matrix.fares))
const prices = computed(() => byPair(props.matrix.prices))

function cellOf(from: string, to: string) {
  const key = pairKey(from, to)
  const own = fares.value.get(key)
  const price = prices.value.get(key)
  const text = typed.get(key)?.text ?? (own ? amountText(own.amount, pricing.exponent) : '')
  return {
    text,
    placeholder: price && !own ? amountText(price.amount, pricing.exponent) : '–',
    isWrong: typed.has(key) && typedAmount(text, pricing.exponent) === undefined,
    isEdited: typed.has(key) || Boolean(own?.edit),
  }
}
const rows = computed(() =>
  stations.value.slice(0, -1).map((from, row) => ({ from, cells: stations.value.slice(1).map((to, column) => (column < row ? undefined : { to, ...cellOf(from.code, to.code) })) })),
)
const edits = computed(() => matrixEdits(props.matrix, [...typed.values()], { kind: props.kind, exponent: pricing.exponent, withReturn: withReturn.value }))
const hasWrong = computed(() => [...typed.values()].some(({ text }) => typedAmount(text, pricing.exponent) === undefined))
const unpriced = computed(() => (stations.value.length * (stations.value.length - 1)) / 2 - props.matrix.prices.length)
const isOutranked = computed(() => !props.kind && props.matrix.prices.some((price) => price.kind))

function type(row: number, column: number, text: string) {
  const [from, to] = [stations.value[row]?.code, stations.value[column + 1]?.code]
  if (from && to && column >= row) typed.set(pairKey(from, to), { from, to, text })
}

function paste(row: number, column: number, event: ClipboardEvent) {
  const text = (event.clipboardData?.getData('text/plain') ?? '').replace(/\r?\n$/, '')
  if (!/[\t\n]/.test(text)) return
  event.preventDefault()
  text.split(/\r?\n/).forEach((line, down) => line.split('\t').forEach((cell, across) => type(row + down, column + across, cell.trim())))
}

const focus = (row: number, column: number) => table.value?.querySelector<HTMLInputElement>(`[data-cell="${row},${column}"]`)?.focus()

const { run: save, pending, problem } = useAsyncAction(async () => {
  tried.value = true
  if (hasWrong.value) return nextTick(() => table.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus())
  const sent = new Map(typed)
  if (edits.value.length) await draft.apply(edits.value)
  await props.reload()
  for (const [key, fare] of sent) if (typed.get(key) === fare) typed.delete(key)
  tried.value = false
  toast(t('c.pricing.savedToDraft'))
})

async function loadTheirs() {
  typed.clear()
  problem.value = undefined
  await props.reload()
}

defineExpose({ isUnsaved: () => edits.value.length > 0 || hasWrong.value })
</script>

<template>
  <form class="space-y-3" novalidate @submit.prevent="save">
    <UiNotice v-if="isOutranked" tone="warn">{{ $t('c.pricing.matrix.outranked', { kind: matrix.service_kind }) }}</UiNotice>
    <UiNotice v-if="unpriced > 0" tone="warn">{{ $t('c.pricing.matrix.unpriced', { count: unpriced }, unpriced) }}</UiNotice>
    <UiNotice v-if="matrix.stations.length > stations.length">{{ $t('c.pricing.matrix.truncated', { count: stations.length }) }}</UiNotice>
    <div ref="table" role="group" tabindex="0" :aria-label="$t('c.pricing.matrix.title')" class="card max-h-[70vh] scroll-ps-32 scroll-pt-12 overflow-auto">
      <table class="me-2 mb-2 border-separate border-spacing-0">
        <thead>
          <tr class="text-sm">
            <th scope="col" class="sticky start-0 top-0 z-2 bg-card px-3 py-2 text-start font-normal whitespace-nowrap text-muted">{{ $t('c.pricing.matrix.corner', { currency: pricing.currency }) }}</th>
            <th v-for="to in stations.slice(1)" :key="to.code" scope="col" class="sticky top-0 z-1 max-w-24 bg-card px-2 py-2 text-end font-medium">{{ to.name }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="({ from, cells }, row) in rows" :key="from.code">
            <th scope="row" class="sticky start-0 max-w-32 bg-card px-3 py-1 text-start font-medium">{{ from.name }}</th>
            <td v-for="(cell, column) in cells" :key="column" class="p-0.5">
              <input
                v-if="cell"
                :value="cell.text"
                :placeholder="cell.placeholder"
                :data-cell="`${row},${column}`"
                :aria-label="`${from.name} → ${cell.to.name}`"
                :aria-invalid="cell.isWrong"
                :readonly="!draft.editable"
                inputmode="decimal"
                autocomplete="off"
                class="h-9 w-22 rounded-md border px-2 text-end placeholder:text-muted placeholder:italic"
                :class="cell.isWrong ? 'border-danger bg-danger-soft' : cell.isEdited ? 'border-stripe bg-warn-soft' : 'border-line-strong bg-white'"
                @input="type(row, column, ($event.target as HTMLInputElement).value)"
                @paste="draft.editable && paste(row, column, $event)"
                @focus="($event.target as HTMLInputElement).select()"
                @keydown.down.prevent="focus(row + 1, column)"
                @keydown.up.prevent="focus(row - 1, column)"
              />
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <p class="text-sm text-muted">{{ $t('c.pricing.matrix.hint') }}</p>
    <UiNotice v-if="tried && hasWrong" tone="danger">{{ $t('c.pricing.matrix.wrong', { example: amountText(25 * 10 ** pricing.exponent, pricing.exponent) }) }}</UiNotice>
    <EditProblem :problem="problem" @reload="loadTheirs" />
    <div v-if="draft.editable" class="flex flex-wrap items-center justify-between gap-3">
      <CheckField v-model="withReturn" :label="$t('c.pricing.matrix.withReturn')" />
      <div class="flex gap-2">
        <UiButton v-if="typed.size" @click="typed.clear()">{{ $t('c.pricing.discard') }}</UiButton>
        <UiButton type="submit" variant="primary" :pending="pending" :disabled="!typed.size" keeps-form-editable>{{ $t('c.pricing.matrix.save') }}</UiButton>
      </div>
    </div>
  </form>
</template>
