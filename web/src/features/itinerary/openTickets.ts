// What can be done with the tickets of a booking, as the server states it.
import type { Booking, Ticket, TicketAction, TicketActions } from '@/api/types'
import { isUnpaid } from '@/features/order/orderLegs'
import { ticketIdsOf, ticketsOf } from './bookingTickets'

export type ActionKind = 'refund' | 'change' | 'seat' | 'extras'

// An action is stated for one ticket alone. What would leave a child behind is still open to the tickets together.
export const isOffered = ({ allowed, refusal }: TicketAction): boolean => allowed || refusal?.code === 'child_alone' || refusal?.code === 'too_many_lap_children'

// A booking from a list has none.
export const actionsOf = ({ actions }: Booking, { ticket_id }: Ticket): TicketActions | undefined => actions?.find((each) => each.ticket_id === ticket_id)

// In order of travel.
export const ticketsAllowing = (booking: Booking, kind: ActionKind): Ticket[] =>
  ticketsOf(booking, booking.journeys.flatMap(ticketIdsOf)).filter((ticket) => {
    const actions = actionsOf(booking, ticket)
    return actions && isOffered(actions[kind])
  })

// Nothing else can be done with these until their change is paid or cancelled.
export const idsInUnpaidChange = ({ orders }: Booking): string[] => orders.filter(isUnpaid).flatMap(({ replaces }) => replaces?.ticket_ids ?? [])
