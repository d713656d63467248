// Where a departure is by its times, and whom a breakdown there concerns.
import type { BoardStop, Chart } from './api'
import { laterBy } from './reschedule'
import { servedRange, stopOptions, stopTime } from './stops'

const minuteMs = 60_000

export const expectedArrival = (stop: BoardStop): number =>
  Date.parse(stop.arrives_at ?? stopTime(stop)) + (stop.arrival_delay_minutes ?? stop.delay_minutes) * minuteMs

// A departure that has ended early can only be relieved where it has ended, and a cancelled one at its first stop.
export function breakdownStops({ stops, tickets }: Chart) {
  const hasWaiting = tickets.some(({ kept }) => kept)
  if (!stops.some(({ served }) => served)) return stopOptions(stops.map((stop, index) => ({ ...stop, served: index === 0 })))
  const last = servedRange(stops).to
  return stopOptions(stops).filter(({ value }) => Number(value) < last || (hasWaiting && last < stops.length - 1))
}

export function stopReached(chart: Chart, now: number): number {
  const offered = breakdownStops(chart).map(({ value }) => Number(value))
  return offered.filter((index) => expectedArrival(chart.stops[index]!) <= now).at(-1) ?? offered[0] ?? 0
}

// The first stop from which a kept ticket needs a seat, within what is served.
export function stopOfUnseated({ stops, tickets }: Chart): number {
  const first = Math.min(...tickets.filter(({ kept }) => kept).map(({ from }) => from))
  const { from, to } = servedRange(stops)
  return stops.some(({ served }) => served) ? Math.min(Math.max(first, from), to) : 0
}

// Whether the timetable lets it have come so far.
export const mayHaveReached = (stops: BoardStop[], index: number, now: number): boolean =>
  index <= Math.max(0, servedRange(stops).from) || Date.parse(stopTime(stops[index - 1]!)) <= now

export function passengersAt({ tickets }: Chart, index: number) {
  const ahead = tickets.filter(({ status, to }) => status !== 'held' && to > index)
  const aboard = ahead.filter(({ from, kept }) => from < index || (from === index && kept))
  return { aboard: aboard.length, checkedIn: aboard.filter(({ status }) => status === 'checked_in').length, later: ahead.length - aboard.length }
}

// The most seats that are in use at once from that stop on.
export const seatsNeeded = ({ stops, tickets }: Chart, index: number): number =>
  Math.max(0, ...stops.slice(index).map((_, i) => tickets.filter(({ status, place, from, to }) => status !== 'held' && place !== 'lap' && from <= index + i && index + i < to).length))

// The first whole minute that is at least so long from now, by the clock of the stop.
export const inMinutes = (stop: BoardStop, minutes: number, now: number): string =>
  laterBy(stopTime(stop), Math.ceil((now - Date.parse(stopTime(stop))) / minuteMs) + minutes)
