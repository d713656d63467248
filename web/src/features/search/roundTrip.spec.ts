import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it } from 'vitest'
import type { Leg, Settings } from '@/api/types'
import { sampleFares, sampleLeg, yuan } from '@/test-samples'
import { roundTripCriteria } from './roundTrip'
import type { CheckedParty } from './useCheckedParty'

beforeEach(() => void setActivePinia(createPinia()))

function criteriaOf(party: CheckedParty, settings: Partial<Settings> = {}, leg: Partial<Leg> = {}) {
  const classes = [{ class: 'second', name: '', name_en: 'Seat', available: 9, price: yuan(100), products: sampleFares }]
  const journey = { legs: [sampleLeg(leg)], classes, duration_minutes: 325, fares_assumed: false, formation_assumed: false }
  return roundTripCriteria({ journey, classes: ['second'] }, party, settings as Settings)
}
const three = { kinds: ['adult', 'adult', 'adult'], text: 'adult,adult,adult' }

it('names the outward legs at the lowest fare that the party can have, and takes the promo code', () => {
  const { party, outward = '' } = criteriaOf({ ...three, roundTripText: 'adult,adult,adult~code' })
  expect(party).toBe('adult,adult,adult~code')
  expect(JSON.parse(outward)).toMatchObject([{ departure_id: '24-20261231', class: 'second', product: 'standard' }])
})

it('asks for the total of one adult only where a return is cheaper', () => {
  expect(criteriaOf({ kinds: ['adult'] })).toEqual({})
  expect(criteriaOf({ kinds: ['adult'] }, { return_discount: true }).party).toBe('adult')
})

it('leaves out an outward journey whose sale has not started', () => {
  expect(criteriaOf(three, {}, { on_sale_at: '2026-12-18T08:00:00+08:00' })).toEqual({})
})
