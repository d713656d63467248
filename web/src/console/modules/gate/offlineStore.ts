import { computed, ref, shallowRef, watch } from 'vue'
import { defineStore } from 'pinia'
import { useEventListener, useIntervalFn } from '@vueuse/core'
import { serverNow } from '@/api/clock'
import { api } from '@/api/endpoints'
import { ApiError, asProblem, networkProblem, type Problem } from '@/api/problem'
import { i18n } from '@/i18n'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { toast } from '../../composables/toast'
import { gateApi, type BoardingTicket } from './api'
import { gateStorage, type BoardingList, type DepartureSummary, type StoredScan } from './gateStorage'
import { closesAfterMs } from './verdict'

export const listsMax = 20
const mergeEveryMs = 15_000
// Longer than any ticket can be checked in.
const scanKeptMs = 7 * 24 * 3_600_000

// The server has judged the ticket. After any other failure the scan is sent again.
export const isRefusal = ({ status, code }: Problem) => [404, 409, 422].includes(status) && code !== 'unexpected_answer'

export const wasReached = ({ status }: Problem) => status !== 0 && status < 500

export async function describeDeparture(id: string): Promise<DepartureSummary> {
  const { service, stops } = await api.departure(id)
  const [first, last] = [stops[0]!, stops.at(-1)!]
  const station = ({ code, name, name_en }: typeof first) => ({ code, name, name_en })
  const closesAt = Date.parse(last.expected_arrives_at ?? '') + closesAfterMs
  return { id, service, from: station(first), to: station(last), departsAt: first.departs_at ?? '', closesAt }
}

// Returns the server's refusal, if there is one. Throws if the server has not judged the ticket.
async function send(ticket: BoardingTicket, { barcode, key }: NonNullable<StoredScan['unsent']>, seenAt: string | undefined): Promise<Problem | undefined> {
  try {
    await gateApi.checkIn({ barcode, seen_at: seenAt, ticket_id: ticket.pass_id && ticket.ticket_id }, key)
    return undefined
  } catch (error) {
    if (!(error instanceof ApiError) || !isRefusal(error.problem)) throw error
    // An earlier attempt had this key and another time, and it counted: only its response was lost.
    if (error.problem.code === 'idempotency_key_reused') return undefined
    // This device's clock is ahead.
    if (error.problem.field === 'seen_at' && seenAt) return send(ticket, { barcode, key }, undefined)
    return error.problem
  }
}

// The gate's boarding lists and stored scans. It merges scans in the background, on every console page.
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
  const zone = computed(() => settings.settings?.zone ?? lists.value.at(-1)?.zone)
  const conflicts = computed(() => scans.value.filter((scan) => scan.conflict))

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

  async function download(id: string, { onlyIfKept = false } = {}) {
    const { username } = session
    const [departure, { tickets }, { keys }] = await Promise.all([describeDeparture(id), gateApi.boarding(id), gateApi.ticketKeys()])
    if (username !== session.username || (onlyIfKept && !lists.value.some((list) => list.departure.id === id))) return
    const downloadedAt = new Date(serverNow()).toISOString()
    await gateStorage.saveList({ departure, tickets, keys, downloadedAt, clockOffsetMs: serverNow() - Date.now(), zone: zone.value })
    await load()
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

  async function merge() {
    if (isMerging.value || !navigator.onLine || !access.may('checkIn') || (isOnline.value && unsent.value.length === 0)) return
    isMerging.value = true
    try {
      // Another tab may have stored or merged some.
      scans.value = await gateStorage.scans()
      if (unsent.value.length === 0) await api.permissions()
      for (const { ticket, seenAt, unsent: request } of [...unsent.value].sort((a, b) => a.seenAt.localeCompare(b.seenAt))) {
        const conflict = await send(ticket, request!, seenAt)
        // An unpaid change is soon paid or expires, and the ticket can be judged then.
        if (conflict?.code !== 'change_pending') await saveScan({ ticket, seenAt, conflict })
      }
      isOnline.value = true
      mergeProblem.value = undefined
    } catch (error) {
      const problem = asProblem(error)
      isOnline.value = wasReached(problem)
      mergeProblem.value = problem.code === networkProblem.code ? undefined : problem
    } finally {
      isMerging.value = false
    }
  }

  const dismiss = ({ ticket, seenAt }: StoredScan) => saveScan({ ticket, seenAt })

  // Without IndexedDB the gate works online, and says so when a list cannot be saved.
  const ready = prune().catch(() => undefined)
  void ready.then(merge)
  useIntervalFn(merge, mergeEveryMs)
  useEventListener('online', merge)
  useEventListener('offline', () => (isOnline.value = false))
  watch(() => access.may('checkIn'), merge)
  watch(isOnline, (online) => online && !settings.settings && settings.load())
  watch(
    () => session.username,
    (username) => {
      lists.value = []
      const count = unsent.value.length
      if (username === undefined && count > 0) toast(i18n.global.t('c.gate.keptAtSignOut', { count }, count))
    },
  )

  return { lists, scans, unsent, conflicts, isOnline, isMerging, mergeProblem, zone, ready, now, prune, download, removeList, addScan, merge, dismiss }
})
