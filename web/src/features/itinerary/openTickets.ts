// Which tickets of a booking are worth offering a refund or a change for. The quote has the last word.
import { serverNow } from '@/api/clock'
import type { Booking, BookingJourney, JourneyLeg, OrderLeg, Ticket } from '@/api/types'
import { isUnpaid } from '@/features/order/orderLegs'
import { isUnused } from '@/features/ticket/isUnused'
import { ticketsOf } from './bookingTickets'

export const hasLeft = ({ expected_departs_at }: OrderLeg): boolean => Date.parse(expected_departs_at ?? '') <= serverNow()

// No rules allow a change after the day of travel.
const isDayOver = ({ expected_departs_at }: OrderLeg): boolean => Date.parse(expected_departs_at?.replace(/T[\d:.]+/, 'T24:00:00') ?? '') <= serverNow()

// A train that was missed or did not run stays open after its time.
const isOpen = ({ remedies }: BookingJourney, leg: JourneyLeg): boolean => !hasLeft(leg) || leg.leg >= (remedies?.first_open_leg ?? Infinity)

// Nothing else can be done with these until their change is paid or cancelled.
export const idsInUnpaidChange = ({ orders }: Booking): string[] => orders.filter(isUnpaid).flatMap(({ replaces }) => replaces?.ticket_ids ?? [])

function unusedOn(booking: Booking, includes: (journey: BookingJourney, leg: JourneyLeg) => boolean): Ticket[] {
  const ids = booking.journeys.flatMap((journey) => journey.legs.flatMap((leg) => (includes(journey, leg) ? leg.ticket_ids : [])))
  const changing = idsInUnpaidChange(booking)
  return ticketsOf(booking, ids).filter((ticket) => isUnused(ticket) && !changing.includes(ticket.ticket_id))
}

// A right to a free refund or change also lasts only as long as this.
export const ticketsToRefund = (booking: Booking): Ticket[] => unusedOn(booking, isOpen)

// Whoever missed a train may be allowed a later one that day. A disrupted journey goes on from its first open leg.
export const ticketsToChange = (booking: Booking): Ticket[] => unusedOn(booking, (journey, leg) => isOpen(journey, leg) || (!journey.remedies && !isDayOver(leg)))
