import { get, post, remove } from '@/api/client'
import type { Body, Query } from '@/api/contract'
import type { Schemas } from '@/api/types'

export type BoardDeparture = Schemas['BoardDeparture']
export type BoardStop = Schemas['BoardStop']
export type Chart = Schemas['DepartureChart']
export type ChartTicket = Schemas['ChartTicket']
export type PassengerCall = Schemas['PassengerCall']
export type SeatSelection = Schemas['BlockSeats']
// By ticket id.
export type PassengerNames = ReadonlyMap<string, Schemas['DeparturePassengers']['passengers'][number]>

// What a cancellation, a shorter route or other coaches are described by.
export type Change = Record<string, never> | { from: string; to: string } | { formation: string }
export type ChangeKind = 'cancel' | 'shorten' | 'restock'

// As many as one request may name.
const seatsPerRequest = 256

export const departuresApi = {
  unreachable: (departure_ids: string[], signal: AbortSignal) => post('/admin/unreachable-bookings', { body: { departure_ids }, signal }),
  calls: (signal: AbortSignal) => get('/admin/passenger-calls', { signal }),
  endCall: (id: string) => remove('/admin/passenger-calls/{id}', { path: { id } }),
  previewMessage: (id: string, text: string) => post('/admin/departures/{id}/message-previews', { path: { id }, body: { text } }),
  sendMessage: (id: string, text: string, key: string) => post('/admin/departures/{id}/messages', { path: { id }, body: { text }, key }),
  board: (query: Query<'/admin/departures'>, signal: AbortSignal) => get('/admin/departures', { query, signal }),
  chart: (id: string, signal: AbortSignal) => get('/admin/departures/{id}/chart', { path: { id }, signal }),
  impact: (id: string, change: Change, signal: AbortSignal) => get('/admin/departures/{id}/impact', { path: { id }, query: change, signal }),
  formations: () => get('/admin/formations').then(({ formations }) => formations),
  async names(id: string): Promise<PassengerNames> {
    const { passengers } = await get('/admin/departures/{id}/passengers', { path: { id } })
    return new Map(passengers.map((each) => [each.ticket_id, each]))
  },

  delay: (id: string, from: string, minutes: number) => post('/admin/departures/{id}/delay', { path: { id }, body: { from, minutes } }),
  setPlatform: (id: string, station: string, platform: string) => post('/admin/departures/{id}/platform', { path: { id }, body: { station, platform } }),
  switchSales: (id: string, how: 'close' | 'open') => post(`/admin/departures/{id}/${how}`, { path: { id }, body: {} }),
  copy: (id: string, body: Body<'/admin/departures/{id}/copy'>) => post('/admin/departures/{id}/copy', { path: { id }, body }),
  shift: (id: string, departs_at: string) => post('/admin/departures/{id}/shift', { path: { id }, body: { departs_at } }),
  change: (id: string, kind: ChangeKind, change: Change, passengers: Schemas['CancelRun']) =>
    post(`/admin/departures/{id}/${kind}`, { path: { id }, body: { ...change, ...passengers } }),
  breakdown: (id: string, body: Schemas['Breakdown']) => post('/admin/departures/{id}/breakdown', { path: { id }, body }),
  drivers: (id: string, signal: AbortSignal) => get('/admin/departures/{id}/drivers', { path: { id }, signal }).then(({ candidates }) => candidates),
  async setBlocked(id: string, how: 'block' | 'release', { seats, ...stops }: SeatSelection) {
    for (let first = 0; first < seats.length; first += seatsPerRequest) {
      await post(`/admin/departures/{id}/${how}`, { path: { id }, body: { seats: seats.slice(first, first + seatsPerRequest), ...stops } })
    }
  },
}
