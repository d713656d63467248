import type { Alternative, BookingChange, ClassOffer, Journey, JourneyLeg, SeatChoice, Ticket } from '@/api/types'
import { legOffers } from '@/features/journey/legOffers'

// A train that a change books.
export interface NewLeg extends Pick<JourneyLeg, 'departure_id' | 'service' | 'from' | 'to' | 'expected_departs_at' | 'expected_arrives_at' | 'class'> {
  // To choose from, including `class`.
  classes: Pick<ClassOffer, 'class' | 'name' | 'name_en' | 'products'>[]
}

export const legsOfAlternative = ({ legs }: Alternative): NewLeg[] =>
  legs.filter(({ ticket_ids }) => !ticket_ids.length).map((leg) => ({ ...leg, classes: [{ class: leg.class, name: leg.class_name, name_en: leg.class_name_en }] }))

// Another seat is a change to the ticket's own leg.
export const seatChange = ({ ticket_id, departure_id, from, to, class: code }: Ticket, seats: SeatChoice[]): BookingChange | undefined =>
  seats.length ? { ticket_ids: [ticket_id], legs: [{ departure_id, from: from.code, to: to.code, class: code, seats }] } : undefined

export const legsOfResult = (journey: Journey, chosen: string[], seatCount: number): NewLeg[] =>
  journey.legs.map((leg, index) => ({
    ...leg,
    class: chosen[index] ?? '',
    classes: legOffers(journey, index).filter((offer) => offer.class === chosen[index] || (offer.price && offer.available >= seatCount)),
  }))
