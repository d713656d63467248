import { expect, it } from 'vitest'
import type { FareMatrix } from '../types'
import { isSymmetric, matrixEdits, typedAmount } from './matrixEdits'

const fare = (from: string, to: string, amount: number) => ({ from, to, amount, key: `${from},${to},seat`, etag: `"${from}${to}"`, edit: null })
const matrixOf = (...fares: FareMatrix['fares']): FareMatrix => ({ service: 'C1', service_kind: null, class: 'seat', classes: ['seat'], stations: [], priced_stations: 0, fares, prices: [] })

it('reads a cell in the decimals of the currency', () => {
  expect([typedAmount('19,9', 2), typedAmount('1,200', 0), typedAmount('1.250', 3)]).toEqual([1990, 1200, 1250])
  expect([typedAmount(' ', 2), typedAmount('–', 2)]).toEqual([null, null])
  expect([typedAmount('0', 2), typedAmount('1.5', 0), typedAmount('free', 2)]).toEqual([undefined, undefined, undefined])
})

it('edits only the fares that change, with their tags', () => {
  const matrix = matrixOf(fare('A', 'B', 500), fare('A', 'C', 900))
  const typed = [{ from: 'A', to: 'B', text: '5.00' }, { from: 'A', to: 'C', text: '' }]
  expect(matrixEdits(matrix, typed, { kind: '', exponent: 2, withReturn: true })).toEqual([
    { collection: 'fares', key: 'B,A,seat', value: { amount: 500 }, etag: undefined },
    { collection: 'fares', key: 'A,C,seat', value: null, etag: '"AC"' },
  ])
})

it('does not offer to overwrite a return fare that differs', () => {
  expect(isSymmetric(matrixOf(fare('A', 'B', 500), fare('B', 'A', 500), fare('A', 'C', 900)))).toBe(true)
  expect(isSymmetric(matrixOf(fare('A', 'B', 500), fare('B', 'A', 450)))).toBe(false)
})

it('prices the way back between the stops across the road', () => {
  const stations = ['A', 'B'].map((name) => ({ code: `${name}1`, name, name_en: null, return_codes: [`${name}2`] }))
  const edits = matrixEdits({ ...matrixOf(), stations }, [{ from: 'A1', to: 'B1', text: '5' }], { kind: '', exponent: 2, withReturn: true })
  expect(edits.map(({ key }) => key)).toEqual(['A1,B1,seat', 'B2,A2,seat'])
  expect(isSymmetric({ ...matrixOf(fare('A1', 'B1', 500), fare('B2', 'A2', 450)), stations })).toBe(false)
})
