import { get, post } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'

export type BoardingTicket = Schemas['BoardingTicket']
export type BoardingAction = Schemas['BoardingMark']['action']
export type DriverDeparture = Schemas['DriverDeparture']
export type PassRide = Schemas['PassRide']
export type TicketKey = Schemas['TicketKeys']['keys'][number]

export const gateApi = {
  checkIn: (scan: Schemas['CheckIn'], key: string) => post('/checkins', { body: scan, key }),
  findParty: (scan: Schemas['PartyScan']) => post('/party-scans', { body: scan }),
  boarding: (id: string) => get('/admin/departures/{id}/boarding', { path: { id } }),
  scanOnBoard: (id: string, barcode: string, key: string) => post('/admin/driver/departures/{id}/checkins', { path: { id }, body: { barcode }, key }),
  mark: (body: Schemas['BoardingMark'], key: string) => post('/admin/driver/boarding-marks', { body, key }),
  passRide: (id: string, body: PassRide, key: string) => post('/admin/driver/departures/{id}/pass-rides', { path: { id }, body, key }),
  driverDeparture: (id: string) => get('/admin/driver/departures/{id}', { path: { id } }),
  ticketKeys: () => get('/ticket-keys'),
  departures: (query: Query<'/admin/departures'>, signal?: AbortSignal) =>
    get('/admin/departures', { query: { ...query, limit: 20 }, signal }),
}
