import { shallowReactive, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { FareOffer, NewPassenger } from '@/api/types'
import { cheapestFare, hasEnough, hasFareChoice, isWaitable, pricedFare } from '@/features/product/fareChoice'
import { useProductStore } from '@/features/product/productStore'
import { dayOf } from '@/i18n/format'
import { useDraftStore } from '@/stores/draft'
import { tabRef } from '@/stores/tabState'
import type { BookingLeg } from './useBookingLegs'

// The fares of one train. There are none if there is nothing to choose.
export interface LegFares {
  offers: FareOffer[]
  chosen: FareOffer | undefined
  preselected: FareOffer | undefined
  // Of the passengers who pay one.
  types: string[]
}

export interface BookingFares {
  faresOn: (leg: BookingLeg) => LegFares
  selectFare: (leg: BookingLeg, code: string) => void
  // Reads again how many are left. The selection stays, so that nobody gets a dearer fare unasked.
  refreshFares: (leg: BookingLeg) => Promise<void>
}

// The lowest fare is preselected, because it is the price that the results showed.
export function useBookingFares(legs: () => readonly BookingLeg[], payersOn: (leg: BookingLeg) => NewPassenger[]): BookingFares {
  const draft = useDraftStore()
  const products = useProductStore()
  const selected = tabRef<Record<string, string>>('checkout.fares', () => ({}))
  const refreshed = shallowReactive(new Map<string, FareOffer[]>())

  watch(() => legs().some(({ offer }) => hasFareChoice(offer)), (hasFares) => hasFares && void products.load(), { immediate: true })

  function faresOn(leg: BookingLeg): LegFares {
    const types = payersOn(leg).map(({ type }) => type)
    const all = (refreshed.get(leg.key) ?? leg.offer?.products ?? []).filter((fare) => leg.fallback !== 'waitlist' || isWaitable(fare))
    const offers = all.length > 1 && types.length ? all : []
    const open = offers.filter((fare) => hasEnough(fare, types.length) && products.isForAll(fare.code, types))
    const journey = draft.chosenJourneys[leg.journeyIndex]?.journey
    const priced = journey && pricedFare(journey, leg.legIndex, leg.classCode)
    const preselected = open.find(({ code }) => code === priced) ?? cheapestFare(open)
    return { offers, chosen: offers.find(({ code }) => code === selected.value[leg.key]) ?? preselected, preselected, types }
  }

  const selectFare = ({ key }: BookingLeg, code: string): void => void (selected.value[key] = code)

  async function refreshFares(each: BookingLeg): Promise<void> {
    const { key, leg, classCode } = each
    const { chosen } = faresOn(each)
    if (chosen) selectFare(each, chosen.code)
    const journeys = await api.journeys({ from: leg.from.code, to: leg.to.code, date: dayOf(leg.departs_at), child_prices: true }).catch(() => [])
    const same = journeys.find(({ legs: [first] }) => first?.departure_id === leg.departure_id && first.from.code === leg.from.code && first.to.code === leg.to.code)
    const fares = same?.classes.find((offer) => offer.class === classCode)?.products
    if (fares) refreshed.set(key, fares)
  }

  return { faresOn, selectFare, refreshFares }
}
