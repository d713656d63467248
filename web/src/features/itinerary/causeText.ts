// What has gone wrong on a journey, one sentence for each cause. Passengers and staff read the same sentences.
import type { Booking, BookingJourney, JourneyLeg, Order, OrderLeg } from '@/api/types'
import { delayMinutes } from '@/features/order/orderLegs'
import { asItRuns } from '@/features/ticket/asItRuns'
import { i18n } from '@/i18n'
import { clockTime, dayOf, dayText, duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

const sentence = (cause: string, leg: OrderLeg, before?: OrderLeg): string =>
  i18n.global.t(`remedy.causes.${cause}`, {
    mode: leg.mode,
    service: asItRuns(leg).service,
    from: placeName(leg.from),
    to: placeName(leg.to),
    delay: duration(delayMinutes(leg)),
    arrives: clockTime(before?.expected_arrives_at ?? ''),
    day: leg.expected_departs_at && dayText(dayOf(leg.expected_departs_at)),
    departs: clockTime(leg.expected_departs_at ?? ''),
  })

function causesOnLeg(leg: JourneyLeg, before: JourneyLeg | undefined): string[] {
  // A journey's first train is missed because of the journey before it.
  const state = leg.state === 'missed' && !before ? 'missedFirst' : leg.state
  const causes = [leg.schedule_change && 'retimed', leg.status === 'delayed' && 'delayed', state !== 'valid' && state]
  return causes.flatMap((cause) => (cause ? sentence(cause, leg, before) : []))
}

const holds = ({ tickets }: Order, leg: OrderLeg, ids: string[]): boolean => tickets.some((ticket) => ticket.leg === leg.leg && ids.includes(ticket.ticket_id))

// The cancelled trains that this leg has taken the place of.
function cancelledBefore({ orders }: Booking, { ticket_ids }: JourneyLeg): OrderLeg[] {
  const replaced = orders.flatMap(({ replaces, tickets }) => (replaces && tickets.some(({ ticket_id }) => ticket_ids.includes(ticket_id)) ? replaces.ticket_ids : []))
  return orders.flatMap((order) => order.legs.filter((leg) => leg.status === 'cancelled' && holds(order, leg, replaced)))
}

export function disruptionCauses(booking: Booking, { legs, status, remedies }: BookingJourney): string[] {
  const moves = legs.flatMap((leg) => {
    const cancelled = status === 'disrupted' ? cancelledBefore(booking, leg) : []
    return cancelled.length ? [...cancelled.map((old) => sentence('not_running', old)), sentence('moved', leg)] : []
  })
  const causes = new Set([...moves, ...legs.flatMap((leg, index) => causesOnLeg(leg, legs[index - 1]))])
  return causes.size || !remedies ? [...causes] : [i18n.global.t('remedy.causes.over')]
}
