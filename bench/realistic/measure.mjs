// The realistic benchmark: this build and the baseline take turns at each measurement. See bench/README.md.
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { median, shown } from '../figures.mjs'
import * as ours from '../ours.mjs'
import { folder, run } from '../programs.mjs'
import { writeTimetable } from '../timetable.mjs'
import { Contender } from './contender.mjs'
import { newTravellers, parties, writeDemand } from './demand.mjs'
import { copyPages, pageKinds, pagesFile, writePages } from './pages.mjs'
import { startProvider } from './provider.mjs'

/**
 * @typedef {object} Plan
 * @property {number} rounds
 * @property {number} seconds of each load
 * @property {number} pageSeconds of a load of pages, and of its warm-up
 * @property {boolean} onlyPages
 * @property {number} accounts
 * @property {number} pairs of stations
 * @property {number} commands holds in process
 * @property {number} holdsPerSecond beside the pages and the searches
 */

const SEARCHES_PER_HOLD = 100
// Well below the 256 calls to the provider at a time beyond which the baseline refuses payments.
const BUYERS = 160
const REFUSED_SHARE_MAX = 0.01
// Protection challenges an account that orders several times sooner than this after viewing a departure.
const READING_MS = 700
const demandFile = join(folder, 'demand.json')
const tls = { certificate: join(folder, 'certificate.pem'), key: join(folder, 'key.pem') }

function syntheticFeed(name, shape) {
  const path = join(folder, `${name}-feed`)
  writeTimetable(path, shape)
  return { format: 'native', path }
}

