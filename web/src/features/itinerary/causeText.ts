// What has gone wrong on a journey, one sentence for each cause. Passengers and staff read the same sentences.
import type { Booking, BookingJourney, JourneyLeg, Order, OrderLeg } from '@/api/types'
import { delayMinutes, deviationOf } from '@/features/order/orderLegs'
import { ticketTypeName } from '@/features/passenger/passengerTypes'
import { asItRuns } from '@/features/ticket/asItRuns'
import { i18n } from '@/i18n'
import { clockTime, dayOf, dayText, duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { nameOf } from '@/i18n/serverTexts'
import { ticketsOf } from './bookingTickets'
import { actionsOf } from './openTickets'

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
  const causes = [leg.schedule_change && 'retimed', deviationOf(leg), state !== 'valid' && state]
  return causes.flatMap((cause) => (cause ? sentence(cause, leg, before) : []))
}

const holds = ({ tickets }: Order, leg: OrderLeg, ids: string[]): boolean => tickets.some((ticket) => ticket.leg === leg.leg && ids.includes(ticket.ticket_id))

// The legs that this one has taken the place of.
function replacedBy({ orders }: Booking, { ticket_ids }: JourneyLeg): OrderLeg[] {
  const replaced = orders.flatMap(({ replaces, tickets }) => (replaces && tickets.some(({ ticket_id }) => ticket_ids.includes(ticket_id)) ? replaces.ticket_ids : []))
  return orders.flatMap((order) => order.legs.filter((leg) => holds(order, leg, replaced)))
}

const seatsAway = (booking: Booking, leg: JourneyLeg): string[] => ticketsOf(booking, leg.ticket_ids).flatMap((ticket) => {
  const extra = actionsOf(booking, ticket)?.seat_away_from
  return extra ? i18n.global.t('remedy.causes.seatAway', { name: ticket.passenger.name || ticketTypeName(ticket), extra: nameOf(extra) }) : []
})

// Passengers are also moved off a train that runs, if its new vehicle is smaller. That never takes the seat of an extra.
function moves(booking: Booking, leg: JourneyLeg): string[] {
  const isMoved = leg.fee_free && seatsAway(booking, leg).length === 0
  const replaced = replacedBy(booking, leg)
  // A ticket that stays on its departure has not moved: the part before a breakdown, or one that is reissued with other legs.
  if (replaced.some((each) => each.departure_id === leg.departure_id)) return []
  const old = replaced.filter((each) => each.status === 'cancelled' || isMoved)
  const cancelled = old.filter(({ status }) => status === 'cancelled').map((each) => ({ ...each, from: leg.from }))
  return old.length ? [...cancelled.map((each) => sentence('not_running', each)), sentence('moved', leg)] : []
}

export function disruptionCauses(booking: Booking, { legs, status, remedies }: BookingJourney): string[] {
  const causes = new Set([
    ...legs.flatMap((leg) => (status === 'disrupted' ? [...moves(booking, leg), ...seatsAway(booking, leg)] : [])),
    ...legs.flatMap((leg, index) => causesOnLeg(leg, legs[index - 1])),
  ])
  return causes.size || !remedies ? [...causes] : [i18n.global.t('remedy.causes.over')]
}
