import { computed, shallowRef, watch, type ComputedRef } from 'vue'
import type { ClassOffer, Leg, Order, SeatChoice } from '@/api/types'
import { useLiveAvailability } from '@/composables/useLiveAvailability'
import { isSold, legOffers } from '@/features/journey/legOffers'
import { useDraftStore } from '@/stores/draft'
import { tabRef } from '@/stores/tabState'
import { heldSeats } from './ownHold'

// What a passenger can do when a class has too few seats for the party.
export type Fallback = 'standing' | 'waitlist'

// One train of the booking, with its live availability and the passenger's choices.
export interface BookingLeg {
  key: string
  journeyIndex: number
  legIndex: number
  leg: Leg
  offers: ClassOffer[]
  classCode: string
  offer: ClassOffer | undefined
  tooFewSeats: boolean
  fallbacks: Fallback[]
  fallback: Fallback | undefined
  seats: SeatChoice[] // empty: assigned by the server
  ownSeats: SeatChoice[] // in the buyer's unpaid order
}

interface BookingLegs {
  legs: ComputedRef<BookingLeg[]>
  selectSeats: (leg: BookingLeg, seats: SeatChoice[]) => void
  selectFallback: (leg: BookingLeg, fallback: Fallback) => void
}

// A waitlist request is for a single train; the trains of a longer trip are sold together or not at all.
export function fallbacksOf(offer: ClassOffer | undefined, passengers: number, legCount: number): Fallback[] {
  if (!offer?.price || offer.available >= passengers) return []
  const canStand = offer.available + (offer.standing ?? 0) >= passengers
  return [...(canStand ? ['standing' as const] : []), ...(legCount === 1 ? ['waitlist' as const] : [])]
}

// The legs of the outward and the return journey, in order of travel. While `frozen`, availability is not
// updated: the passenger's own order takes seats, and that must not look like losing them. For the same reason, the
// seats of the unpaid order `hold` count as available.
export function useBookingLegs(frozen: () => boolean, hold: () => Order | undefined): BookingLegs {
  const draft = useDraftStore()
  const outward = useLiveAvailability(() => draft.chosen?.journey)
  const inbound = useLiveAvailability(() => draft.inbound?.journey)
  const seats = tabRef<Record<string, SeatChoice[]>>('checkout.seats', () => ({}))
  const chosenFallbacks = tabRef<Record<string, Fallback>>('checkout.fallbacks', () => ({}))

  const live = computed(() =>
    draft.chosenJourneys.flatMap(({ journey, classes }, journeyIndex) => {
      const { legsOf, classesOf } = journeyIndex === 0 ? outward : inbound
      return legsOf(journey).map((leg, legIndex) => ({
        journeyIndex, legIndex, leg, searched: legOffers(journey, legIndex), classCode: classes[legIndex] ?? '',
        offers: classesOf(journey, legIndex).map((offer) => ({ ...offer, available: offer.available + heldSeats(hold(), leg, offer.class).length })),
        ownSeats: heldSeats(hold(), leg, classes[legIndex] ?? ''),
      }))
    }),
  )
  const snapshot = shallowRef(live.value)
  watch(frozen, () => (snapshot.value = live.value), { flush: 'sync' })

  const legs = computed(() =>
    (frozen() ? snapshot.value : live.value).map(({ searched, ...each }, _, all): BookingLeg => {
      const passengers = draft.seatsNeeded
      const key = `${each.journeyIndex} ${each.leg.departure_id} ${each.classCode}`
      const offer = each.offers.find((known) => known.class === each.classCode)
      const tooFewSeats = isSold(each.leg) && offer !== undefined && offer.available < passengers
      const fallbacks = tooFewSeats ? fallbacksOf(offer, passengers, all.length) : []
      // Standing is preselected only for a class that said so when it was selected, not for one that sold out since.
      const [advertised] = fallbacksOf(searched.find((known) => known.class === each.classCode), passengers, all.length)
      const fallback = fallbacks.find((one) => one === (chosenFallbacks.value[key] ?? advertised)) ?? fallbacks.find((one) => one === 'waitlist')
      return { ...each, key, offer, tooFewSeats, fallbacks, fallback, seats: tooFewSeats ? [] : (seats.value[key] ?? []).slice(0, passengers) }
    }),
  )

  return {
    legs,
    selectSeats: ({ key }, selected) => void (seats.value[key] = selected),
    selectFallback: ({ key }, fallback) => void (chosenFallbacks.value[key] = fallback),
  }
}
