// A national railway's record day over HTTP, as fast as the server takes it; then steady sales, a kill, a restart and verify.
// bench/README.md describes the set-up.
import assert from 'node:assert/strict'
import { execFile, execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { shown } from '../../bench/figures.mjs'
import { newTravellers, parties, writeDemand } from '../../bench/realistic/demand.mjs'
import { writeTimetable } from '../../bench/timetable.mjs'
import { Client, traveller } from './client.mjs'
import { startLoad } from './load-generator.mjs'
import { realData } from './real-data.mjs'
import { newFolder, program, removeFolder, run, Server } from './server.mjs'

export const title = 'record-day: a national day of tickets, with payments, expiries and refunds, then a restart and verify'

/** Its full size runs only when it is named. */
export const isLong = true

const full = { tickets: 27_000_000, accounts: 100_000, pairs: 20_000, lines: 500, connections: 1024, holdSeconds: 30, steadyRate: 3000 }
const small = { tickets: 1000, accounts: 300, pairs: 30, lines: 2, connections: 8, holdSeconds: 2, steadyRate: 50 }
const MINUTES_MAX = 60
const BYTES_MAX = 8e9
const LAST_TENTH_MIN = 0.8
const LAG_SECONDS_MAX = { sums: 1, order_index: 60 }
const STEADY_SECONDS_MAX = 2 * LAG_SECONDS_MAX.order_index

const scenarios = ['purchase=88', 'purchase-refund=5', 'hold=7'].flatMap((each) => ['--scenario', each])
const say = (text) => console.log(`    ${text}`)
const gigabytes = (bytes) => `${shown(bytes / 1e9)} GB`
const secondsSince = (start) => (performance.now() - start) / 1000

// Unlike other drills' servers, it keeps protection and the trip-conflict check on.
class ProtectedServer extends Server {
  arguments() {
    return ['serve', '--data', this.data, '--listen', `127.0.0.1:${this.port}`, '--proxy', '127.0.0.1', '--sandbox', 'staging', '--log-level', 'warn', ...this.metricsFlags, ...this.settings]
  }
}

/** @returns {number} the peak resident bytes of a process so far, or 0 if it has ended */
function peakMemory(pid) {
  try {
    return 1024 * Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/VmHWM:\s+(\d+)/)?.[1] ?? 0)
  } catch (error) {
    if (error.code === 'ENOENT' || error.code === 'ESRCH') return 0
    throw error
  }
}

/** @returns {string} the feed that it imported */
function importTimetable(folder, data, national, lines) {
  const feed = national ?? join(folder, 'feed')
  if (!national) writeTimetable(feed, { lines, services: 20, stations: 16 })
  const imported = run('import', national ? 'cn' : 'native', feed, '--data', data)
  assert.equal(imported.code, 0, imported.out + imported.err)
  say(national ? `timetable: ${national}` : `timetable: ${lines * 20} synthetic trains`)
  return feed
}

// What the load generator's replies add up to.
class Totals {
  orders = { hold: 0, pay: 0, refund: 0 }
  tickets = { hold: 0, pay: 0, refund: 0 }
  /** @type {Record<string, number>} by operation and error code */
  refused = {}
  unanswered = 0

  add({ operations }) {
    for (const [name, { latency, tickets, status, code }] of Object.entries(operations)) {
      this.orders[name] += latency.count
      this.tickets[name] += tickets
      this.unanswered += status['0'] ?? 0
      for (const [why, count] of Object.entries(code)) this.refused[`${name} ${why}`] = (this.refused[`${name} ${why}`] ?? 0) + count
    }
  }
}

