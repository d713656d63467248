// chepiao on PostgreSQL with a synchronous standby: its rate beside the embedded mode and plain SQL, and its unit costs.
import { statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { median, shown } from '../figures.mjs'
import * as ours from '../ours.mjs'
import { folder } from '../programs.mjs'
import { Postgres } from '../rivals/postgres.mjs'
import { withCores } from './cpu.mjs'
import { Deployment } from './deployment.mjs'

// 27 million tickets a day. A journal row then holds few commands, so a ticket takes more bytes than at the peak.
const AVERAGE_PURCHASES_PER_SECOND = 312

/** {perSecond, p99Ms}, and the microseconds of CPU per operation in each of `servers`. */
async function costOf(servers, port, load, operation = load.scenario) {
  const { found, cores } = await withCores(servers, load.seconds, () => ours.load(port, load))
  const rate = ours.succeeded(found, operation)
  return { ...rate, ...Object.fromEntries(Object.entries(cores).map(([name, busy]) => [`${name}Us`, (busy / rate.perSecond) * 1e6])) }
}

/**
 * A load of searches with changes, drawn from so many that few repeat. A second `channel` changes only the cache key.
 * @param {number} port @param {number} seconds
 */
async function uncachedSearches(port, seconds) {
  const path = await ours.searchPath(port)
  const file = join(folder, 'uncached.pages')
  writeFileSync(file, Array.from({ length: 100_000 * seconds }, (_, n) => `${path}&changes=1&channel=web&channel=${n}`).join('\n'))
  return { scenario: 'page', lines: 0, more: ['--pages', file] }
}

async function withPostgres(options, measure) {
  const postgres = new Postgres()
  await postgres.start({ departures: ours.limits.rivalDepartures, seats: ours.seats, ...options })
  const found = await measure(postgres)
  await postgres.stop()
  return found
}

async function withDeployment(postgres, imported, measure) {
  const deployment = new Deployment()
  await deployment.start(postgres, imported)
  const found = await measure(deployment, { leader: deployment.leader, primary: postgres.server, standby: postgres.standby })
  await deployment.stop()
  return found
}

async function oneStatement(postgres, name, rivalSeconds) {
  const seconds = Math.ceil(rivalSeconds / 2)
  const seen = {}
  for (const c of [16, 64, 256]) {
    await postgres.settle()
    seen[`${name}_${c}`] = await postgres.measure('hold_one_statement.sql', { clients: Math.min(c, ours.limits.connections), seconds })
  }
  return seen
}

// The two rates of chepiao are neighbours in either order, because a shared machine changes speed.
function partsOfRound(imported, { seconds, rivalSeconds }) {
  const holds = { scenario: 'hold', connections: 256, seconds }
  return [
    async () => {
      const server = await ours.serve(ours.unsold(imported, 'sale'))
      const embedded = await costOf({ leader: server }, server.port, holds)
      await server.stop()
      return { embedded }
    },
    () => withPostgres({ hasStandby: true }, async (postgres) => ({
      replicated: await withDeployment(postgres, imported, ({ leader }, servers) => costOf(servers, leader.port, holds)),
      ...(await oneStatement(postgres, 'sql_with_standby', rivalSeconds)),
    })),
    () => withPostgres({}, (postgres) => oneStatement(postgres, 'sql_alone', rivalSeconds)),
  ]
}

async function bytesPerTicket(deployment, load) {
  const before = await deployment.storedBytes()
  const found = await ours.load(deployment.leader.port, { ...load, scenario: 'purchase', warmUpSeconds: 0 })
  const after = await deployment.storedBytes()
  const { perSecond } = ours.succeeded(found, 'pay')
  const tickets = found.operations.pay.latency.count
  return { perSecond, tickets, wal: (after.wal - before.wal) / tickets, tables: (after.tables - before.tables) / tickets }
}

async function storage(postgres, imported, seconds) {
  const { leader, ...found } = await withDeployment(postgres, imported, async (deployment) => {
    const atPeak = await bytesPerTicket(deployment, { connections: 256, seconds })
    // Second, when the accounts and their passengers exist.
    const atAverage = await bytesPerTicket(deployment, { connections: 64, seconds, more: ['--rate', Math.min(AVERAGE_PURCHASES_PER_SECOND, atPeak.perSecond / 2)] })
    return { leader: deployment.leader, atPeak, atAverage }
  })
  return { ...found, readModel: statSync(join(leader.data, 'store.db')).size / (found.atPeak.tickets + found.atAverage.tickets) }
}

function unitCosts(postgres, imported, seconds) {
  return withDeployment(postgres, imported, async (deployment, database) => {
    await deployment.addFollower()
    const { leader, follower } = deployment
    const servers = { ...database, follower }
    const memory = () => ({ leader: leader.memory(), follower: follower.memory() })
    const cost = (node, scenario, connections, more = {}) => costOf(servers, node.port, { scenario, connections, seconds, ...more }, scenario === 'purchase' ? 'pay' : scenario)
    const planned = await uncachedSearches(follower.port, seconds)
    return {
      idleBytes: memory(),
      searchOnLeader: await cost(leader, 'search', 64),
      searchOnFollower: await cost(follower, 'search', 64),
      plannedSearch: await cost(follower, 'get', 8, planned),
      purchase: await cost(leader, 'purchase', 256),
      forwardedHold: await cost(follower, 'hold', 64),
      newPassenger: await cost(leader, 'hold', 64, { more: ['--fresh-travellers', 1] }),
      loadedBytes: memory(),
    }
  })
}

export async function measureCluster(imported, plan, say) {
  const rounds = []
  const parts = partsOfRound(imported, plan)
  for (let n = 0; n < plan.rounds; ++n) {
    say(`round ${n + 1} of ${plan.rounds}: embedded, on PostgreSQL, and plain SQL`)
    const seen = {}
    for (const part of parts) Object.assign(seen, await part())
    for (const [name, each] of Object.entries(seen)) say(`  ${name.padEnd(22)} ${shown(each.perSecond).padStart(9)}/s   p99 ${shown(each.p99Ms)} ms`)
    rounds.push(seen)
    parts.reverse()
  }
  const medianOf = (name) => Object.fromEntries(Object.keys(rounds[0][name]).map((field) => [field, median(rounds.map((round) => round[name][field]))]))
  say('unit costs')
  const seconds = Math.max(plan.seconds * 0.6, 1)
  const capacity = await withPostgres({ hasStandby: true, departures: 1 }, async (postgres) => ({
    storage: await storage(postgres, imported, seconds),
    costs: await unitCosts(postgres, imported, seconds),
  }))
  return { rounds, rates: Object.fromEntries(Object.keys(rounds[0]).map((name) => [name, medianOf(name)])), ...capacity }
}
