import { serverNow } from '@/api/clock'
import type { Order, OrderLeg } from '@/api/types'
import { asItRuns } from '@/features/ticket/asItRuns'
import { minutesBetween } from '@/i18n/format'

export const isUnpaid = ({ status }: Order): boolean => status === 'RESERVED' || status === 'INIT'

// Nothing is due, as for a ride on a pass, but the seats are only held until the buyer confirms.
export const awaitsConfirmation = ({ status, due, total }: Order): boolean => status === 'RESERVED' && !(due ?? total).amount

// The larger of a leg's delays at its two ends.
export function delayMinutes(leg: OrderLeg): number {
  const [scheduled, expected] = [leg.schedule_change ?? leg, asItRuns(leg)]
  return Math.max(...(['departs_at', 'arrives_at'] as const).map((end) => minutesBetween(scheduled[end] ?? '', expected[end] ?? '') || 0))
}

// By how much a leg leaves before its scheduled time; 0 if it does not.
export const earlyMinutes = (leg: OrderLeg): number => Math.max(0, minutesBetween(leg.expected_departs_at ?? '', (leg.schedule_change ?? leg).departs_at ?? '') || 0)

// How a leg is off its timetable, as the name of its text. Once it has arrived, that is in the past tense.
export function deviationOf(leg: OrderLeg) {
  const hasArrived = Date.parse(leg.expected_arrives_at ?? '') <= serverNow()
  if (earlyMinutes(leg)) return hasArrived ? 'wasEarly' : 'early'
  if (leg.status === 'delayed') return hasArrived ? 'wasDelayed' : 'delayed'
  return undefined
}

// The legs an order goes over, as they run now, or the wishes while it waits for seats.
export const orderLegs = ({ legs, waits_for }: Order) => (legs.length ? legs.map(asItRuns) : (waits_for?.wishes ?? []))
