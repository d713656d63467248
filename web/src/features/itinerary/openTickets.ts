// What can be done with the tickets of a booking, as the server states it.
import type { Booking, Ticket, TicketActions } from '@/api/types'
import { isUnpaid } from '@/features/order/orderLegs'
import { ticketIdsOf, ticketsOf } from './bookingTickets'

export const actionKinds = ['refund', 'change', 'seat', 'extras'] as const
export type ActionKind = (typeof actionKinds)[number]

// A booking from a list has none.
export const actionsOf = ({ actions }: Booking, { ticket_id }: Ticket): TicketActions | undefined => actions?.find((each) => each.ticket_id === ticket_id)

// In order of travel.
export const ticketsAllowing = (booking: Booking, kind: ActionKind): Ticket[] =>
  ticketsOf(booking, booking.journeys.flatMap(ticketIdsOf)).filter((ticket) => actionsOf(booking, ticket)?.[kind].allowed)

// Nothing else can be done with these until their change is paid or cancelled.
export const idsInUnpaidChange = ({ orders }: Booking): string[] => orders.filter(isUnpaid).flatMap(({ replaces }) => replaces?.ticket_ids ?? [])
