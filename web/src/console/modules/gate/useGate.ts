import { shallowReactive, shallowRef } from 'vue'
import { promiseTimeout, until } from '@vueuse/core'
import { newKey } from '@/api/key'
import { ApiError, asProblem, networkProblem } from '@/api/problem'
import { gateApi, type BoardingTicket } from './api'
import { isSettledByList } from './listedPass'
import { driverList } from './listSources'
import { isRefusal, useOfflineStore, wasReached } from './offlineStore'
import { verifyTicket, type Claims, type PartyClaims } from './ticketSignature'
import { judgeOffline, judgeParty, listedTicketOf, partyVerdict, refusal, reservationOf, type TicketVerdict, type Verdict } from './verdict'

interface CheckIn {
  barcode: string
  key: string
  // With a boarding pass: who boards.
  ticketId?: string
}

export interface Scan extends CheckIn {
  number: number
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
// And this much longer for each member of a party.
const markTimeoutMs = 200
// As many requests as a browser sends at once, so that none waits out its time in a queue.
const partyBatch = 6

const failure = (code: string): TicketVerdict => ({ kind: 'unchecked', problem: { ...networkProblem, code } })

// Checks tickets with the server, or against the downloaded lists when it cannot be reached. The next
// passenger does not wait for the verdict before. `served` is the gate's departure, if it has only one.
// `onBoard` is for its driver, whose scans go to routes of their own.
export function useGate(served: () => string | undefined, announce: (verdict: Verdict) => void, { onBoard = false } = {}) {
  const offline = useOfflineStore()
  const scans = shallowRef<Scan[]>([])
  let count = 0
  // A boarding pass is verified once for its whole party.
  let verified: { barcode: string; keys: unknown; claims: Claims | undefined } | undefined

  function claimsOf({ barcode, ticketId }: CheckIn): Claims | undefined {
    const keys = offline.lists.at(-1)?.keys
    if (verified?.barcode !== barcode || verified.keys !== keys) verified = { barcode, keys, claims: verifyTicket(barcode, keys ?? []) }
    const { claims } = verified
    return claims && 'bookingId' in claims ? { ...claims, ticketId } : claims
  }

  const admissionOf = ({ ticket_id }: BoardingTicket) => offline.admitted.find(({ ticket }) => ticket.ticket_id === ticket_id)

  // The lists are without the check-ins that were undone since their download.
  function state() {
    const undone = new Set(offline.scans.filter((scan) => scan.state && !scan.conflict).map(({ ticket }) => ticket.ticket_id))
    const current = (ticket: BoardingTicket) => (undone.has(ticket.ticket_id) ? { ...ticket, checked_in: false } : ticket)
    return { lists: offline.lists.map((list) => ({ ...list, tickets: list.tickets.map(current) })), scans: offline.admitted, served: served(), now: offline.now() }
  }

  // The barcode of a pass is the same for every ride, so its scans are compared by their reservations.
  function unsentScanOf(scan: CheckIn) {
    const claims = offline.unsent.length > 0 ? claimsOf(scan) : undefined
    if (!claims && !scan.ticketId) return offline.unsent.find(({ unsent }) => unsent?.barcode === scan.barcode)
    const ticketId = !claims || 'bookingId' in claims ? scan.ticketId : 'passId' in claims ? reservationOf(claims, state())?.ticket_id : (listedTicketOf(claims, state())?.ticket_id ?? claims.ticketId)
    return offline.unsent.find(({ ticket }) => ticket.ticket_id === ticketId)
  }

  // The verdict on the server's response. With a list at hand, it waits only `waitMs` for it.
  async function ask<Response, Result>(request: Promise<Response>, waitMs: number, verdictOf: (response: Response) => Result | Promise<Result>): Promise<Result | TicketVerdict> {
    const timeout = async () => promiseTimeout(waitMs).then(() => Promise.reject(new ApiError(networkProblem)))
    try {
      const response = await (offline.lists.length > 0 ? Promise.race([request, timeout()]) : request)
      offline.isOnline = true
      return await verdictOf(response)
    } catch (error) {
      const problem = asProblem(error)
      offline.isOnline = wasReached(problem)
      // A connection that was only slow is used again as soon as it answers.
      if (!offline.isOnline) request.then(offline.merge, (late: unknown) => (wasReached(asProblem(late)) ? offline.merge() : undefined)).catch(console.error)
      return { kind: isRefusal(problem) ? 'refuse' : 'unchecked', problem }
    }
  }

  function askServer(scan: CheckIn): Promise<TicketVerdict> {
    const { barcode, key, ticketId } = scan
    const request = onBoard ? gateApi.scanOnBoard(served()!, barcode, key) : gateApi.checkIn({ barcode, ticket_id: ticketId, departure_id: served() }, key)
    return ask(request, onBoard && isSettledByList(claimsOf(scan), state()) ? onBoardTimeoutMs : serverTimeoutMs, async (ticket): Promise<TicketVerdict> => {
      // So that a repeat is caught if the network goes next. The check-in itself is safe on the server.
      if (offline.lists.length > 0) await offline.addScan({ ticket, seenAt: new Date(offline.now()).toISOString() }).catch(() => undefined)
      return { kind: 'admit', ticket }
    })
  }

  // A driver needs the names, which only the list has. `claims` are absent on a gate that has no list, and so no keys.
  async function findParty({ barcode }: CheckIn, claims?: PartyClaims): Promise<Verdict> {
    if (claims && !offline.isOnline) return judgeParty(claims, state())
    const verdict =
      onBoard && claims
        ? await ask(offline.download(served()!, { source: driverList }), judgeParty(claims, state()).kind === 'party' ? onBoardTimeoutMs : serverTimeoutMs, () => judgeParty(claims, state()))
        : await ask(gateApi.findParty({ barcode, departure_id: served() }), serverTimeoutMs, ({ tickets }) => partyVerdict(tickets, { ...state(), scans: offline.unsent.filter((scan) => !scan.state) }))
    if (verdict.kind === 'unchecked' && claims && !offline.isOnline) return judgeParty(claims, state())
    return verdict.kind === 'refuse' ? { ...verdict, listedAt: undefined } : verdict
  }

  // The passenger is admitted only once the scan is stored.
  async function admitOffline({ barcode, key, ticketId }: CheckIn, ticket: BoardingTicket): Promise<TicketVerdict> {
    if (offline.unsent.length >= unsentMax) return failure('scan_not_saved')
    try {
      const earlier = onBoard ? admissionOf(ticket) : await offline.addScan({ ticket, seenAt: new Date(offline.now()).toISOString(), unsent: { barcode, key, ...(ticketId && { isBoardingPass: true }) } })
      if (onBoard && !earlier) await offline.mark(ticket, 'check_in', key)
      return earlier ? refusal('already_checked_in', ticket, earlier.seenAt) : { kind: 'admit', ticket, offline: true }
    } catch {
      return failure('scan_not_saved')
    }
  }

  async function judgeLocally(scan: CheckIn): Promise<TicketVerdict> {
    const verdict = judgeOffline(claimsOf(scan), state())
    if (verdict.kind === 'admit') return admitOffline(scan, verdict.ticket)
    const earlier = verdict.kind === 'check' && admissionOf(verdict.ticket)
    return earlier ? refusal('already_checked_in', earlier.ticket, earlier.seenAt) : verdict
  }

  async function checkIn(scan: CheckIn): Promise<TicketVerdict> {
    // The server does not know of these yet, and would admit the ticket again, or refuse one whose check-in was undone.
    const earlier = unsentScanOf(scan)
    if (earlier) return earlier.state ? judgeLocally(scan) : refusal('already_checked_in', earlier.ticket, earlier.seenAt)
    const hasLists = offline.lists.length > 0
    if (hasLists && !offline.isOnline) return judgeLocally(scan)
    const verdict = await askServer(scan)
    return verdict.kind === 'unchecked' && hasLists && !offline.isOnline ? judgeLocally(scan) : verdict
  }

  async function judge(scan: Scan): Promise<Verdict> {
    if (scan.barcode.length > barcodeMax) return refusal('ticket_invalid')
    await offline.ready
    const claims = claimsOf(scan)
    if (claims && 'bookingId' in claims) return findParty(scan, claims)
    const verdict = await checkIn(scan)
    return verdict.kind === 'refuse' && verdict.problem.code === 'choose_passengers' ? findParty(scan) : verdict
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

  // A driver's choice is stored at once, so that it outlasts a reload. The server's verdicts count if they come soon.
  async function boardByList(members: CheckIn[]): Promise<TicketVerdict[]> {
    const gate = state()
    const verdicts = members.map((member): TicketVerdict => {
      const verdict = judgeOffline(claimsOf(member), gate)
      return verdict.kind === 'admit' && admissionOf(verdict.ticket) ? refusal('already_checked_in', verdict.ticket) : verdict
    })
    const admitted = verdicts.flatMap((verdict) => (verdict.kind === 'admit' ? verdict.ticket : []))
    const isStored = offline.unsent.length < unsentMax && (await offline.checkInParty(admitted).then(() => true, () => false))
    if (!isStored) return members.map(() => failure('scan_not_saved'))
    const storedOf = (index: number) => offline.scans.find(({ ticket }) => ticket.ticket_id === members[index]?.ticketId)
    const isSent = () => verdicts.every(({ kind }, index) => kind !== 'admit' || !storedOf(index)?.unsent)
    await until(() => !offline.isOnline || isSent()).toBe(true, { timeout: serverTimeoutMs + members.length * markTimeoutMs })
    return Promise.all(verdicts.map(async (verdict, index): Promise<TicketVerdict> => {
      const stored = storedOf(index)
      if (verdict.kind !== 'admit' || !stored?.conflict) return verdict
      await offline.dismiss({ ...stored, state: 'expected' })
      return { kind: 'refuse', problem: stored.conflict }
    }))
  }

  // Each is judged like a single ticket.
  async function board(scan: Scan, chosen: readonly BoardingTicket[]) {
    const party = scan.verdict
    if (party?.kind !== 'party' || party.results) return
    const members = chosen.map(({ ticket_id }) => ({ barcode: scan.barcode, key: newKey(), ticketId: ticket_id }))
    const verdicts: TicketVerdict[] = []
    const progress = (): Verdict => ({ ...party, results: chosen.map((ticket, index) => ({ ticket, verdict: verdicts[index] })) })
    while (verdicts.length < members.length) {
      scan.verdict = progress()
      verdicts.push(...(await (onBoard ? boardByList(members) : Promise.all(members.slice(verdicts.length, verdicts.length + partyBatch).map(checkIn)))))
    }
    finish(scan, progress())
  }

  return { scans, scan, admit, board }
}
