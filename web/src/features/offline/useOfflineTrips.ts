import { watch } from 'vue'
import { useGuestStore } from '@/features/guest/guestStore'
import { useSessionStore } from '@/stores/session'

// Set while this browser may hold saved trips, so that other visitors never load the code.
const markerKey = 'chepiao.savedTrips'
const guestMarkerKey = 'chepiao.savedGuestOrders'
const startDelayMs = 1500

const withSync = (action: (sync: typeof import('./offlineSync')) => Promise<unknown>): void =>
  void import('./offlineSync').then(action).catch(() => undefined)

// Saves the trips of whoever is signed in, on any page, and clears them at sign-out. Call it once.
export function useOfflineTrips(): void {
  const session = useSessionStore()
  const guest = useGuestStore()

  function sync(): void {
    if (session.signedIn) localStorage.setItem(markerKey, '1')
    else if (localStorage.getItem(markerKey) === null) return
    withSync(async ({ clearOtherAccount, syncAccountTrips }) => {
      // Not left to the sync, which may be waiting for the network.
      await clearOtherAccount()
      if (session.signedIn) await syncAccountTrips()
      else localStorage.removeItem(markerKey)
    })
  }

  function pruneGuest(): void {
    if (guest.orderIds.length) localStorage.setItem(guestMarkerKey, '1')
    else if (localStorage.getItem(guestMarkerKey) === null) return
    withSync(async ({ pruneGuestOrders }) => {
      await pruneGuestOrders(guest.canOpen)
      if (!guest.orderIds.length) localStorage.removeItem(guestMarkerKey)
    })
  }

  if (session.signedIn) localStorage.setItem(markerKey, '1')
  setTimeout(sync, startDelayMs)
  setTimeout(pruneGuest, startDelayMs)
  watch(() => guest.orderIds.join(), pruneGuest)
  watch(() => session.username, sync)
  document.addEventListener('visibilitychange', () => document.visibilityState === 'visible' && sync())
}
