// Cancels a departure whose passengers all connect onward. Measures the time until every buyer has their email, and
// the p99 of other holds during that time against before it.
// Usage: ./dev bench disruption [--tickets N] [--national DIR] [--rate HOLDS_PER_SECOND] [--smoke]
import assert from 'node:assert/strict'
import { readFileSync, statSync } from 'node:fs'
import { setPriority } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { MailServer } from '../test/compat/lib/mail-server.mjs'
import { Client, day, traveller } from '../test/drill/client.mjs'
import { startLoad } from '../test/drill/load-generator.mjs'
import { newFolder, removeFolder, run, Server } from '../test/drill/server.mjs'
import { line, writeTimetable } from './timetable.mjs'

const { values: options } = parseArgs({
  options: {
    tickets: { type: 'string', default: '1000' },
    national: { type: 'string' },
    rate: { type: 'string', default: '1000' },
    smoke: { type: 'boolean', default: false }, // every step, too briefly to mean anything
  },
})
const plan = options.smoke
  ? { tickets: 3, rate: 200, lines: 2, secondsBefore: 0.3, secondsAfter: 1.5 }
  : { tickets: Number(options.tickets), rate: Number(options.rate), lines: 300, secondsBefore: 10, secondsAfter: 12 }
const [origin, junction, destination] = options.national ? ['北京南', '济南西', '上海虹桥'] : ['L0S0', 'L0S4', 'L0S8']
const otherLine = options.national ? '广州南,武汉' : line(1, 16)

// The load generator's clock, in seconds.
const now = () => Number(process.hrtime.bigint()) / 1e9

async function until(what, holds) {
  for (const deadline = now() + 600; !holds(); await wait(10)) assert(now() < deadline, `timed out: ${what}`)
}

function importTimetable(folder, data) {
  const feed = join(folder, 'feed')
  if (!options.national) writeTimetable(feed, { lines: plan.lines, services: 34, stations: 16 })
  const imported = run('import', ...(options.national ? ['cn', options.national] : ['native', feed]), '--data', data)
  assert.equal(imported.code, 0, imported.out + imported.err)
}

// The trains between two stations, each with an order leg for every free seat.
async function trainsBetween(call, from, to) {
  const { journeys } = await call('GET', `journeys?${new URLSearchParams({ from, to, date: day(5) })}`)
  return journeys.map(({ legs: [leg], classes }) => ({
    ...leg,
    seats: classes.filter(({ price }) => price).flatMap((each) =>
      Array(each.available).fill({ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: each.class })),
  }))
}

// Each ticket has its own buyer. Returns the departure that they share.
async function sellConnections(client, call) {
  const first = (await trainsBetween(call, origin, junction)).find(({ seats }) => seats.length >= plan.tickets)
  assert(first, `no train from ${origin} has ${plan.tickets} seats`)
  const connects = ({ departs_at }) => Date.parse(departs_at) >= Date.parse(first.arrives_at) + 30 * 60_000
  const onward = (await trainsBetween(call, junction, destination)).filter(connects).flatMap(({ seats }) => seats)
  for (let n = 0; n < plan.tickets; ++n) {
    const { token } = await call('POST', 'guest-sessions', { email: `buyer${n}@example.org` })
    const held = await client.hold(token, { legs: [first.seats[n], onward[n]], passengers: [traveller(n)] })
    assert.equal(held.status, 201, held.text)
    assert.equal((await client.pay(token, held.body.order_id)).status, 200)
  }
  return first.departure_id
}

// A hold that failed counts as infinitely slow.
function holdP99(operations, from, to) {
  const times = operations.filter(({ op, invoke, status }) => op === 'hold' && status !== null && invoke >= from * 1e9 && invoke < to * 1e9)
    .map((each) => (each.status === 201 ? (each.return - each.invoke) / 1e6 : Infinity)).sort((a, b) => a - b)
  return { ms: times[Math.ceil(times.length * 0.99) - 1] ?? NaN, holds: times.length }
}

async function measure(server, client, sink, history) {
  const staff = await client.signIn('dispatcher')
  assert.equal(run('staff', 'appoint', 'dispatcher', '--data', server.data).code, 0)
  async function call(method, path, body) {
    const answer = await client.call(method, `/api/v1/${path}`, { body, token: path.startsWith('admin/') ? staff : undefined })
    assert(answer.status < 300, `${path}: ${answer.text}`)
    return answer.body
  }
  const everyBuyerHasMail = () => new Set(sink.delivered.map(({ to }) => to).filter((to) => to.startsWith('buyer'))).size === plan.tickets

  await call('PATCH', 'admin/catalog/settings', { values: { 'guest-checkout': 'on' } })
  const departure = await sellConnections(client, call)
  await until('the confirmations', everyBuyerHasMail)
  sink.delivered.length = 0

  const load = startLoad(['--port', server.port, '--line', otherLine, '--first-day', 1, '--last-day', 3, '--accounts', 4, '--scenario', 'hold-cancel',
    '--connections', 256, '--rate', plan.rate, '--warm-up', 0, '--seconds', plan.secondsBefore + plan.secondsAfter, '--history', history])
  // The generator makes the file when its accounts are ready.
  await Promise.race([load.report, until('the load', () => statSync(history, { throwIfNoEntry: false }))])
  // From here on this process is only the mail server, which would be on another machine. It needs a third of a core.
  setPriority(19)
  await wait(plan.secondsBefore * 1000)
  const cancelledAt = now()
  await call('POST', `admin/departures/${departure}/cancel`, {})
  await until('the cancellation emails', everyBuyerHasMail)
  const notifiedAt = now()
  await load.report

  const operations = readFileSync(history, 'utf8').trim().split('\n').map((text) => JSON.parse(text))
  const afterWarmUp = cancelledAt - 0.8 * plan.secondsBefore
  return { seconds: notifiedAt - cancelledAt, before: holdP99(operations, afterWarmUp, cancelledAt), during: holdP99(operations, cancelledAt, notifiedAt) }
}

function report({ seconds, before, during }) {
  const ratio = during.ms / before.ms
  const [isSoon, isSmooth] = [seconds <= 10, ratio <= 2]
  console.log(`${plan.tickets} buyers notified in ${seconds.toFixed(2)} s${isSoon ? '' : '  missed'}`)
  for (const [when, { ms, holds }] of Object.entries({ before, during })) console.log(`p99 of ${holds} other holds ${when}: ${ms.toFixed(1)} ms`)
  console.log(`ratio ${ratio.toFixed(2)}${isSmooth ? '' : '  missed'}`)
  process.exitCode = options.smoke || (isSoon && isSmooth) ? 0 : 1
}

const folder = newFolder('bench-disruption')
const sink = await new MailServer(() => 250).start()
const server = new Server(join(folder, 'data'), ...sink.flags(), '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000', '--log-level', 'warn')
let client
try {
  importTimetable(folder, server.data)
  await server.start()
  client = new Client(server.port)
  report(await measure(server, client, sink, join(folder, 'history.jsonl')))
} finally {
  client?.close()
  if (server.process) await server.stop()
  removeFolder(folder)
}
