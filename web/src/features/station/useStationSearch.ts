import { inject, onScopeDispose, ref, shallowRef, type InjectionKey } from 'vue'
import { useStationStore } from '@/stores/stations'
import { asProblem, type Problem } from '@/api/problem'
import type { Stations } from '@/api/types'
import { optionsFor, type Place } from './wholeCity'

const typingPauseMs = 120

// Where a station picker looks for stations. The default is the shop's API.
export interface StationSource {
  find: (query: string, signal?: AbortSignal) => Promise<Stations>
}
export const stationSourceKey: InjectionKey<StationSource> = Symbol('stationSource')

// The newest question wins: earlier ones are aborted.
export function useStationSearch() {
  const stations = inject(stationSourceKey, (): StationSource => useStationStore(), true)
  const options = shallowRef<Place[]>([])
  const more = ref(false)
  // Why the first option is only a guess, which the user has to confirm.
  const doubt = ref<'ambiguous' | 'didYouMean'>()
  const answered = ref('')
  const problem = shallowRef<Problem>()
  let controller: AbortController | undefined
  let timer: ReturnType<typeof setTimeout> | undefined

  function stop() {
    clearTimeout(timer)
    controller?.abort()
  }

  async function findNow(query: string): Promise<Place[]> {
    stop()
    const mine = (controller = new AbortController())
    try {
      const answer = await stations.find(query, mine.signal)
      if (mine.signal.aborted) return []
      const found = query ? optionsFor(answer) : answer.stations
      problem.value = undefined
      options.value = found
      more.value = answer.more
      doubt.value = answer.ambiguous ? 'ambiguous' : answer.suggestions.length ? 'didYouMean' : undefined
      answered.value = query
      return found
    } catch (error) {
      if (!mine.signal.aborted) problem.value = asProblem(error)
      return []
    }
  }

  function find(query: string) {
    stop()
    timer = setTimeout(() => void findNow(query), typingPauseMs)
  }

  onScopeDispose(stop)
  return { options, more, doubt, answered, problem, find, findNow }
}
