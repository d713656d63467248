import { serverNow } from '@/api/clock'
import type { Booking, BookingJourney, Money, Order, Ticket } from '@/api/types'
import { allTickets, isLive, ticketIdsOf, ticketsOf } from '@/features/itinerary/bookingTickets'
import { idsInUnpaidChange, ticketsAllowing } from '@/features/itinerary/openTickets'
import { shownStatus } from '@/features/trip/bookingSummary'
import { tagStatus, type TagStatus } from '../orders/orderText'

// A refund or change that staff have opened, with what is chosen at first.
export type AfterSaleStep = { kind: 'refund'; ticketIds?: string[] } | { kind: 'change'; journeyId?: string } | { kind: 'seat' | 'extras' } | { kind: 'infant' }

// A changed order, or a change that was never paid, does not end a booking.
export const currentOrder = ({ orders }: Booking): Order =>
  orders.find(({ status }) => status === 'TICKETED') ?? orders.find(({ status }) => status === 'REFUNDED') ?? orders[0]!

export const bookingStatus = (booking: Booking): TagStatus => tagStatus(currentOrder(booking), shownStatus(currentOrder(booking)))

export const unpaidOrder = ({ orders }: Booking): Order | undefined => orders.find(({ due }) => due)

export const cardOrder = ({ orders }: Booking): Order | undefined => orders.find(({ card }) => card)

export const refundableCard = ({ orders }: Booking): Order | undefined =>
  orders.find(({ card, status }) => card && status === 'TICKETED' && Date.parse(card.refundable_until) > serverNow())

const hasEndedUnpaid = ({ status }: Order): boolean => status === 'CANCELLED' || status === 'EXPIRED'

export function orderSum({ orders }: Booking, field: 'paid_by_voucher' | 'refunded_as_credit'): Money | undefined {
  // An order that ended unpaid has given its vouchers' money back.
  const amounts = orders.flatMap((order) => (hasEndedUnpaid(order) ? [] : (order[field] ?? [])))
  return amounts[0] && { ...amounts[0], amount: amounts.reduce((sum, { amount }) => sum + amount, 0) }
}

// Tickets that were replaced only to change their extras, which is no change of trains.
export const isReissued = ({ orders }: Booking, { ticket_id, status }: Ticket): boolean =>
  status === 'CHANGED' && orders.some((order) => order.replaces?.extras_only && !hasEndedUnpaid(order) && order.replaces.ticket_ids.includes(ticket_id))

// The valid and held tickets, in order of travel.
export const currentTickets = (booking: Booking): Ticket[] =>
  allTickets(booking).filter(isLive).sort((a, b) => Date.parse(a.departs_at ?? '') - Date.parse(b.departs_at ?? ''))

// What a change can take of a journey: the tickets that allow one, and those that a cancellation has refunded.
export function changeableTickets(booking: Booking, { legs, remedies }: BookingJourney): Ticket[] {
  const open = legs.filter(({ leg }) => leg >= (remedies?.first_open_leg ?? 1))
  const lost = remedies ? ticketIdsOf({ legs: open.filter(({ state }) => state === 'lost') }).filter((id) => !idsInUnpaidChange(booking).includes(id)) : []
  const allowed = ticketsAllowing(booking, 'change')
  return ticketsOf(booking, ticketIdsOf({ legs: open })).filter((ticket) => allowed.includes(ticket) || lost.includes(ticket.ticket_id))
}

// The most likely one first: disrupted, then still ahead.
export function changeableJourneys(booking: Booking): BookingJourney[] {
  const rank = ({ remedies, legs }: BookingJourney) => (remedies ? 0 : Date.parse(legs.at(-1)?.expected_arrives_at ?? '') > serverNow() ? 1 : 2)
  return booking.journeys.filter((journey) => changeableTickets(booking, journey).length).sort((a, b) => rank(a) - rank(b))
}
