// Who travels, as entered in a search.
import type { Settings } from '@/api/types'

// What a party keeps out of the address, because whoever has a link could use it.
export interface PrivateParty {
  pass?: { id: string; holderType: string }
  promoCode?: string
}

export interface SearchParty extends PrivateParty {
  adults: number
  childAges: number[] // of children with a seat
  infants: number // on a lap
  others?: string[] // the type of each passenger who has one of the operator's further types
  extras?: string[] // a code for each unit
}

export const oldestChild = 17
// In the form, until an age is selected.
export const noAge = -1

export const oneAdult = (): SearchParty => ({ adults: 1, childAges: [], infants: 0 })
export const lapsOf = ({ adults, others = [] }: SearchParty): number => adults + others.length
export const seatsOf = (party: SearchParty): number => lapsOf(party) + party.childAges.length

// How many legs one order of this party can have.
export const legsMaxOf = (party: SearchParty, { legs_max, tickets_max = Infinity }: Settings): number =>
  Math.min(legs_max, Math.floor(tickets_max / (seatsOf(party) + party.infants)))

export const countOf = (codes: readonly string[] = [], code: string): number => codes.filter((each) => each === code).length
export const withCount = (codes: readonly string[] = [], code: string, count: number): string[] => [...codes.filter((each) => each !== code), ...Array<string>(count).fill(code)].sort()

export const adultsMin = ({ childAges, others }: SearchParty, { children_need_adult }: Settings): number => (others?.length || (childAges.length && !children_need_adult) ? 0 : 1)

// Without a child's ticket, a child with a seat travels as an adult.
export const sellsChildTickets = ({ passenger_types }: Settings): boolean => passenger_types?.some(({ code }) => code === 'child') ?? true

// The nearest party that fits into one order and has a lap for each infant.
export function withinLimits(party: SearchParty, settings: Settings): SearchParty {
  const passengersMax = settings.passengers_max
  if (party.childAges.length && !sellsChildTickets(settings)) return withinLimits({ ...party, adults: party.adults + party.childAges.length, childAges: [] }, settings)
  const adults = Math.min(Math.max(party.adults, adultsMin(party, settings)), passengersMax)
  const others = party.others?.slice(0, passengersMax - adults)
  const laps = lapsOf({ ...party, adults, others })
  const childAges = party.childAges.slice(0, passengersMax - laps)
  return { ...party, adults, others, childAges, infants: Math.max(Math.min(party.infants, laps, passengersMax - laps - childAges.length), 0) }
}
