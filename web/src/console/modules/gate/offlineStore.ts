import { computed, ref, shallowRef, watch } from 'vue'
import { defineStore } from 'pinia'
import { useEventListener, useIntervalFn } from '@vueuse/core'
import { serverNow } from '@/api/clock'
import { api } from '@/api/endpoints'
import { newKey } from '@/api/key'
import { ApiError, asProblem, networkProblem, type Problem } from '@/api/problem'
import { i18n } from '@/i18n'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { toast } from '../../composables/toast'
import { gateApi, type BoardingAction, type BoardingTicket, type PassRide } from './api'
import { gateStorage, type BoardingList, type Mark, type StoredScan } from './gateStorage'
import { gateList } from './listSources'

export const listsMax = 20
const mergeEveryMs = 15_000
// Longer than any ticket can be checked in.
const scanKeptMs = 7 * 24 * 3_600_000
const stateAfter = { check_in: undefined, undo_check_in: 'expected', no_show: 'no_show', undo_no_show: 'expected' } as const

// The server has judged the ticket. After any other failure the scan is sent again.
export const isRefusal = ({ status, code }: Problem) => [404, 409, 422].includes(status) && code !== 'unexpected_answer'

export const wasReached = ({ status }: Problem) => status !== 0 && status < 500

// Returns the server's refusal, if there is one. Throws if the server has not judged the ticket.
async function send(request: (seenAt: string | undefined) => Promise<unknown>, seenAt: string | undefined): Promise<Problem | undefined> {
  try {
    await request(seenAt)
    return undefined
  } catch (error) {
    if (!(error instanceof ApiError) || !isRefusal(error.problem)) throw error
    // An earlier attempt had this key and another time, and it counted: only its response was lost.
    if (error.problem.code === 'idempotency_key_reused') return undefined
    // This device's clock is ahead.
    if (error.problem.field === 'seen_at' && seenAt) return send(request, undefined)
    return error.problem
  }
}

