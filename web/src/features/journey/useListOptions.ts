import { computed, type WritableComputedRef } from 'vue'
import { useRoute, useRouter, type LocationQueryRaw } from 'vue-router'
import { filterLists, noFilter, type JourneyFilter, type SortBy } from './journeyFilter'

// The filter and order of a list of journeys, kept in the address. They replace the history entry, so Back leaves the list.
// The first of `sorts` is the default.
export function useListOptions(sorts: () => readonly [SortBy, ...SortBy[]]): {
  filter: WritableComputedRef<JourneyFilter>
  sortBy: WritableComputedRef<SortBy>
} {
  const route = useRoute()
  const router = useRouter()
  const update = (parameters: LocationQueryRaw): void => void router.replace({ query: { ...route.query, ...parameters } })

  const filter = computed<JourneyFilter>({
    get: () => {
      const read = { ...noFilter(), onlyAvailable: 'available' in route.query }
      for (const list of filterLists) read[list] = [route.query[list]].flat().filter((value): value is string => Boolean(value))
      return read
    },
    set: ({ onlyAvailable, ...lists }) => update({ ...lists, available: onlyAvailable ? '1' : undefined }),
  })
  const sortBy = computed<SortBy>({
    get: () => sorts().find((sort) => sort === route.query['sort']) ?? sorts()[0],
    set: (sort) => update({ sort: sort === sorts()[0] ? undefined : sort }),
  })
  return { filter, sortBy }
}
