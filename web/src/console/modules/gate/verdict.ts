import { networkProblem, type Problem } from '@/api/problem'
import type { BoardingTicket } from './api'
import type { BoardingList, StoredScan } from './gateStorage'
import type { Claims, PartyClaims, PassClaims, TicketClaims } from './ticketSignature'

export type TicketVerdict =
  | { kind: 'admit'; ticket: BoardingTicket; offline?: boolean }
  | { kind: 'refuse'; problem: Problem; ticket?: BoardingTicket; seenAt?: string; listedAt?: string }
  // A genuine ticket that the device cannot judge: staff decide. `listedAt` is the age of its list, if there is one.
  | { kind: 'check'; ticket: BoardingTicket; listedAt?: string }
  // Neither the server nor a list could be asked.
  | { kind: 'unchecked'; problem: Problem }

// A boarding pass: staff choose who of `tickets` boards. `results` then has a verdict for each that they chose.
export interface PartyVerdict {
  kind: 'party'
  tickets: BoardingTicket[]
  results?: { ticket: BoardingTicket; verdict?: TicketVerdict }[]
}

export type Verdict = TicketVerdict | PartyVerdict

// The server's rule: from a day before boarding until six hours after the last arrival.
export const opensBeforeMs = 24 * 3_600_000
export const closesAfterMs = 6 * 3_600_000

export const refusal = (code: string, ticket?: BoardingTicket, seenAt?: string): TicketVerdict => ({ kind: 'refuse', problem: { ...networkProblem, code }, ticket, seenAt })

// A barcode has codes only; the names come from other tickets.
function ticketOf(claims: TicketClaims, lists: readonly BoardingList[]): BoardingTicket {
  const known = lists.flatMap(({ tickets }) => tickets)
  const station = (code: string) => known.flatMap(({ from, to }) => [from, to]).find((each) => each?.code === code) ?? { code, name: code, name_en: code }
  const { name = claims.classCode, name_en = '' } = known.find((each) => each.class === claims.classCode) ?? {}
  return {
    ticket_id: claims.ticketId, departure_id: claims.departureId, passenger_type: claims.passengerType, service: claims.service, mode: (known.find((each) => each.service === claims.service) ?? known[0])?.mode,
    departs_at: new Date(claims.departsAt).toISOString(), from: station(claims.from), to: station(claims.to), class: claims.classCode, name, name_en,
    place: claims.seat ? 'seat' : 'standing', coach: claims.coach, seat: claims.seat, checked_in: false,
  }
}

// What the device knows. `served` is the gate's departure, if it serves only one.
export interface GateState {
  lists: readonly BoardingList[]
  scans: readonly StoredScan[]
  served: string | undefined
  now: number
}

// The reservation that a pass stands for, by the server's rule: the one that leaves nearest to now. Rides that are over come last.
export function reservationOf({ passId }: PassClaims, { lists, scans, served, now }: GateState): BoardingTicket | undefined {
  const isUsed = (ticket: BoardingTicket) => ticket.checked_in || scans.some((scan) => scan.ticket.ticket_id === ticket.ticket_id)
  const isOver = (ticket: BoardingTicket) => Number(isUsed(ticket) && Date.parse(ticket.arrives_at ?? '') <= now)
  const distance = ({ departs_at }: BoardingTicket) => (departs_at ? Math.abs(Date.parse(departs_at) - now) : 0)
  return lists
    .flatMap(({ tickets }) => tickets)
    .filter(({ pass_id, departure_id }) => pass_id === passId && (!served || served === departure_id))
    .sort((a, b) => isOver(a) - isOver(b) || distance(a) - distance(b))[0]
}

// The listed ticket that a barcode stands for: its own, or one that the operator has moved it to. It is found by its
// id, since a new timetable may have given the departure another id than the barcode has.
export function listedTicketOf({ ticketId }: TicketClaims, { lists, scans, served }: GateState): BoardingTicket | undefined {
  const isElsewhere = ({ departure_id }: BoardingTicket) => Number(Boolean(served) && served !== departure_id)
  const isUsed = (ticket: BoardingTicket) => Number(ticket.checked_in || scans.some((scan) => scan.ticket.ticket_id === ticket.ticket_id))
  return lists
    .flatMap(({ tickets }) => tickets)
    .filter(({ ticket_id, moved_from }) => ticket_id === ticketId || moved_from?.includes(ticketId))
    .sort((a, b) => isElsewhere(a) - isElsewhere(b) || isUsed(a) - isUsed(b))[0]
}

