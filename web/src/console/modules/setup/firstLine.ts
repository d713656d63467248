// The draft edits for a line that is built by hand: its coach, its service and its fares.
import { keyOf } from '../catalog/api'
import { secondsOf } from '../catalog/stops/cells'
import type { Edit, Stop, Values } from '../catalog/types'

export const seatsMax = 200
// A fare for each pair of stops must fit into one batch of edits.
export const lineStopsMax = 50

const seatClass = 'seat'
const letters = ['A', 'B', 'C', 'D']

export type Pricing = 'by-time' | 'flat'

export interface FirstLine {
  number: string
  weekdays: number[]
  stops: Stop[]
  seats: number
  // For the whole line, in minor units.
  fare: number
  pricing: Pricing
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

export function lineEdits(line: FirstLine): Edit[] {
  const type = `COACH${line.seats}`
  const formation = type.toLowerCase()
  return [
    { collection: 'coach-layouts', key: type, value: coachLayout(line.seats) },
    { collection: 'formations', key: formation, value: { coaches: [{ type, number: '1' }] } },
    { collection: 'services', key: keyOf(line.number), value: { numbers: [line.number], formation, days: { weekdays: [...line.weekdays].sort() }, stops: line.stops } },
    ...[...pairFares(line)].map(([key, amount]): Edit => ({ collection: 'fares', key, value: { amount } })),
  ]
}
