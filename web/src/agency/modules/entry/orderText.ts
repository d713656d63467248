// A task's parameters as lines of text.
import type { Order } from './api'
import { draftFrom, hasTrip, type Passenger, type Segment } from './draft'
import { labelOf } from './labels'

const joined = (parts: (string | false)[]): string => parts.filter(Boolean).join(' · ')

export const segmentText = (segment: Segment): string =>
  joined([`${segment.from || '?'} → ${segment.to || '?'}`, segment.date, segment.airline, segment.flight, segment.cabin, segment.train, labelOf('classes', segment.class)])

export const passengerText = (passenger: Passenger, withType: boolean): string =>
  joined([
    passenger.name,
    withType && labelOf('passengerTypes', passenger.type),
    passenger.idNo && `${labelOf('idTypes', passenger.idType)} ${passenger.idNo}`,
    passenger.birthday,
    labelOf('genders', passenger.gender),
    passenger.nationality,
    passenger.idExpiry,
    passenger.phone,
    passenger.ticketNo,
  ])

// What a task is about: its PNR and its segments.
export function subjectText(order: Pick<Order, 'type' | 'params'>): string {
  const { segments, pnr } = draftFrom(order, 'rail')
  return [pnr, ...(hasTrip(order.type) ? segments.map(segmentText) : [])].filter(Boolean).join('\n')
}
