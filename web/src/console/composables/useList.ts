import { computed, reactive, ref, watch } from 'vue'
import type { Problem } from '@/api/problem'
import { useResource } from './useResource'
import { useUrlState } from './useUrlState'

export interface ListPage<Row> {
  rows: Row[]
  // The cursor of the next page, if there is one.
  next?: string | number | null
}

export type ListQuery<Filters> = Filters & { sort: string; cursor: string }

interface ListOptions<Filters, Page> {
  // The filters and their defaults.
  filters?: Filters
  // The default order: `name` or `-name`.
  sort?: string
  refreshMs?: number
  // Empty values mean "not given", and the API client leaves them out.
  load: (query: ListQuery<Filters>, signal: AbortSignal) => Promise<Page>
}

export interface List<Row, Filters = Record<string, string>, Page = ListPage<Row>> {
  filters: Filters
  sort: string
  readonly page: Page | undefined
  readonly rows: Row[] | undefined
  readonly pending: boolean
  readonly problem: Problem | undefined
  readonly isFiltered: boolean
  readonly hasNext: boolean
  readonly hasPrevious: boolean
  readonly isFirst: boolean
  next: () => void
  // Goes to the first page if the one before is not known, as after a reload.
  previous: () => void
  clearFilters: () => void
  reload: () => Promise<void>
}

// A list that the server filters, sorts and pages, with all three kept in the URL.
export function useList<Page extends ListPage<unknown>, Filters extends Record<string, string> = Record<never, string>>(
  options: ListOptions<Filters, Page>,
): List<Page['rows'][number], Filters, Page> {
  const defaults = options.filters ?? ({} as Filters)
  const filters = useUrlState(defaults)
  const place = useUrlState({ sort: options.sort ?? '', cursor: '' })
  const earlier = ref<string[]>([])

  watch(
    () => JSON.stringify([filters, place.sort]),
    () => {
      place.cursor = ''
      earlier.value = []
    },
    { flush: 'sync' },
  )
  const query = computed(() => ({ ...filters, ...place }))
  const resource = useResource((signal) => options.load(query.value, signal), { watch: () => JSON.stringify(query.value), refreshMs: options.refreshMs })
  const nextCursor = computed(() => String(resource.data?.next ?? ''))

  const list = reactive({
    filters,
    sort: computed({ get: () => place.sort, set: (sort) => (place.sort = sort) }),
    page: computed(() => resource.data),
    rows: computed(() => resource.data?.rows),
    pending: computed(() => resource.pending),
    problem: computed(() => resource.problem),
    isFiltered: computed(() => Object.keys(defaults).some((name) => filters[name] !== defaults[name])),
    hasNext: computed(() => nextCursor.value !== ''),
    hasPrevious: computed(() => earlier.value.length > 0),
    isFirst: computed(() => place.cursor === ''),
    next() {
      if (nextCursor.value === place.cursor) return
      earlier.value.push(place.cursor)
      place.cursor = nextCursor.value
    },
    previous: () => void (place.cursor = earlier.value.pop() ?? ''),
    clearFilters: () => void Object.assign(filters, defaults),
    reload: resource.reload,
  })
  return list as List<Page['rows'][number], Filters, Page>
}
