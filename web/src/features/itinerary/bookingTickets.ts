import type { Booking, BookingJourney, Ticket } from '@/api/types'

export const allTickets = ({ orders }: Booking): Ticket[] => orders.flatMap(({ tickets }) => tickets)

// In the order of `ids`.
export function ticketsOf(booking: Booking, ids: readonly string[]): Ticket[] {
  const tickets = allTickets(booking)
  return ids.flatMap((id) => tickets.find(({ ticket_id }) => ticket_id === id) ?? [])
}

export const ticketIdsOf = ({ legs }: Pick<BookingJourney, 'legs'>): string[] => legs.flatMap(({ ticket_ids }) => ticket_ids)

export const orderIdOf = ({ ticket_id }: Pick<Ticket, 'ticket_id'>): string => ticket_id.slice(0, ticket_id.lastIndexOf('-'))

export const isLive = ({ status }: Ticket): boolean => status === 'TICKETED' || status === 'RESERVED'

export const isBroken = ({ legs }: BookingJourney): boolean => legs.some(({ state }) => state !== 'valid')
