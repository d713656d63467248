import type { Order, OrderLeg } from '@/api/types'
import { asItRuns } from '@/features/ticket/asItRuns'
import { isUnused } from '@/features/ticket/isUnused'
import { minutesBetween } from '@/i18n/format'

export const isUnpaid = ({ status }: Order): boolean => status === 'RESERVED' || status === 'INIT'

// The larger of a leg's delays at its two ends.
export function delayMinutes(leg: OrderLeg): number {
  const [scheduled, expected] = [leg.schedule_change ?? leg, asItRuns(leg)]
  return Math.max(...(['departs_at', 'arrives_at'] as const).map((end) => minutesBetween(scheduled[end] ?? '', expected[end] ?? '') || 0))
}

// Whether a leg that is still to be travelled is expected to leave before the one before it arrives.
export function isMissed({ legs, tickets }: Order, leg: OrderLeg) {
  if (!tickets.some((ticket) => ticket.leg === leg.leg && isUnused(ticket))) return false
  const before = legs.find((each) => each.leg === leg.leg - 1)
  return Date.parse(before?.expected_arrives_at ?? '') > Date.parse(leg.expected_departs_at ?? '')
}

// The legs an order goes over, as they run now, or the wishes while it waits for seats.
export function orderLegs(order: Order) {
  const { legs, waits_for: waiting } = order
  if (!legs.length) return waiting?.wishes.map((wish, index) => ({ ...wish, leg: index, news: undefined })) ?? []
  return legs.map((leg) => ({
    ...asItRuns(leg),
    leg: leg.leg,
    news: leg.status !== 'scheduled' ? leg.status : isMissed(order, leg) ? 'missed' : leg.schedule_change && 'changed',
  }))
}
