// What gates and drivers keep in IndexedDB. Boarding lists go with the session; scans, which have no names, stay until they are merged.
import { createStore, del, delMany, entries, set, setMany, update, values } from 'idb-keyval'
import type { Problem } from '@/api/problem'
import type { StationRef } from '@/api/types'
import { userCache } from '@/stores/userCache'
import type { BoardingAction, BoardingTicket, DriverDeparture, PassRide, TicketKey } from './api'

export interface DepartureSummary {
  id: string
  service: string
  from: StationRef
  to: StationRef
  departsAt: string
  // When check-in ends, in milliseconds since 1970.
  closesAt: number
}

export interface BoardingList {
  departure: DepartureSummary
  tickets: BoardingTicket[]
  keys: TicketKey[]
  downloadedAt: string
  // The server's clock minus this device's.
  clockOffsetMs: number
  // The operator's, for a page that is opened offline and so has no settings.
  zone?: string
  // Only on a driver's list. It has the names.
  run?: DriverDeparture
}

export interface Mark {
  action: BoardingAction
  key: string
  at: string
}

// A ticket that this device admitted or marked.
export interface StoredScan {
  ticket: BoardingTicket
  seenAt: string
  // The booking's, from a driver's list. A changed ticket is on no later list.
  reference?: string
  // Absent: checked in.
  state?: 'expected' | 'no_show'
  // Of a pass that a driver admitted without a reservation: indices into the run's stops. `ticket` then stands in for the one that the server issues.
  passStops?: { from: number; to: number }
  // Until the server has answered: a gate's scan, a driver's marks in order, or the ride of such a pass.
  unsent?:
    | { barcode: string; key: string; isBoardingPass?: boolean; marks?: never; ride?: never }
    | { driver: string | undefined; marks: Mark[]; barcode?: never; ride?: never }
    | { driver: string | undefined; ride: PassRide; key: string; barcode?: never; marks?: never }
  // The server's refusal, until someone dismisses it.
  conflict?: Problem
}

const scanStore = createStore('chepiao-gate', 'scans')
const listPrefix = 'boarding:'

export const gateStorage = {
  lists: async () => (await entries<string, BoardingList>(userCache)).filter(([key]) => key.startsWith(listPrefix)).map(([, list]) => list),
  saveList: (list: BoardingList) => set(listPrefix + list.departure.id, list, userCache),
  removeList: (id: string) => del(listPrefix + id, userCache),

  scans: () => values<StoredScan>(scanStore),
  saveScan: (scan: StoredScan) => set(scan.ticket.ticket_id, scan, scanStore),
  // All or none.
  saveScans: (scans: StoredScan[]) => setMany(scans.map((scan) => [scan.ticket.ticket_id, scan]), scanStore),
  removeScans: (ticketIds: string[]) => delMany(ticketIds, scanStore),
  // Atomic, also between tabs. Returns what is stored afterwards.
  async updateScan(ticketId: string, change: (stored: StoredScan | undefined) => StoredScan): Promise<StoredScan> {
    let changed!: StoredScan
    await update<StoredScan>(ticketId, (stored) => (changed = change(stored)), scanStore)
    return changed
  },
  // Stores the scan unless its ticket has one that still counts, which it then returns. Atomic, also between tabs.
  async addScan(scan: StoredScan) {
    let earlier: StoredScan | undefined
    await update<StoredScan>(scan.ticket.ticket_id, (stored) => (earlier = stored?.state && !stored.unsent ? undefined : stored) ?? scan, scanStore)
    return earlier
  },
}
