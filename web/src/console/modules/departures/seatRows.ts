// A chart as coaches whose rows are seats, each divided into cells along the route.
import type { Chart, ChartTicket, SeatSelection } from './api'
import { overlaps, type StopRange } from './stops'

export interface Cell extends StopRange {
  status: ChartTicket['status'] | 'blocked' | 'free'
  ticket?: ChartTicket
}

export interface SeatRow {
  // Empty in the row of a standing or lap ticket.
  seat: string
  class: string
  place: ChartTicket['place']
  // What is not free, in order of travel.
  taken: Cell[]
}

export interface Coach {
  // Empty for the tickets without a seat.
  number: string
  rows: SeatRow[]
  tickets: number
  // The share of its seats that have a ticket on its fullest segment.
  load: number
}

const ticketCell = (ticket: ChartTicket): Cell => ({ from: ticket.from, to: ticket.to, status: ticket.status, ticket })

function describe(number: string, rows: SeatRow[], segments: number): Coach {
  const tickets = rows.flatMap(({ taken }) => taken.filter(({ ticket }) => ticket))
  const onSegment = Array.from({ length: segments }, (_, from) => tickets.filter((cell) => overlaps(cell, { from, to: from + 1 })).length)
  for (const { taken } of rows) taken.sort((a, b) => a.from - b.from)
  return { number, rows, tickets: tickets.length, load: Math.max(...onSegment) / rows.length }
}

export function coachesOf(chart: Chart): Coach[] {
  const coaches = new Map<string, Map<string, SeatRow>>()
  function rowOf(coach: string, seat: string, classCode: string) {
    const rows = coaches.get(coach) ?? new Map<string, SeatRow>()
    const row: SeatRow = rows.get(seat) ?? { seat, class: classCode, place: 'seat', taken: [] }
    coaches.set(coach, rows.set(seat, row))
    return row
  }
  const unseated: SeatRow[] = []
  for (const { coach, seats } of chart.coaches ?? []) for (const each of seats) rowOf(coach, each.seat, each.class)
  for (const ticket of chart.tickets) {
    if (ticket.place === 'seat') rowOf(ticket.coach, ticket.seat, ticket.class).taken.push(ticketCell(ticket))
    else unseated.push({ seat: '', class: ticket.class, place: ticket.place, taken: [ticketCell(ticket)] })
  }
  for (const { coach, seat, from, to } of chart.blocks) rowOf(coach, seat, '').taken.push({ from, to, status: 'blocked' })

  const segments = chart.stops.length - 1
  const all = [...coaches].map(([number, rows]) => describe(number, [...rows.values()], segments))
  return unseated.length ? [...all, describe('', unseated, segments)] : all
}

// The whole route of a row, with one cell for each free segment.
export function cellsOf({ taken }: SeatRow, segments: number): Cell[] {
  const cells: Cell[] = []
  for (let from = 0; from < segments; ) {
    const there = taken.find((cell) => overlaps(cell, { from, to: from + 1 }))
    const cell: Cell = there ? { ...there, from } : { from, to: from + 1, status: 'free' }
    cells.push(cell)
    from = cell.to
  }
  return cells
}

// What to send for these seats, and how many are left out. Blocking a named seat that has a ticket is
// refused, whereas a whole coach is blocked wherever it is free.
export function seatsToSend(coach: Coach, selected: ReadonlySet<string>, range: StopRange, how: 'block' | 'release') {
  const has = (row: SeatRow, test: (cell: Cell) => unknown) => row.taken.some((cell) => overlaps(cell, range) && test(cell))
  const chosen = coach.rows.filter(({ seat }) => selected.has(seat))
  const rows = chosen.filter((row) => (how === 'block' ? !has(row, ({ ticket }) => ticket) : has(row, ({ status }) => status === 'blocked')))
  const isWholeCoach = how === 'block' && chosen.length === coach.rows.length
  const seats: SeatSelection['seats'] = isWholeCoach ? [{ coach: coach.number }] : rows.map(({ seat }) => ({ coach: coach.number, seat }))
  return { seats, isWholeCoach, leftOut: chosen.length - rows.length }
}
