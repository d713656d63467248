// What the heading of a booking and its card in a list say about it.
import type { Booking, BookingJourney, Money, Order, OrderStatus } from '@/api/types'
import { allTickets, isLive } from '@/features/itinerary/bookingTickets'
import { awaitsConfirmation } from '@/features/order/orderLegs'
import { journeysOfOrder } from './directions'

export interface BookingSummary {
  status: OrderStatus | 'partlyRefunded' | 'unconfirmed'
  // Of the valid tickets, or else of the last ones.
  price: Money
  // If only some tickets were refunded.
  remainder?: { left: number; total: number }
}

export const firstOrder = ({ orders }: Booking): Order => orders[0]!

export const ticketedOrders = ({ orders }: Booking): Order[] =>
  orders.filter(({ status, tickets, card }) => (tickets.length || card) && ['TICKETED', 'CHANGED', 'REFUNDED'].includes(status))

const latestOrder = (booking: Booking): Order => ticketedOrders(booking).at(-1) ?? firstOrder(booking)

// A booking that was refunded or never paid has no journeys, and is known by the last that it had.
export const knownJourneys = (booking: Booking): BookingJourney[] => (booking.journeys.length ? booking.journeys : journeysOfOrder(...ticketedOrders(booking).slice(0, -1), latestOrder(booking)))

// A pass that staff have voided ends without a refund.
export const shownStatus = ({ status, card, refunded }: Order): Order['status'] => (card && status === 'REFUNDED' && !refunded.amount ? 'CANCELLED' : status)

export function summaryOf(booking: Booking): BookingSummary {
  const latest = latestOrder(booking)
  const [status, total] = [shownStatus(latest), latest.total]
  const orders = ticketedOrders(booking)
  const valid = orders.flatMap(({ tickets }) => tickets.filter(isLive))
  if (!valid.length) return { status: awaitsConfirmation(latest) ? 'unconfirmed' : status, price: total }
  const price = { ...total, amount: valid.reduce((sum, ticket) => sum + ticket.price.amount, 0) }
  const rebooked = orders.flatMap(({ replaces }) => replaces?.ticket_ids ?? [])
  const refunded = allTickets(booking).filter((ticket) => ticket.status === 'REFUNDED' && !rebooked.includes(ticket.ticket_id))
  if (!refunded.length) return { status: 'TICKETED', price }
  return { status: 'partlyRefunded', price, remainder: { left: valid.length, total: valid.length + refunded.length } }
}
