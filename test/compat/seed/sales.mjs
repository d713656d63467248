// Orders in every state, disruptions, waitlists, watch jobs and a sale with a waiting room.
import { day, hour } from '../lib/clock.mjs'
import { findDeparture, leg, passenger, route } from '../lib/orders.mjs'
import { waitFor } from '../lib/wait.mjs'
import { readBarcode } from './barcode.mjs'

let passengerCount = 0
export const party = (size, extra) => Array.from({ length: size }, () => ({ ...passenger(++passengerCount), ...extra }))

export class Shop {
  constructor({ server, clock, tokens }, user) {
    Object.assign(this, { server, clock, token: tokens[user] })
  }

  departure(days, service) {
    return findDeparture(this.server, this.clock.date(days), service)
  }

  call(method, path, body, options) {
    return this.server.call(this.token, method, path, body, options)
  }

  post(order, action, body) {
    return this.call('POST', `orders/${order.order_id}/${action}`, body)
  }

  hold(departure, passengers = party(1), options = {}) {
    return this.call('POST', 'orders', { legs: [leg(departure)], passengers }, options)
  }

  pay(order, method = 'sandbox') {
    return this.post(order, 'payments', { method })
  }

  async buy(departure, size = 1, method = 'sandbox') {
    return this.pay(await this.hold(departure, party(size)), method)
  }

  async book(legs, passengers = party(1), extra = {}) {
    const order = await this.call('POST', 'orders', { legs, passengers, ...extra })
    return order.status === 'RESERVED' ? this.pay(order) : order
  }

  async joinWaitlist(departure) {
    return this.pay(await this.call('POST', 'waitlist', { wishes: [leg(departure)], passengers: party(1) }))
  }

  watch(days, extra = {}) {
    return this.call('POST', 'watch-jobs', { dates: [this.clock.date(days)], ways: [route], classes: ['second'], services: ['X1'], passengers: party(1), ...extra })
  }
}

// By the time of the freeze these are travelled and archived, or expired.
export async function seedPastOrders(context) {
  const alice = new Shop(context, 'alice')
  const departure = await alice.departure(1)
  await alice.buy(departure, 2)
  await alice.post(await alice.buy(departure), 'refunds', {})
  await alice.hold(await alice.departure(12))
}

export async function seedOrders(context) {
  const [alice, admin] = ['alice', 'admin'].map((user) => new Shop(context, user))
  const departure = await alice.departure(2)
  await alice.hold(departure)
  await alice.post(await alice.hold(departure), 'cancel')
  await alice.post(await alice.buy(departure), 'refunds', {})
  await alice.pay(await alice.hold(departure, [...party(1), passenger(++passengerCount, 'child')]))
  await admin.call('POST', `admin/orders/${(await alice.buy(departure)).order_id}/refunds`, { reason: 'strike' })

  const invoiced = await alice.buy(departure, 2)
  await alice.call('PUT', `orders/${invoiced.order_id}/invoice`, { name: 'Example Buyer Ltd', tax_number: '91110000000000001X' })
  await alice.post(invoiced, 'refunds', { ticket_ids: [invoiced.tickets[0].ticket_id] })
  await alice.call('GET', `orders/${invoiced.order_id}/invoice`) // writes the credit note
  context.secrets.invoiced_order = invoiced.order_id

  const next = await alice.departure(3)
  await alice.post(await alice.buy(departure), 'changes', leg(next))
  const short = await alice.pay(await alice.call('POST', 'orders', { legs: [leg(next, { to: 'CCC' })], passengers: party(1) }))
  await alice.post(short, 'changes', leg(await alice.departure(3, 'X2'))) // stays unpaid
  await alice.pay(await alice.call('POST', 'orders', { legs: [leg(next, { to: 'BBB' }), leg(await alice.departure(4, 'X4'), { from: 'BBB' })], passengers: party(1) }))

  await admin.call('PUT', 'admin/balances/alice', { balance: 100_000, was: 0 })
  await alice.buy(next, 1, 'balance')
  for (const isPaidOut of [true, false]) {
    const atCounter = await alice.hold(next)
    await admin.call('POST', `admin/orders/${atCounter.order_id}/payments`, { method: 'counter' })
    await alice.post(atCounter, 'refunds', {})
    const payout = await waitFor('the payout', async () => (await admin.call('GET', 'admin/payouts')).payouts[0])
    if (isPaidOut) await admin.call('POST', `admin/payouts/${payout.payout_id}/settle`, { reference: 'receipt 1' })
  }
}

