// Up to ten times the orders that a server can take: it keeps selling, refuses the rest but no payment, stays small and
// recovers. A control server runs at saturation at the same time and on the same core, so that the machine affects both alike.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { percentile } from '../../bench/figures.mjs'
import { Cgroup } from './cgroup.mjs'
import { Shop } from './overload-shop.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'overload: up to 10 times the orders that can be taken, an open loop'

// A small part of one core, so that ten times what a server can take can really be sent.
const limits = { cores: 0.15, memoryBytes: 512 << 20 }
// Before each step the quota is set to what gives this rate, so that the same connections make the same queue on any machine.
const saturationPerSecond = 2500
const quotaRange = { min: 0.05, max: 0.4 }
const saturatingConnections = 256
const salesShareMin = 0.85
const recoverySecondsMax = 5

/** @typedef {{times: number, connections: number, warmUp: number, seconds: number, searches?: boolean}} Step */
// A refused connection returns after up to six seconds, so a step is no shorter.
const usual = { connections: 1024, warmUp: 1, seconds: 6 }
/** @type {Step[]} */
const longSteps = [
  { ...usual, times: 1 },
  { ...usual, times: 2 },
  { ...usual, times: 5 },
  { ...usual, times: 10, warmUp: 0, seconds: 8 },
  { ...usual, times: 10, searches: true },
  { ...usual, times: 10, connections: 4000, warmUp: 6, seconds: 12 },
]
const shortSteps = [{ ...usual, times: 10, seconds: 2 }]

/** @param {number} share */
const percent = (share) => `${(100 * share).toFixed(0)} %`

export async function drill(check, { short, skip }) {
  const folder = newFolder('overload')
  const groups = {}
  const shops = []
  try {
    try {
      for (const name of ['tested', 'control']) groups[name] = new Cgroup(name, limits)
      groups.generator = new Cgroup('generator', { cores: 1, memoryBytes: 1 << 30 })
    } catch (error) {
      if (!short) throw new Error(`the drill needs control groups (bench/README.md#overload): ${error.message}`, { cause: error })
      skip('limits on CPU and memory', error.message)
    }
    const cores = readFileSync('/proc/self/status', 'utf8').match(/Cpus_allowed_list:(.*)/)[1].match(/\d+/g)
    const launcher = (name, core) => (groups[name] ? [...groups[name].launcher(), 'taskset', '-c', core] : [])
    for (const name of short ? ['tested'] : ['tested', 'control']) {
      shops.push(new Shop(join(folder, name), groups[name], { server: launcher(name, cores.at(-1)), generator: launcher('generator', cores[0]) }))
    }
    await runSteps(check, shops, short ? shortSteps : longSteps)
  } finally {
    for (const shop of shops) await shop.close()
    for (const group of Object.values(groups)) group.remove()
  }
  removeFolder(folder)
}

/**
 * Seconds until the first of 15 holds in a row that are as quick as before the load.
 * @param {Shop} shop @param {number} quickMs
 */
async function recoverySeconds(shop, quickMs) {
  const began = performance.now()
  let seconds = 0
  for (let inARow = 0; inARow < 15 && seconds < recoverySecondsMax; await sleep(50)) {
    const { status, ms } = await shop.hold()
    inARow = status === 201 && ms <= quickMs ? inARow + 1 : 0
    if (inARow === 0) seconds = (performance.now() - began) / 1000
  }
  return seconds
}

/**
 * Runs a load with payments beside it. The rate of sales counts the whole quota, used or not, and the background work that
 * was put off until afterwards.
 * @param {Shop} shop @param {Parameters<Shop['load']>[0]} load @param {number} quickMs
 */
async function measure(shop, load, quickMs) {
  const seconds = load.warmUp + load.seconds
  const observe = async () => {
    const cpuBefore = shop.group.cpuSeconds()
    await sleep(1000 * seconds)
    const quotaUsed = (shop.group.cpuSeconds() - cpuBefore) / (seconds * shop.group.cores)
    const backgroundBefore = shop.backgroundCpuSeconds()
    const recovery = await recoverySeconds(shop, quickMs)
    await shop.catchUp()
    return { quotaUsed, recovery, deferred: (shop.backgroundCpuSeconds() - backgroundBefore) / (seconds * shop.group.cores) }
  }
  const [operations, money, observed] = await Promise.all([shop.load(load), shop.moveMoney(seconds), observe()])
  const held = operations.hold.succeeded_per_second
  return { operations, money, held, sales: held / (1 + observed.deferred), ...observed }
}

function checkResponses(check, name, { operations, money }) {
  const unanswered = Object.values(operations).reduce((sum, each) => sum + (each.status['0'] ?? 0), 0)
  check(`${name}: everyone who asked was answered`, unanswered === 0, `${unanswered} without an answer`)
  const codes = Object.values(operations).flatMap((each) => Object.keys(each.code))
  check(`${name}: nothing but overloaded is refused`, codes.every((code) => code === 'overloaded'), codes.join())
  const failed = money.filter(({ status }) => status !== 200)
  check(`${name}: all ${money.length} payments, cancellations and refunds were carried out`, failed.length === 0, JSON.stringify(failed.slice(0, 3)))
}

