import { computed, onScopeDispose, shallowReactive, watch, type ComputedRef, type ShallowRef } from 'vue'
import { api } from '@/api/endpoints'
import type { Problem } from '@/api/problem'
import type { Alert, Journey, JourneyQuery } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { departsAt, journeyKey } from '@/features/journey/journeyFilter'
import { isSold, legOffers } from '@/features/journey/legOffers'

export interface JourneyResults {
  journeys: Journey[]
  more: boolean
  alerts: Alert[]
}

interface Loaded extends JourneyResults {
  key: string
  at: number
}

// Alerts that come later move the list down. They need the leader, which may be away.
const alertsWaitMs = 300
const staleMs = 60_000
const recentCount = 4
const recentMs = 5 * 60_000

// Back shows these at once, so that the browser can restore the scroll position, while fresh ones load.
let recent: Loaded[] = []
const findRecent = (key: string): Loaded | undefined => recent.find((each) => each.key === key && Date.now() - each.at < recentMs)

const hasFares = (journey: Journey): boolean => journey.legs.every((_, index) => legOffers(journey, index).some(({ price }) => price))

// The best journeys are shown even if they are full. Those may hide slower ones with seats, which take a second search.
// The server lists at most 50 journeys with changes. The cheapest must be among ours, as the date strip shows its price.
async function fetchWithChanges(query: JourneyQuery, signal: AbortSignal): Promise<Omit<JourneyResults, 'alerts'>> {
  if (!query.changes) return { journeys: [], more: false }
  const best = await api.planned(query, false, signal)
  const bookable = best.journeys.every(({ cheapest, legs }) => cheapest && legs.every(isSold)) ? best : await api.planned(query, true, signal)
  const more = Boolean(best.more || bookable.more)
  const cheapest = more ? (await api.planned({ ...query, sort: 'price' }, true, signal)).journeys : []
  const offered = best.journeys.filter((journey) => journey.legs.every(isSold) && hasFares(journey))
  const unique = new Map([...offered, ...bookable.journeys, ...cheapest].map((journey) => [journeyKey(journey), journey]))
  return { journeys: [...unique.values()].filter(({ legs }) => legs.length > 1), more }
}

async function fetchJourneys(query: JourneyQuery, signal: AbortSignal): Promise<Omit<JourneyResults, 'alerts'>> {
  const { from, to, date, depart_after, arrive_by, not_before, child_prices, party, outward } = query
  const [direct, planned] = await Promise.all([
    api.direct({ from, to, date, depart_after, arrive_by, not_before, child_prices, party, outward }, signal),
    fetchWithChanges(query, signal),
  ])
  // A return that is only late enough because of its delay cannot be in one order with the outward journey.
  const journeys = [...direct.journeys, ...planned.journeys].filter((journey) => !not_before || Date.parse(departsAt(journey)) >= Date.parse(not_before))
  return { journeys, more: direct.more === true || planned.more }
}

async function fetchResults(key: string, query: JourneyQuery, signal: AbortSignal): Promise<Loaded> {
  const { from, to, date } = query
  const loaded = shallowReactive<Loaded>({ key, at: Date.now(), journeys: [], more: false, alerts: findRecent(key)?.alerts ?? [] })
  const alerts = api.alerts({ from, to, date }, signal).then((found) => (loaded.alerts = found), () => {}) // trains are shown without them
  Object.assign(loaded, await fetchJourneys(query, signal))
  await Promise.race([alerts, new Promise((resolve) => setTimeout(resolve, alertsWaitMs))])
  return loaded
}

// All direct trains for the query, the journeys with changes that beat them, and the alerts. `results` is undefined while loading.
// Stale results are refreshed in place when the user or the network returns, which calls `onRefresh`.
export function useJourneyResults(query: () => JourneyQuery | undefined, onRefresh?: () => void): {
  results: ComputedRef<JourneyResults | undefined>
  problem: ShallowRef<Problem | undefined>
  load: () => Promise<void>
} {
  const key = computed(() => JSON.stringify(query()))
  const { data, problem, pending, load, loadQuietly } = useLoad(async (signal): Promise<Loaded | undefined> => {
    const criteria = query()
    if (!criteria) return undefined
    const loaded = await fetchResults(key.value, criteria, signal)
    recent = [loaded, ...recent.filter((each) => each.key !== loaded.key)].slice(0, recentCount)
    return loaded
  })
  watch(key, load, { immediate: true })

  function refreshIfStale(): void {
    if (document.visibilityState !== 'visible' || pending.value || problem.value || !data.value || Date.now() - data.value.at < staleMs) return
    void loadQuietly()
    onRefresh?.()
  }
  const listeners = new AbortController()
  document.addEventListener('visibilitychange', refreshIfStale, { signal: listeners.signal })
  for (const event of ['focus', 'online']) window.addEventListener(event, refreshIfStale, { signal: listeners.signal })
  onScopeDispose(() => listeners.abort())

  const results = computed(() => (data.value?.key === key.value ? data.value : findRecent(key.value)))
  return { results, problem, load }
}
