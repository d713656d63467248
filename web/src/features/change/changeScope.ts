import { serverNow } from '@/api/clock'
import type { Booking, BookingJourney, JourneyLeg } from '@/api/types'
import { ticketIdsOf } from '@/features/itinerary/bookingTickets'
import { ticketsAllowing } from '@/features/itinerary/openTickets'

// The legs of a journey that a change can take, with only their tickets that it can take. A train that has arrived
// counts as travelled, unless it is the last or the passenger has asked to change its ticket `pressed`.
export function changeableLegs(booking: Booking, { legs, remedies }: BookingJourney, pressed = ''): JourneyLeg[] {
  const isAhead = (leg: JourneyLeg): boolean => (remedies ? leg.leg >= remedies.first_open_leg : Date.parse(leg.expected_arrives_at ?? '') > serverNow())
  const first = legs.findIndex((leg) => isAhead(leg) || leg.ticket_ids.includes(pressed) || leg === legs.at(-1))
  const allowed = ticketsAllowing(booking, 'change').map(({ ticket_id }) => ticket_id)
  return legs
    .slice(first)
    .map((leg) => (leg.state === 'lost' ? leg : { ...leg, ticket_ids: leg.ticket_ids.filter((id) => allowed.includes(id)) }))
    .filter(({ ticket_ids }) => ticket_ids.length)
}

// The passengers who have tickets for all these legs, with those tickets. `index` is their place in the journey.
export function passengersOn(journey: BookingJourney, legs: JourneyLeg[]): (BookingJourney['passengers'][number] & { index: number })[] {
  const tickets = ticketIdsOf({ legs })
  return journey.passengers
    .map((passenger, index) => ({ ...passenger, index, ticket_ids: passenger.ticket_ids.filter((id) => tickets.includes(id)) }))
    .filter((passenger) => legs.every(({ ticket_ids }) => ticket_ids.some((id) => passenger.ticket_ids.includes(id))))
}

// The journeys that the booking has after this one, as far as they can still be changed.
export const laterJourneys = (booking: Booking, journey: BookingJourney): BookingJourney[] =>
  booking.journeys
    .slice(booking.journeys.findIndex(({ journey_id }) => journey_id === journey.journey_id) + 1)
    .filter((other) => other.from.code !== journey.from.code && changeableLegs(booking, other).length)