/** Returns the step's row of the table. */
function checkAgainstControl(check, name, step, rate, tested, control) {
  const { hold } = tested.operations
  const share = tested.sales / control.sales / Math.min(1, rate / control.held)
  const p99Ms = Math.round(hold.latency.p99_us / 1000)
  check(`${name}: the control was saturated`, control.quotaUsed >= 0.9, `it used ${percent(control.quotaUsed)} of its quota`)
  if (!step.searches) check(`${name}: sales are at least ${percent(salesShareMin)} of saturation`, share >= salesShareMin, percent(share))
  // Latency counts from when an order was due. Where searches take connections too, that is mostly the wait for a free one.
  if (step.connections === usual.connections && !step.searches) check(`${name}: 99 % of the orders within a second`, p99Ms < 1000, `${p99Ms} ms`)
  check(`${name}: recovered within ${recoverySecondsMax} s`, tested.recovery < recoverySecondsMax)
  const both = (figure) => `${figure(tested)}, ${figure(control)}`
  return {
    'held/s': both(({ held }) => held.toFixed(0)),
    'quota used': both(({ quotaUsed }) => percent(quotaUsed)),
    'put off': both(({ deferred }) => percent(deferred)),
    sales: percent(share),
    'refused/s': Math.round(hold.refused_per_second),
    'p99 ms': p99Ms,
    'money p99': Math.round(percentile(tested.money.map(({ ms }) => ms), 0.99)),
    'recovery s': Number(tested.recovery.toFixed(1)),
  }
}

/** Starts a server, and returns its rate at saturation and the latency that counts as recovered. @param {Shop} shop @param {Step[]} steps */
async function warmUp(shop, steps) {
  await shop.server.start()
  shop.group?.setQuota(1) // hashing the passwords would take long
  await shop.prepare(steps.reduce((sum, step) => sum + step.warmUp + step.seconds, 0))
  // The first orders open departures and store travellers, and would make the server seem slow.
  await shop.load({ connections: 64, warmUp: 0, seconds: 2 })
  await shop.catchUp()
  shop.group?.setQuota(limits.cores)
  const calm = []
  for (; calm.length < 10; await sleep(50)) calm.push((await shop.hold()).ms)
  const { hold } = await shop.load({ connections: saturatingConnections, warmUp: 0.5, seconds: 1.5 })
  await shop.catchUp()
  return { saturation: hold.succeeded_per_second, quickMs: Math.max(2 * percentile(calm, 0.5), 50) }
}

/** Sets the quotas from the last rate at saturation, and returns the rate to expect. @param {Shop[]} shops @param {number} saturation */
function calibrate(shops, saturation) {
  const perCore = saturation / shops[0].group.cores
  const cores = Math.min(Math.max(saturationPerSecond / perCore, quotaRange.min), quotaRange.max)
  for (const { group } of shops) group.setQuota(cores)
  return cores * perCore
}

/** Without a control, only the responses are checked. @param {Function} check @param {Shop[]} shops @param {Step[]} steps */
async function runSteps(check, shops, steps) {
  const [tested, control] = shops
  const [warm] = await Promise.all(shops.map((shop) => warmUp(shop, steps)))
  let loadedMegabytes
  const table = {}
  let { saturation } = warm
  for (const step of steps) {
    const name = `${step.times}x, ${step.connections} connections${step.searches ? ', half searches' : step.warmUp ? '' : ', at once'}`
    if (control) saturation = calibrate(shops, saturation)
    const load = { ...step, rate: step.times * saturation }
    if (!control) {
      const [operations, money] = await Promise.all([tested.load(load), tested.moveMoney(step.warmUp + step.seconds)])
      checkResponses(check, name, { operations, money })
      continue
    }
    const [overloaded, saturated] = await Promise.all([
      measure(tested, load, warm.quickMs),
      measure(control, { ...step, connections: saturatingConnections, searches: false }, warm.quickMs),
    ])
    checkResponses(check, name, overloaded)
    table[name] = { quota: percent(tested.group.cores), ...checkAgainstControl(check, name, step, load.rate, overloaded, saturated) }
    saturation = saturated.held
    loadedMegabytes ??= control.peakMegabytes()
  }
  const megabytes = tested.peakMegabytes()
  if (control) {
    console.table(table)
    console.log(`    Pairs are the tested server and the control. Recovered means holds within ${warm.quickMs.toFixed(0)} ms.`)
    const orders = await tested.metric(/^chepiao_orders_in_memory/)
    console.log(`    memory: ${loadedMegabytes.toFixed(0)} MB loaded, ${megabytes.toFixed(0)} MB at the most, ${orders} orders in memory; control ${control.peakMegabytes().toFixed(0)} MB`)
    check('memory: a quarter more than loaded, and 1 KB an order', megabytes <= loadedMegabytes * 1.25 + orders / 1024)
  }
  if (tested.group) check('its memory limit is enough', megabytes < limits.memoryBytes >> 20, `${megabytes.toFixed(0)} MB`)
  check('no payment was refused', (await tested.metric(/^chepiao_overloaded_total\{urgency="money"/)) === 0)
  check('it sells afterwards', (await tested.hold()).status === 201)
  tested.group?.setQuota(1)
  tested.client.close()
  check('it stops cleanly', (await tested.server.stop()).code === 0)
  const verified = tested.server.verify()
  check('the journal verifies', verified.clean, verified.out + verified.err)
}
