import type { ClassOffer, Journey, Leg, Money } from '@/api/types'
import { lapInfant, type PassengerKind } from '@/features/passenger/passengerKind'
import type { SearchedParty } from '@/stores/draft'

// Who travels, and what they can do when seats run out.
// It is described only in a search for new tickets.
export interface Party extends Partial<SearchedParty> {
  passengers: number // who need a seat
  hasTotals?: boolean // the search has priced it
  mayStand: boolean
  mayWait: boolean
}

export type Availability = 'seats' | 'standing' | 'waitlist' | 'too_few' | 'sold_out' | 'no_fare'

// The classes of one leg. A direct journey has them beside the leg, one with changes at each leg.
export const legOffers = ({ legs, classes }: Journey, index: number): ClassOffer[] => legs[index]?.classes ?? classes

// The most seats that one class of the leg has left.
export const seatsLeft = (journey: Journey, index: number): number => Math.max(0, ...legOffers(journey, index).map(({ price, available }) => (price ? available : 0)))

export const isSold = ({ status, sales_closed }: Leg) => status !== 'cancelled' && !sales_closed

export function availabilityOf({ available, standing = 0, price }: ClassOffer, { passengers, mayStand, mayWait }: Party): Availability {
  if (!price) return 'no_fare'
  if (available >= passengers) return 'seats'
  if (mayStand && available + standing >= passengers) return 'standing'
  if (mayWait) return 'waitlist'
  return available > 0 ? 'too_few' : 'sold_out'
}

export const hasRoom = (offer: ClassOffer, party: Party): boolean => ['seats', 'standing'].includes(availabilityOf(offer, party))

type Priced = Pick<ClassOffer, 'price' | 'child_price'>

// The fare as far as a search knows it: other discounts need a quote.
export function fareOf({ price, child_price }: Priced, kind: PassengerKind): Money | undefined {
  if (!price) return undefined
  if (kind === lapInfant) return { ...price, amount: 0 }
  return (kind === 'child' && child_price) || price
}
