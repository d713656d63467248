import { expect, it } from 'vitest'
import { breakdownStops, inMinutes, passengersAt, seatsNeeded, stopOfUnseated, stopReached } from './breakdown'
import { chartTicket, sampleChart } from './sampleChart'

const at = (time: string) => Date.parse(`2026-12-31T${time}+08:00`)
const servedUpTo = (last: number) => sampleChart().stops.map((stop, index) => ({ ...stop, served: index <= last }))
const offered = (changes: Parameters<typeof sampleChart>[0]) => breakdownStops(sampleChart(changes)).map(({ value }) => Number(value))

it.each([['09:00', 0, 0], ['11:00', 0, 1], ['11:10', 20, 0], ['12:30', 0, 2], ['14:00', 0, 2]])('at %s, %i minutes late, it has reached stop %i', (time, delay_minutes, stop) => {
  expect(stopReached(sampleChart({ stops: sampleChart().stops.map((each) => ({ ...each, delay_minutes })) }), at(`${time}:00`))).toBe(stop)
})

it('offers the stop where it has ended only while somebody waits there', () => {
  const tickets = [chartTicket('1A', 1, 3, { lost: true, kept: true })]
  expect([offered({ stops: servedUpTo(1) }), offered({ stops: servedUpTo(1), tickets }), offered({ stops: servedUpTo(-1), tickets })]).toEqual([[0], [0, 1], [0]])
})

it('seeks seats from where the first passenger without one waits', () => {
  const tickets = [chartTicket('1A', 0, 3), chartTicket('', 2, 3, { kept: true }), chartTicket('', 1, 3, { kept: true })]
  expect([3, 1, -1].map((last) => stopOfUnseated(sampleChart({ stops: servedUpTo(last), tickets })))).toEqual([1, 1, 0])
})

it('counts neither finished rides nor holds', () => {
  const tickets = [chartTicket('1A', 0, 1), chartTicket('1B', 0, 3), chartTicket('1A', 1, 2), chartTicket('1C', 2, 3, { status: 'held' })]
  expect(passengersAt(sampleChart({ tickets }), 1)).toEqual({ aboard: 1, checkedIn: 0, later: 1 })
})

it('needs the seats of the fullest segment ahead', () => {
  const tickets = [chartTicket('1A', 0, 1), chartTicket('1C', 0, 1), chartTicket('1B', 0, 3), chartTicket('1A', 1, 2), chartTicket('1A', 2, 3), chartTicket('', 2, 3, { place: 'lap' })]
  expect([0, 1].map((stop) => seatsNeeded(sampleChart({ tickets }), stop))).toEqual([3, 2])
})

it('rounds the time of the other vehicle up to a minute', () => {
  expect(inMinutes(sampleChart().stops[1]!, 30, at('11:10:20'))).toBe('2026-12-31T11:41:00+08:00')
})
