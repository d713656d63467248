// The server goes on working with the release's data: old credentials are accepted, and old orders can be paid, used and refunded.
import assert from 'node:assert/strict'
import { nextInvoiceSerial, serialOf } from '../lib/accounting.mjs'
import { day } from '../lib/clock.mjs'
import { leg, passenger, sellTicket } from '../lib/orders.mjs'
import { password } from '../lib/server.mjs'
import { totp } from '../lib/totp.mjs'
import { waitFor } from '../lib/wait.mjs'

export async function credentials(fixture, check) {
  const { manifest } = fixture
  const server = await fixture.serve()
  const usernameOf = async (token) => (await server.call(token, 'GET', 'me')).username
  const signInStatus = async (username) => (await server.request(undefined, 'POST', 'sessions', { username, password })).status

  await check('a password signs in', async () => assert.equal(await usernameOf(await server.signIn('alice')), 'alice'))
  await check('an erased account does not', async () => assert.equal(await signInStatus('erased'), 401))
  await check('a second factor is demanded, and its codes are accepted', async () => {
    const { secret, recovery_code: recoveryCode } = manifest.second_factor
    assert.equal(await signInStatus('guarded'), 401)
    assert.equal(await usernameOf(await server.signIn('guarded', { code: recoveryCode })), 'guarded')
    // The server's own time: on a loaded machine its clock starts some seconds late.
    const now = (await server.signedCall(manifest.agency_keys[0], 'task_status', {})).serverTime
    assert.equal(await usernameOf(await server.signIn('guarded', { code: totp(secret, now * 1000) })), 'guarded')
  })
  await check('a refresh token renews its session', async () => {
    const { token } = await server.call(undefined, 'POST', 'sessions/refresh', { refresh_token: manifest.refresh_token })
    assert.equal(await usernameOf(token), 'alice')
  })
  await check('an API client gets a token', async () => {
    const form = new URLSearchParams({ grant_type: 'client_credentials', ...manifest.api_client }).toString()
    assert((await server.call(undefined, 'POST', 'tokens', form, { headers: { 'content-type': 'application/x-www-form-urlencoded' } })).access_token)
  })
  for (const { caller, operation, parameters, id, task_id: task } of Object.values(manifest.signed_requests)) {
    await check(`a request signed with the ${manifest.agency_keys[caller].key.tier} key is recognised as a repeat`, async () => {
      const response = await server.signedCall(manifest.agency_keys[caller], operation, parameters, id)
      assert.deepEqual([response.code, response.taskId, response.replayed], [0, task, true], JSON.stringify(response))
    })
  }
}

export async function selling(fixture, check) {
  const { tokens, held_order: held, barcodes } = fixture.manifest
  const server = await fixture.serve()
  const alice = (method, path, body, options) => server.call(tokens.alice, method, path, body, options)

  await check('an idempotency key returns its order', async () => assert.equal((await alice('POST', 'orders', held.body, { key: held.key })).order_id, held.order_id))
  await check('a held order is paid, and its seat is not sold again', async () => {
    const { status, tickets: [{ departure_id: departure, coach, seat }] } = await alice('POST', `orders/${held.order_id}/payments`, { method: 'balance' })
    assert.equal(status, 'TICKETED')
    const again = await server.request(tokens.bob, 'POST', 'orders', { legs: [leg(departure, { seats: [{ coach, seat }] })], passengers: [passenger(991)] })
    assert.equal(again.body.code, 'seat_taken')
  })
  await check('a new ticket is sold, and its invoice continues the numbering', async () => {
    const order = await sellTicket(server, tokens.alice, 'balance')
    const { invoices } = await alice('PUT', `orders/${order.order_id}/invoice`, { name: 'Example Buyer Ltd' })
    assert.equal(serialOf(invoices[0].number), nextInvoiceSerial(fixture.manifest))
  })
  await check('a printed barcode passes the gate once', async () => {
    const checkIn = async (barcode) => (await server.request(tokens.admin, 'POST', 'checkins', { barcode })).status
    assert.deepEqual([await checkIn(barcodes.unused), await checkIn(barcodes.unused), await checkIn(barcodes.used)], [200, 409, 409])
  })
  await check('refunded seats go to the waitlist and to a watch job', async () => {
    const waiting = (await alice('GET', 'orders?limit=100')).orders.find((order) => order.status === 'PAID')
    const job = async () => (await server.call(tokens.bob, 'GET', 'watch-jobs')).watch_jobs.find((each) => each.wish.dates[0] === fixture.clock.date(6))
    assert.equal((await job()).status, 'WATCHING')
    const { orders } = await server.call(tokens.bob, 'GET', 'orders?limit=100')
    const family = orders.find(({ tickets }) => tickets.filter((ticket) => ticket.status === 'TICKETED').length === 5)
    await server.call(tokens.bob, 'POST', `orders/${family.order_id}/refunds`, {})
    await waitFor('the waitlist order', async () => (await alice('GET', `orders/${waiting.order_id}`)).status === 'TICKETED')
    await waitFor('the watch job', async () => (await job()).status === 'ORDERED')
  })
  await check('pending mail is delivered', async () => {
    const { letters } = await server.call(tokens.admin, 'GET', 'admin/letters?status=waiting')
    await server.call(tokens.admin, 'POST', `admin/letters/${letters.find(({ to }) => to === 'd***@example.org').letter_id}/retry`)
    await waitFor('the mail', () => fixture.mail.delivered.some(({ to }) => to === 'deferred@example.org'))
  })
  await check('after a crash verify is clean', async () => {
    await server.stop('SIGKILL')
    assert.equal((await fixture.verify(server.data)).clean, true)
  })
}

// Everything has expired or left by then, and the retention purges are due.
export async function twoYearsLater(fixture, check) {
  const { tokens, held_order: held } = fixture.manifest
  fixture.clock.advance(2 * 365 * day)
  const server = await fixture.serve()
  await fixture.run('clock', 'confirm', '--data', server.data)
  const token = await server.signIn('alice')
  await check('old sessions have ended', async () => assert.equal((await server.request(tokens.alice, 'GET', 'me')).status, 401))
  await check('the held order expires', () => waitFor('the expiry', async () => (await server.call(token, 'GET', `orders/${held.order_id}`)).status === 'EXPIRED'))
  await check('a new ticket is sold', () => sellTicket(server, token))
  await check('the server stops, and verify is clean', async () => {
    assert.equal(await server.stop(), 0, server.process.output)
    assert.equal((await fixture.verify(server.data)).clean, true)
  })
}
