import { expect, it } from 'vitest'
import type { Settings } from '@/api/types'
import { inboundQuery, outwardQuery, readTrip, tripParameters, wholeDay } from './trip'

const settings = { today: '2026-12-18', passengers_max: 5, legs_max: 4, children_need_adult: true } as Settings

it('replaces what makes no sense in an address', () => {
  const trip = readTrip({ from: 'A', to: 'B', date: '2026-13-45', arrive_by: '25:00', return_date: 'soon', passengers: '99' }, settings)
  expect(trip).toEqual({ from: 'A', to: 'B', outward: wholeDay('2026-12-18'), party: { adults: 5, childAges: [], infants: 0 }, changes: false })
})

it('allows only as many changes as fit into one order', () => {
  const query = { from: 'A', to: 'B', date: '2026-12-20', return_date: '2026-12-21', return_arrive_by: '09:00', changes: '1' }
  const trip = readTrip(query, settings)
  expect([4, 3, 2].map((legsMax) => outwardQuery(trip, legsMax).changes)).toEqual([2, 1, undefined])
  expect(trip.inbound && inboundQuery(trip, trip.inbound, 1)).toEqual({ from: 'B', to: 'A', date: '2026-12-21', arrive_by: '09:00', passengers: 1 })
  expect(readTrip(query, { ...settings, legs_max: 1 }).inbound).toBeUndefined()
})

it('keeps the party in the address, but for its pass and promo code', () => {
  const query = { adults: '0', children: '13,14', infants: '1', types: 'senior,senior', extras: 'bicycle' }
  const trip = readTrip(query, settings)
  const parameters = tripParameters({ ...trip, party: { ...trip.party, pass: { id: 'secret', holderType: 'adult' }, promoCode: 'secret' } })
  expect(parameters).toMatchObject({ ...query, adults: 0, infants: 1 })
  expect(JSON.stringify(parameters)).not.toContain('secret')
})

it('reads only parties that can be booked', () => {
  const query = { adults: '0', children: 'x,0,-3', infants: '3' }
  expect(readTrip(query, settings).party).toEqual({ adults: 1, childAges: [0], infants: 1 })
  expect(readTrip(query, { ...settings, children_need_adult: false }).party).toEqual({ adults: 0, childAges: [0], infants: 0 })
})
