// The loss of the database's primary, and what clients must see until a standby is promoted.
import { freezePostgres, signal } from '../postgres-processes.mjs'
import { until } from '../wait.mjs'
import { duringWrites } from './node-faults.mjs'

/** Searches on the followers until `standby` is promoted. Resolves to {statuses, endedAt}, both from before the promotion. */
async function searchDuringOutage({ actions, gateways }, followers, standby) {
  const outage = { statuses: [], endedAt: 0 }
  await until(`the promotion of ${standby.name}`, async () => {
    const responses = await Promise.all(followers.map(({ name }) => actions.search(gateways.named(name))))
    const askedAt = performance.now()
    const { role, xlog } = await standby.status()
    if (xlog?.location) return true
    if (role === 'replica') {
      outage.statuses.push(...responses.map((response) => response?.status ?? 'no response'))
      outage.endedAt = askedAt
    }
    return false
  }, { every: 250 })
  return outage
}

/** Every other time the nodes hear nothing from it, as from a machine without power. Otherwise it refuses their connections. */
export async function killPrimary(drill, _, round) {
  const { stack, gateways, workload, report, alerts } = drill
  const { primary, standby, timeline } = await stack.database.untilRedundant()
  const leader = await stack.untilHealthy()
  await duringWrites(drill)
  const silenced = round % 2 === 0 ? stack.nodes.map((node) => node.links.database[stack.database.members.indexOf(primary)]) : []
  for (const link of silenced) link.block()
  await primary.kill()

  const killedAt = performance.now()
  const holds = []
  const observer = ({ method, path, sentAt, response }) => {
    const isNewHold = method === 'POST' && path === '/api/v1/orders' && !response.headers['idempotency-replayed']
    if (isNewHold && sentAt > killedAt) holds.push({ response, at: performance.now() })
  }
  gateways.observers.add(observer)
  const [outage, resumedAfter] = await Promise.all([
    searchDuringOutage(drill, stack.nodes.filter((node) => node !== leader), standby).finally(() => primary.start()),
    workload.timeToNextSale(),
  ])
  gateways.observers.delete(observer)
  for (const link of silenced) link.heal()
  report.measure('failover', resumedAfter)

  const refusals = holds.filter(({ at }) => at < outage.endedAt).map(({ response }) => `${response.status} Retry-After ${response.headers['retry-after']}`)
  const unless = (seen, isRight) => (seen.length === 0 ? ['none was answered'] : seen.filter((each) => !isRight(each)))
  report.note('followers answer every search during a database failover', unless(outage.statuses, (status) => status === 200))
  report.note('writes get 503 with Retry-After during a database failover', unless(refusals, (text) => /^503 Retry-After \d+$/.test(text)))
  const promoted = await until("the new primary's timeline", async () => (await standby.status()).timeline)
  report.note('the synchronous standby is promoted to a new timeline', promoted > timeline ? [] : [`timeline ${promoted} after ${timeline}`])
  await alerts.expect('ChepiaoNoLeader', 'ChepiaoDatabaseUnreachable')
}

/** As when its disk hangs. Its Patroni hangs in a query, and wakes up after the successor has sold, believing that it still leads. */
export async function freezePrimary(drill) {
  const { stack: { database }, workload, report } = drill
  const { primary, standby } = await database.untilRedundant()
  await duringWrites(drill)
  const frozen = freezePostgres(primary.data)
  try {
    await until(`the promotion of ${standby.name}`, async () => (await standby.status()).xlog?.location, { every: 250 })
    await workload.timeToNextSale()
  } finally {
    for (const pid of frozen) signal(pid, 'SIGCONT')
  }
  const after = await database.untilRedundant()
  report.note('a primary that wakes up does not depose its successor', after.primary === primary ? [primary.name] : [])
}
