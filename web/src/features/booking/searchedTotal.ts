// The total that the results showed. It has the discounts, which the form otherwise learns only from a quote.
import type { Money } from '@/api/types'
import { extrasBody } from '@/features/product/extraChoice'
import { useDraftStore } from '@/stores/draft'
import type { BookingLeg } from './useBookingLegs'
import type { BookingProducts } from './useBookingProducts'

// Nothing once the form differs from what was searched for.
export function searchedTotal(legs: readonly BookingLeg[], { faresOn, passes }: BookingProducts): Money | undefined {
  const { chosenJourneys, isSearchedParty, searchedParty, passengers, promoCode } = useDraftStore()
  const hasSameLegs = legs.every((leg) => !leg.seats.length && !leg.tooFewSeats && faresOn(leg).chosen?.code === faresOn(leg).preselected?.code)
  const hasSameExtras = passengers.every(({ extraCounts }) => chosenJourneys.length === 1 || JSON.stringify(extrasBody(extraCounts?.[0] ?? {})) === JSON.stringify(extrasBody(extraCounts?.[1] ?? {})))
  const passId = passengers.map((who) => passes.passOf(who)?.id).find(Boolean)
  const isSame = isSearchedParty && hasSameLegs && hasSameExtras && promoCode === (searchedParty.promoCode ?? '') && passId === searchedParty.passId
  return isSame ? chosenJourneys.at(-1)?.tripTotal : undefined
}
