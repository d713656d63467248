import { networkProblem, type Problem } from '@/api/problem'
import type { BoardingTicket } from './api'
import type { BoardingList } from './gateStorage'
import type { TicketClaims } from './ticketSignature'

export type Verdict =
  | { kind: 'admit'; ticket: BoardingTicket; offline?: boolean }
  | { kind: 'refuse'; problem: Problem; ticket?: BoardingTicket; seenAt?: string }
  // A genuine ticket that the device cannot judge: staff decide. `listedAt` is the age of its list, if there is one.
  | { kind: 'check'; ticket: BoardingTicket; listedAt?: string }
  // Neither the server nor a list could be asked.
  | { kind: 'unchecked'; problem: Problem }

// The server's rule: from a day before boarding until six hours after the last arrival.
const opensBeforeMs = 24 * 3_600_000
export const closesAfterMs = 6 * 3_600_000

export const refusal = (code: string, ticket?: BoardingTicket, seenAt?: string): Verdict => ({ kind: 'refuse', problem: { ...networkProblem, code }, ticket, seenAt })

// A barcode has codes only; the names come from other tickets.
function ticketOf(claims: TicketClaims, lists: readonly BoardingList[]): BoardingTicket {
  const known = lists.flatMap(({ tickets }) => tickets)
  const station = (code: string) => known.flatMap(({ from, to }) => [from, to]).find((each) => each?.code === code) ?? { code, name: code, name_en: code }
  const { name = claims.classCode, name_en = '' } = known.find((each) => each.class === claims.classCode) ?? {}
  return {
    ticket_id: claims.ticketId, departure_id: claims.departureId, passenger_type: claims.passengerType, service: claims.service,
    departs_at: new Date(claims.departsAt).toISOString(), from: station(claims.from), to: station(claims.to), class: claims.classCode, name, name_en,
    place: claims.seat ? 'seat' : 'standing', coach: claims.coach, seat: claims.seat, checked_in: false,
  }
}

// Judges a ticket by the downloaded lists. `served` is the gate's departure, if it serves only one.
export function judgeOffline(claims: TicketClaims | undefined, lists: readonly BoardingList[], served: string | undefined, now: number): Verdict {
  if (!claims) return refusal('ticket_invalid')
  // By its id, since a new timetable may have given the departure another id than the barcode has.
  const listed = lists.flatMap(({ tickets }) => tickets).find(({ ticket_id }) => ticket_id === claims.ticketId)
  const ticket = listed ?? ticketOf(claims, lists)
  const list = lists.find(({ departure }) => departure.id === ticket.departure_id)
  if (served && served !== ticket.departure_id) return refusal('other_departure', ticket)
  if (ticket.checked_in) return refusal('already_checked_in', ticket)
  const departsAt = ticket.departs_at ? Date.parse(ticket.departs_at) : claims.departsAt
  if (now < departsAt - opensBeforeMs || (list && now >= list.departure.closesAt)) return refusal('check_in_closed', ticket)
  return listed ? { kind: 'admit', ticket, offline: true } : { kind: 'check', ticket, listedAt: list?.downloadedAt }
}
