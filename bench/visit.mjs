// A guest's whole visit, up to the ticket in the mailbox: purchases a second, and each stage's share of the server's CPU.
// Usage: ./dev bench visit [--seconds 15] [--rounds 3] [--baseline PROGRAM] [--rate VISITS_PER_SECOND] [--backlog CONFIRMATIONS]
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { until } from '../test/cluster/wait.mjs'
import { median, percentile, shown } from './figures.mjs'
import { program } from './ours.mjs'
import { Shop, stages } from './visit-shop.mjs'

const text = { type: 'string' }
const { values: options } = parseArgs({
  options: { seconds: { ...text, default: '15' }, rounds: { ...text, default: '3' }, baseline: text, rate: text, backlog: text },
})
const visitorsAtOnce = 32
const mailThreads = { letters: 'writing the email', outbox: 'the outbox', attachments: 'its PDF and calendar file', smtp: 'SMTP' }

/** Milliseconds of CPU so far, by mail thread; all others are "rest". */
function cpuOf(pid) {
  const out = { rest: 0 }
  for (const task of readdirSync(`/proc/${pid}/task`)) {
    const read = (name) => readFileSync(join(`/proc/${pid}/task`, task, name), 'utf8')
    const kind = Object.keys(mailThreads).find((name) => read('comm').startsWith(name)) ?? 'rest'
    out[kind] = (out[kind] ?? 0) + Number(read('schedstat').split(' ')[0]) / 1e6
  }
  return out
}

const together = (work) => Promise.all(Array.from({ length: visitorsAtOnce }, work))

/** Buyers come as fast as their tickets arrive. */
async function deliveredPerSecond(binary) {
  const shop = await Shop.open(binary)
  let isOver = false
  const crowd = together(async () => {
    while (!isOver) await (shop.unanswered.size > 1000 ? sleep(20) : shop.visit())
  })
  await sleep(3000)
  const before = shop.waits.length
  await sleep(options.seconds * 1000)
  const rate = (shop.waits.length - before) / options.seconds
  isOver = true
  await crowd
  await shop.server.stop('SIGKILL')
  return rate
}

/** The visitors pass each stage together, so that its cost stands apart. */
async function printShares() {
  const shop = await Shop.open(program)
  await together(() => shop.visit())
  await shop.untilDelivered()
  const visitors = Array.from({ length: 1000 }, () => shop.newVisitor())
  const [costs, first] = [{}, cpuOf(shop.server.pid)]
  for (const [name, stage] of Object.entries(stages)) {
    const [before, left] = [cpuOf(shop.server.pid).rest, [...visitors]]
    await together(async () => {
      while (left.length > 0) await stage(shop, left.pop())
    })
    await shop.untilDelivered()
    costs[name] = cpuOf(shop.server.pid).rest - before
  }
  const last = cpuOf(shop.server.pid)
  for (const [thread, name] of Object.entries(mailThreads)) costs[name] = last[thread] - first[thread]
  const total = Object.values(costs).reduce((sum, cost) => sum + cost)
  for (const [name, cost] of Object.entries({ ...costs, all: total })) {
    console.log(`  ${name.padEnd(28)}${(cost / visitors.length).toFixed(2)} ms ${(100 * cost / total).toFixed(0).padStart(4)} %`)
  }
  await shop.server.stop()
}

async function compareRates() {
  const rates = new Map([program, options.baseline].filter(Boolean).map((binary) => [binary, []]))
  for (let round = 0; round < options.rounds; ++round) {
    for (const [binary, all] of rates) all.push(await deliveredPerSecond(binary))
  }
  const [ours, baseline] = rates.values()
  console.log(`purchases a second with the ticket delivered: ${shown(median(ours))} (${ours.map(shown).join(', ')})`)
  if (baseline) console.log(`the baseline: ${shown(median(baseline))} (${baseline.map(shown).join(', ')}); ratio ${shown(median(ours) / median(baseline))}`)
}

async function keepRate() {
  const shop = await Shop.open(program)
  const [began, total, memory] = [performance.now(), options.rate * options.seconds, []]
  let next = 0
  await together(async () => {
    for (let n = next++; n < total; n = next++) {
      await sleep(Math.max(0, began + n * 1000 / options.rate - performance.now()))
      if (n % Math.ceil(total / 10) === 0) memory.push(shown(shop.server.memory() / 2 ** 20))
      await shop.visit()
    }
  })
  const rate = total * 1000 / (performance.now() - began)
  await shop.untilDelivered()
  console.log(`${total} visits at ${shown(rate)} a second: 99 % of the tickets within ${shown(percentile(shop.waits, 0.99) / 1000)} s; MiB by tenth: ${memory.join(', ')}`)
}

async function surviveBacklog() {
  const shop = await Shop.open(program)
  shop.mail.refuse = () => '421 4.3.2 Closed'
  await together(async () => {
    while (shop.visitors < options.backlog) await shop.visit(['guest', 'hold', 'payment'])
  })
  await shop.server.stop('SIGKILL')
  shop.mail.refuse = () => undefined
  const began = performance.now()
  await shop.start()
  await until('the backlog', () => shop.unanswered.size === 0, { seconds: 3600 })
  assert.equal(shop.waits.length, shop.visitors)
  console.log(`after kill -9, all ${shop.visitors} confirmations arrived with their tickets in ${shown((performance.now() - began) / 1000)} s`)
}

if (options.rate) await keepRate()
else if (options.backlog) await surviveBacklog()
else await compareRates().then(printShares)
process.exit(0)
