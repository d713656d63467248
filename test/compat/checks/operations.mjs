// What the release's staff had set up stays in effect: promo codes, blocked seats, shifts, drafts and terminal secrets.
import assert from 'node:assert/strict'
import { minute } from '../lib/clock.mjs'
import { findDeparture, leg, passenger } from '../lib/orders.mjs'
import { waitFor } from '../lib/wait.mjs'

export async function operations(fixture, check) {
  if (fixture.release.name === '003bb6a') return // it had none of these
  const { manifest, clock } = fixture
  const { tokens } = manifest
  const data = fixture.unpack('server')
  const server = await fixture.serve(data)
  const admin = (method, path, body) => server.call(tokens.admin, method, `admin/${path}`, body)
  const order = async (user, days, service, { seats, ...extra } = {}) => {
    const legs = [leg(await findDeparture(server, clock.date(days), service), { seats })]
    return (await server.request(tokens[user], 'POST', 'orders', { legs, passengers: [passenger(992)], ...extra })).body
  }

  await check('a promo code remembers who used it, and gives others its discount', async () => {
    const use = (user) => order(user, 2, 'X3', { promo_code: manifest.promo_code })
    assert.equal((await use('carol')).code, 'promo_code_already_used')
    assert.equal((await use('bob')).total.amount, 18_000)
  })
  await check('a blocked seat and a closed departure are not sold', async () => {
    assert.equal((await order('bob', 14, 'X2', { seats: [{ coach: '01', seat: '1A' }] })).code, 'seat_taken')
    assert.equal((await order('bob', 14, 'X3')).code, 'sales_closed')
  })
  await check("a guest's link refunds the order", async () => {
    assert.equal((await server.call(tokens.guest_link, 'POST', `orders/${manifest.guest_order}/refunds`, {})).status, 'REFUNDED')
  })
  await check('the open shift closes with its recorded cash', async () => {
    const shift = fixture.release.readJson('responses').find(({ path }) => path === 'admin/shifts').body.shifts.find(({ status }) => status === 'open')
    const closed = await server.call(tokens.cashier, 'POST', `admin/shifts/${shift.shift_id}/close`, { counted: shift.expected.amount })
    assert.deepEqual([closed.status, closed.difference.amount], ['closed', 0])
  })
  await check('the open draft is activated, and its train is on sale', async () => {
    const { id, revision } = (await admin('GET', 'catalog/drafts')).drafts.find(({ name }) => name === 'Harbour branch')
    await admin('POST', `catalog/drafts/${id}/activation`, { revision })
    const { journeys } = await server.call(undefined, 'GET', `journeys?from=FFF&to=GGG&date=${clock.date(2)}`)
    assert.deepEqual(journeys.map(({ legs }) => legs[0].service), ['H1'])
  })
  await check('the simple terminal gets the waiting flight task with its stored secret', async () => {
    // The release was killed on another machine, so its nonce log may have gaps, and calls signed around the first start are refused.
    await server.stop()
    clock.advance(minute)
    const restarted = await fixture.serve(data)
    const task = await waitFor('the task', () => restarted.terminalCall(manifest.simple_terminal, '/api/get_task', {}))
    assert.deepEqual([task.taskId, task.params.segments[0].flight], [manifest.pending_flight_task, 'CA1501'])
  })
}
