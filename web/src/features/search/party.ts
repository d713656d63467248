// Who travels, as entered in a search.
import type { Settings } from '@/api/types'
import { lapInfant, type PassengerKind } from '@/features/passenger/passengerKind'

export interface SearchParty {
  adults: number
  childAges: number[] // of children with a seat
  infants: number // on a lap
}

export const oldestChild = 17
// In the form, until an age is selected.
export const noAge = -1

export const oneAdult = (): SearchParty => ({ adults: 1, childAges: [], infants: 0 })
export const seatsOf = ({ adults, childAges }: SearchParty): number => adults + childAges.length

// Children who have reached `childAgeLimit` need an adult's ticket.
export const kindsOf = ({ adults, childAges, infants }: SearchParty, childAgeLimit: number): PassengerKind[] => [
  ...Array<PassengerKind>(adults).fill('adult'),
  ...childAges.map((age): PassengerKind => (age < childAgeLimit ? 'child' : 'adult')),
  ...Array<PassengerKind>(infants).fill(lapInfant),
]

export const adultsMin = ({ childAges }: SearchParty, { children_need_adult }: Settings): number => (childAges.length && !children_need_adult ? 0 : 1)

// Without a child's ticket, a child with a seat travels as an adult.
export const sellsChildTickets = ({ passenger_types }: Settings): boolean => passenger_types?.some(({ code }) => code === 'child') ?? true

// The nearest party that fits into one order and has a lap for each infant.
export function withinLimits(party: SearchParty, settings: Settings): SearchParty {
  const passengersMax = settings.passengers_max
  if (party.childAges.length && !sellsChildTickets(settings)) return withinLimits({ ...party, adults: seatsOf(party), childAges: [] }, settings)
  const adults = Math.min(Math.max(party.adults, adultsMin(party, settings)), passengersMax)
  const childAges = party.childAges.slice(0, passengersMax - adults)
  return { adults, childAges, infants: Math.max(Math.min(party.infants, adults, passengersMax - adults - childAges.length), 0) }
}
