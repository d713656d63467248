import { expect, it } from 'vitest'
import { coachLayout, lineEdits, pairFares, type FirstLine } from './firstLine'

const stops = [
  { station: 'LIS', depart: '23:00' },
  { station: 'COI', arrive: '25:00', depart: '25:10' },
  { station: 'OPO', arrive: '26:15' },
]

it('prices a shorter trip by its share of the travel time, rounded up', () => {
  expect(Object.fromEntries(pairFares({ stops, fare: 1990, pricing: 'by-time' }))).toEqual({ 'LIS,COI,seat': 1230, 'LIS,OPO,seat': 1990, 'COI,OPO,seat': 670 })
})

it('never charges more than the whole line, and keeps a free line free', () => {
  expect(pairFares({ stops, fare: 1999, pricing: 'by-time' }).get('LIS,OPO,seat')).toBe(1999)
  expect([...pairFares({ stops, fare: 0, pricing: 'by-time' }).values()]).toEqual([0, 0, 0])
})

it('has one fare for each pair of stations on a loop', () => {
  const loop = [...stops, { station: 'LIS', arrive: '30:00' }]
  expect([...pairFares({ stops: loop, fare: 500, pricing: 'flat' })]).toEqual(['LIS,COI', 'LIS,OPO', 'COI,OPO', 'COI,LIS', 'OPO,LIS'].map((pair) => [`${pair},seat`, 500]))
})

const line: FirstLine = { number: 'N1', mode: 'bus', weekdays: [5, 7], stops, seats: 49, fare: 1990, pricing: 'by-time' }
const valuesIn = (name: string, back?: FirstLine['back']) => Object.fromEntries(lineEdits({ ...line, back }).filter(({ collection }) => collection === name).map(({ key = '', value }) => [key, value]))

it('gives the return the fares of the way out, and the next day after a night run', () => {
  expect(valuesIn('fares', {})).toMatchObject({ 'LIS,COI,seat': { amount: 1230 }, 'COI,LIS,seat': { amount: 1230 }, 'OPO,LIS,seat': { amount: 1990 }, 'OPO,COI,seat': { amount: 670 } })
  expect(valuesIn('services', {})['N2']).toMatchObject({ mode: 'bus', days: { weekdays: [1, 6] }, stops: [{ station: 'OPO', depart: '02:45' }, { arrive: '03:50' }, { arrive: '06:00' }] })
})

it('takes the number and time of the return, or builds none', () => {
  expect(valuesIn('services', { number: 'R', departs: 9 * 3600 })['R']).toMatchObject({ days: { weekdays: [5, 7] }, stops: [{ depart: '09:00' }, {}, {}] })
  expect(Object.keys(valuesIn('services'))).toEqual(['N1'])
})

it.each([
  [1, 1, ['1B', '1C', '1D']],
  [48, 12, undefined],
  [50, 13, ['13C', '13D']],
])('lays out %i seats', (seats, rows, missing) => {
  expect(coachLayout(seats).blocks).toEqual([{ class: 'seat', letters: 'AB-CD', rows, missing }])
})
