import { expect, it } from 'vitest'
import type { Scheme } from './api'
import { schemeOf, valuesOf, wrongFields, type SchemeValues } from './schemeForm'

const scheme: Scheme = {
  enabled: true, automatic: false, measured_at: 'arrival', minimum: 400, claim_days: 90, excused_causes: ['weather'], ignore_announced: true,
  bands: [{ minutes: 60, percent: 25 }, { minutes: 120, percent: 50 }], pass_shares: [{ days: 7, rides: 10 }],
}
const edited = (changes: Partial<SchemeValues>): Scheme => schemeOf({ ...valuesOf(scheme), ...changes })

it('keeps a scheme, and sorts bands however they are typed', () => {
  expect(edited({ bands: [[' 120', '50'], ['６０', '25']] })).toEqual(scheme)
  expect(wrongFields(scheme)).toEqual([])
})

it('names the fields that are wrong', () => {
  expect(wrongFields(edited({ bands: [], claim_days: '2', pass_shares: [['7', '1.5']] }))).toEqual(['bands', 'pass_shares', 'claim_days'])
  expect(wrongFields(edited({ bands: [['60', '50'], ['120', '25']] }))).toEqual(['bands'])
  expect(wrongFields(edited({ bands: [], enabled: false }))).toEqual([])
})
