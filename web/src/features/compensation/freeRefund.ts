import type { Booking, BookingJourney, Schemas } from '@/api/types'
import { ticketIdsOf } from '@/features/itinerary/bookingTickets'
import { actionsOf, ticketsAllowing } from '@/features/itinerary/openTickets'

const ridesOf = ({ legs }: BookingJourney): string => legs.map(({ departure_id, from, to }) => `${departure_id} ${from.code} ${to.code}`).join()

// Whether a claim would end the free refund of one of its tickets.
export function givesUpFreeRefund(booking: Booking, { journeys }: Schemas['Compensation']): boolean {
  const due = journeys.filter((each) => each.due.amount > 0).map(({ journey_id }) => journey_id)
  // A late journey names only its first ticket, and the booking lists its party apart once some have checked in.
  const rides = booking.journeys.filter((each) => ticketIdsOf(each).some((id) => due.includes(id))).map(ridesOf)
  const claimed = booking.journeys.filter((each) => rides.includes(ridesOf(each))).flatMap(ticketIdsOf)
  return ticketsAllowing(booking, 'refund').some((ticket) => claimed.includes(ticket.ticket_id) && !actionsOf(booking, ticket)?.refund.fee?.amount)
}
