// Cash shifts with counter sales, refunds, a change, split tenders, a void, returned fees and corrections.
import { leg } from '../lib/orders.mjs'
import { party, Shop } from './sales.mjs'

async function sell(clerk, departure, { tenders, ...extra } = {}) {
  const order = await clerk.call('POST', 'admin/counter/orders', { legs: [leg(departure)], passengers: party(1), ...extra })
  return clerk.call('POST', `admin/orders/${order.order_id}/payments`, { method: 'counter', tenders })
}

export async function seedClosedShift(context) {
  const clerk = new Shop(context, 'cashier')
  const shift = await clerk.call('POST', 'admin/shifts', { opening_float: 50_000 })
  const departure = await clerk.departure(1, 'X2')
  const kept = await sell(clerk, departure)
  await clerk.call('POST', `admin/counter/orders/${(await sell(clerk, departure)).order_id}/refunds`, {})
  await clerk.call('POST', `admin/shifts/${shift.shift_id}/close`, { counted: 69_900, note: 'Counted twice' })
  context.correctedSale = { shift: shift.shift_id, order: kept.order_id }
}

export async function seedTenders(context) {
  const [clerk, admin] = ['cashier', 'admin'].map((user) => new Shop(context, user))
  await admin.call('PUT', 'admin/counter/tenders', { tenders: [{ code: 'card' }, { code: 'warrant', name: 'Travel warrant' }] })
  const { correctedSale } = context
  await admin.call('POST', `admin/counter/orders/${correctedSale.order}/tender-corrections`, { from: 'cash', to: 'card', reason: 'Slip found' })
  await admin.call('POST', `admin/shifts/${correctedSale.shift}/count-corrections`, { counted: 52_000, reason: 'The slip was counted as cash' })
  const shift = `admin/shifts/${(await clerk.call('POST', 'admin/shifts', { opening_float: 10_000 })).shift_id}`
  const departure = await clerk.departure(11, 'X4')
  const tenders = [{ code: 'card', amount: 12_000 }, { code: 'warrant', amount: 3000 }]
  context.secrets.bookings.split_tenders = (await sell(clerk, departure, { tenders: [{ code: 'cash', amount: 5000 }, ...tenders] })).order_id
  await clerk.call('POST', `admin/counter/orders/${(await sell(clerk, departure)).order_id}/void`)

  const withFee = await sell(clerk, await clerk.departure(1, 'X2'))
  await clerk.call('POST', `admin/counter/orders/${withFee.order_id}/refunds`, {})
  await clerk.call('POST', `${shift}/transfers`, { direction: 'out', amount: 4000 })
  await clerk.call('POST', `${shift}/close`, { counted: 13_000, tenders })

  const own = await admin.call('POST', 'admin/shifts', { opening_float: 1000 })
  await admin.call('POST', `admin/counter/orders/${withFee.order_id}/fee-returns`, { reason: 'other', amount: 1000 })
  await admin.call('POST', `admin/shifts/${own.shift_id}/close`, { counted: 0 })
}

export async function seedOpenShift(context) {
  const clerk = new Shop(context, 'cashier')
  await clerk.call('POST', 'admin/shifts', { opening_float: 30_000 })
  const order = await sell(clerk, await clerk.departure(4), { email: 'walk-in@example.org', phone: '13800000001', language: 'en' })
  await clerk.call('POST', `admin/counter/orders/${order.order_id}/changes`, leg(await clerk.departure(4, 'X2'), { to: 'CCC' }))
}