/** @returns {Promise<{ report: object, lags: Record<string, number> }>} with the longest lag of each read model, in seconds */
async function runLoad(server, totals, options) {
  const client = new Client(server.port, 1)
  const load = startLoad(['--port', server.port, ...parties, ...options, '--warm-up', 0, '--seconds', MINUTES_MAX * 60, '--timeout', 300])
  const lags = { sums: 0, order_index: 0 }
  try {
    let report
    while (!report) {
      report = await Promise.race([load.report, sleep(100)])
      const metrics = await metricsOf(client)
      for (const name of Object.keys(lags)) lags[name] = Math.max(lags[name], metrics(`${name}_lag_seconds`))
    }
    totals.add(report)
    return { report, lags }
  } finally {
    load.child.kill()
    client.close()
  }
}

const lagText = (lags) => `cash up to ${shown(lags.sums)} s behind, order index ${shown(lags.order_index)} s`

/** @returns {Promise<{ rates: number[], heldShare: number }>} paid tickets a second in each tenth, and the share of its holds that the last one got */
async function sell(server, totals, tickets, loadOptions) {
  const rates = []
  let heldShare = 1
  for (let tenth = 1; tenth <= 10; ++tenth) {
    const wanted = Math.max(1, Math.ceil((tickets * tenth) / 10) - totals.tickets.pay)
    const { report, lags } = await runLoad(server, totals, [...scenarios, ...loadOptions, '--tickets', wanted, '--seed', tenth])
    const { hold, pay } = report.operations
    rates.push(pay.tickets / report.seconds)
    say(`tenth ${tenth}: ${shown(rates.at(-1))} tickets/s; hold p99 ${shown(hold.latency.p99_us / 1000)} ms, slowest ${shown(hold.latency.max_us / 1000)} ms; peak ${gigabytes(peakMemory(server.process.pid))}; ${lagText(lags)}`)
    heldShare = hold.latency.count / (hold.latency.count + (hold.code.sold_out ?? 0))
  }
  return { rates, heldShare }
}

async function untilReportsCaughtUp(client) {
  const began = performance.now()
  while ((await metricsOf(client))('reporting_lag_rows') > 0) {
    assert(secondsSince(began) < MINUTES_MAX * 60, 'the reports did not catch up')
    await sleep(100)
  }
  say(`reports have caught up ${shown(secondsSince(began))} s after that`)
}

// Purchases at a fixed rate, on top of the day's orders. More are offered, because trains have sold out and go on doing so.
async function sellSteadily(server, totals, { tickets, steadyRate }, heldShare, loadOptions) {
  const began = performance.now()
  const stored = totals.orders.hold
  const offered = (1.05 * steadyRate) / heldShare
  const count = Math.ceil(offered * Math.min(STEADY_SECONDS_MAX, 0.5 + tickets / 10_000))
  const { report, lags } = await runLoad(server, totals, ['--scenario', 'purchase', ...loadOptions, '--rate', offered, '--count', count, '--seed', 11])
  const rate = report.operations.pay.latency.count / report.seconds
  say(`${shown(rate)} purchases/s for ${shown(report.seconds)} s, on top of ${shown(stored)} orders: ${lagText(lags)}`)
  return { rate, lags, seconds: secondsSince(began) }
}

// Holds expire in order. So when one more has expired and can be read, all have, and the read model has caught up.
async function untilHoldsExpired(client, token, search, totals) {
  const { journeys } = (await client.call('GET', search)).body
  const legs = journeys.flatMap(({ legs: [{ departure_id, from, to }], classes }) =>
    classes.filter(({ price, available }) => price && available > 0).map((each) => ({ departure_id, from: from.code, to: to.code, class: each.class })))
  const held = await client.hold(token, { legs: legs.slice(0, 1), passengers: [traveller(0)] })
  assert.equal(held.status, 201, held.text)
  totals.orders.hold += 1
  totals.tickets.hold += 1
  const giveUpAt = performance.now() + MINUTES_MAX * 60_000
  const path = `/api/v1/orders/${held.body.order_id}`
  while ((await client.call('GET', path, { token, timeout: 300_000 })).body.status !== 'EXPIRED') {
    assert(performance.now() < giveUpAt, 'the last hold did not expire')
    await sleep(200)
  }
}

