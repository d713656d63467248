// What the party of a search pays, as the server has priced it.
import type { ClassOffer, Journey, Money } from '@/api/types'
import { hasFareChoice } from '@/features/product/fareChoice'
import type { Party } from './legOffers'

// For each fare of the class that the party can have, the lowest first.
export const totalsOf = (offer: ClassOffer): Money[] =>
  (hasFareChoice(offer) ? offer.products! : [offer]).flatMap(({ total }) => total ?? []).sort((a, b) => a.amount - b.amount)

// What the results show for a journey in these classes.
export const lowestTotal = ({ legs, classes, cheapest }: Journey, [chosen]: readonly string[]): Money | undefined =>
  legs.length > 1 ? cheapest?.total : classes.filter((offer) => offer.class === chosen).flatMap(totalsOf)[0]

// A journey that was not on sale at the time of the search has no totals, but can be chosen once it is.
const isPriced = ({ legs }: Journey, { hasTotals = false }: Pick<Party, 'hasTotals'>): boolean => hasTotals && !legs.some(({ on_sale_at }) => on_sale_at)

// Whether any of a journey's choices has seats but no total.
export const hasRefusal = (journey: Journey, party: Party): boolean =>
  journey.legs.length === 1 ? refusedClasses(journey, party).length > 0 : isPriced(journey, party) && Boolean(journey.cheapest) && !journey.cheapest?.total

// The classes of a direct journey that had the seats, but would be refused to this party. Without seats, it can still stand or wait.
export const refusedClasses = (journey: Journey, party: Pick<Party, 'hasTotals' | 'passengers'>): string[] =>
  journey.legs.length === 1 && isPriced(journey, party)
    ? journey.classes.filter((offer) => offer.price && offer.available >= party.passengers && !totalsOf(offer).length).map((offer) => offer.class)
    : []
