import type { Order } from '@/api/types'
import { guestApi } from './guestApi'
import { useGuestStore } from './guestStore'

// The orders that a token opens, newest first. This browser can open them from then on.
export async function openGuestOrders(token: string): Promise<Order[]> {
  const { orders, expires_at, email, phone } = await guestApi.orders(token)
  useGuestStore().addOrders(orders.map(({ order_id }) => order_id), { token, expiresAt: expires_at, email: email ?? phone })
  return orders
}
