<script setup lang="ts" generic="Row">
// A table of a server-side `list`, with its states and paging, or of `rows` that are all there.
import { computed, ref } from 'vue'
import { useRouter, type RouteLocationRaw } from 'vue-router'
import { ArrowDown, ArrowUp, ChevronsUpDown } from '@lucide/vue'
import { locale } from '@/i18n'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { List } from '../composables/useList'
import type { Column } from './column'
import EmptyState from './EmptyState.vue'
import ListPager from './ListPager.vue'
import LoadingRows from './LoadingRows.vue'

const props = defineProps<{
  label: string
  columns: Column<Row>[]
  list?: List<Row, object, unknown>
  rows?: Row[]
  rowKey?: (row: Row) => string | number
  // The first cell links there, and so does a click on the row.
  rowLink?: (row: Row) => RouteLocationRaw | undefined
  emptyHeading?: string
  emptyText?: string
}>()
defineSlots<{ [column: string]: (props: { row: Row }) => unknown } & { empty?(): unknown }>()

const router = useRouter()
const ownSort = ref('')
const data = computed(() => props.list?.rows ?? props.rows)
const textOf = (column: Column<Row>, row: Row) => (column.text ? column.text(row) : (row as Record<string, unknown>)[column.id])

const compare = (a: unknown, b: unknown) =>
  typeof a === 'number' && typeof b === 'number' ? a - b : String(a ?? '').localeCompare(String(b ?? ''), locale.value, { numeric: true })

// A column's id, after a minus if the order is descending.
const sort = computed(() => props.list?.sort ?? ownSort.value)
const direction = ({ id }: Column<Row>) => (sort.value === id ? 'asc' : sort.value === `-${id}` ? 'desc' : undefined)

function toggleSort(column: Column<Row>): void {
  const isDescending = direction(column) ? direction(column) === 'asc' : column.numeric
  const next = isDescending ? `-${column.id}` : column.id
  const { list } = props
  if (list) list.sort = next
  else ownSort.value = next
}

// The server sorts a list.
const shownRows = computed(() => {
  const rows = (data.value ?? []).map((row, index) => ({ row, key: props.rowKey?.(row) ?? index }))
  const column = props.list ? undefined : props.columns.find(direction)
  if (!column) return rows
  const valueOf = (row: Row) => column.sortBy?.(row) ?? textOf(column, row)
  const sign = direction(column) === 'desc' ? -1 : 1
  return rows.sort((a, b) => sign * compare(valueOf(a.row), valueOf(b.row)))
})

const ariaSort = { asc: 'ascending', desc: 'descending' } as const
const arrows = { asc: ArrowUp, desc: ArrowDown, none: ChevronsUpDown }
const cellClass = (column: Column<Row>) => [column.numeric ? 'text-end whitespace-nowrap' : 'text-start', { 'max-sm:hidden': column.secondary }]

function open(row: Row, event: MouseEvent) {
  const to = props.rowLink?.(row)
  const isOnControl = (event.target as Element).closest('a, button, input, select, label, summary')
  if (to && !isOnControl && !getSelection()?.toString()) void router.push(to)
}
</script>

<template>
  <div class="card min-w-0 overflow-hidden" :aria-busy="list?.pending">
    <UiProblem v-if="list?.problem" :problem="list.problem" :retry="list.reload" data-state="error" class="m-3" />
    <LoadingRows v-else-if="!data" />
    <EmptyState v-else-if="!data.length && list?.isFiltered" :heading="$t('c.ui.noMatch')">
      <UiButton @click="list.clearFilters()">{{ $t('c.ui.clearFilters') }}</UiButton>
    </EmptyState>
    <EmptyState v-else-if="!data.length" :heading="emptyHeading" :text="emptyText"><slot name="empty" /></EmptyState>
    <div v-else role="group" :aria-label="label" tabindex="0" class="relative overflow-x-auto -outline-offset-3">
      <table class="w-full border-collapse">
        <caption class="sr-only">{{ label }}</caption>
        <thead>
          <tr class="border-b border-line bg-paper text-sm text-muted neutral:bg-transparent">
            <th
              v-for="column in columns"
              :key="column.id"
              scope="col"
              :aria-sort="direction(column) && ariaSort[direction(column)!]"
              class="table-cell-padding font-medium whitespace-nowrap"
              :class="cellClass(column)"
            >
              <button v-if="column.sortable" type="button" class="inline-flex min-h-6 items-center gap-1 hover:text-ink" @click="toggleSort(column)">
                {{ column.header }}
                <component :is="arrows[direction(column) ?? 'none']" class="size-3.5" aria-hidden="true" />
              </button>
              <template v-else>{{ column.header }}</template>
            </th>
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="{ key, row } in shownRows"
            :key="key"
            class="border-b border-line last:border-0 hover:bg-paper"
            :class="{ 'cursor-pointer': rowLink?.(row) }"
            @click="open(row, $event)"
          >
            <td v-for="(column, index) in columns" :key="column.id" class="table-cell-padding" :class="cellClass(column)">
              <RouterLink v-if="index === 0 && rowLink?.(row)" :to="rowLink(row)!" class="font-medium text-rail hover:underline">
                <slot :name="column.id" :row="row">{{ textOf(column, row) }}</slot>
              </RouterLink>
              <slot v-else :name="column.id" :row="row">{{ textOf(column, row) }}</slot>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <ListPager v-if="list" :list="list" :label="label" />
  </div>
</template>
