// A driver's assignment, boarding marks, and a closed shift with a sale on board.
import { route, ticketIds } from '../lib/orders.mjs'
import { Shop } from './sales.mjs'

export async function seedDriver(context) {
  const [dora, admin] = ['dora', 'admin'].map((user) => new Shop(context, user))
  const [departure, former] = await Promise.all(['X3', 'X2'].map((service) => dora.departure(0, service)))
  await admin.call('PUT', `admin/departures/${departure}/drivers`, { every_day: ['driver'] })
  for (const drivers of [['driver'], []]) await admin.call('PUT', `admin/departures/${former}/drivers`, { this_day: drivers })
  context.secrets.driver_departures = { assigned: departure, former }
  context.boardingOrder = await dora.buy(departure, 2)
}

export async function seedBoarding(context) {
  const [dora, driver] = ['dora', 'driver'].map((user) => new Shop(context, user))
  const [order, departure] = [context.boardingOrder, context.secrets.driver_departures.assigned]
  const [absent, refunded] = ticketIds(order)
  for (const action of ['check_in', 'undo_check_in', 'no_show']) await driver.call('POST', 'admin/driver/boarding-marks', { ticket_id: absent, action })
  // An offline check-in that arrives after the refund is refused, and kept for the office.
  await dora.post(order, 'refunds', { ticket_ids: [refunded] })
  await context.server.request(driver.token, 'POST', 'admin/driver/boarding-marks', { ticket_id: refunded, action: 'check_in', seen_at: context.clock.timestamp(-2000) })

  const shift = await driver.call('POST', 'admin/shifts', { opening_float: 5000 })
  await driver.call('POST', `admin/driver/departures/${departure}/sales`, { ride: { ...route, class: 'second', passengers: [{ type: 'adult' }] }, total: 20_000, tender: 'card' })
  await driver.call('POST', `admin/shifts/${shift.shift_id}/close`, { counted: 5000, tenders: [{ code: 'card', amount: 20_000 }] })
}
