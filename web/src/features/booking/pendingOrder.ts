import type { NewOrder, NewWaiting } from '@/api/types'

export type OrderRequest = { order: NewOrder } | { waitlist: NewWaiting }

// A request whose outcome is not known yet. It is stored for this tab, passengers included, only until the
// server answers: a reload can then repeat it under the same key and get the first response.
export interface PendingOrder {
  request: OrderRequest
  key: string
  buyer: string // keys are scoped by account
  trains: string
  sentAt: number
}

const storageKey = 'chepiao.pendingOrder'
// After longer, the passenger no longer expects an order to be placed by opening the page.
const lifetimeMs = 30 * 60_000

export const storePendingOrder = (pending: PendingOrder): void => sessionStorage.setItem(storageKey, JSON.stringify(pending))

export const forgetPendingOrder = (): void => sessionStorage.removeItem(storageKey)

export function readPendingOrder(buyer: string, trains: string): PendingOrder | undefined {
  try {
    const stored = JSON.parse(sessionStorage.getItem(storageKey) ?? 'null') as PendingOrder | null
    if (stored?.buyer === buyer && stored.trains === trains && Date.now() - stored.sentAt < lifetimeMs) return stored
  } catch {
    // Unreadable: as if nothing were stored.
  }
  forgetPendingOrder()
  return undefined
}
