// ./dev bench products: the server's CPU time for searches and holds, with one fare and with three.
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { day } from '../test/drill/client.mjs'
import { median } from './figures.mjs'
import * as ours from './ours.mjs'
import { folder } from './programs.mjs'
import { Contender } from './realistic/contender.mjs'
import { parties, writeDemand } from './realistic/demand.mjs'
import { writeTimetable } from './timetable.mjs'

const { values: options } = parseArgs({
  options: { baseline: { type: 'string' }, national: { type: 'string' }, rounds: { type: 'string', default: '5' } },
})
const ACCOUNTS = 200
const PAIRS = 5000
const TURNS = 6 // of each load in a round

const THREE_FARES = {
  'products.toml': `product = [
  { code = "standard", default = true },
  { code = "saver", percent = 70, capacity = 100 },
  { code = "flex", percent = 120 },
]`,
  'rules.toml': `extends = "built-in"
[[set]]
id = 11
name = "Saver"
valid_from = 2020-01-01
products = ["saver"]
change = { times = "once", tiers = [{ at_least = "24h", percent = 50 }] }

[[set]]
id = 12
name = "Flex"
valid_from = 2020-01-01
products = ["flex"]
refund = { tiers = [{ at_least = "0h", percent = 0 }] }
change = { times = "any", tiers = [{ percent = 0 }] }`,
}

async function seeded(name, build, files = {}) {
  const path = join(folder, `${name}-feed`)
  if (options.national) cpSync(options.national, path, { recursive: true })
  else writeTimetable(path, { ...ours.shape, lines: ours.limits.nationLines })
  for (const [file, text] of Object.entries(files)) writeFileSync(join(path, file), text)
  const contender = new Contender(name, build)
  await contender.seed({ nation: { format: options.national ? 'cn' : 'native', path } }, ACCOUNTS)
  return contender
}

/** @returns the rows of the table, as options of chepiao_load. The searches that must miss the cache come first. */
async function loadsFor(contender) {
  const server = await contender.serve('nation', ours.easySettings)
  const skewedFile = join(folder, 'skewed.json')
  await writeDemand(skewedFile, { port: server.port, feed: join(folder, `${contender.name}-feed`), pairs: PAIRS, exponent: 1 })
  await server.stop()
  const { pairs, day_weights: days, ...rest } = JSON.parse(readFileSync(skewedFile, 'utf8'))
  let files = 0
  const searches = (count, { among = pairs, query = '', ...fields }) => {
    const file = join(folder, `demand-${++files}.json`)
    const even = among.map((pair) => ({ ...pair, weight: 1, query: pair.query + query }))
    writeFileSync(file, JSON.stringify({ ...rest, day_weights: days.map(() => 1), pairs: even, ...fields }))
    return { scenario: 'search', count, more: ['--demand', file] }
  }
  const usual = pairs[Math.floor(pairs.length / 2)]
  return {
    'Search, not cached': searches(1000, {}),
    'Search, cached': searches(4000, { among: pairs.filter((_, rank) => rank % 50 === 25), day_weights: [1] }),
    'Search, cached, not compressed': { scenario: 'get', count: 4000, more: ['--path', `/api/v1/journeys?${usual.query}&date=${day(2)}`] },
    'Search with a time of day': searches(1000, { query: '&depart_after=06:00' }),
    'Search with changes': searches(100, { query: '&changes=1' }),
    'Lowest fares of a week': searches(500, { path: '/api/v1/lowest-fares' }),
    'Mix: 98 searches to a purchase': { scenario: 'search=98', count: 2000, more: ['--scenario', 'purchase=1', '--demand', skewedFile, ...parties] },
    Hold: { scenario: 'hold', count: 500, more: ['--demand', skewedFile, ...parties] },
  }
}

const cpuMicros = ({ pid }) =>
  readdirSync(`/proc/${pid}/task`).reduce((sum, task) => sum + parseInt(readFileSync(`/proc/${pid}/task/${task}/schedstat`, 'utf8')), 0) / 1000

/** The CPU time of all threads, once the server is idle. */
async function settledCpu(server) {
  for (;;) {
    const before = cpuMicros(server)
    await sleep(20)
    if (cpuMicros(server) - before < 1000) return cpuMicros(server)
  }
}

/** @returns the CPU time of one request in µs */
async function measure(contender, server, { scenario, count, more }, seed) {
  const before = cpuMicros(server)
  const report = await contender.load(server, { scenario, connections: 16, seconds: 600, warmUpSeconds: 0, lines: 0, more: [...more, '--count', count, '--seed', seed] })
  ours.succeeded(report, scenario.split('=')[0])
  return ((await settledCpu(server)) - before) / count
}

const contenders = [
  ...(options.baseline ? [await seeded('baseline', resolve(options.baseline))] : []),
  await seeded('one', ours.build),
  await seeded('three', ours.build, THREE_FARES),
]
const loads = await loadsFor(contenders[0])
const turns = Object.fromEntries(Object.keys(loads).map((title) => [title, []]))
for (let round = 1; round <= Number(options.rounds); ++round) {
  process.stderr.write(`round ${round} of ${options.rounds}\n`)
  const running = []
  for (const each of contenders) {
    const server = await each.serve('nation', ours.easySettings)
    await each.warmSessions(server)
    await settledCpu(server)
    running.push([each, server])
  }
  // Short turns with the same requests, because a shared machine changes its speed within seconds.
  for (const [title, load] of Object.entries(loads)) {
    for (let turn = 0; turn < TURNS; ++turn) {
      const found = {}
      const seed = Object.values(turns).flat().length + 1
      for (const [each, server] of running) found[each.name] = await measure(each, server, load, seed)
      turns[title].push(found)
      running.push(running.shift())
    }
  }
  for (const [, server] of running) await server.stop()
}

function cell(name, title) {
  const micros = median(turns[title].map((turn) => turn[name]))
  const ratio = median(turns[title].map((turn) => turn[name] / turn[contenders[0].name]))
  return `${micros.toFixed(1)} µs (${ratio.toFixed(2)})`
}
const row = (title) => Object.fromEntries(contenders.map(({ name }) => [name, cell(name, title)]))
console.table(Object.fromEntries(Object.keys(loads).map((title) => [title, row(title)])))
process.exit(0)
