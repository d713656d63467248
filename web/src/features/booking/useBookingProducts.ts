import type { Problem } from '@/api/problem'
import type { NewPassenger, Order, Ticket } from '@/api/types'
import { passengerBody } from '@/features/passenger/passengerRules'
import { useProductStore } from '@/features/product/productStore'
import { useDraftStore } from '@/stores/draft'
import { useBookingExtras, type BookingExtras } from './useBookingExtras'
import { useBookingFares, type BookingFares } from './useBookingFares'
import type { BookingLeg } from './useBookingLegs'
import { useBookingPasses, type BookingPasses } from './useBookingPasses'

export type TicketProducts = Pick<Ticket, 'product' | 'extras' | 'pass'>

export interface BookingProducts extends BookingFares {
  extras: BookingExtras
  passes: BookingPasses
  passengerBody: (who: NewPassenger) => NewPassenger
  // What a ticket will have, as far as it is known without a quote.
  expectedOn: (leg: BookingLeg, who: NewPassenger) => TicketProducts
  refreshAfter: (refusal: Problem) => void
}

// The fares, extras and passes of the booking form.
export function useBookingProducts(legs: () => readonly BookingLeg[], hold: () => Order | undefined): BookingProducts {
  const draft = useDraftStore()
  const products = useProductStore()
  const passes = useBookingPasses(legs, (id) => hold()?.tickets.filter(({ pass }) => pass?.pass_id === id).length ?? 0)
  const extras = useBookingExtras(legs, hold)

  // A pass for a part of the ride leaves a fare to pay, which only the quote knows.
  function passOn({ key }: BookingLeg, who: NewPassenger): Ticket['pass'] {
    const pass = passes.passOf(who)
    return pass?.wholeLegKeys.includes(key) ? { ...pass.card, pass_id: pass.id } : undefined
  }
  const fares = useBookingFares(legs, (leg) => draft.passengers.filter((who) => !who.on_lap && !passOn(leg, who)))

  return {
    ...fares, extras, passes,
    passengerBody(who) {
      const [chosen, pass] = [extras.bodyOf(who), passes.passOf(who)]
      return { ...passengerBody(who), ...(chosen.length > 0 && { extras: chosen }), ...(pass && { pass_id: pass.id }) }
    },
    expectedOn(leg, who) {
      const pass = passOn(leg, who)
      const seatFee = leg.seats.length && !who.on_lap ? extras.seatFeeOn(leg) : undefined
      return { pass, product: pass ? undefined : products.find(fares.faresOn(leg).chosen?.code ?? ''), extras: [...extras.unitsOn(leg, who), ...(seatFee ? [seatFee] : [])] }
    },
    refreshAfter({ code }) {
      if (code === 'extra_sold_out') void extras.load()
      if (code === 'product_sold_out') for (const leg of legs()) void fares.refreshFares(leg)
    },
  }
}
