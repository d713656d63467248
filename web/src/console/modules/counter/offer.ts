import type { ClassOffer, FareOffer, Journey, Leg, Product, Schemas } from '@/api/types'
import { hasFareChoice } from '@/features/product/fareChoice'

// One class on one departure. `product` is set where the offer leaves no choice of fare.
export interface Ride {
  id: string
  leg: Leg
  place: ClassOffer
  product?: string
}

// One class for a whole journey, which has several rides if it has changes.
export interface Offer {
  id: string
  place: ClassOffer
  rides: Ride[]
}

export interface TrainOffers {
  legs: Leg[]
  offers: Offer[]
}

const rideOf = (leg: Leg, place: ClassOffer): Ride => ({ id: [leg.departure_id, leg.from.code, leg.to.code, place.class].join(' '), leg, place })
const offerOf = (place: ClassOffer, rides: Ride[]): Offer => ({ id: rides.map(({ id }) => id).join(' '), place, rides })
const classOn = (leg: Leg, code: string | undefined): ClassOffer | undefined => leg.classes?.find((place) => place.class === code)

// The cheapest class of each leg, if they differ.
function mixedOffer({ legs, cheapest }: Journey): Offer[] {
  if (!cheapest || new Set(cheapest.classes).size < 2) return []
  const rides = legs.map((leg, index) => ({ ...rideOf(leg, classOn(leg, cheapest.classes[index])!), product: cheapest.products?.[index] }))
  const joined = (field: 'class' | 'name' | 'name_en') => rides.map(({ place }) => place[field]).join(' + ')
  const available = Math.min(...rides.map(({ place }) => place.available))
  return [offerOf({ class: joined('class'), name: joined('name'), name_en: joined('name_en'), available, price: cheapest.price }, rides)]
}

const offersOf = (journey: Journey): Offer[] => [
  ...journey.classes.filter(({ price }) => price).map((place) => offerOf(place, journey.legs.map((leg) => rideOf(leg, classOn(leg, place.class) ?? place)))),
  ...mixedOffer(journey),
]

// The journeys that are on sale, with their classes that have a fare.
export const trainsOf = (journeys: Journey[]): TrainOffers[] =>
  journeys
    .filter(({ legs }) => legs.every((leg) => !leg.sales_closed && leg.status !== 'cancelled'))
    .map((journey) => ({ legs: journey.legs, offers: offersOf(journey) }))
    .filter(({ offers }) => offers.length > 0)

export const hasRoom = ({ place }: Offer) => place.available > 0 || (place.standing ?? 0) > 0

// The class that most passengers ask for.
export const cheapestOf = ({ offers }: TrainOffers): Offer | undefined =>
  offers.filter(hasRoom).sort((a, b) => (a.place.price?.amount ?? 0) - (b.place.price?.amount ?? 0))[0]

export const cardsOf = (catalog: Schemas['Products'] | undefined): Product[] => catalog?.products.filter(({ kind }) => kind === 'pass' || kind === 'gift_card') ?? []

// None where the class has only one fare.
export const fareChoiceOf = (offer: Offer | undefined): FareOffer[] => (hasFareChoice(offer?.place) ? offer!.place.products! : [])

export const legOf = ({ leg, place }: Ride) => ({ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: place.class })
