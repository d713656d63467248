import { shallowReactive, shallowRef } from 'vue'
import { promiseTimeout } from '@vueuse/core'
import { newKey } from '@/api/key'
import { ApiError, asProblem, networkProblem } from '@/api/problem'
import { gateApi, type BoardingTicket } from './api'
import { isSettledByList } from './listedPass'
import { isRefusal, useOfflineStore, wasReached } from './offlineStore'
import { verifyTicket } from './ticketSignature'
import { judgeOffline, listedTicketOf, refusal, reservationOf, type Verdict } from './verdict'

export interface Scan {
  number: number
  barcode: string
  key: string
  // Absent while it is being checked.
  verdict?: Verdict
}

const shownMax = 20
const unsentMax = 10_000
const barcodeMax = 1024
// With a list at hand, a passenger waits no longer than this for the server.
const serverTimeoutMs = 3000
// And at the door of a bus no longer than this, if the list can decide.
const onBoardTimeoutMs = 1000

const failure = (code: string): Verdict => ({ kind: 'unchecked', problem: { ...networkProblem, code } })

// Checks tickets with the server, or against the downloaded lists when it cannot be reached. The next
// passenger does not wait for the verdict before. `served` is the gate's departure, if it has only one.
// `onBoard` is for its driver, whose scans go to routes of their own.
export function useGate(served: () => string | undefined, announce: (verdict: Verdict) => void, { onBoard = false } = {}) {
  const offline = useOfflineStore()
  const scans = shallowRef<Scan[]>([])
  let count = 0

  const claimsOf = (barcode: string) => verifyTicket(barcode, offline.lists.at(-1)?.keys ?? [])
  const admissionOf = ({ ticket_id }: BoardingTicket) => offline.admitted.find(({ ticket }) => ticket.ticket_id === ticket_id)

  // The lists are without the check-ins that were undone since their download.
  function state() {
    const undone = new Set(offline.scans.filter((scan) => scan.state && !scan.conflict).map(({ ticket }) => ticket.ticket_id))
    const current = (ticket: BoardingTicket) => (undone.has(ticket.ticket_id) ? { ...ticket, checked_in: false } : ticket)
    return { lists: offline.lists.map((list) => ({ ...list, tickets: list.tickets.map(current) })), scans: offline.admitted, served: served(), now: offline.now() }
  }

  // The barcode of a pass is the same for every ride, so its scans are compared by their reservations.
  function unsentScanOf(barcode: string) {
    const claims = offline.unsent.length > 0 ? claimsOf(barcode) : undefined
    if (!claims) return offline.unsent.find(({ unsent }) => unsent?.barcode === barcode)
    const ticketId = 'passId' in claims ? reservationOf(claims, state())?.ticket_id : (listedTicketOf(claims, state())?.ticket_id ?? claims.ticketId)
    return offline.unsent.find(({ ticket }) => ticket.ticket_id === ticketId)
  }

  async function askServer({ barcode, key }: Scan): Promise<Verdict> {
    const request = onBoard ? gateApi.scanOnBoard(served()!, barcode, key) : gateApi.checkIn({ barcode, departure_id: served() }, key)
    const waitMs = onBoard && isSettledByList(claimsOf(barcode), state()) ? onBoardTimeoutMs : serverTimeoutMs
    const timeout = async () => promiseTimeout(waitMs).then(() => Promise.reject(new ApiError(networkProblem)))
    try {
      const ticket = await (offline.lists.length > 0 ? Promise.race([request, timeout()]) : request)
      offline.isOnline = true
      // So that a repeat is caught if the network goes next. The check-in itself is safe on the server.
      if (offline.lists.length > 0) await offline.addScan({ ticket, seenAt: new Date(offline.now()).toISOString() }).catch(() => undefined)
      return { kind: 'admit', ticket }
    } catch (error) {
      const problem = asProblem(error)
      offline.isOnline = wasReached(problem)
      // A connection that was only slow is used again as soon as it answers.
      if (!offline.isOnline) request.then(offline.merge, (late: unknown) => (wasReached(asProblem(late)) ? offline.merge() : undefined)).catch(console.error)
      return { kind: isRefusal(problem) ? 'refuse' : 'unchecked', problem }
    }
  }

  // The passenger is admitted only once the scan is stored.
  async function admitOffline({ barcode, key }: Scan, ticket: BoardingTicket): Promise<Verdict> {
    if (offline.unsent.length >= unsentMax) return failure('scan_not_saved')
    try {
      const earlier = onBoard ? admissionOf(ticket) : await offline.addScan({ ticket, seenAt: new Date(offline.now()).toISOString(), unsent: { barcode, key } })
      if (onBoard && !earlier) await offline.mark(ticket, 'check_in', key)
      return earlier ? refusal('already_checked_in', ticket, earlier.seenAt) : { kind: 'admit', ticket, offline: true }
    } catch {
      return failure('scan_not_saved')
    }
  }

  async function judgeLocally(scan: Scan): Promise<Verdict> {
    const verdict = judgeOffline(claimsOf(scan.barcode), state())
    if (verdict.kind === 'admit') return admitOffline(scan, verdict.ticket)
    const earlier = verdict.kind === 'check' && admissionOf(verdict.ticket)
    return earlier ? refusal('already_checked_in', earlier.ticket, earlier.seenAt) : verdict
  }

  async function judge(scan: Scan): Promise<Verdict> {
    if (scan.barcode.length > barcodeMax) return refusal('ticket_invalid')
    await offline.ready
    // The server does not know of these yet, and would admit the ticket again, or refuse one whose check-in was undone.
    const earlier = unsentScanOf(scan.barcode)
    if (earlier) return earlier.state ? judgeLocally(scan) : refusal('already_checked_in', earlier.ticket, earlier.seenAt)
    const hasLists = offline.lists.length > 0
    if (hasLists && !offline.isOnline) return judgeLocally(scan)
    const verdict = await askServer(scan)
    return verdict.kind === 'unchecked' && hasLists && !offline.isOnline ? judgeLocally(scan) : verdict
  }

  function finish(scan: Scan, verdict: Verdict) {
    scan.verdict = verdict
    if (scan === scans.value[0]) announce(verdict)
  }

  async function scan(barcode: string) {
    // A request whose response was lost may have counted, so the same ticket gets the same key again.
    const last = scans.value.find((each) => each.barcode === barcode)
    const isUnanswered = last !== undefined && ['unchecked', 'check', undefined].includes(last.verdict?.kind)
    const next = shallowReactive<Scan>({ number: ++count, barcode, key: isUnanswered ? last.key : newKey() })
    scans.value = [next, ...scans.value].slice(0, shownMax)
    finish(next, await judge(next))
  }

  // Staff admit a ticket that the device could not judge.
  async function admit(scan: Scan) {
    if (scan.verdict?.kind !== 'check') return
    const { ticket } = scan.verdict
    scan.verdict = undefined
    finish(scan, await admitOffline(scan, ticket))
  }

  return { scans, scan, admit }
}
