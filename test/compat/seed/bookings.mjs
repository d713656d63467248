// Bookings with fares, extras, discounts, changes and a rerouted journey.
import { leg, returnLeg, ticketIds } from '../lib/orders.mjs'
import { confirmEmail } from './identity.mjs'
import { party, Shop } from './sales.mjs'

const change = (shop, order, legs) => shop.call('POST', `bookings/${order.booking_id}/changes`, { ticket_ids: ticketIds(order), legs })

// Leaves X3 without a saver fare or a bicycle place ten days from now.
export async function seedFaresAndExtras(context) {
  const dora = new Shop(context, 'dora')
  const departure = await dora.departure(10, 'X3')
  await dora.book([leg(departure, { product: 'saver' })], party(1, { type: 'senior', extras: [{ code: 'bicycle' }] }))
  const order = await dora.buy(departure)
  await dora.pay(await dora.post(order, 'extras', { tickets: [{ ticket_id: ticketIds(order)[0], extras: [{ code: 'bag', quantity: 2 }] }] }))
}

export async function seedBookings(context) {
  const { server, clock, secrets } = context
  const [dora, admin] = ['dora', 'admin'].map((user) => new Shop(context, user))
  await admin.call('POST', 'admin/promo-codes', { code: 'WELCOME', amount_off: 3000 })
  const promo = { promo_code: 'WELCOME' }
  const outward = leg(await dora.departure(10, 'X4'))
  const bothWays = [outward, await returnLeg(server, clock.date(12))]

  // It is not changed: release 28f498b7 paid money back at each change of a booking that has both a code and a discount.
  const group = await dora.book([outward], party(6), promo)
  const returnTrip = await dora.book(bothWays)

  // The first refund loses the discount, and the second returns it.
  const abandoned = await dora.book(bothWays)
  for (const id of ticketIds(abandoned).reverse()) await dora.call('POST', `bookings/${abandoned.booking_id}/refunds`, { ticket_ids: [id] })

  const changed = await change(dora, await dora.book([outward], party(1), promo), [leg(await dora.departure(11, 'X4'))])

  const [first, second, direct] = await Promise.all(['X2', 'X3', 'X4'].map((service) => dora.departure(12, service)))
  const journey = await dora.book([leg(first, { to: 'BBB' }), leg(second, { from: 'CCC' })])
  await admin.call('POST', `admin/departures/${first}/delay`, { from: 'BBB', minutes: 50 })
  await change(dora, journey, [leg(direct)])

  await admin.call('PUT', `admin/orders/${returnTrip.order_id}/passenger-name`, { ticket_id: ticketIds(returnTrip)[0], name: 'Dora Example' })
  await confirmEmail(context, 'dora')
  await admin.call('POST', `admin/departures/${direct}/messages`, { text: 'The dining car is closed.' })
  Object.assign(secrets.bookings, { group: group.booking_id, return_trip: returnTrip.booking_id, changed: changed.booking_reference })
}
