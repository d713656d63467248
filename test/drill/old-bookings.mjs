// A data folder with bookings that were paid by card a month ago, and of which only archives and read models are left.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { finishDueJobs } from '../cluster/daily-job.mjs'
import { Proxy } from '../cluster/proxy.mjs'
import { until } from '../cluster/wait.mjs'
import { Clock, day } from '../compat/lib/clock.mjs'
import { query } from '../compat/lib/sqlite.mjs'
import { Provider, secret } from '../walk/provider.mjs'
import { Client, departureOn, order } from './client.mjs'
import { importLine, run, Server } from './server.mjs'

export const password = 'drill-password-1'

export async function startProvider(folder) {
  const provider = new Provider()
  await provider.start()
  const link = await Proxy.open(Number(new URL(provider.address).port))
  const [file, address] = [join(folder, 'payments.toml'), `http://127.0.0.1:${link.port}`]
  writeFileSync(join(folder, 'secret'), secret)
  writeFileSync(file, `name = "Drill"\naddress = "${address}"\n[stripe]\nsecret_key = "secret"\nwebhook_secrets = "secret"\naddress = "${address}"\n`)
  return { provider, link, flags: ['--payments', file, '--clock-gap-days', '0'] }
}

export async function runOn(server, daysAgo, work) {
  const clock = new Clock(Date.now() - daysAgo * day)
  server.env = clock.environment()
  await server.start()
  const client = new Client(server.port)
  try {
    return await work(client, clock)
  } finally {
    client.close()
    await server.stop()
  }
}

export async function sell(client, clock, provider, count) {
  const token = await client.signIn('buyer', password)
  const departure = await departureOn(client, 'S0', 'S4', clock.date(1))
  const bookings = []
  for (let n = 0; n < count; ++n) {
    const held = await client.hold(token, order(departure.id, 'S0', 'S4', n))
    assert.equal(held.status, 201, held.text)
    const { order_id: id, reference, total } = held.body
    const begun = await client.call('POST', `/api/v1/orders/${id}/payments`, { token, body: { method: 'stripe' }, key: randomUUID() })
    await client.call('POST', '/api/v1/payment-notices/stripe', provider.pay(begun.body.payment_id, clock.now()))
    assert.equal((await client.call('GET', `/api/v1/orders/${id}`, { token })).body.status, 'TICKETED')
    bookings.push({ id, reference, price: total.amount, payment: begun.body.payment_id })
  }
  return bookings
}

/**
 * Fills `folder`/data with `count` bookings and the employee "agent" of the role `support`.
 * A server needs `flags` to reach `provider`, and does so through the proxy `link`.
 * `lastOldRow` is the journal's end after the bookings had left the engine.
 */
export async function prepareOldBookings(folder, count) {
  importLine(folder, { seats: 100, files: { 'network.toml': 'name = "Drill line"\ncurrency = "EUR"\nzone = "Asia/Shanghai"\n' } })
  const { provider, link, flags } = await startProvider(folder)
  const data = join(folder, 'data')
  const server = new Server(data, ...flags)
  const numberIn = (file, sql) => Number(query(join(data, file), sql))

  const bookings = await runOn(server, 30, async (client, clock) => {
    await client.signIn('agent', password)
    assert.equal(run('staff', 'appoint', 'agent', '--role', 'support', '--data', data).code, 0)
    return sell(client, clock, provider, count)
  })
  // Orders leave a minute after their departure is closed, so the clock moves in between.
  await runOn(server, 21, () => finishDueJobs(server))
  await runOn(server, 20, () => until('the orders to leave the engine', async () => (await server.metric('orders_in_memory')) === 0, { every: 10 }))
  assert.equal(numberIn('store.db', 'SELECT count(*) FROM archived_payments'), count, 'archived payments')
  const lastOldRow = numberIn('journal.db', 'SELECT max(seq) FROM journal')
  // Each week has a base, and the rows before the previous one are pruned.
  for (const daysAgo of [10, 0]) await runOn(server, daysAgo, () => finishDueJobs(server))
  const firstRow = numberIn('journal.db', 'SELECT min(seq) FROM journal')
  assert(firstRow > lastOldRow, `the journal begins at row ${firstRow}, and the bookings end at ${lastOldRow}`)
  return { data, flags, provider, link, bookings, lastOldRow }
}
