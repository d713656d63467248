// Which of a class's fares a party can have.
import type { ClassOffer, FareOffer, Journey, Product } from '@/api/types'
import type { Party } from '@/features/journey/legOffers'
import { lapInfant } from '@/features/passenger/passengerKind'
import { useProductStore } from './productStore'
import { nameOf, productText as pt } from './productText'

export const hasEnough = ({ available }: FareOffer, passengers: number): boolean => available === undefined || available >= passengers

// By what the party pays, where the search has said so.
export function cheapestFare(fares: readonly FareOffer[]): FareOffer | undefined {
  const priced = fares.filter(({ total }) => total)
  const cost = ({ total, price }: FareOffer): number => (total ?? price).amount
  return (priced.length ? priced : fares).reduce<FareOffer | undefined>((best, fare) => (best && cost(best) <= cost(fare) ? best : fare), undefined)
}

// The total of a journey with changes is for one fare on each leg.
export const pricedFare = ({ cheapest }: Journey, legIndex: number, classCode: string): string | undefined =>
  cheapest?.total && cheapest.classes[legIndex] === classCode ? cheapest.products?.[legIndex] : undefined

export const atFare = (offer: ClassOffer, fare: FareOffer | undefined): ClassOffer => (fare ? { ...offer, price: fare.price, child_price: fare.child_price } : offer)

// A fare with a contingent cannot be waited for.
export const isWaitable = ({ available }: FareOffer): boolean => available === undefined

export const hasFareChoice = (offer: Pick<ClassOffer, 'products'> | undefined): boolean => (offer?.products?.length ?? 0) > 1

// The fares of a catalog, for a select. The default one is first, with an empty value.
export function fareOptions(products: readonly Product[]): { value: string; text: string }[] {
  const all = products.filter(({ kind }) => kind === 'fare')
  const usual = all.find((each) => each.default)
  return [{ value: '', text: usual ? nameOf(usual) : pt('fare.standard') }, ...all.filter((each) => each !== usual).map((each) => ({ value: each.code, text: nameOf(each) }))]
}

type Travellers = Pick<Party, 'passengers' | 'kinds'>

// None where the class has only one. A search also lists the fares of other passenger types.
export function faresLeft(offer: ClassOffer, { passengers, kinds = ['adult'] }: Travellers): FareOffer[] {
  if (!hasFareChoice(offer)) return []
  const hasPlaces = offer.available + (offer.standing ?? 0) >= passengers
  const types = kinds.filter((kind) => kind !== lapInfant)
  return offer.products!.filter((fare) => (hasPlaces ? hasEnough(fare, passengers) : isWaitable(fare)) && useProductStore().isForAll(fare.code, types))
}

export const atLowestFare = (offer: ClassOffer, party: Travellers): ClassOffer => atFare(offer, cheapestFare(faresLeft(offer, party)))
