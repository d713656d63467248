import type { Order } from '@/api/types'
import { guestApi } from './guestApi'
import { useGuestStore } from './guestStore'

// The orders that a token opens, newest first. This browser can open them from then on.
export async function openGuestOrders(token: string): Promise<Order[]> {
  const { orders, expires_at } = await guestApi.orders(token)
  useGuestStore().addOrders(orders.map(({ order_id }) => order_id), { token, expiresAt: expires_at })
  return orders
}

// The order that a link should show: after a change the new tickets, but not a change that was abandoned.
export const currentOrder = (newestFirst: Order[]): Order | undefined =>
  newestFirst.find(({ status }) => status === 'TICKETED') ?? newestFirst.find(({ status }) => !['CANCELLED', 'EXPIRED'].includes(status)) ?? newestFirst[0]
