import { expect, it } from 'vitest'
import { daysFrom, noMoreWishes, numbersIn, wishesToo } from './watchWish'

it('counts days over the end of a year', () => {
  expect(daysFrom('2026-12-30', '2027-01-02')).toEqual(['2026-12-30', '2026-12-31', '2027-01-01', '2027-01-02'])
  expect(daysFrom('2026-12-30', '2026-12-30')).toEqual(['2026-12-30'])
  expect(daysFrom('2026-12-30', '2026-12-01')).toEqual(['2026-12-30'])
})

it('reads train numbers as people type them', () => {
  expect(numbersIn(' g1，K9、 G2;')).toEqual(['G1', 'K9', 'G2'])
  expect(numbersIn('ｇ＊；ICE 123 K1 / K4')).toEqual(['G*', 'ICE 123', 'K1/K4'])
  expect(numbersIn('')).toEqual([])
})

it('keeps a train name with spaces whole', () => {
  const names = ['Night Riviera', 'RE1 4711', 'S1 Flughafen München']
  expect(numbersIn(names.join(', '))).toEqual(names)
})

it('leaves out what nobody wished', () => {
  expect(wishesToo(noMoreWishes(), 2)).toEqual({})
  expect(wishesToo({ ...noMoreWishes(), priceMax: '553.5', durationMax: '6.5', fewest: '1', notServices: 'g7', seats: 'lower' }, 2)).toEqual({
    price_max: 55350, duration_max_minutes: 390, fewest: 1, not_services: ['G7'], seats: 'lower',
  })
})

it.each([
  ['1200', 0, 1200],
  ['1.255', 3, 1255],
  ['0.4', 0, 1],
])('converts a price limit of %s with exponent %i to minor units', (priceMax, exponent, minorUnits) => {
  expect(wishesToo({ ...noMoreWishes(), priceMax }, exponent)).toEqual({ price_max: minorUnits })
})
