import type { Booking, BookingJourney, Ticket } from '@/api/types'
import { isBroken, ticketsOf } from '@/features/itinerary/bookingTickets'
import { actionsOf } from '@/features/itinerary/openTickets'
import { typesOnSale } from './passengerTypes'

export interface FreeLap {
  name: string
  // The journeys on which a lap is free, each with the adult's tickets.
  journeys: { journey: BookingJourney; tickets: Ticket[] }[]
}

// The adults of a booking who could take an infant, for whole journeys that are still ahead. Their tickets are reissued
// for it, as for a change of extras.
export function freeLaps(booking: Booking): FreeLap[] {
  if (!typesOnSale().includes('child')) return []
  const laps = new Map<string, FreeLap>()
  for (const journey of booking.journeys.filter((each) => !isBroken(each))) {
    const adults = journey.passengers.filter(({ type }) => type !== 'child')
    if (journey.passengers.filter(({ on_lap }) => on_lap).length >= adults.length) continue
    for (const [index, { name, ticket_ids }] of adults.entries()) {
      const tickets = ticketsOf(booking, ticket_ids)
      // Namesakes are told apart by their order.
      const key = `${name} ${adults.slice(0, index).filter((each) => each.name === name).length}`
      if (tickets.every((ticket) => actionsOf(booking, ticket)?.extras.allowed)) laps.set(key, { name, journeys: [...(laps.get(key)?.journeys ?? []), { journey, tickets }] })
    }
  }
  return [...laps.values()]
}
