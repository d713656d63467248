import { describe, expect, it } from 'vitest'
import type { Journey } from '@/api/types'
import { sampleLeg } from '@/test-samples'
import { filtered as filteredFor, noFilter, sorted as sortedFor, type JourneyFilter, type SortBy } from './journeyFilter'

const party = (passengers: number) => ({ passengers, mayStand: true, mayWait: true })
const filtered = (journeys: Journey[], filter: JourneyFilter, passengers = 1) => filteredFor(journeys, filter, party(passengers))
const sorted = (journeys: Journey[], by: SortBy, passengers = 1) => sortedFor(journeys, by, noFilter(), party(passengers))

interface Sketch { at: string; minutes: number; kind: string; price: number | null; left: number }

const place = { code: 'A', name: 'A', name_en: 'A' }
const journey = ({ at, minutes, kind, price, left }: Sketch): Journey => ({
  legs: [sampleLeg({
    departure_id: at, service: kind + at, numbers: [], kind, from: place, to: place, distance_km: null, duration_minutes: minutes,
    departs_at: `2026-11-22T${at}:00+08:00`, arrives_at: '2026-11-22T23:59:00+08:00',
  })],
  classes: [{ class: 'second', name: '', name_en: '', available: left, price: price === null ? null : { amount: price, currency: 'CNY' } }],
  duration_minutes: minutes, fares_assumed: false, formation_assumed: false,
})
const dawn = journey({ at: '05:10', minutes: 900, kind: 'K', price: 100, left: 5 })
const noon = journey({ at: '12:00', minutes: 300, kind: 'G', price: 500, left: 0 })
const night = journey({ at: '20:30', minutes: 600, kind: 'D', price: null, left: 9 })
const all = [night, noon, dawn]

describe('sort', () => {
  it('orders by departure, duration and price, without price last', () => {
    expect(sorted(all, 'departure')).toEqual([dawn, noon, night])
    expect(sorted(all, 'duration')).toEqual([noon, night, dawn])
    expect(sorted(all, 'price')).toEqual([dawn, noon, night])
    expect(sorted([night, { ...night }], 'price')).toHaveLength(2)
  })

  it('ranks only prices that the party can book', () => {
    const roomy = journey({ at: '13:00', minutes: 300, kind: 'G', price: 900, left: 6 })
    expect(sorted([dawn, roomy], 'price', 6)).toEqual([roomy, dawn])
  })
})

// A journey with a change has its classes at the legs.
const changing = (...legs: Sketch[]): Journey => {
  const parts = legs.map(journey)
  return {
    ...journey(legs[0] as Sketch),
    legs: parts.flatMap(({ legs, classes }) => legs.map((leg) => ({ ...leg, classes }))),
    classes: [],
  }
}

describe('journeys with changes', () => {
  const first = { at: '06:00', minutes: 60, kind: 'G', price: 100, left: 5 }
  const second = { at: '08:00', minutes: 60, kind: 'K', price: 80, left: 0 }

  it('cost what their legs cost together', () => {
    const both = changing(first, { ...second, left: 1 })
    const dear = journey({ ...first, price: 181 })
    expect(sorted([dear, both, dawn], 'price')).toEqual([dawn, both, dear])
  })

  it('are available when every leg is', () => {
    const onlyAvailable = { ...noFilter(), onlyAvailable: true }
    expect(filtered([changing(first, second)], onlyAvailable)).toEqual([])
    expect(filtered([changing(first, { ...second, left: 1 })], onlyAvailable)).toHaveLength(1)
  })

  it('go by the classes of each leg', () => {
    expect(filtered([changing(first, second)], { ...noFilter(), class: ['second'] })).toHaveLength(1)
    expect(filtered([changing(first, second)], { ...noFilter(), class: ['first'] })).toEqual([])
  })
})

describe('filter', () => {
  it('lets all through at first', () => expect(filtered(all, noFilter())).toEqual(all))

  it('goes by kind, time and class', () => {
    expect(filtered(all, { ...noFilter(), kind: ['G', 'K'] })).toEqual([noon, dawn])
    expect(filtered(all, { ...noFilter(), period: ['evening'] })).toEqual([night])
    expect(filtered(all, { ...noFilter(), class: ['first'] })).toEqual([])
  })

  it('hides what is sold out or has no fare', () => {
    expect(filtered(all, { ...noFilter(), onlyAvailable: true })).toEqual([dawn])
    expect(filtered(all, { ...noFilter(), onlyAvailable: true }, 6)).toEqual([])
  })
})
