import type { Booking } from '@/api/types'
import type { TimelineEntry } from '../orders/api'

// If this entry of a timeline charged or credited a billing account: the key of its title, and the account's name.
// The timeline has them as a payment and a payout that no staff member handled.
export function billedEntry({ kind, method, reference, staff }: TimelineEntry, booking: Booking): { key: string; name: string } | undefined {
  const billed = booking.money.on_account ?? []
  const id = booking.orders.find((order) => order.reference === reference)?.order_id
  const own = billed.find(({ order_id }) => order_id === id)
  if (kind === 'paid') return own && { key: 'c.billingAccounts.counter.charged', name: own.name }
  // A refund of a booking that has ended can stand at any of its orders.
  const payer = own ?? (method === 'counter' ? billed[0] : undefined)
  return kind === 'payout' && payer && !staff ? { key: 'c.billingAccounts.counter.credited', name: payer.name } : undefined
}
