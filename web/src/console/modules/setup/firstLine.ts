// The draft edits for a line that is built by hand: its vehicle, its services and its fares.
import { keyOf } from '../catalog/api'
import { daySeconds, secondsOf, timeText } from '../catalog/stops/cells'
import { lastTime, numberAfter, returnStops } from '../catalog/stops/variants'
import type { Edit, Mode, Stop, Values } from '../catalog/types'

export const seatsMax = 200
// A fare for each pair of stops must fit into one batch of edits.
export const lineStopsMax = (hasReturn: boolean) => (hasReturn ? 40 : 50)

const seatClass = 'seat'
const turnaroundSeconds = 30 * 60
const letters = ['A', 'B', 'C', 'D']

export type Pricing = 'by-time' | 'flat'

export interface FirstLine {
  number: string
  mode: Mode
  weekdays: number[]
  stops: Stop[]
  seats: number
  // For the whole line, in minor units.
  fare: number
  pricing: Pricing
  // The run in the other direction, if there is one. Its time is in seconds of the day.
  back?: { number?: string; departs?: number }
}

export function coachLayout(seats: number): Values['coach-layouts'] {
  const rows = Math.ceil(seats / letters.length)
  const missing = letters.slice(seats - (rows - 1) * letters.length).map((letter) => `${rows}${letter}`)
  return { blocks: [{ class: seatClass, letters: 'AB-CD', rows, ...(missing.length > 0 && { missing }) }] }
}

// Rounded up to a step that suits the fare, so that cash needs no small coins: 19.90 gives tenths.
function shareOf(fare: number, share: number): number {
  const step = 10 ** Math.max(0, String(fare).length - 3)
  return Math.min(fare, Math.max(step, Math.ceil(Math.round(fare * share) / step) * step))
}

// One fare for each pair of stations in the direction of travel. On a loop the longer trip counts.
export function pairFares({ stops, fare, pricing }: Pick<FirstLine, 'stops' | 'fare' | 'pricing'>): Map<string, number> {
  const leaves = stops.map(({ arrive, depart }) => secondsOf(depart ?? arrive) ?? 0)
  const reaches = stops.map(({ arrive, depart }) => secondsOf(arrive ?? depart) ?? 0)
  const whole = (reaches.at(-1) ?? 0) - (leaves[0] ?? 0)
  const fares = new Map<string, number>()
  stops.forEach((from, i) =>
    stops.forEach((to, j) => {
      if (j <= i || from.station === to.station) return
      const key = keyOf(from.station, to.station, seatClass)
      const amount = pricing === 'flat' || whole <= 0 ? fare : shareOf(fare, ((reaches[j] ?? 0) - (leaves[i] ?? 0)) / whole)
      fares.set(key, Math.max(amount, fares.get(key) ?? 0))
    }),
  )
  return fares
}

function runsOf({ number, stops, weekdays, back }: FirstLine) {
  const outward = { number, stops, weekdays }
  if (!back) return [outward]
  // The return of a night service leaves on the next day.
  const departs = back.departs ?? lastTime(stops) + turnaroundSeconds
  const days = weekdays.map((day) => ((day - 1 + Math.floor(departs / daySeconds)) % 7) + 1)
  return [outward, { number: back.number || numberAfter(number, 1), stops: returnStops(stops, timeText(departs % daySeconds)), weekdays: days }]
}

export function lineEdits(line: FirstLine): Edit[] {
  const type = `${line.mode === 'ferry' ? 'FERRY' : line.mode === 'rail' ? 'RAIL' : 'COACH'}${line.seats}`
  const formation = type.toLowerCase()
  const runs = runsOf(line)
  // On a loop both runs serve the same pairs, and the outward fare counts.
  const fares = new Map([...runs].reverse().flatMap(({ stops }) => [...pairFares({ ...line, stops })]))
  return [
    { collection: 'coach-layouts', key: type, value: coachLayout(line.seats) },
    { collection: 'formations', key: formation, value: { coaches: [{ type, number: '01' }] } },
    ...runs.map(({ number, stops, weekdays }): Edit => ({ collection: 'services', key: keyOf(number), value: { numbers: [number], mode: line.mode, formation, days: { weekdays: [...weekdays].sort() }, stops } })),
    ...[...fares].map(([key, amount]): Edit => ({ collection: 'fares', key, value: { amount } })),
  ]
}
