// ./dev bench: ours and its rivals in one run, one after the other, several rounds; prints the table, keeps the figures.
import { mkdirSync, writeFileSync } from 'node:fs'
import { cpus, loadavg, release, totalmem } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { compareWithBaseline } from './baseline.mjs'
import { baselineRows, rows, tableText } from './bars.mjs'
import { measureCluster } from './cluster/measure.mjs'
import { clusterRows } from './cluster/rows.mjs'
import { median, shown } from './figures.mjs'
import { importTimetable, limits, shape } from './ours.mjs'
import { run } from './programs.mjs'
import { measureRealistic } from './realistic/measure.mjs'
import { pageRows, realisticFigures, realisticRows } from './realistic/rows.mjs'
import { measureInProcess, measureNation, measureNginx, measureOurs, measurePostgres, measureRedis, searchReplyBytes } from './rounds.mjs'
import { measureVisit, visitRows } from './visit/measure.mjs'

const here = new URL('.', import.meta.url).pathname
const { values: wish } = parseArgs({
  options: {
    quick: { type: 'boolean', default: false }, // one short round, without the cluster
    visit: { type: 'boolean', default: false }, // only the whole visit
    holds: { type: 'boolean', default: false }, // only holds and searches against the baseline
    pages: { type: 'boolean', default: false }, // only the results pages
    realistic: { type: 'boolean', default: false }, // only the realistic benchmark
    cluster: { type: 'boolean', default: false }, // only chepiao on PostgreSQL and what it is compared with: 3 minutes
    rounds: { type: 'string' },
    national: { type: 'string' }, // a folder that `chepiao import cn` reads
    out: { type: 'string', default: join(here, '../build/bench-result.json') },
    smoke: { type: 'boolean', default: false }, // every step once, too briefly to mean anything
    baseline: { type: 'string' }, // the build folder of another version; default: the last release, built from git history
    'no-baseline': { type: 'boolean', default: false },
  },
})
const plan = wish.quick
  ? { rounds: 1, seconds: 2, rivalSeconds: 2, inProcess: { commands: 200_000, rounds: 5, days: 5 } }
  : { rounds: 3, seconds: 5, rivalSeconds: 4, inProcess: { commands: 1_000_000, rounds: 20, days: 50 } }
const realisticPlan = { seconds: wish.quick ? 2 : 3, pageSeconds: wish.quick ? 3 : 8, onlyPages: wish.pages, accounts: 100_000, pairs: 5000, commands: 200_000, holdsPerSecond: 1500 }
const visitPlan = { seconds: wish.quick ? 5 : 15, visitors: 1000 }
if (wish.smoke) {
  Object.assign(visitPlan, { seconds: 3, visitors: 10 })
  Object.assign(realisticPlan, { seconds: 1, pageSeconds: 1, accounts: 2000, pairs: 20, commands: 1000, holdsPerSecond: 100 })
  Object.assign(plan, { rounds: 1, seconds: 0.3, rivalSeconds: 1, inProcess: { commands: 4_000, rounds: 1, days: 1, admission: ['--demands', 0.1], tickets: 10 } })
  Object.assign(limits, { connections: 4, warmUpSeconds: 0, rivalDepartures: 50, nationLines: 5 })
}
if (wish.rounds) plan.rounds = Number(wish.rounds)

const baselineTurns = wish.smoke ? 1 : 16
const say = (text) => process.stderr.write(`${text}\n`)
const busy = loadavg()[0] > 0.7
if (busy) say(`The machine is busy (load ${loadavg()[0].toFixed(1)}): take the figures with care.`)

function baselineBuild() {
  if (wish['no-baseline'] || wish.cluster) return undefined
  if (wish.baseline) return resolve(wish.baseline)
  if (wish.smoke) return undefined
  const built = run('bash', [join(here, 'build-baseline.sh')], { stdio: ['ignore', 'pipe', 'inherit'] }).trim()
  if (!built) say('No baseline: the git history lacks the last release. Fetch it, or use --baseline BUILD.')
  return built || undefined
}
const rival = baselineBuild()
const started = performance.now()

function report(found, table) {
  const git = (...args) => run('git', ['-C', here, ...args]).trim()
  const about = {
    date: new Date().toISOString(),
    commit: git('rev-parse', '--short', 'HEAD') + (git('status', '--porcelain', '-uno') ? '+' : ''),
    quick: wish.quick,
    busy,
    machine: { cpu: cpus()[0].model.trim(), cores: cpus().length, memory_gb: Math.round(totalmem() / 2 ** 30), kernel: release() },
  }
  mkdirSync(dirname(wish.out), { recursive: true })
  writeFileSync(wish.out, `${JSON.stringify({ ...about, table, ...found }, null, 1)}\n`)
  console.log(`\n${about.machine.cpu}, ${about.machine.cores} cores, Linux ${about.machine.kernel}; commit ${about.commit}${busy ? '; the machine was busy' : ''}`)
  console.log(`median of ${plan.rounds} round${plan.rounds > 1 ? 's' : ''}; client and server on the same cores, loopback; TLS in the realistic mix only\n`)
  console.log(tableText(table))
  say(`\n${Math.round((performance.now() - started) / 1000)} s; everything in ${wish.out}`)
  process.exit(0)
}

