// Faults of chepiao's nodes. Each gets the drill's context and the current leader, and ends when sales have resumed.
import { setTimeout as sleep } from 'node:timers/promises'
import { freeze } from '../../support/freeze.mjs'
import { until } from '../wait.mjs'

/** Lets every client start a write, and returns at a random moment of those writes. */
export async function duringWrites({ workload, random }) {
  workload.burst()
  await sleep(random.below(40))
}

async function killAndAwaitSale({ workload, random, report }, leader) {
  // Half of the killed leaders are back at once, and compete for the lease.
  const staysDown = random.below(2) === 0
  const sale = workload.timeToNextSale()
  await leader.stop('SIGKILL')
  if (!staysDown) leader.start()
  report.measure('takeover', await sale)
  leader.start()
}

export async function killLeader(drill, leader) {
  await duringWrites(drill)
  await killAndAwaitSale(drill, leader)
}

/** The provider has made a refund, and the leader dies before it learns that. */
export async function killLeaderDuringRefund(drill) {
  const { actions, provider, stack } = drill
  const purchase = await actions.buy()
  let isWithheld = false
  provider.withholdNextRefund().then(() => (isWithheld = true))
  await actions.refund(purchase)
  await until('a refund at the provider', async () => isWithheld || void (await actions.hurryRefund(purchase)), { every: 250 })
  const leader = await until('a leader', () => stack.leader())
  await Promise.all([killAndAwaitSale(drill, leader), leader.process.exited.then(() => provider.link.heal())])
}

/** The leader wakes up after the takeover, with requests in its sockets. One has a token that its successor has revoked. */
export async function freezeLeader(drill, leader) {
  const { actions, gateways, workload, report, stack } = drill
  const token = await actions.openSession()
  await duringWrites(drill)
  await freeze(leader.process)
  for (let i = 0; i < 3; ++i) workload.spawn(() => actions.hold({ first: leader.name }))
  report.measure('takeover', await workload.timeToNextSale())
  await actions.revoke(token, stack.nodes.find((node) => node !== leader).name)
  const stale = actions.tryRevokedToken(gateways.named(leader.name), token)
  // The request must be in the socket first, and a frozen process cannot confirm that.
  await sleep(20)
  leader.signal('SIGCONT')
  await stale
}

/** The victim is the leader every other time. It must rejoin without help. */
export async function loseDisk(drill, leader, round) {
  const { stack, workload, alerts } = drill
  const victim = round % 2 === 0 ? leader : stack.nodes.find((node) => node !== leader)
  await duringWrites(drill)
  await victim.stop('SIGKILL')
  await Promise.all([victim.deleteDisk(), workload.timeToNextSale(), alerts.expect('ChepiaoNodeDown')])
  victim.start()
}

/** SIGTERM during writes, and a new start once sales go on. */
export async function restart({ stack, workload, report }, node) {
  const wasLeader = await node.leads()
  workload.burst()
  const signalledAt = performance.now()
  await node.stop()
  await workload.timeToNextSale()
  if (wasLeader) report.measure('handover', performance.now() - signalledAt)
  node.start()
  await stack.untilHealthy()
}

/** Followers first and the leader last. */
export async function restartInTurn(drill, leader) {
  const { stack, workload, report } = drill
  const failures = workload.failures.length
  for (const node of [...stack.nodes.filter((each) => each !== leader), leader]) await restart(drill, node)
  report.note('a rolling restart fails no repeated request', workload.failures.slice(failures))
}
