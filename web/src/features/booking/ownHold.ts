// What the buyer's own unpaid order means for the booking form.
import type { Problem } from '@/api/problem'
import type { Leg, Order, OrderLeg, OrderQuote, SeatChoice, Settings } from '@/api/types'
import { sameSeat } from '@/features/seat/replacementSeats'
import { dayOf } from '@/i18n/format'

export type PriceDetails = Pick<OrderQuote, 'tickets' | 'total' | 'promo_code' | 'discount'>

const overlap = (held: OrderLeg, leg: Leg): boolean =>
  Date.parse(held.departs_at ?? '') < Date.parse(leg.arrives_at) && Date.parse(leg.departs_at) < Date.parse(held.arrives_at ?? '')

export const overlapsHold = (hold: Order, legs: readonly { leg: Leg }[]): boolean => legs.some(({ leg }) => hold.legs.some((held) => overlap(held, leg)))

export const isUnpaid = ({ status }: Order): boolean => status === 'RESERVED' || status === 'INIT'

export const heldSeats = (hold: Order | undefined, leg: Leg, classCode: string): SeatChoice[] =>
  (hold?.tickets ?? [])
    .filter((ticket) => ticket.place === 'seat' && ticket.departure_id === leg.departure_id && ticket.class === classCode)
    .filter(({ from, to }) => from.code === leg.from.code && to.code === leg.to.code)
    .map(({ coach, seat }) => ({ coach, seat }))

// The form orders one ticket a passenger on each leg, in the order of the passengers.
export function heldPrice({ tickets, total, promo_code, discount }: Order, passengers: number): PriceDetails {
  return { total, promo_code, discount, tickets: tickets.map((ticket, index) => ({ ...ticket, leg: ticket.leg - 1, passenger: index % passengers })) }
}

// Whether `hold` explains why an order for `legs` was refused.
export function causesRefusal(hold: Order, { code, field }: Problem, legs: readonly { leg: Leg; classCode: string; seats: SeatChoice[]; product?: string }[]): boolean {
  if (code === 'unpaid_order_exists') return true
  if (code === 'ticket_exists' || code === 'journey_conflict') return overlapsHold(hold, legs)
  if (code === 'pass_used_up') return hold.tickets.some(({ pass }) => pass)
  if (code === 'extra_sold_out') return overlapsHold(hold, legs) && hold.tickets.some(({ extras }) => extras?.some((extra) => field === `extras.${extra.code}`))
  return legs.some(({ leg, classCode, seats, product }, index) => {
    if (!field?.startsWith(`legs[${index}]`)) return false
    if (code === 'product_sold_out') return hold.tickets.some((ticket) => ticket.departure_id === leg.departure_id && ticket.product?.code === product)
    return heldSeats(hold, leg, classCode).some((own) => code === 'sold_out' || (code === 'seat_taken' && seats.some((seat) => sameSeat(seat, own))))
  })
}

// Whether cancelling `hold` would reach the daily limit, after which the new order would be refused as well.
export function isLastCancellation(hold: Order, recent: readonly Order[], { cancellations_per_day, today }: Settings): boolean {
  const whole = 5
  const fifths = ({ tickets }: Order): number => (tickets.some(({ place }) => place === 'standing') ? 1 : tickets.length ? whole : 0)
  const cancelled = recent.filter(({ status, created_at }) => status === 'CANCELLED' && dayOf(created_at) >= today)
  return cancellations_per_day > 0 && [hold, ...cancelled].reduce((sum, order) => sum + fifths(order), 0) >= cancellations_per_day * whole
}