if (wish.holds) {
  if (!rival) throw new Error('--holds needs a baseline')
  const baseline = await compareWithBaseline(importTimetable('lines', shape), rival, baselineTurns, say)
  report({ baseline }, baselineRows(baseline))
}

const hasVisit = !(wish.cluster || wish.pages || wish.realistic)
const visit = hasVisit ? await measureVisit({ ...visitPlan, rounds: plan.rounds }, rival && join(rival, 'chepiao'), say) : undefined
if (wish.visit) report({ visit }, visitRows(visit))

const realistic = wish.cluster ? undefined : await measureRealistic({ ...realisticPlan, rounds: plan.rounds }, { national: wish.national, baseline: rival }, say)
if (realistic && wish.pages) report({ realistic }, pageRows(realistic))
if (realistic && wish.realistic) report({ figures: realisticFigures(realistic), realistic }, realisticRows(realistic))

const imported = importTimetable('lines', shape)
const cluster = wish.cluster || !(wish.quick || wish.smoke) ? await measureCluster(imported, plan, say) : undefined
if (wish.cluster) report({ cluster }, clusterRows(cluster))

const rounds = []
const searchBytes = await searchReplyBytes(imported)
for (let n = 0; n < plan.rounds; ++n) {
  const parts = [
    ['chepiao', () => measureOurs(imported, plan.seconds)],
    ['nginx', () => measureNginx(plan.rivalSeconds, searchBytes)],
    ['PostgreSQL', () => measurePostgres(plan.rivalSeconds)],
    ['Redis', () => measureRedis(plan.rivalSeconds)],
  ]
  if (n % 2 === 1) parts.reverse() // nobody is always first on a rested machine
  const seen = {}
  for (const [who, measure] of parts) {
    say(`round ${n + 1} of ${plan.rounds}: ${who}`)
    const found = await measure()
    for (const [name, each] of Object.entries(found)) say(`  ${name.padEnd(22)} ${shown(each.perSecond).padStart(9)}/s   p99 ${shown(each.p99Ms)} ms`)
    Object.assign(seen, found)
  }
  rounds.push(seen)
}
say('in process')
const alone = await measureInProcess(imported, plan.inProcess, plan.rounds)
say('nationwide')
const nation = await measureNation(wish.national)

const seen = { ...alone, ...nation }
for (const name of Object.keys(rounds[0])) {
  const of = (field) => median(rounds.map((round) => round[name][field]))
  seen[name] = { perSecond: of('perSecond'), p99Ms: of('p99Ms') }
}
const baseline = rival ? await compareWithBaseline(imported, rival, baselineTurns, say) : undefined
const table = [...visitRows(visit), ...realisticRows(realistic), ...rows(seen), ...baselineRows(baseline ?? {}), ...(cluster ? clusterRows(cluster) : [])]
const result = {
  figures: {
    visits: visit.ours.delivered, visits_of_baseline: visit.baseline && visit.ours.delivered / visit.baseline.delivered,
    ...realisticFigures(realistic),
    snapshot_start_of_replay: seen.replay.snapshot_start_seconds / seen.replay.replay_seconds,
    holds_16: seen.holds_16.perSecond, holds_64: seen.holds_64.perSecond, holds_256: seen.holds_256.perSecond, holds_1024: seen.holds_1024.perSecond,
    hold_p99_ms_64: seen.holds_64.p99Ms, search: seen.search.perSecond, purchases: seen.purchase.perSecond,
    nginx_256: seen.nginx_256.perSecond, holds_of_nginx: seen.holds_256.perSecond / seen.nginx_256.perSecond,
    holds_of_postgres: table.find((row) => row.measure.includes('one statement (')).ratio,
    holds_of_redis_always: table.find((row) => row.measure.includes('flush always')).ratio,
    search_of_nginx: seen.search.perSecond / seen.nginx_64.perSecond, hot_of_spread: seen.hot.perSecond / seen.spread.perSecond,
    pipeline_1024: seen.pipeline_1024.holds_per_second, replay_s_per_million: seen.replay.replay_seconds_per_million_events,
    bytes_per_departure: seen.memory.bytes_per_departure, bytes_per_ticket: seen.memory.bytes_per_ticket_keys_forgotten,
    nation_bytes: seen.nation_bytes, best_fit_of_bound: seen.seats.best_fit_of_bound, load_of_hindsight: seen.admission.load_bid_prices_wrong,
    journeys_p99_ms: seen.journeys && Math.max(seen.journeys.any_p99_ms, seen.journeys.busy_p99_ms, seen.journeys.cities_p99_ms),
  },
}
report({ ...result, visit, realistic, rounds, baseline, alone, nation, searchBytes, cluster }, table)
