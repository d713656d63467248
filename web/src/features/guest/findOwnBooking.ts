import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import { useSessionStore } from '@/stores/session'
import { useGuestStore } from './guestStore'
import { openGuestOrders } from './openGuestOrders'

// What is not found there may be found elsewhere, and the form is still on offer.
function missing(error: unknown): undefined {
  if (error instanceof ApiError) return undefined
  throw error
}

// The ID of the booking with this reference, if the account or a guest of this browser can open it.
export async function findOwnBooking(reference: string): Promise<string | undefined> {
  const own = useSessionStore().signedIn ? await api.booking(reference).catch(missing) : undefined
  if (own) return own.booking_id
  const orders = await Promise.all(useGuestStore().tokens.map((token) => openGuestOrders(token).catch(missing)))
  return orders.flat().find((order) => order?.reference === reference)?.booking_id
}
