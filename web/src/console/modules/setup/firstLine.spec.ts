import { expect, it } from 'vitest'
import { coachLayout, pairFares } from './firstLine'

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

it.each([
  [1, 1, ['1B', '1C', '1D']],
  [48, 12, undefined],
  [50, 13, ['13C', '13D']],
])('lays out %i seats', (seats, rows, missing) => {
  expect(coachLayout(seats).blocks).toEqual([{ class: 'seat', letters: 'AB-CD', rows, missing }])
})
