import { onScopeDispose, shallowRef, watch, type ShallowRef } from 'vue'
import { api } from '@/api/endpoints'
import type { JourneyQuery } from '@/api/types'
import { addDays, daysBetween } from '@/i18n/format'
import type { DayRange, FareOfDay, Fares } from './fares'

// What the server accepts in one request.
const daysMax = 42
const daysMaxWithChanges = 7

function shownStatus({ status }: FareOfDay, { changes, party = '', passengers = 1 }: JourneyQuery): FareOfDay['status'] {
  if (status === 'no_service' && !changes) return 'no_direct'
  if (status !== 'sold_out') return status
  // A party's text has a dot before each extra, and a tilde before a pass or promo code.
  if (/[.~]/.test(party)) return 'unavailable'
  const seats = party ? party.split(',').filter((member) => !member.includes(':lap')).length : Number(passengers)
  return seats > 1 ? 'not_enough' : status
}

// The lowest fare of each day in `range`. They are a hint: when they cannot be loaded, the days show no price.
// They are loaded again whenever `revision` changes.
export function useLowestFares(query: () => JourneyQuery | undefined, range: () => DayRange | undefined, revision: () => string = () => ''): ShallowRef<Fares> {
  const fares = shallowRef<Fares>(new Map())
  let controller: AbortController | undefined

  async function load(criteria: JourneyQuery, { first, last }: DayRange, signal: AbortSignal): Promise<void> {
    const step = criteria.changes ? daysMaxWithChanges : daysMax
    for (let date = first; date <= last; date = addDays(date, step)) {
      const days = await api.lowestFares({ ...criteria, date, days: Math.min(step, daysBetween(date, last) + 1) }, signal).catch(() => undefined)
      if (!days || signal.aborted) return
      fares.value = new Map([...fares.value, ...days.map((day) => [day.date, { ...day, status: shownStatus(day, criteria) }] as const)])
    }
  }

  watch(
    [() => JSON.stringify({ ...query(), date: undefined }), () => JSON.stringify(range()), revision],
    ([criteriaKey], [previousKey]) => {
      controller?.abort()
      controller = new AbortController()
      if (criteriaKey !== previousKey) fares.value = new Map()
      const criteria = query()
      const days = range()
      if (criteria && days) void load(criteria, days, controller.signal)
    },
    { immediate: true },
  )
  onScopeDispose(() => controller?.abort())
  return fares
}
