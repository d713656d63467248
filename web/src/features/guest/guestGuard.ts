import type { RouteLocationNormalized, RouteLocationRaw } from 'vue-router'
import { useSessionStore } from '@/stores/session'
import { useGuestStore } from './guestStore'

// Where a guest goes instead of the sign-in page: on to their own order (true), or from the list of trips to
// the bookings on this device. Undefined leaves the decision to the rules for accounts.
export function guestDestination(to: RouteLocationNormalized): RouteLocationRaw | true | undefined {
  const guest = useGuestStore()
  if ((to.name === 'order' || to.name === 'change') && guest.canOpen(String(to.params['id']))) return true
  if (to.name === 'orders' && guest.orderIds.length && !useSessionStore().signedIn) return { name: 'find-booking' }
  return undefined
}
