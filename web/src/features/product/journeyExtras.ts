// How a change of one ticket's extras carries over to the passenger's other legs.
import type { Booking, ExtraOffer, Schemas, Ticket } from '@/api/types'
import { isLive, orderIdOf, ticketsOf } from '@/features/itinerary/bookingTickets'
import { countsOf, extrasBody, unitsOf, type ExtraCounts } from './extraChoice'

// A ticket with what it can have. `offers` count its own units as available.
export interface ExtrasLeg {
  ticket: Ticket
  offers: ExtraOffer[]
}

export interface ExtrasPlan {
  // One for each order, in order of travel.
  changes: Schemas['ExtrasChange'][]
  // What another leg has no room for, and so goes without.
  lacking: { ticket: Ticket; extra: ExtraOffer }[]
}

// These travel with the passenger, so they are no use on one leg only.
export const isCarried = ({ category }: Pick<ExtraOffer, 'category'>): boolean => ['bicycle', 'pet', 'wheelchair', 'luggage'].includes(category)

// The live tickets of the ticket's passenger on its journey, itself included.
export function journeyTickets(booking: Booking, ticket: Ticket): Ticket[] {
  const passenger = booking.journeys.flatMap(({ passengers }) => passengers).find(({ ticket_ids }) => ticket_ids.includes(ticket.ticket_id))
  return passenger ? ticketsOf(booking, passenger.ticket_ids).filter(isLive) : [ticket]
}

export const changedExtras = ({ ticket, offers }: ExtrasLeg, counts: ExtraCounts): ExtraOffer[] =>
  offers.filter(({ code }) => unitsOf(counts, code) !== unitsOf(countsOf(ticket.extras), code))

// `edited` gets `counts`, and the rest of `legs` follow it in what is carried. `legCount` also counts the legs that are left as they are.
export function planExtras(edited: ExtrasLeg, counts: ExtraCounts, legs: readonly ExtrasLeg[], legCount: number): ExtrasPlan {
  const carried = changedExtras(edited, counts).filter(isCarried)
  const lacking: ExtrasPlan['lacking'] = []

  function following({ ticket, offers }: ExtrasLeg): ExtraCounts {
    const next = countsOf(ticket.extras)
    for (const extra of carried) {
      const units = unitsOf(counts, extra.code)
      const offer = offers.find(({ code }) => code === extra.code)
      if (units <= Math.min(offer?.per_ticket_max ?? 0, offer?.available ?? Infinity)) next[extra.code] = units
      else lacking.push({ ticket, extra })
    }
    return next
  }

  const tickets = legs.flatMap((leg) => {
    const next = leg === edited ? counts : following(leg)
    return changedExtras(leg, next).length ? { ticket_id: leg.ticket.ticket_id, extras: extrasBody(next) } : []
  })
  const orderIds = [...new Set(tickets.map(orderIdOf))]
  const isPart = carried.length > 0 && (lacking.length > 0 || legs.length < legCount || orderIds.length > 1)
  return { lacking, changes: orderIds.map((id) => ({ tickets: tickets.filter((each) => orderIdOf(each) === id), ...(isPart && { part_of_journey: true }) })) }
}
