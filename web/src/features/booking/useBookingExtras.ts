import { computed, watch, type ComputedRef, type Ref } from 'vue'
import type { Problem } from '@/api/problem'
import type { ExtraOffer, NewPassenger, Order, Schemas } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { chosenExtras, isSelectable, unofferedExtras } from '@/features/product/extraChoice'
import { useProductStore } from '@/features/product/productStore'
import { extrasOfJourney, extrasOn, seatFeeIn, sellsExtras } from '@/features/product/rideExtras'
import { useDraftStore } from '@/stores/draft'
import type { BookingLeg } from './useBookingLegs'

export interface BookingExtras {
  // For each direction.
  offers: ComputedRef<ExtraOffer[][]>
  // For each direction: the codes of chosen extras that its trains lack.
  unoffered: ComputedRef<string[][]>
  problem: Ref<Problem | undefined>
  load: () => Promise<void>
  // False while extras are chosen and it is not known whether the trains have them.
  isReady: ComputedRef<boolean>
  seatFeeOn: (leg: BookingLeg) => ExtraOffer | undefined
  // One entry for each unit.
  unitsOn: (leg: BookingLeg, who: NewPassenger) => ExtraOffer[]
  bodyOf: (who: NewPassenger) => Schemas['NewExtra'][]
}

// The extras of the booking form. Those of the buyer's unpaid order `hold` count as available.
export function useBookingExtras(legs: () => readonly BookingLeg[], hold: () => Order | undefined): BookingExtras {
  const draft = useDraftStore()
  const rides = computed(() => (sellsExtras() ? legs().map(({ key, leg }) => `${key} ${leg.from.code} ${leg.to.code}`).join() : ''))
  const { data, problem, load } = useLoad(async (signal) => ({
    rides: rides.value,
    byLeg: new Map(await Promise.all((rides.value ? legs() : []).map(async ({ key, leg, classCode }) => [key, await extrasOn(leg, classCode, signal)] as const))),
  }))
  watch(rides, load, { immediate: true })

  function offersOn({ key, leg, fallback }: BookingLeg): ExtraOffer[] {
    const held = hold()?.tickets.flatMap(({ departure_id, extras = [] }) => (departure_id === leg.departure_id ? extras : [])) ?? []
    // The waitlist also waits for an extra that is fully booked.
    const withHeld = ({ available, ...offer }: ExtraOffer): ExtraOffer =>
      available === undefined || fallback === 'waitlist' ? offer : { ...offer, available: available + held.filter(({ code }) => code === offer.code).length }
    return data.value?.byLeg.get(key)?.map(withHeld) ?? []
  }

  const positionsOf = (journey: number): number[] => legs().flatMap(({ journeyIndex }, position) => (journeyIndex === journey ? position : []))
  const offers = computed(() => draft.chosenJourneys.map((_, journey) => extrasOfJourney(positionsOf(journey).map((position) => offersOn(legs()[position]!))).filter(isSelectable)))

  const unoffered = computed(() =>
    data.value?.rides === rides.value ? offers.value.map((own, journey) => unofferedExtras(draft.passengers.map((who) => who.extraCounts?.[journey] ?? {}), own)) : [],
  )
  const products = useProductStore()
  watch(() => unoffered.value.flat().length > 0, (needsNames) => needsNames && !products.catalog && void products.load())

  const chosenBy = (who: NewPassenger, journey: number): ReturnType<typeof chosenExtras> => chosenExtras(who, journey, offers.value[journey] ?? [])
  const hasChosen = (): boolean => draft.passengers.some(({ extraCounts = {} }) => Object.values(extraCounts).some((counts) => Object.values(counts).some(Boolean)))

  return {
    offers, unoffered, problem, load,
    isReady: computed(() => data.value?.rides === rides.value || !hasChosen()),
    seatFeeOn: (leg) => seatFeeIn(offersOn(leg)),
    unitsOn: (leg, who) => chosenBy(who, leg.journeyIndex).flatMap(({ code, quantity }) => offersOn(leg).flatMap((offer) => (offer.code === code ? Array<ExtraOffer>(quantity).fill(offer) : []))),
    // A waitlist request has no legs to name.
    bodyOf: (who) => (legs()[0]?.fallback === 'waitlist' ? chosenBy(who, 0) : offers.value.flatMap((_, journey) => chosenBy(who, journey).map((extra) => ({ ...extra, legs: positionsOf(journey) })))),
  }
}
