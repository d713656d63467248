// Bookings and their barcodes in IndexedDB, so that tickets open without a network.
import { del, get, update } from 'idb-keyval'
import type { Booking, Order, Ticket } from '@/api/types'
import { allTickets } from '@/features/itinerary/bookingTickets'
import { fetchBarcode, fetchBoardingPass, fetchPassBarcode } from '@/features/ticket/fetchBarcode'
import { journeysOfOrder } from '@/features/trip/directions'
import { userCache } from '@/stores/userCache'

// The signed-in account's upcoming trips, or the bookings that a guest has opened.
export type Holder = 'account' | 'guest'

export interface SavedTrips {
  owner: string
  trips: { booking: Booking; savedAt: string }[]
  savedAt: string
  // By barcodeKey(), or by the order of a pass or the booking of a boarding pass.
  barcodes: Record<string, string>
}

const storageKey = (holder: Holder): string => `trips.${holder}`

// A barcode names the seat and the times, so it is replaced when they change.
export const barcodeKey = (ticket: Ticket): string =>
  [ticket.ticket_id, ticket.departure_id, ticket.coach, ticket.seat, ticket.expected_departs_at, ticket.expected_arrives_at].join(' ')

// A large party would take a request for each ticket, and its boarding pass does for all.
const singleTicketsMax = 32
const savedTickets = (booking: Booking): Ticket[] => {
  const valid = allTickets(booking).filter(({ status }) => status === 'TICKETED')
  return booking.boarding_pass && valid.length > singleTicketsMax ? [] : valid
}

const wantedBarcodes = ({ trips }: Pick<SavedTrips, 'trips'>): { key: string; fetch: () => Promise<string> }[] =>
  trips.flatMap(({ booking }) => [
    ...(booking.boarding_pass ? [{ key: booking.booking_id, fetch: () => fetchBoardingPass(booking.booking_id) }] : []),
    ...savedTickets(booking).map((ticket) => ({ key: barcodeKey(ticket), fetch: () => fetchBarcode(ticket) })),
    ...booking.orders.flatMap(({ order_id, status, card }) => (status === 'TICKETED' && card?.kind === 'pass' ? { key: order_id, fetch: () => fetchPassBarcode(order_id) } : [])),
  ])

// A browser may refuse IndexedDB, or be out of space. Tickets then need the network.
async function attempt<Result>(action: () => Promise<Result>): Promise<Result | undefined> {
  try {
    return await action()
  } catch {
    return undefined
  }
}

// Earlier releases saved orders. Their tickets must still open if the network is gone after an upgrade.
type StoredTrips = Omit<SavedTrips, 'trips'> & { trips: (SavedTrips['trips'][number] | { order: Order; savedAt: string })[] }

function asBooking(order: Order): Booking {
  const { order_id: id, reference, total, refunded } = order
  const zero = { ...total, amount: 0 }
  return {
    booking_id: id,
    reference,
    orders: [{ ...order, booking_id: id, booking_reference: reference }],
    journeys: journeysOfOrder(order),
    money: { paid: total, refunded, fees: zero, discount: zero, history: [] },
  }
}

export async function readSavedTrips(holder: Holder): Promise<SavedTrips | undefined> {
  const stored = await attempt(() => get<StoredTrips>(storageKey(holder), userCache))
  return stored && { ...stored, trips: stored.trips.map((trip) => ('order' in trip ? { booking: asBooking(trip.order), savedAt: trip.savedAt } : trip)) }
}

export const clearSavedTrips = (holder: Holder): Promise<void> => attempt(() => del(storageKey(holder), userCache))

async function findBarcode(key: string): Promise<string | undefined> {
  const all = await Promise.all([readSavedTrips('account'), readSavedTrips('guest')])
  return all.map((saved) => saved?.barcodes[key]).find(Boolean)
}

export const savedBarcode = (ticket: Ticket): Promise<string | undefined> => findBarcode(barcodeKey(ticket))
export const savedPassBarcode = findBarcode

// Replaces what is saved, then downloads the missing barcodes. `isCurrent` turns false when the owner signs out.
export async function saveTrips(holder: Holder, content: Omit<SavedTrips, 'barcodes'>, isCurrent: () => boolean): Promise<void> {
  const change = (edit: (saved: SavedTrips | undefined) => SavedTrips | undefined): Promise<void> =>
    update<SavedTrips | undefined>(storageKey(holder), (saved) => (isCurrent() ? edit(saved) : saved), userCache)
  const withBarcodes = (trips: Omit<SavedTrips, 'barcodes'>, barcodes: SavedTrips['barcodes'] = {}): SavedTrips => {
    const wanted = new Set(wantedBarcodes(trips).map(({ key }) => key))
    return { ...trips, barcodes: Object.fromEntries(Object.entries(barcodes).filter(([key]) => wanted.has(key))) }
  }

  await attempt(async () => {
    // Vue's proxies cannot be stored.
    const plain = JSON.parse(JSON.stringify(content)) as typeof content
    await change((saved) => withBarcodes(plain, saved?.barcodes))
    const known = (await readSavedTrips(holder))?.barcodes ?? {}
    for (const { key, fetch } of wantedBarcodes(content).filter((each) => !(each.key in known))) {
      if (!isCurrent()) return
      const svg = await attempt(fetch)
      if (svg) await change((saved) => saved && withBarcodes(saved, { ...saved.barcodes, [key]: svg }))
    }
  })
}
