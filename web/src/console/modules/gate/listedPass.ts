// Passes that board without a reservation, judged by a driver's list and the rides that this device has admitted since.
import type { Schemas } from '@/api/types'
import type { DriverDeparture } from './api'
import type { BoardingList, StoredScan } from './gateStorage'
import type { Claims } from './ticketSignature'
import { judgeOffline, type GateState } from './verdict'

export type ListedPass = Schemas['ListedPass'] & Omit<Schemas['PassGroup'], 'passes'>

export function listedPass(claims: Claims | undefined, run: DriverDeparture | undefined): ListedPass | undefined {
  if (!claims || !('passId' in claims)) return undefined
  for (const { passes, ...group } of run?.pass_boarding?.groups ?? []) {
    const pass = passes.find(({ pass_id }) => pass_id === claims.passId)
    if (pass) return { ...group, ...pass }
  }
  return undefined
}

// Whether the passenger can board without the server's verdict.
export const isSettledByList = (claims: Claims | undefined, gate: GateState): boolean =>
  judgeOffline(claims, gate).kind === 'admit' || listedPass(claims, gate.lists.find(({ departure }) => departure.id === gate.served)?.run) !== undefined

// The id under which its ride is stored. It starts with the pass's order, as that of a ticket does.
export const passRideId = ({ pass_id }: ListedPass, run: DriverDeparture): string => `${pass_id}-${run.departure_id}`

export function ridesLeft(pass: ListedPass, { downloadedAt }: BoardingList, admitted: readonly StoredScan[]): number {
  const isUncounted = ({ ticket, passStops, unsent, seenAt }: StoredScan) => passStops && ticket.pass_id === pass.pass_id && (unsent || seenAt > downloadedAt)
  return (pass.rides_left ?? Infinity) - admitted.filter(isUncounted).length
}

// Each ride that the list lacks and that shares a segment is taken to need a place of its own.
export function freePlaces(pass: ListedPass, run: DriverDeparture, admitted: readonly StoredScan[], from: number, to: number): number {
  const listed = run.pass_boarding?.free.find((each) => each.class === pass.class && each.from === from)?.counts[to - from - 1] ?? 0
  const isInTheWay = ({ ticket, passStops }: StoredScan) =>
    passStops && ticket.departure_id === run.departure_id && ticket.class === pass.class && passStops.from < to && from < passStops.to &&
    !run.passengers.some((each) => each.ticket.pass_id === ticket.pass_id)
  return Math.max(listed - admitted.filter(isInTheWay).length, 0)
}