/** @returns {Promise<(name: string) => number>} */
async function metricsOf(client) {
  const { text } = await client.call('GET', '/metrics', { timeout: 300_000 })
  return (name) => Number(text.match(new RegExp(`^chepiao_${name} (\\S+)`, 'm'))[1])
}

// What a server has in memory: its idempotency keys, and the free seats that the searches find.
async function stateOf(client, searches) {
  const seats = []
  for (const search of searches) {
    const { journeys } = (await client.call('GET', search)).body
    seats.push(...journeys.flatMap(({ classes }) => classes.map(({ available }) => available)))
  }
  return { keys: (await metricsOf(client))('idempotency_keys'), seats: seats.join() }
}

/** @returns {Promise<{ report?: object, output: string, peak: number }>} */
function verify(data) {
  return new Promise((resolve) => {
    let peak = 0
    const child = execFile(program, ['verify', '--data', data, '--json'], { maxBuffer: 1 << 28 }, (error, out, err) => {
      clearInterval(sampling)
      resolve({ report: out ? JSON.parse(out) : undefined, output: `${error?.signal ?? ''} ${out}${err}`, peak })
    })
    const sampling = setInterval(() => (peak = Math.max(peak, peakMemory(child.pid))), 50)
  })
}

function sayDiskUse(data, tickets) {
  const rows = execFileSync('du', ['--summarize', '--bytes', '--total', ...readdirSync(data)], { cwd: data, encoding: 'utf8' }).trim().split('\n')
  const sizes = rows.map((row) => row.split('\t')).filter(([bytes]) => bytes >= 10 * tickets)
  say(`disk, bytes a ticket: ${sizes.map(([bytes, name]) => `${name} ${shown(bytes / tickets)}`).join(', ')}`)
}

function checkCounts(check, totals, restarted, report) {
  const { orders, tickets } = totals
  const same = (what, found, expected) => check(what, found === expected, `${found} instead of ${expected}`)
  same('the restarted server knows the key of every acknowledged request', restarted.keys, orders.hold + orders.pay + orders.refund)
  same('the journal has every acknowledged order, and no other', report?.orders, orders.hold)
  same('no order is still held', report?.orders_reserved, 0)
  same('its ticketed orders are those paid and not refunded', report?.orders_ticketed, orders.pay - orders.refund)
  same('and so are its live tickets', report?.tickets_live, tickets.pay - tickets.refund)
}

