import type { Booking } from '@/api/types'
import { ticketsOf } from '@/features/itinerary/bookingTickets'
import { productText as pt } from '@/features/product/productText'
import { i18n } from '@/i18n'

// What became of the booking's last order, if it was never paid.
export function endedOrderText(booking: Booking): string | undefined {
  const { t } = i18n.global
  const { status, replaces, legs, waits_for, card } = booking.orders.at(-1)!
  if (card) return status === 'EXPIRED' ? pt('card.expired') : undefined
  if (!replaces) return status === 'EXPIRED' ? t(waits_for ? 'waitlist.expired' : 'order.expiredText') : undefined
  if (status !== 'EXPIRED' && (status !== 'CANCELLED' || !booking.journeys.length)) return undefined
  if (replaces.extras_only) return pt('extras.ended')
  const cancelled = legs.some((leg) => leg.status === 'cancelled') ? 'change.cancelledWithTrain' : 'change.cancelled'
  const ending = t(status === 'EXPIRED' ? 'change.expired' : cancelled)
  const keepsTickets = ticketsOf(booking, replaces.ticket_ids).every((ticket) => ticket.status === 'TICKETED')
  return keepsTickets ? t('change.ticketsKept', { ending }) : ending
}
