import { get, post } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']

export type BoardDeparture = Schemas['BoardDeparture']
export type BoardStop = Schemas['BoardStop']
export type Chart = Schemas['DepartureChart']
export type ChartTicket = Schemas['ChartTicket']
export type SeatSelection = Schemas['BlockSeats']
// By ticket id.
export type PassengerNames = ReadonlyMap<string, Schemas['DeparturePassengers']['passengers'][number]>

// What a cancellation, a shorter route or other coaches are described by.
export type Change = Record<string, never> | { from: string; to: string } | { formation: string }
export type ChangeKind = 'cancel' | 'shorten' | 'restock'

// As many as one request may name.
const seatsPerRequest = 256

export const departurePath = (id: string) => `/admin/departures/${encodeURIComponent(id)}`
const operate = (id: string, operation: string, body: object) => post<Schemas['DepartureRun']>(`${departurePath(id)}/${operation}`, body)

export const departuresApi = {
  board: (query: Record<string, string>, signal: AbortSignal) => get<Schemas['DepartureBoard']>('/admin/departures', query, signal),
  chart: (id: string, signal: AbortSignal) => get<Chart>(`${departurePath(id)}/chart`, {}, signal),
  impact: (id: string, change: Change, signal: AbortSignal) => get<Schemas['DepartureImpact']>(`${departurePath(id)}/impact`, change, signal),
  formations: () => get<Schemas['Formations']>('/admin/formations').then(({ formations }) => formations),
  async names(id: string): Promise<PassengerNames> {
    const { passengers } = await get<Schemas['DeparturePassengers']>(`${departurePath(id)}/passengers`)
    return new Map(passengers.map((each) => [each.ticket_id, each]))
  },

  delay: (id: string, from: string, minutes: number) => operate(id, 'delay', { from, minutes }),
  setPlatform: (id: string, station: string, platform: string) => operate(id, 'platform', { station, platform }),
  switchSales: (id: string, how: 'close' | 'open') => operate(id, how, {}),
  copy: (id: string, body: { departs_at: string; number: string; formation?: string }) => post<Schemas['SingleDeparture']>(`${departurePath(id)}/copy`, body),
  shift: (id: string, departs_at: string) => post<Schemas['SingleDeparture']>(`${departurePath(id)}/shift`, { departs_at }),
  change: (id: string, kind: ChangeKind, change: Change, moveTo: string[]) => operate(id, kind, { ...change, move_to: moveTo }),
  async setBlocked(id: string, how: 'block' | 'release', { seats, ...stops }: SeatSelection) {
    for (let first = 0; first < seats.length; first += seatsPerRequest) {
      await operate(id, how, { seats: seats.slice(first, first + seatsPerRequest), ...stops })
    }
  },
}
