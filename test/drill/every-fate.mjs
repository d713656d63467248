// Orders of every fate, on the drill line with ten seats and three services.
import { day, traveller } from './client.mjs'

export const departureId = (service, days) => `${service}-${day(days).replaceAll('-', '')}`

/** Uses the departures `days` from today. `call(method, path, body)` returns the body of a success. */
export async function sellEveryFate(call, days) {
  let travellers = 0
  const party = (size) => Array.from({ length: size }, () => traveller(++travellers))
  const leg = (service, to = 'S4') => ({ departure_id: departureId(service, days), from: 'S0', to, class: 'second' })
  const act = (order, action, body = {}) => call('POST', `orders/${order.order_id}/${action}`, body)
  const hold = (on, size = 1) => call('POST', 'orders', { legs: [on], passengers: party(size) })
  const wait = (on, size = 1) => call('POST', 'waitlist', { wishes: [on], passengers: party(size) })
  const pay = async (order) => act(await order, 'payments', { method: 'sandbox' })
  const ticket = (order, index) => ({ ticket_ids: [order.tickets[index].ticket_id] })

  await act(await hold(leg(0)), 'cancel')
  await act(await pay(hold(leg(0), 2)), 'refunds')
  const family = await pay(hold(leg(0, 'S3'), 4))
  await act(family, 'refunds', ticket(family, 1))
  await act(family, 'changes', { ...leg(1, 'S1'), ...ticket(family, 0) })
  await act(await act(family, 'changes', { ...leg(1), ...ticket(family, 2) }), 'cancel')
  await pay(act(family, 'changes', { ...leg(1), ...ticket(family, 3) }))
  await pay(act(await pay(hold(leg(0, 'S2'))), 'changes', leg(1)))

  // One ticket of the family is left on the first service, and these fill it.
  const group = await pay(hold(leg(0), 5))
  await pay(hold(leg(0), 3))
  await hold(leg(0))
  await act(await pay(wait(leg(0))), 'cancel')
  await pay(wait(leg(0)))
  await pay(wait(leg(0), 4))
  await wait(leg(0), 2)
  await call('POST', `admin/orders/${group.order_id}/refunds`, { ...ticket(group, 4), reason: 'medical_condition' })

  await call('POST', `admin/departures/${departureId(0, days)}/delay`, { minutes: 70 })
  await hold(leg(1))
  await call('POST', `admin/departures/${departureId(1, days)}/cancel`, { move_to: [departureId(2, days)] })
}
