// The release's bookings, products, passes, vouchers, tenders, drivers and invitations can still be used. The adult fare is 200 yuan.
import assert from 'node:assert/strict'
import { findDeparture, leg, passenger, ticketIds } from '../lib/orders.mjs'
import { password } from '../lib/server.mjs'

// The requests of the customer who owns these records.
function customer(server, { tokens }) {
  const call = (method, path, body) => server.call(tokens.dora, method, path, body)
  const legOn = async (days, service, extra) => leg(await findDeparture(server, server.clock.date(days), service), extra)
  return {
    call,
    legOn,
    // Resolves to the order or the refusal.
    order: async (ride, person) => (await server.request(tokens.dora, 'POST', 'orders', { legs: [ride], passengers: [{ ...passenger(993), ...person }] })).body,
    liveTickets: async (booking) => (await call('GET', `bookings/${booking}`)).orders.flatMap(ticketIds),
  }
}

async function checkBookings(server, manifest, check) {
  const { call, legOn, order, liveTickets } = customer(server, manifest)
  const { group, return_trip: returnTrip, changed } = manifest.bookings
  const refund = async (booking, tickets) => {
    await call('POST', `bookings/${booking}/refunds`, { ticket_ids: tickets })
    return (await call('GET', `bookings/${booking}`)).money.refunded.amount
  }

  await check('a group with a promo code gets back what it paid', async () => assert.equal(await refund(group, await liveTickets(group)), 6 * 15_000 - 3000))
  await check('a refund of the way back loses the return discount', async () => assert.equal(await refund(returnTrip, (await liveTickets(returnTrip)).slice(1)), 18_000 - 2000))
  await check('a changed booking is refunded by its first reference, less its promo discount', async () => assert.equal(await refund(changed, await liveTickets(changed)), 17_000))
  await check('a sold-out fare and extra are refused, and sold at their prices on another day', async () => {
    const [saver, cyclist] = [{ product: 'saver' }, { type: 'senior', extras: [{ code: 'bicycle' }] }]
    assert.equal((await order(await legOn(10, 'X3', saver))).code, 'product_sold_out')
    assert.equal((await order(await legOn(10, 'X3'), cyclist)).code, 'extra_sold_out')
    assert.equal((await order(await legOn(4, 'X3', saver), cyclist)).total.amount, 11_200 + 900)
  })
  await check('the rest of the return trip is changed within its booking', async () => {
    const next = await call('POST', `bookings/${returnTrip}/changes`, { ticket_ids: await liveTickets(returnTrip), legs: [await legOn(11, 'X4')] })
    assert.deepEqual([next.status, next.booking_id], ['TICKETED', returnTrip])
  })
}

async function checkCards(server, manifest, check) {
  const { call, legOn, order } = customer(server, manifest)
  const { pass, vouchers, bookings, tokens } = manifest
  const balanceOf = async (code) => (await call('POST', 'voucher-checks', { code })).balance.amount

  await check('a pass pays for its last ride, and no more', async () => {
    const ride = async (days) => order(await legOn(days, 'X3'), { ...pass.holder, pass_id: pass.pass_id })
    assert.equal((await ride(2)).total.amount, 0)
    assert.equal((await ride(3)).code, 'pass_used_up')
  })
  await check('a gift card, goodwill and credit pay an order together, and a voided voucher does not', async () => {
    const path = `orders/${(await order(await legOn(2, 'X4'))).order_id}`
    assert.equal((await server.request(tokens.dora, 'POST', `${path}/vouchers`, { code: vouchers.voided })).body.code, 'unknown_voucher')
    for (const code of [vouchers.gift_card, vouchers.goodwill, vouchers.credit]) await call('POST', `${path}/vouchers`, { code })
    assert.deepEqual([(await call('GET', path)).status, await balanceOf(vouchers.credit)], ['TICKETED', 8000])
  })
  await check('a refund goes back to the gift card that paid', async () => {
    await call('POST', `orders/${bookings.paid_by_gift_card}/refunds`, {})
    assert.equal(await balanceOf(vouchers.gift_card), 20_000)
  })
}

async function checkStaff(server, { tokens, pass, bookings, driver_departures: departures, invitation }, check) {
  await check("the driver scans the pass's barcode, on the assigned departure only", async () => {
    const scan = async (id) => (await server.request(tokens.driver, 'POST', `admin/driver/departures/${id}/checkins`, { barcode: pass.barcode })).body
    assert.equal((await scan(departures.former)).code, 'not_assigned')
    assert.equal((await scan(departures.assigned)).departure_id, departures.assigned)
  })
  await check('a split payment is refunded to each tender', async () => {
    const refund = await server.call(tokens.cashier, 'POST', `admin/counter/orders/${bookings.split_tenders}/refunds?tenders=all`, {})
    const paidOut = Object.fromEntries(refund.tenders_paid_out.map(({ tender, amount }) => [tender.code, amount.amount]))
    assert.deepEqual({ cash: refund.cash_paid_out.amount, ...paidOut }, { cash: 5000, card: 12_000, warrant: 3000 })
  })
  await check('a connection that was saved in the console is read', async () => {
    const { sections } = await server.call(tokens.admin, 'GET', 'admin/connections')
    assert.deepEqual(sections.filter(({ stored, active }) => stored && active).map(({ name }) => name), ['sandbox'])
  })
  await check('an invitation gives its role', async () => {
    await server.call(undefined, 'POST', 'invitations/accept', { token: invitation, username: 'invited', password })
    assert.equal((await server.call(await server.signIn('invited'), 'POST', 'admin/shifts', { opening_float: 0 })).status, 'open')
  })
}

export async function products(fixture, check) {
  if (!fixture.manifest.bookings) return // releases before 0.3.0 had none of these
  const server = await fixture.serve()
  for (const part of [checkBookings, checkCards, checkStaff]) await part(server, fixture.manifest, check)
  await check('the server stops, and verify is clean', async () => {
    assert.equal(await server.stop(), 0, server.process.output)
    assert.equal((await fixture.verify(server.data)).clean, true)
  })
}