async function runDay(check, server, folder, size, options) {
  const { data } = server
  const [demand, tokens] = [join(folder, 'demand.json'), join(folder, 'tokens')]
  const feed = importTimetable(folder, data, options.national, size.lines)
  execFileSync(join(dirname(program), 'chepiao_bench'), ['people', '--data', data, '--old', String(size.accounts), '--tokens', tokens])
  await server.start()
  await writeDemand(demand, { port: server.port, feed, pairs: size.pairs, exponent: 0.5 })
  const { pairs, first_date: date } = JSON.parse(readFileSync(demand, 'utf8'))
  const searches = pairs.slice(0, 100).map(({ query }) => `/api/v1/journeys?${query}&date=${date}`)
  const client = new Client(server.port, 1)
  const unsold = await stateOf(client, searches)

  const began = performance.now()
  const totals = new Totals()
  const travellers = options.knownTravellers ? ['--travellers', 5] : newTravellers
  const loadOptions = ['--demand', demand, '--tokens', tokens, '-c', size.connections, ...travellers]
  const { rates, heldShare } = await sell(server, totals, size.tickets, loadOptions)
  const sellingSeconds = secondsSince(began)
  const expireHolds = () => untilHoldsExpired(client, readFileSync(tokens, 'utf8').split('\n', 1)[0], searches[0], totals)
  await expireHolds()
  const { hold, pay, refund } = totals.tickets
  say(`${shown(pay)} tickets paid in ${shown(sellingSeconds)} s, in ${shown(totals.orders.pay)} orders; ${shown(refund)} refunded, ${shown(hold - pay)} expired`)
  say(`all expired and readable ${shown(secondsSince(began) - sellingSeconds)} s later; refused: ${JSON.stringify(totals.refused)}`)
  await untilReportsCaughtUp(client)

  const unpaid = totals.orders.hold - totals.orders.pay
  const steady = await sellSteadily(server, totals, size, heldShare, loadOptions)
  if (totals.orders.hold - totals.orders.pay > unpaid) await expireHolds()
  await untilReportsCaughtUp(client)
  check('no update of the reports has failed', (await metricsOf(client))('reporting_failures_total') === 0)
  check(`${shown(size.tickets)} tickets are paid, some are refunded, and some holds expire`, pay >= size.tickets && refund > 0 && hold > pay + 1)
  check('every request is answered', totals.unanswered === 0, `${totals.unanswered} are not`)

  const before = await stateOf(client, searches)
  const peaks = { selling: peakMemory(server.process.pid) }
  client.close()
  await server.kill()
  await server.start()
  const restarted = await stateOf(client, searches)
  check('after a kill and a restart, the same seats are free', restarted.seats === before.seats && before.seats !== unsold.seats)
  peaks.restart = peakMemory(server.process.pid)
  client.close()
  const ended = await server.stop()
  check('it stops cleanly', ended.code === 0, JSON.stringify(ended))

  const verifying = performance.now()
  const { report, output, peak } = await verify(data)
  peaks.verify = peak
  say(`restart ${shown(server.readyAfter / 1000)} s, verify ${shown(secondsSince(verifying))} s`)
  const minutes = (secondsSince(began) - steady.seconds) / 60
  check('verify is clean', report?.clean === true, output)
  checkCounts(check, totals, restarted, report)
  sayDiskUse(data, totals.tickets.pay)
  return { minutes, peaks, steady, lastTenth: rates.at(-1) / rates[0] }
}

/**
 * @param {(what: string, holds: boolean, otherwise?: string) => void} check
 * @param {{ short: boolean, tickets?: string, national?: string, 'known-travellers'?: boolean }} options
 */
export async function drill(check, { short, tickets, national, 'known-travellers': knownTravellers }) {
  const size = { ...(short ? small : full), ...(tickets && { tickets: Number(tickets) }) }
  assert(Number.isInteger(size.tickets) && size.tickets > 0, '--tickets takes a positive whole number')
  if (!short) national ??= realData('cn-timetable-2019')

  const folder = newFolder('record-day')
  // Each account stands for many buyers, and the day is compressed.
  const limits = ['--unpaid-orders-per-account', '100', '--open-orders-per-account', '100000', '--hold-seconds', String(size.holdSeconds)]
  const server = new ProtectedServer(join(folder, 'data'), ...limits, ...(knownTravellers ? ['--documents', 'any'] : []))
  try {
    const { minutes, peaks, steady, lastTenth } = await runDay(check, server, folder, size, { national, knownTravellers })
    // The short form shares its machine, and its programs are not optimised.
    if (short) return
    check(`at most ${MINUTES_MAX} minutes, with the reports, the restart and verify: ${shown(minutes)}`, minutes <= MINUTES_MAX)
    for (const [phase, bytes] of Object.entries(peaks)) check(`at most ${gigabytes(BYTES_MAX)} resident, ${phase}: ${gigabytes(bytes)}`, bytes <= BYTES_MAX)
    check(`the last tenth runs at ${LAST_TENTH_MIN} or more of the rate of the first: ${shown(lastTenth)}`, lastTenth >= LAST_TENTH_MIN)
    check(`it then keeps up ${shown(size.steadyRate)} purchases a second: ${shown(steady.rate)}`, steady.rate >= size.steadyRate)
    for (const [name, limit] of Object.entries(LAG_SECONDS_MAX)) check(`meanwhile ${name}_lag_seconds is at most ${limit}: ${shown(steady.lags[name])}`, steady.lags[name] <= limit)
  } finally {
    if (server.process) await server.kill()
    removeFolder(folder)
  }
}
