// What the drill checks once the faults are over and every request has been answered.
import { until } from '../wait.mjs'
import { unnoticedDamage } from './audit-control.mjs'
import { audit, RULES } from './audit.mjs'
import { eventStreamFindings } from './event-stream.mjs'
import { observe } from './observe.mjs'

const REVOKED = 'a revoked token never works again, on any node'

/** Watch jobs order and refunds go out in the background, so a finding counts only if it stays. */
async function settledAudit(drill, rules) {
  let last
  await until('a clean audit', async () => {
    const state = await observe(drill)
    last = { state, findings: audit(drill.ledger, state) }
    return rules.every((rule) => last.findings[rule].length === 0)
  }, { seconds: 90, every: 1000 }).catch((error) => {
    if (!last) throw error
  })
  for (const rule of rules) drill.report.note(RULES[rule].title, last.findings[rule])
  return last.state
}

async function tryRevokedTokens({ actions, gateways, ledger, report }) {
  await Promise.all(gateways.nodes.map(async (gateway) => {
    for (const token of ledger.revokedTokens) {
      await until(`an answer from ${gateway.name}`, async () => [200, 401].includes(await actions.tryRevokedToken(gateway, token)))
    }
  }))
  report.note(REVOKED, ledger.revivedTokens)
}

// Afterwards the nodes know only what the database holds.
async function loseEveryDisk({ stack }) {
  await Promise.all(stack.nodes.map((node) => node.stop('SIGKILL').then(() => node.deleteDisk())))
  for (const node of stack.nodes) node.start()
  await stack.untilHealthy()
}

export async function verifyFindings({ stack }) {
  const { code, out, err } = await stack.command('verify', '--key-file', stack.keyFile, '--json')
  return code === 0 ? [] : [`exit ${code}: ${out}${err}`]
}

async function statusFindings({ stack }) {
  let roles
  await until('the status', async () => {
    roles = JSON.parse((await stack.command('cluster', 'status', '--json')).out).nodes.map(({ name, role }) => `${name} ${role}`).join()
    const leader = await stack.leader()
    return roles === stack.nodes.map((node) => `${node.name} ${node === leader ? 'leader' : 'follower'}`).join()
  }, { seconds: 60, every: 500 }).then(() => (roles = undefined), (error) => (roles ??= error.message))
  return roles === undefined ? [] : [roles]
}

// 1: it could not start, because the database was away.
function isExpectedExit({ outcome, reason, signal, wasReady }) {
  return (outcome === 70 && reason !== undefined) || (outcome === 1 && !wasReady) || (outcome === 0 && signal === 'SIGTERM') || (outcome === 'SIGKILL' && signal === 'SIGKILL')
}

/** The checks that need no working cluster. */
export function checkRecords({ stack, gateways, ledger, workload, report }) {
  report.note('no repeated request fails', workload.failures)
  report.note('every server error is a 503 with Retry-After', gateways.violations)
  report.note(REVOKED, ledger.revivedTokens)
  for (const node of stack.nodes) {
    for (const { outcome, reason } of node.exits) report.count('exits', reason ? `${outcome} (${reason})` : outcome)
    report.note('no node crashes', node.exits.filter((exit) => !isExpectedExit(exit)).map(({ outcome }) => `${node.name} ended with ${outcome}`))
  }
  report.acknowledged = ledger.counts()
}

export async function checkCluster(drill) {
  const { stack, ledger, report, alerts } = drill
  // Refunds wait for their next round, which a new leader starts at once.
  await settledAudit(drill, Object.keys(RULES).filter((rule) => rule !== 'money'))
  await tryRevokedTokens(drill)

  await loseEveryDisk(drill)
  const state = await settledAudit(drill, Object.keys(RULES))
  await tryRevokedTokens(drill)
  if (report.failed.length === 0) report.note('the audit notices each kind of planted damage', unnoticedDamage(ledger, state))
  if (stack.kafka) report.note('a Kafka consumer rebuilds every order', await eventStreamFindings(drill, state.apiOrders))
  report.note('`chepiao verify` is clean', await verifyFindings(drill))
  report.note('`chepiao cluster status` names the leader and both followers', await statusFindings(drill))
  await alerts.expectResolved()
}
