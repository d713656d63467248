import { expect, it } from 'vitest'
import type { Settings } from '@/api/types'
import { inboundQuery, outwardQuery, readTrip, wholeDay } from './trip'

const settings = { today: '2026-12-18', passengers_max: 5, legs_max: 4 } as Settings

it('replaces what makes no sense in an address', () => {
  const trip = readTrip({ from: 'A', to: 'B', date: '2026-13-45', arrive_by: '25:00', return_date: 'soon', passengers: '99' }, settings)
  expect(trip).toEqual({ from: 'A', to: 'B', outward: wholeDay('2026-12-18'), passengers: 5, changes: false })
})

it('allows only as many changes as fit into one order', () => {
  const query = { from: 'A', to: 'B', date: '2026-12-20', return_date: '2026-12-21', return_arrive_by: '09:00', changes: '1' }
  const trip = readTrip(query, settings)
  expect([4, 3, 2].map((legsMax) => outwardQuery(trip, legsMax).changes)).toEqual([2, 1, undefined])
  expect(trip.inbound && inboundQuery(trip, trip.inbound, 1)).toEqual({ from: 'B', to: 'A', date: '2026-12-21', arrive_by: '09:00', passengers: 1 })
  expect(readTrip(query, { ...settings, legs_max: 1 }).inbound).toBeUndefined()
})
