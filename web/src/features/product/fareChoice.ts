// Which of a class's fares a party can have.
import type { ClassOffer, FareOffer } from '@/api/types'
import type { Party } from '@/features/journey/legOffers'
import { lapInfant } from '@/features/passenger/passengerKind'
import { useProductStore } from './productStore'

export const hasEnough = ({ available }: FareOffer, passengers: number): boolean => available === undefined || available >= passengers

export const cheapestFare = (fares: readonly FareOffer[]): FareOffer | undefined =>
  fares.reduce<FareOffer | undefined>((best, fare) => (best && best.price.amount <= fare.price.amount ? best : fare), undefined)

export const atFare = (offer: ClassOffer, fare: FareOffer | undefined): ClassOffer => (fare ? { ...offer, price: fare.price, child_price: fare.child_price } : offer)

// A fare with a contingent cannot be waited for.
export const isWaitable = ({ available }: FareOffer): boolean => available === undefined

export const hasFareChoice = (offer: Pick<ClassOffer, 'products'> | undefined): boolean => (offer?.products?.length ?? 0) > 1

type Travellers = Pick<Party, 'passengers' | 'kinds'>

// None where the class has only one. A search also lists the fares of other passenger types.
export function faresLeft(offer: ClassOffer, { passengers, kinds = ['adult'] }: Travellers): FareOffer[] {
  if (!hasFareChoice(offer)) return []
  const hasPlaces = offer.available + (offer.standing ?? 0) >= passengers
  const types = kinds.filter((kind) => kind !== lapInfant)
  return offer.products!.filter((fare) => (hasPlaces ? hasEnough(fare, passengers) : isWaitable(fare)) && useProductStore().isForAll(fare.code, types))
}

export const atLowestFare = (offer: ClassOffer, party: Travellers): ClassOffer => atFare(offer, cheapestFare(faresLeft(offer, party)))