function refusalOf(ticket: BoardingTicket, { lists, served, now }: GateState, departsAt = now): TicketVerdict | undefined {
  const list = lists.find(({ departure }) => departure.id === ticket.departure_id)
  if (served && served !== ticket.departure_id) return refusal('other_departure', ticket)
  if (ticket.checked_in) return refusal('already_checked_in', ticket)
  const opensAt = (ticket.departs_at ? Date.parse(ticket.departs_at) : departsAt) - opensBeforeMs
  return now < opensAt || (list && now >= list.departure.closesAt) ? refusal('check_in_closed', ticket) : undefined
}

// The barcode alone says nothing about a ride, so without a list there is no verdict.
function notListed(code: string, gate: GateState): TicketVerdict {
  const oldest = gate.lists.find(({ departure }) => !gate.served || gate.served === departure.id)
  if (!oldest) return { kind: 'unchecked', problem: networkProblem }
  return { kind: 'refuse', problem: { ...networkProblem, code }, listedAt: oldest.downloadedAt }
}

function judgePass(claims: PassClaims, gate: GateState): TicketVerdict {
  const ticket = reservationOf(claims, gate)
  return ticket ? (refusalOf(ticket, gate) ?? { kind: 'admit', ticket, offline: true }) : notListed('pass_not_reserved', gate)
}

const listedParty = ({ bookingId }: PartyClaims, { lists, served }: GateState): BoardingTicket[] =>
  lists.flatMap(({ tickets }) => tickets).filter(({ booking_id, departure_id }) => booking_id === bookingId && (!served || served === departure_id))

// The tickets of one departure, with the check-ins that only this device knows of.
export function partyVerdict(tickets: readonly BoardingTicket[], { scans }: GateState): Verdict {
  const isUsed = (ticket: BoardingTicket): boolean => ticket.checked_in || scans.some((scan) => scan.ticket.ticket_id === ticket.ticket_id)
  return tickets.every(isUsed) ? refusal('party_boarded') : { kind: 'party', tickets: tickets.map((ticket) => ({ ...ticket, checked_in: isUsed(ticket) })) }
}

// A gate for all departures follows the server's rule: the one that leaves nearest to now. Rides that are over come last.
export function judgeParty(claims: PartyClaims, gate: GateState): Verdict {
  const isOver = ({ arrives_at }: BoardingTicket): number => Number(Date.parse(arrives_at ?? '') <= gate.now)
  const distance = ({ departs_at }: BoardingTicket): number => (departs_at ? Math.abs(Date.parse(departs_at) - gate.now) : 0)
  const tickets = listedParty(claims, gate)
  const [nearest] = [...tickets].sort((a, b) => isOver(a) - isOver(b) || distance(a) - distance(b))
  return nearest ? partyVerdict(tickets.filter(({ departure_id }) => departure_id === nearest.departure_id), gate) : notListed('party_not_listed', gate)
}

function judgePartyMember(claims: PartyClaims, gate: GateState): TicketVerdict {
  const party = listedParty(claims, gate)
  const ticket = party.find(({ ticket_id }) => ticket_id === claims.ticketId)
  if (ticket) return refusalOf(ticket, gate) ?? { kind: 'admit', ticket, offline: true }
  // The list was renewed after staff saw the party.
  return party.length > 0 ? refusal('already_refunded') : notListed('party_not_listed', gate)
}

// Judges a ticket, a pass or a member of a party by the downloaded lists.
export function judgeOffline(claims: Claims | undefined, gate: GateState): TicketVerdict {
  if (!claims) return refusal('ticket_invalid')
  if ('passId' in claims) return judgePass(claims, gate)
  if ('bookingId' in claims) return judgePartyMember(claims, gate)
  const { lists } = gate
  const listed = listedTicketOf(claims, gate)
  const ticket = listed ?? ticketOf(claims, lists)
  const list = lists.find(({ departure }) => departure.id === ticket.departure_id)
  return refusalOf(ticket, gate, claims.departsAt) ?? (listed ? { kind: 'admit', ticket, offline: true } : { kind: 'check', ticket, listedAt: list?.downloadedAt })
}
