import { expect, it } from 'vitest'
import { chartTicket, sampleChart, sampleStop } from './sampleChart'
import { cellsOf, coachesOf, seatsToSend } from './seatRows'
import { stopOptions } from './stops'

const sales = {
  tickets: [chartTicket('1A', 2, 3), chartTicket('1A', 0, 1, { status: 'held' }), chartTicket('', 0, 3, { place: 'standing', coach: '' })],
  blocks: [{ coach: '02', seat: '1B', from: 1, to: 3 }],
}
const coach = coachesOf(sampleChart(sales))[0]!

it('divides each seat along the route, and puts standing tickets last', () => {
  const drawn = coachesOf(sampleChart(sales)).map(({ rows }) => rows.map((row) => cellsOf(row, 3).map(({ status, from, to }) => `${status}${to - from}`).join()))
  expect(drawn).toEqual([['held1,free1,sold1', 'free1,blocked2', 'free1,free1,free1'], ['sold3']])
  expect(coach.load).toBe(1 / 3)
})

it('shows the seats that were used when the coaches are not known any more', () => {
  expect(coachesOf(sampleChart({ ...sales, coaches: undefined }))[0]?.rows.map(({ seat }) => seat)).toEqual(['1A', '1B'])
})

it('blocks the selected seats that have no ticket between the stops, or else the coach', () => {
  const two = new Set(['1A', '1C'])
  expect(seatsToSend(coach, two, { from: 0, to: 3 }, 'block')).toMatchObject({ seats: [{ coach: '02', seat: '1C' }], leftOut: 1 })
  expect(seatsToSend(coach, two, { from: 1, to: 2 }, 'block').seats).toHaveLength(2)
  expect(seatsToSend(coach, new Set([...two, '1B']), { from: 0, to: 3 }, 'block').seats).toEqual([{ coach: '02' }])
})

it('releases only what is blocked between the stops', () => {
  const all = new Set(['1A', '1B', '1C'])
  expect(seatsToSend(coach, all, { from: 0, to: 2 }, 'release').seats).toEqual([{ coach: '02', seat: '1B' }])
  expect(seatsToSend(coach, all, { from: 0, to: 1 }, 'release').seats).toEqual([])
})

it('offers the end of a loop line as a last stop, but not as a first one', () => {
  const loop = [sampleStop('A', 10), sampleStop('B', 11), sampleStop('A', 12)]
  expect([stopOptions(loop), stopOptions(loop, 0)].map((options) => options.map(({ value }) => value))).toEqual([['0', '1'], ['1', '2']])
})
