import type { ClassOffer, Journey } from '@/api/types'
import { atLowestFare } from '@/features/product/fareChoice'
import { clockTime } from '@/i18n/format'
import { hasRoom, isSold, legOffers, type Party } from './legOffers'
import { refusedClasses, totalsOf } from './partyTotals'

export type SortBy = 'departure' | 'arrival' | 'duration' | 'price' // arrival: the latest first
export type Period = 'dawn' | 'forenoon' | 'afternoon' | 'evening'

export const periods: readonly Period[] = ['dawn', 'forenoon', 'afternoon', 'evening']

// The names are those of the parameters in the address.
export const filterLists = ['from_station', 'to_station', 'period', 'kind', 'class'] as const
export type FilterList = (typeof filterLists)[number]

// An empty list lets everything through.
export type JourneyFilter = Record<FilterList, string[]> & { onlyAvailable: boolean }

export const noFilter = (): JourneyFilter => ({ from_station: [], to_station: [], period: [], kind: [], class: [], onlyAvailable: false })
export const filterCount = (filter: JourneyFilter): number => filterLists.flatMap((list) => filter[list]).length + Number(filter.onlyAvailable)

export const journeyKey = ({ legs }: Journey) =>
  legs.map((leg) => `${leg.departure_id}:${leg.from.code}-${leg.to.code}`).join('+')

export const departsAt = (journey: Journey) => journey.legs[0]?.departs_at ?? ''
export const arrivesAt = (journey: Journey) => journey.legs.at(-1)?.arrives_at ?? ''
export const periodOf = (journey: Journey): Period => {
  const quarter = Math.floor(Number(clockTime(departsAt(journey)).slice(0, 2)) / 6)
  return periods[quarter] ?? 'evening'
}

const passes = (list: readonly string[], value: string | undefined): boolean => !list.length || list.includes(value ?? '')

// For each leg, the classes that the filter lets through.
function offersByLeg(journey: Journey, filter: JourneyFilter, party: Party): ClassOffer[][] {
  const refused = refusedClasses(journey, party)
  return journey.legs.map((leg, index) =>
    legOffers(journey, index).filter((offer) => passes(filter.class, offer.class) && (!filter.onlyAvailable || (isSold(leg) && hasRoom(offer, party) && !refused.includes(offer.class)))),
  )
}

export function filtered(journeys: readonly Journey[], filter: JourneyFilter, party: Party): Journey[] {
  return journeys.filter(
    (journey) =>
      passes(filter.from_station, journey.legs[0]?.from.code) &&
      passes(filter.to_station, journey.legs.at(-1)?.to.code) &&
      passes(filter.period, periodOf(journey)) &&
      journey.legs.every((leg) => passes(filter.kind, leg.kind)) &&
      offersByLeg(journey, filter, party).every((offers) => offers.length > 0),
  )
}

// Infinity when it cannot be booked.
const lowestPrice = (journey: Journey, filter: JourneyFilter, party: Party): number =>
  offersByLeg(journey, { ...filter, onlyAvailable: true }, party)
    .map((offers) => Math.min(...offers.map((offer) => atLowestFare(offer, party).price?.amount ?? Infinity)))
    .reduce((sum, amount) => sum + amount, 0)

function lowestTotal({ classes, cheapest }: Journey, filter: JourneyFilter): number {
  const totals = classes.filter((offer) => passes(filter.class, offer.class)).flatMap(totalsOf)
  if (cheapest?.total && cheapest.classes.every((code) => passes(filter.class, code))) totals.push(cheapest.total)
  return Math.min(...totals.map(({ amount }) => amount))
}

export function sorted(journeys: readonly Journey[], by: SortBy, filter: JourneyFilter, party: Party): Journey[] {
  const ranks: Record<SortBy, (journey: Journey) => number> = {
    departure: (journey) => Date.parse(departsAt(journey)),
    arrival: (journey) => -Date.parse(arrivesAt(journey)),
    duration: (journey) => journey.duration_minutes,
    price: (journey) => (party.hasTotals ? lowestTotal(journey, filter) : lowestPrice(journey, filter, party)),
  }
  return [...journeys].sort((a, b) => compare(ranks[by](a), ranks[by](b)) || compare(ranks.departure(a), ranks.departure(b)))
}

// Infinity minus itself is no number, so ranks are compared and not subtracted.
const compare = (a: number, b: number) => (a < b ? -1 : a > b ? 1 : 0)
