// Keeps the saved trips in step with the server and with who is signed in.
import { api } from '@/api/endpoints'
import type { Booking } from '@/api/types'
import { coalesced } from '@/features/trip/coalesced'
import { useSessionStore } from '@/stores/session'
import { clearSavedTrips, readSavedTrips, saveTrips, type SavedTrips } from './savedTrips'

const savedTripsMax = 50

// It downloads the whole app, so only people with something to open offline get it.
function installApp(): void {
  if (import.meta.env.PROD && 'serviceWorker' in navigator) navigator.serviceWorker.register('/shop-worker.js').catch(() => undefined)
}

// Saves the next trips of whoever is signed in, and removes those of anybody else. Never fails.
export const syncAccountTrips = coalesced(async (): Promise<void> => {
  const session = useSessionStore()
  const owner = session.username
  await clearOtherAccount()
  const page = owner ? await api.bookings('upcoming', savedTripsMax).catch(() => undefined) : undefined
  if (!owner || !page) return
  if (page.bookings.length) installApp()
  const savedAt = new Date().toISOString()
  await saveTrips('account', { owner, savedAt, trips: page.bookings.map((booking) => ({ booking, savedAt })) }, () => session.username === owner)
})

export async function clearOtherAccount(): Promise<void> {
  const saved = await readSavedTrips('account')
  if (saved && saved.owner !== useSessionStore().username) await clearSavedTrips('account')
}

export async function accountTrips(): Promise<SavedTrips | undefined> {
  const saved = await readSavedTrips('account')
  return saved?.owner === useSessionStore().username ? saved : undefined
}

// Guests have no list, so each booking is saved when its page is opened.
export async function saveGuestBooking(booking: Booking, canOpen: (orderId: string) => boolean): Promise<void> {
  const savedAt = new Date().toISOString()
  const ids = booking.orders.map(({ order_id }) => order_id)
  const others = (await readSavedTrips('guest'))?.trips.filter(({ booking: { booking_id: id } }) => !ids.includes(id) && canOpen(id)) ?? []
  const trips = [...(booking.orders.some(({ status }) => status === 'TICKETED') ? [{ booking, savedAt }] : []), ...others].slice(0, savedTripsMax)
  if (trips.length) installApp()
  await saveTrips('guest', { owner: '', savedAt, trips }, () => canOpen(booking.booking_id))
}

// Removes the guest orders that this browser can no longer open.
export async function pruneGuestOrders(canOpen: (orderId: string) => boolean): Promise<void> {
  const saved = await readSavedTrips('guest')
  const trips = saved?.trips.filter(({ booking }) => canOpen(booking.booking_id)) ?? []
  if (!trips.length) await clearSavedTrips('guest')
  else if (saved && trips.length < saved.trips.length) await saveTrips('guest', { owner: '', savedAt: saved.savedAt, trips }, () => true)
}