async function prepare(contenders, plan, national) {
  const feeds = {
    lines: syntheticFeed('lines', ours.shape),
    nation: national ? { format: 'cn', path: national } : syntheticFeed('synthetic', { ...ours.shape, lines: ours.limits.nationLines }),
  }
  await Promise.all(contenders.map((each) => each.seed(feeds, plan.accounts)))
  const server = await ours.serve(contenders[0].unsold('nation'))
  await writeDemand(demandFile, { port: server.port, feed: feeds.nation.path, pairs: plan.pairs, exponent: 1 })
  await writePages(demandFile, server.port)
  await server.stop()
  run('openssl', ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-subj', '/CN=bench', '-out', tls.certificate, '-keyout', tls.key])
}

// With protection on, a rare refusal is right, such as an account's second unpaid order. It never counts as served.
function served(report) {
  const operations = Object.entries(report.operations)
  for (const [name, { status, code, refused_per_second, succeeded_per_second }] of operations) {
    if (status['0'] || refused_per_second > REFUSED_SHARE_MAX * succeeded_per_second) {
      throw new Error(`${name}: ${JSON.stringify(status)} ${JSON.stringify(code)}`)
    }
  }
  return { perSecond: operations.reduce((sum, [, each]) => sum + each.succeeded_per_second, 0), p99Ms: report.latency.p99_us / 1000 }
}

async function pagesOfKind(contender, server, nginx, { pageSeconds, holdsPerSecond }, kind) {
  const times = { seconds: pageSeconds, warmUpSeconds: pageSeconds / 3, lines: 0 }
  const browsing = (seed, file = pagesFile(kind)) => ({ ...times, scenario: 'page', connections: 16, more: ['--pages', file, '--seed', seed] })
  // A server has been searched before a sale begins.
  await contender.load(server, { ...browsing(1), warmUpSeconds: 0 })
  const orders = ['--demand', demandFile, ...parties, ...newTravellers]
  const buying = [...orders, '--rate', holdsPerSecond, '--seed', 3 + pageKinds.indexOf(kind)]
  const [browsed, sold] = await Promise.all([
    contender.load(server, browsing(2)),
    contender.load(server, { ...times, scenario: 'purchase-stripe', connections: BUYERS, more: buying }),
  ])
  served(browsed)
  served(sold)
  const { page } = browsed.scenarios
  // Sales at a fixed rate leave a slow machine much less for pages. Sales in proportion give a ratio that repeats.
  const paired = await contender.load(server, {
    ...times, scenario: 'page', connections: 64, more: ['--scenario', 'purchase-stripe', '--pages', pagesFile(kind), ...orders, '--seed', 5 + pageKinds.indexOf(kind)],
  })
  served(paired)
  const copied = await contender.load(nginx, { ...browsing(2, await copyPages(kind, server.port)), seconds: pageSeconds / 4, warmUpSeconds: pageSeconds / 16 })
  served(copied)
  return {
    [`${kind}_paired_pages_per_second`]: paired.scenarios.page.per_second,
    [`${kind}_nginx_pages_per_second`]: copied.scenarios.page.per_second,
    [`${kind}_pages_per_second`]: page.per_second,
    [`${kind}_page_p99_ms`]: page.latency.p99_us / 1000,
    [`${kind}_purchases_per_second`]: sold.scenarios['purchase-stripe'].per_second,
  }
}

async function pages(contender, plan) {
  const provider = await startProvider()
  // The end of a load leaves orders unpaid, and the next load has the same accounts.
  const server = await contender.serve('nation', [...provider.settings, '--unpaid-orders-per-account', '100'])
  await contender.warmSessions(server)
  const found = {}
  for (const kind of pageKinds) Object.assign(found, await pagesOfKind(contender, server, provider, plan, kind))
  await server.stop()
  await provider.stop()
  return found
}

async function mix(contender, { seconds }) {
  const slowDisk = { LD_PRELOAD: join(ours.build, 'chepiao_slow_flush.so') }
  const server = await contender.serve('nation', ['--tls-certificate', tls.certificate, '--tls-key', tls.key], slowDisk)
  await contender.warmSessions(server, ['--tls'])
  const more = ['--scenario', 'purchase=1', '--tls', '--demand', demandFile, ...parties, ...newTravellers]
  const report = await contender.load(server, { scenario: `search=${SEARCHES_PER_HOLD}`, connections: 64, seconds, lines: 0, more })
  await server.stop()
  const { perSecond, p99Ms } = served(report)
  const { hold } = report.operations
  return { mix_per_second: perSecond, mix_p99_ms: p99Ms, mix_hold_p99_ms: hold && hold.latency.p99_us / 1000 }
}

async function checkedHolds(contender, { seconds }) {
  // The run makes more holds than there are accounts, and pays for none.
  const server = await contender.serve('lines', ['--unpaid-orders-per-account', '100'])
  await contender.warmSessions(server)
  await sleep(READING_MS)
  const report = await contender.load(server, { scenario: 'hold', connections: 256, seconds, more: newTravellers })
  await server.stop()
  return { checked_holds_per_second: served(report).perSecond }
}

async function easyHolds(contender, { seconds }) {
  const server = await ours.serve(contender.unsold('lines'), contender.program)
  const report = await ours.load(server.port, { scenario: 'hold', connections: 256, seconds })
  await server.stop()
  return { easy_holds_per_second: ours.succeeded(report, 'hold').perSecond }
}

async function searches(contender, { seconds }, holdsPerSecond) {
  const server = await contender.serve('lines', ours.easySettings)
  // Neither generator signs accounts up, so both start at once. The holds outlast the searches.
  const holding = { scenario: 'hold', connections: 64, seconds: seconds + 0.3, more: ['--rate', holdsPerSecond, ...newTravellers] }
  const [searched, held] = await Promise.all([
    ours.load(server.port, { scenario: 'search', connections: 64, seconds, accounts: 0 }),
    holdsPerSecond > 0 && contender.load(server, holding),
  ])
  await server.stop()
  const { perSecond } = ours.succeeded(searched, 'search')
  if (!held) return { idle_searches_per_second: perSecond }
  return { selling_searches_per_second: perSecond, selling_holds_per_second: ours.succeeded(held, 'hold').perSecond }
}

async function inProcess(contender, { commands }) {
  const data = contender.unsold('lines')
  const pipeline = await contender.inProcess('pipeline', '--data', data, '--commands', commands, '--in-flight', 1024)
  const replay = await contender.inProcess('replay', '--data', data)
  return { in_process_per_second: pipeline.holds_per_second, replayed_records_per_second: replay.records / replay.replay_seconds }
}

/**
 * @param {Plan} plan
 * @param {{ national?: string, baseline?: string }} folders a feed for `import cn`, and the rival's build folder
 * @param {(text: string) => void} say
 * @returns {Promise<{ ours: Record<string, number>, baseline?: Record<string, number>, rounds: object[] }>} medians
 */
export async function measureRealistic(plan, { national, baseline }, say) {
  const own = new Contender('ours', ours.build)
  const contenders = baseline ? [own, new Contender('baseline', baseline)] : [own]
  say(`realistic: ${shown(plan.accounts)} accounts and the demand`)
  await prepare(contenders, plan, national)

  // What a ratio compares runs back to back.
  const pageTurns = contenders.map((each) => [each, pages])
  const turns = plan.onlyPages ? pageTurns : [
    ...pageTurns,
    ...contenders.map((each) => [each, mix]),
    [own, easyHolds],
    ...contenders.map((each) => [each, checkedHolds]),
    [own, () => searches(own, plan, 0)],
    [own, () => searches(own, plan, plan.holdsPerSecond)],
    ...contenders.map((each) => [each, inProcess]),
  ]
  const rounds = []
  while (rounds.length < plan.rounds) {
    say(`realistic: round ${rounds.length + 1} of ${plan.rounds}`)
    const round = Object.fromEntries(contenders.map(({ name }) => [name, {}]))
    for (const [contender, measure] of turns) {
      const found = await measure(contender, plan)
      for (const [name, value] of Object.entries(found)) say(`  ${contender.name.padEnd(9)}${name.padEnd(28)} ${shown(value).padStart(9)}`)
      Object.assign(round[contender.name], found)
    }
    rounds.push(round)
    turns.reverse()
  }
  const mediansOf = (who) => Object.fromEntries(Object.keys(rounds[0][who]).map((name) => [name, median(rounds.map((round) => round[who][name]))]))
  return { ...Object.fromEntries(contenders.map(({ name }) => [name, mediansOf(name)])), rounds }
}
