// Which of a class's fares a party can have.
import type { ClassOffer, FareOffer } from '@/api/types'

export const hasEnough = ({ available }: FareOffer, passengers: number): boolean => available === undefined || available >= passengers

export const cheapestFare = (fares: readonly FareOffer[]): FareOffer | undefined =>
  fares.reduce<FareOffer | undefined>((best, fare) => (best && best.price.amount <= fare.price.amount ? best : fare), undefined)

export const atFare = (offer: ClassOffer, fare: FareOffer | undefined): ClassOffer => (fare ? { ...offer, price: fare.price, child_price: fare.child_price } : offer)

// A fare with a contingent cannot be waited for.
export const isWaitable = ({ available }: FareOffer): boolean => available === undefined

export function faresLeft(offer: ClassOffer, passengers: number): FareOffer[] {
  const hasPlaces = offer.available + (offer.standing ?? 0) >= passengers
  return offer.products?.filter((fare) => (hasPlaces ? hasEnough(fare, passengers) : isWaitable(fare))) ?? []
}

// The class at the lowest fare that is left for so many passengers.
export const atLowestFare = (offer: ClassOffer, passengers: number): ClassOffer =>
  (offer.products?.length ?? 0) > 1 ? atFare(offer, cheapestFare(faresLeft(offer, passengers))) : offer
