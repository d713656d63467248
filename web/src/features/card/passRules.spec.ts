import { expect, it } from 'vitest'
import type { Schemas } from '@/api/types'
import { sampleLeg, samplePass } from '@/test-samples'
import { isHolder, isValidOn, startDays } from './passRules'

const { from, to } = sampleLeg()

it.each<[Partial<Schemas['RideScope']>, boolean]>([
  [{ stations: [from, to], classes: ['second'], kinds: ['G'] }, true],
  [{ stations: [from] }, false],
  [{ classes: ['first'] }, false],
  [{ numbers: ['G1##'] }, true],
  [{ numbers: ['G1#', 'G.01', '(*'] }, false],
])('a pass for %j is valid on G101: %s', (scope, valid) => {
  expect(isValidOn(samplePass({ scope: { ...samplePass().scope!, ...scope } }), sampleLeg(), 'second')).toBe(valid)
})

it('knows its holder by the name and the masked document', () => {
  const pass = samplePass({ holder: { name: 'Li Hua', document_type: 'passport', document_number: 'E1****67', type: 'adult' } })
  expect(['e123 4567', 'E1234568', ''].map((document_number) => isHolder(pass, { name: 'Li Hua ', document_number, type: 'adult' }))).toEqual([true, false, false])
})

it.each([
  [{}, '2027-01-03', '2028-01-02'],
  [{ travel_from: '2026-06-01', travel_until: '2030-01-01' }, '2027-01-03', '2028-01-02'],
  [{ travel_from: '2027-06-01', travel_until: '2027-08-31' }, '2027-06-01', '2027-08-31'],
])('a pass with %j starts from %s to %s', (limits, first, last) => {
  expect(startDays({ days_ahead_min: 2, ...limits }, '2027-01-01')).toEqual({ first, last })
})
