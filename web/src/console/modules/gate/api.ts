import { get, post } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type BoardingTicket = Schemas['BoardingTicket']
export type TicketKey = Schemas['TicketKeys']['keys'][number]

export const gateApi = {
  checkIn: (scan: Schemas['CheckIn'], key: string) => post<BoardingTicket>('/checkins', scan, key),
  boarding: (id: string) => get<Schemas['Boarding']>(`/admin/departures/${encodeURIComponent(id)}/boarding`),
  ticketKeys: () => get<Schemas['TicketKeys']>('/ticket-keys'),
  departures: (query: Partial<Record<'train' | 'date' | 'until' | 'upcoming' | 'sort', string>>, signal?: AbortSignal) =>
    get<Schemas['DepartureBoard']>('/admin/departures', { ...query, limit: 20 }, signal),
}