// The boarding lists and stored scans of gates and drivers. It merges scans in the background, on every console page.
export const useOfflineStore = defineStore('gate', () => {
  const session = useSessionStore()
  const access = useAccessStore()
  const settings = useSettingsStore()
  const lists = shallowRef<BoardingList[]>([])
  const scans = shallowRef<StoredScan[]>([])
  const isOnline = ref(navigator.onLine && settings.problem?.status !== 0)
  const isMerging = ref(false)
  const mergeProblem = shallowRef<Problem>()
  const unsent = computed(() => scans.value.filter((scan) => scan.unsent))
  const admitted = computed(() => scans.value.filter((scan) => !scan.state))
  const mayMerge = computed(() => access.may('checkIn') || access.may('markBoarding'))
  const zone = computed(() => settings.settings?.zone ?? lists.value.at(-1)?.zone)
  const conflicts = computed(() => scans.value.filter((scan) => scan.conflict))
  let hasNewMarks = false

  // After a reload without a network, the server's time is known only from the last download.
  const now = () => (Math.abs(serverNow() - Date.now()) < 1000 ? Date.now() + (lists.value.at(-1)?.clockOffsetMs ?? 0) : serverNow())

  async function load() {
    const stored = await gateStorage.lists()
    lists.value = session.signedIn ? stored.sort((a, b) => a.downloadedAt.localeCompare(b.downloadedAt)) : []
    scans.value = await gateStorage.scans()
  }

  async function prune() {
    await load()
    const isOld = (scan: StoredScan) => !scan.unsent && !scan.conflict && Date.parse(scan.seenAt) + scanKeptMs < now()
    await gateStorage.removeScans(scans.value.filter(isOld).map(({ ticket }) => ticket.ticket_id))
    await Promise.all(lists.value.filter(({ departure }) => departure.closesAt < now()).map(({ departure }) => gateStorage.removeList(departure.id)))
    await load()
  }

  async function download(id: string, { onlyIfKept = false, source = gateList } = {}) {
    const { username } = session
    const merged = scans.value.filter((scan) => !scan.unsent)
    const [content, { keys }] = await Promise.all([source(id), gateApi.ticketKeys()])
    if (username !== session.username || (onlyIfKept && !lists.value.some((list) => list.departure.id === id))) return
    const downloadedAt = new Date(serverNow()).toISOString()
    await gateStorage.saveList({ ...content, keys, downloadedAt, clockOffsetMs: serverNow() - Date.now(), zone: zone.value })
    await followList(merged, content)
    await load()
  }

  // A list is newer than the scans that were merged before it was requested. Another device may have undone them.
  async function followList(merged: StoredScan[], { tickets, run }: Pick<BoardingList, 'tickets' | 'run'>) {
    const byTicket = new Map(merged.map((scan) => [scan.ticket.ticket_id, scan]))
    for (const [index, { ticket_id, checked_in }] of tickets.entries()) {
      const scan = byTicket.get(ticket_id)
      const state = checked_in ? undefined : run?.passengers[index]?.no_show ? 'no_show' : 'expected'
      if (!scan || scan.state === state) continue
      await gateStorage.updateScan(ticket_id, (stored = scan) => (stored.unsent || stored.seenAt !== scan.seenAt ? stored : { ...stored, state }))
    }
  }

  async function removeList(id: string) {
    await gateStorage.removeList(id)
    await load()
  }

  const remember = (scan: StoredScan) => void (scans.value = [...scans.value.filter(({ ticket }) => ticket.ticket_id !== scan.ticket.ticket_id), scan])

  async function saveScan(scan: StoredScan) {
    await gateStorage.saveScan(scan)
    remember(scan)
  }

  // Returns the earlier scan of the same ticket, if there is one.
  async function addScan(scan: StoredScan) {
    const earlier = await gateStorage.addScan(scan)
    remember(earlier ?? scan)
    return earlier
  }

  function withMark(stored: StoredScan | undefined, ticket: BoardingTicket, action: BoardingAction, key: string): StoredScan {
    const at = new Date(now()).toISOString()
    const reference = lists.value.flatMap(({ run }) => run?.passengers ?? []).find((each) => each.ticket.ticket_id === ticket.ticket_id)?.reference
    const earlier = stored?.unsent?.marks ?? []
    const marks = earlier.at(-1)?.action === action ? earlier : [...earlier, { action, key, at }]
    return { ticket, reference, seenAt: at, state: stateAfter[action], unsent: { driver: session.username, marks } }
  }

  // A driver's action. It counts once it is stored, and is sent in the background.
  async function mark(ticket: BoardingTicket, action: BoardingAction, key = newKey()) {
    remember(await gateStorage.updateScan(ticket.ticket_id, (stored) => withMark(stored, ticket, action, key)))
    mergeSoon()
  }

  // A party is stored in one write, so that a reload cannot split it.
  async function checkInParty(tickets: BoardingTicket[]) {
    const known = new Map(scans.value.map((scan) => [scan.ticket.ticket_id, scan]))
    const marked = tickets.map((ticket) => withMark(known.get(ticket.ticket_id), ticket, 'check_in', newKey()))
    await gateStorage.saveScans(marked)
    marked.forEach(remember)
    mergeSoon()
  }

  // Likewise for a pass without a reservation.
  async function admitPass(ticket: BoardingTicket, passStops: StoredScan['passStops'], ride: PassRide) {
    await addScan({ ticket, seenAt: new Date(now()).toISOString(), passStops, unsent: { driver: session.username, ride, key: newKey() } })
    mergeSoon()
  }

  function mergeSoon() {
    hasNewMarks = true
    if (isOnline.value) void merge()
  }

  // More may be added meanwhile. Those after a refused one are dropped, since they build on it.
  async function sendMarks(scan: StoredScan, marks: Mark[]) {
    const { ticket_id } = scan.ticket
    for (const { action, key, at } of marks) {
      const conflict = await send((seen_at) => gateApi.mark({ ticket_id, action, seen_at }, key), at)
      if (conflict?.code === 'change_pending') return
      const withoutMark = (stored = scan): StoredScan => {
        if (!stored.unsent?.marks) return stored
        const rest = conflict ? [] : stored.unsent.marks.filter((each) => each.key !== key)
        return { ...stored, conflict, unsent: rest.length > 0 ? { ...stored.unsent, marks: rest } : undefined }
      }
      remember(await gateStorage.updateScan(ticket_id, withoutMark))
      if (conflict) return
    }
  }

  // A refused ride does not count, so the pass can be scanned again.
  async function sendRide({ ticket, seenAt, passStops }: StoredScan, ride: PassRide, key: string) {
    let place = {}
    const conflict = await send(async (seen_at) => {
      const { coach, seat } = await gateApi.passRide(ticket.departure_id, { ...ride, seen_at }, key)
      place = { coach, seat, place: seat ? 'seat' : 'standing' }
    }, seenAt)
    if (conflict?.code !== 'change_pending') await saveScan({ ticket: { ...ticket, ...place }, seenAt, passStops, conflict, state: conflict && 'expected' })
  }

  async function sendScan(scan: StoredScan) {
    const { ticket, seenAt } = scan
    const request = scan.unsent!
    if (request.marks) return sendMarks(scan, request.marks)
    if (request.ride) return sendRide(scan, request.ride, request.key)
    const ticket_id = ticket.pass_id || request.isBoardingPass ? ticket.ticket_id : undefined
    const conflict = await send((seen_at) => gateApi.checkIn({ barcode: request.barcode, seen_at, ticket_id }, request.key), seenAt)
    // An unpaid change is soon paid or expires, and the ticket can be judged then.
    if (conflict?.code !== 'change_pending') await saveScan({ ticket, seenAt, conflict })
  }

  // The server would refuse a driver's marks from the next driver on this device.
  const maySend = ({ unsent: request }: StoredScan) => (request && 'driver' in request ? request.driver?.toLowerCase() === session.username?.toLowerCase() : access.may('checkIn'))

  async function merge() {
    if (isMerging.value || !navigator.onLine || !mayMerge.value || (isOnline.value && unsent.value.length === 0)) return
    isMerging.value = true
    hasNewMarks = false
    try {
      // Another tab may have stored or merged some.
      scans.value = await gateStorage.scans()
      const due = unsent.value.filter(maySend)
      if (due.length === 0) await api.permissions()
      for (const scan of due.sort((a, b) => a.seenAt.localeCompare(b.seenAt))) await sendScan(scan)
      isOnline.value = true
      mergeProblem.value = undefined
    } catch (error) {
      const problem = asProblem(error)
      isOnline.value = wasReached(problem)
      mergeProblem.value = problem.code === networkProblem.code ? undefined : problem
    } finally {
      isMerging.value = false
    }
    if (hasNewMarks && isOnline.value) void merge()
  }

  const dismiss = ({ ticket, seenAt, state }: StoredScan) => saveScan({ ticket, seenAt, state })

  // Without IndexedDB the gate works online, and says so when a list cannot be saved.
  const ready = prune().catch(() => undefined)
  void ready.then(merge)
  useIntervalFn(merge, mergeEveryMs)
  // The names on a driver's list must go even if the console stays open.
  useIntervalFn(() => lists.value.some(({ run, departure }) => run && departure.closesAt < now()) && prune(), mergeEveryMs)
  useEventListener('online', merge)
  useEventListener('offline', () => (isOnline.value = false))
  watch(mayMerge, merge)
  watch(isOnline, (online) => online && !settings.settings && settings.load())
  watch(
    () => session.username,
    (username) => {
      lists.value = []
      const count = unsent.value.length
      if (username === undefined && count > 0) toast(i18n.global.t('c.gate.keptAtSignOut', { count }, count))
    },
  )

  return { lists, scans, admitted, unsent, conflicts, isOnline, isMerging, mergeProblem, zone, ready, now, prune, download, removeList, addScan, mark, checkInParty, admitPass, merge, dismiss }
})
