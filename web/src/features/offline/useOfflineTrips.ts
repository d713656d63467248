import { watch } from 'vue'
import { useSessionStore } from '@/stores/session'

// Set while this browser may hold an account's trips, so that other visitors never load the code.
const markerKey = 'chepiao.savedTrips'
const startDelayMs = 1500

const withSync = (action: (sync: typeof import('./offlineSync')) => Promise<unknown>): void =>
  void import('./offlineSync').then(action).catch(() => undefined)

// Saves the trips of whoever is signed in, on any page, and clears them at sign-out. Call it once.
export function useOfflineTrips(): void {
  const session = useSessionStore()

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

  if (session.signedIn) localStorage.setItem(markerKey, '1')
  setTimeout(sync, startDelayMs)
  watch(() => session.username, sync)
  document.addEventListener('visibilitychange', () => document.visibilityState === 'visible' && sync())
  addEventListener('chepiao:guest-forgotten', () => withSync(({ clearGuestOrders }) => clearGuestOrders()))
}
