import type { Booking, Ticket } from '@/api/types'
import { ticketsOf } from '@/features/itinerary/bookingTickets'
import { actionsOf } from '@/features/itinerary/openTickets'
import { typesOnSale } from './passengerTypes'

export interface FreeLap {
  name: string
  // For the journeys on which a lap is free, in order of travel.
  tickets: Ticket[]
}

// The adults of a booking who could take an infant. Their tickets are reissued for it, as for a change of extras.
export function freeLaps(booking: Booking): FreeLap[] {
  if (!typesOnSale().includes('child')) return []
  const laps = new Map<string, FreeLap>()
  for (const { passengers } of booking.journeys) {
    const adults = passengers.filter(({ type }) => type !== 'child')
    if (passengers.filter(({ on_lap }) => on_lap).length >= adults.length) continue
    for (const [index, { name, ticket_ids }] of adults.entries()) {
      const tickets = ticketsOf(booking, ticket_ids).filter((ticket) => actionsOf(booking, ticket)?.extras.allowed)
      // Namesakes are told apart by their order.
      const key = `${name} ${adults.slice(0, index).filter((each) => each.name === name).length}`
      if (tickets.length) laps.set(key, { name, tickets: [...(laps.get(key)?.tickets ?? []), ...tickets] })
    }
  }
  return [...laps.values()]
}
