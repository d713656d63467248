import type { ClassOffer, Journey, Leg } from '@/api/types'

// Who travels, and what they can do when seats run out.
export interface Party {
  passengers: number
  mayStand: boolean
  mayWait: boolean
}

export type Availability = 'seats' | 'standing' | 'waitlist' | 'too_few' | 'sold_out' | 'no_fare'

// The classes of one leg. A direct journey has them beside the leg, one with changes at each leg.
export const legOffers = ({ legs, classes }: Journey, index: number): ClassOffer[] => legs[index]?.classes ?? classes

export const isSold = ({ status, sales_closed }: Leg) => status !== 'cancelled' && !sales_closed

export function availabilityOf({ available, standing = 0, price }: ClassOffer, { passengers, mayStand, mayWait }: Party): Availability {
  if (!price) return 'no_fare'
  if (available >= passengers) return 'seats'
  if (mayStand && available + standing >= passengers) return 'standing'
  if (mayWait) return 'waitlist'
  return available > 0 ? 'too_few' : 'sold_out'
}

export const hasRoom = (offer: ClassOffer, party: Party): boolean => ['seats', 'standing'].includes(availabilityOf(offer, party))
