import type { ClassOffer, FareOffer, Journey, Leg, Product, Schemas } from '@/api/types'
import { hasFareChoice } from '@/features/product/fareChoice'

// One class of one train.
export interface Offer {
  id: string
  leg: Leg
  place: ClassOffer
}

export interface TrainOffers {
  leg: Leg
  offers: Offer[]
}

// The direct trains that are on sale, with their classes that have a fare.
export const trainsOf = (journeys: Journey[]): TrainOffers[] =>
  journeys
    .flatMap(({ legs: [leg], classes }) => (leg && !leg.sales_closed && leg.status !== 'cancelled' ? [{ leg, classes }] : []))
    .map(({ leg, classes }) => ({
      leg,
      offers: classes.filter(({ price }) => price).map((place) => ({ id: [leg.departure_id, leg.from.code, leg.to.code, place.class].join(' '), leg, place })),
    }))
    .filter(({ offers }) => offers.length > 0)

export const hasRoom = ({ place }: Offer) => place.available > 0 || (place.standing ?? 0) > 0

// The class that most passengers ask for.
export const cheapestOf = ({ offers }: TrainOffers): Offer | undefined =>
  offers.filter(hasRoom).sort((a, b) => (a.place.price?.amount ?? 0) - (b.place.price?.amount ?? 0))[0]

export const cardsOf = (catalog: Schemas['Products'] | undefined): Product[] => catalog?.products.filter(({ kind }) => kind === 'pass' || kind === 'gift_card') ?? []

// None where the class has only one fare.
export const fareChoiceOf = (offer: Offer | undefined): FareOffer[] => (hasFareChoice(offer?.place) ? offer!.place.products! : [])

export const legOf = ({ leg, place }: Offer) => ({ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: place.class })
