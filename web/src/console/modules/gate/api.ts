import { get, post } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'

export type BoardingTicket = Schemas['BoardingTicket']
export type TicketKey = Schemas['TicketKeys']['keys'][number]

export const gateApi = {
  checkIn: (scan: Schemas['CheckIn'], key: string) => post('/checkins', { body: scan, key }),
  boarding: (id: string) => get('/admin/departures/{id}/boarding', { path: { id } }),
  ticketKeys: () => get('/ticket-keys'),
  departures: (query: Query<'/admin/departures'>, signal?: AbortSignal) =>
    get('/admin/departures', { query: { ...query, limit: 20 }, signal }),
}