export async function seedCheckIn(context) {
  const [alice, admin] = ['alice', 'admin'].map((user) => new Shop(context, user))
  const order = await alice.buy(await alice.departure(0), 2)
  const barcode = async (n) => readBarcode(await alice.call('GET', `orders/${order.order_id}/tickets/${n}/qr.svg`), context.scratch)
  context.secrets.barcodes = { used: await barcode(1), unused: await barcode(2) }
  await admin.call('POST', 'checkins', { barcode: context.secrets.barcodes.used })
}

export async function seedDisruptions(context) {
  const [bob, admin] = ['bob', 'admin'].map((user) => new Shop(context, user))
  const [cancelled, shortened, restocked] = await Promise.all(['X1', 'X2', 'X3'].map((service) => bob.departure(5, service)))
  for (const departure of [cancelled, shortened, restocked]) await bob.buy(departure)
  await admin.call('POST', `admin/departures/${cancelled}/cancel`, { move_to: [restocked] })
  await admin.call('POST', `admin/departures/${shortened}/shorten`, { from: 'AAA', to: 'CCC' })
  await admin.call('POST', `admin/departures/${restocked}/restock`, { formation: 'long' })
}

// Leaves X1 sold out six days from now.
export async function seedWaitlist(context) {
  const [alice, bob] = ['alice', 'bob'].map((user) => new Shop(context, user))
  const departure = await bob.departure(6)
  const family = await bob.buy(departure, 5)
  await bob.buy(departure, 5)
  const served = await alice.joinWaitlist(departure)
  await alice.post(await alice.joinWaitlist(departure), 'cancel')
  await alice.joinWaitlist(departure)
  await bob.post(family, 'refunds', { ticket_ids: [family.tickets[0].ticket_id] })
  await waitFor('the waitlist to be served', async () => (await alice.call('GET', `orders/${served.order_id}`)).status === 'TICKETED')
}

export async function seedWatchJobs(context) {
  const bob = new Shop(context, 'bob')
  for (const name of ['busy', 'gone']) {
    await bob.call('POST', 'me/notification-channels', { name, kind: 'webhook', settings: { url: `${context.receiver.origin}/${name}/push`, secret: 'throw-away-secret' } })
  }
  await bob.watch(6)
  await bob.call('DELETE', `watch-jobs/${(await bob.watch(7, { begins_at: context.clock.timestamp(day) })).watch_id}`)
  await bob.watch(7)
  await bob.watch(8, { only_tell: true })
  await waitFor('a watch job to order', async () => (await bob.call('GET', 'watch-jobs')).watch_jobs.some((job) => job.status === 'ORDERED'))
}

export async function seedWaitingRoom(context) {
  const { clock } = context
  const [alice, bob, admin] = ['alice', 'bob', 'admin'].map((user) => new Shop(context, user))
  const { sale_id: sale } = await admin.call('POST', 'admin/sales', {
    name: 'Holiday sale', first_date: clock.date(9), last_date: clock.date(9), account_age_hours: 0, at_once: 10, per_minute: 600,
    doors_at: clock.timestamp(-2000), opens_at: clock.timestamp(3000), ends_at: clock.timestamp(20 * hour),
  })
  for (const shop of [alice, bob]) await shop.call('POST', `sales/${sale}/entries`)
  const admission = await waitFor('an admission', async () => (await alice.call('GET', `sales/${sale}/entry`)).admission)
  await alice.pay(await alice.hold(await alice.departure(9), party(1), { headers: { admission } }))
  await admin.call('POST', `admin/sales/${sale}/pace`, { per_minute: 0 })
}

export async function seedEndedSale(context) {
  const { clock } = context
  const admin = new Shop(context, 'admin')
  const { sale_id: sale } = await admin.call('POST', 'admin/sales', {
    name: 'Cancelled sale', first_date: clock.date(3), last_date: clock.date(3), services: ['X1'],
    doors_at: clock.timestamp(-2000), opens_at: clock.timestamp(hour), ends_at: clock.timestamp(2 * hour),
  })
  await admin.call('POST', `admin/sales/${sale}/end`)
}

// The test repeats the request and must get the same order.
export async function seedIdempotentOrder(context) {
  const alice = new Shop(context, 'alice')
  const request = { key: 'fixture-order', body: { legs: [leg(await alice.departure(10))], passengers: party(1) } }
  const order = await alice.call('POST', 'orders', request.body, { key: request.key })
  context.secrets.held_order = { ...request, order_id: order.order_id }
}
