import type { Booking } from '@/api/types'
import { billedEntry } from '../billingAccounts/billedEntry'
import type { TimelineEntry } from './api'

// The key of a timeline entry's title, and what stands in place of its method if no money moved here.
export function entryLabel(entry: TimelineEntry, booking: Booking): { key: string; name?: string } {
  const wasImported = entry.kind === 'paid' && booking.former_reference && entry.reference === booking.reference
  if (wasImported) return { key: 'order.paidBefore', name: '' }
  return billedEntry(entry, booking) ?? { key: `c.orders.timeline.kinds.${entry.kind}` }
}
