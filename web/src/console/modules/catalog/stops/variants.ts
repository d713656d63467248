import type { Stop } from '../types'
import { secondsOf, timeText } from './cells'

// New stop lists made from a service's own.

export const firstTime = (stops: Stop[]) => secondsOf(stops[0]?.depart ?? stops[0]?.arrive) ?? 0
export const lastTime = (stops: Stop[]) => secondsOf(stops.at(-1)?.arrive ?? stops.at(-1)?.depart) ?? 0

// An arrival at the first stop that would fall on the day before is left out.
function moved(time: string | null | undefined, move: (seconds: number) => number): string | null {
  const seconds = secondsOf(time)
  return seconds === undefined || move(seconds) < 0 ? null : timeText(move(seconds))
}

// The same run, leaving at `departs`.
export function shiftedStops(stops: Stop[], departs: string): Stop[] {
  const move = (seconds: number) => seconds - firstTime(stops) + (secondsOf(departs) ?? 0)
  return stops.map((stop) => ({ ...stop, arrive: moved(stop.arrive, move), depart: moved(stop.depart, move) }))
}

// The run in the other direction with the same running and waiting times, leaving at `departs`.
export function returnStops(stops: Stop[], departs: string): Stop[] {
  const move = (seconds: number) => lastTime(stops) - seconds + (secondsOf(departs) ?? 0)
  const length = Math.max(...stops.map((stop) => stop.distance_m ?? 0))
  return [...stops].reverse().map((stop, index) => ({
    station: stop.station,
    arrive: index === 0 ? null : moved(stop.depart ?? stop.arrive, move),
    depart: index === stops.length - 1 ? null : moved(stop.arrive ?? stop.depart, move),
    distance_m: typeof stop.distance_m === 'number' ? length - stop.distance_m : null,
    boards: stop.alights ?? true,
    alights: stop.boards ?? true,
  }))
}

// "G09" and 2 give "G11". A name without a number gets one.
export function numberAfter(number: string, step: number): string {
  if (step === 0) return number
  const found = /^(.*?)(\d+)(\D*)$/.exec(number)
  if (!found) return `${number}-${step + 1}`
  const [, before = '', digits = '', after = ''] = found
  return before + String(Number(digits) + step).padStart(digits.length, '0') + after
}
