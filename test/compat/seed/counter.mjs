// Cash shifts with counter sales, a refund and a change.
import { leg } from '../lib/orders.mjs'
import { party, Shop } from './sales.mjs'

async function sell(clerk, departure, extra = {}) {
  const order = await clerk.call('POST', 'admin/counter/orders', { legs: [leg(departure)], passengers: party(1), ...extra })
  return clerk.call('POST', `admin/orders/${order.order_id}/payments`, { method: 'counter' })
}

export async function seedClosedShift(context) {
  const clerk = new Shop(context, 'cashier')
  const shift = await clerk.call('POST', 'admin/shifts', { opening_float: 50_000 })
  const departure = await clerk.departure(1, 'X2')
  await sell(clerk, departure)
  await clerk.call('POST', `admin/counter/orders/${(await sell(clerk, departure)).order_id}/refunds`, {})
  await clerk.call('POST', `admin/shifts/${shift.shift_id}/close`, { counted: 69_900, note: 'Counted twice' })
}

export async function seedOpenShift(context) {
  const clerk = new Shop(context, 'cashier')
  await clerk.call('POST', 'admin/shifts', { opening_float: 30_000 })
  const order = await sell(clerk, await clerk.departure(4), { email: 'walk-in@example.org', phone: '13800000001', language: 'en' })
  await clerk.call('POST', `admin/counter/orders/${order.order_id}/changes`, leg(await clerk.departure(4, 'X2'), { to: 'CCC' }))
}
