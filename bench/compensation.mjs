// Compensates the passengers of a late departure automatically. Each has a booking of their own, which has left the
// engine by then, so this is the slowest way to pay. Measures from the server's start until all are paid.
// Usage: ./dev bench compensation [--tickets N]
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { Clock, day } from '../test/compat/lib/clock.mjs'
import { query } from '../test/compat/lib/sqlite.mjs'
import { Client, traveller } from '../test/drill/client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from '../test/drill/server.mjs'

const { values: options } = parseArgs({ options: { tickets: { type: 'string', default: '1000' } } })
const tickets = Number(options.tickets)
const secondsMax = 10

const folder = newFolder('bench-compensation')
const server = new Server(join(folder, 'data'), '--sandbox', 'staging', '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000', '--log-level', 'warn')
const clock = new Clock('2030-03-04T12:00:00+08:00')
let client, token

async function start() {
  server.env = clock.environment()
  await server.start()
  client = new Client(server.port)
}

async function call(method, path, body) {
  const answer = await client.call(method, `/api/v1/${path}`, { body, token })
  assert(answer.status < 300, `${path}: ${answer.text}`)
  return answer.body
}

async function sellAndDelay() {
  token = await client.signIn('dispatcher')
  assert.equal(run('staff', 'appoint', 'dispatcher', '--data', server.data).code, 0)
  const { examples } = await call('GET', 'admin/compensation/scheme')
  await call('PUT', 'admin/compensation/scheme', { ...examples.find(({ code }) => code === 'delay_repay').scheme, automatic: true })
  const { journeys: [{ legs: [{ departure_id }] }] } = await call('GET', `journeys?from=S0&to=S4&date=${clock.date()}`)
  for (let n = 0; n < tickets; ++n) {
    const held = await client.hold(token, { legs: [{ departure_id, from: 'S0', to: 'S4', class: 'second' }], passengers: [traveller(n)] })
    assert.equal(held.status, 201, held.text)
    assert.equal((await client.pay(token, held.body.order_id)).status, 200)
  }
  await call('POST', `admin/departures/${departure_id}/delay`, { minutes: 60 })
}

async function claims() {
  const all = []
  for (let cursor = ''; cursor !== undefined;) {
    const page = await call('GET', `admin/compensation/claims?limit=200${cursor && `&cursor=${cursor}`}`)
    all.push(...page.claims)
    cursor = page.next
  }
  return all
}

try {
  importLine(folder, { seats: 100 * Math.ceil(tickets / 100) })
  await start()
  await sellAndDelay()
  client.close()
  await server.stop()

  clock.advance(3 * day)
  const began = performance.now()
  await start()
  token = await client.signIn('dispatcher')
  // Claims are numbered from 1, and listed once they are paid.
  const listed = async () => Number((await call('GET', 'admin/compensation/claims?limit=1')).next ?? 0)
  for (const deadline = began + 600_000; await listed() < tickets; await wait(50)) assert(performance.now() < deadline, 'timed out')
  const seconds = (performance.now() - began) / 1000

  assert.equal((await claims()).filter(({ due, paid }) => due.amount === 0 && paid.amount > 0).length, tickets)
  await server.stop()
  assert.deepEqual(query(join(server.data, 'store.db'), 'SELECT count(*) FROM recalls'), [String(tickets)], 'each order had left the engine')
  assert(server.verify().clean, 'the journal is sound')
  console.log(`${tickets} passengers compensated in ${seconds.toFixed(2)} s${seconds <= secondsMax ? '' : '  missed'}`)
  process.exitCode = seconds <= secondsMax ? 0 : 1
} finally {
  client?.close()
  if (server.process) await server.stop()
  removeFolder(folder)
}
