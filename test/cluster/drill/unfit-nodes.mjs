// A follower that comes back with a wrong clock, setting or name. It must stand aside, and the others must go on selling.
import { Clock, hour, removeClockFiles } from '../../compat/lib/clock.mjs'
import { until } from '../wait.mjs'
import { killLeader } from './node-faults.mjs'

const replacing = (flags, name, value) => flags.map((each, i) => (flags[i - 1] === name ? value : each))
const without = (flags, name) => flags.filter((each, i) => each !== name && flags[i - 1] !== name)

/** Restarts a follower with what `change` returns, runs `action` while it reports the problem, and restores it. */
async function whileUnfit({ stack, random, report }, leader, code, change, action) {
  const node = random.pick(stack.nodes.filter((each) => each !== leader))
  const { env, flags } = node
  await node.stop()
  Object.assign(node, change(node)).start()
  await until(`the problem ${code}`, async () => {
    const { nodes } = JSON.parse((await stack.command('cluster', 'status', '--json')).out)
    return nodes.some(({ problems }) => problems.some((each) => each.code === code))
  }, { every: 250 })
  await action()
  report.note('an unfit node is neither ready nor elected', (await node.isReady()) || (await node.leads()) ? [`${node.name} with ${code}`] : [])
  await node.stop()
  removeClockFiles(node.process.pid)
  Object.assign(node, { env, flags }).start()
}

function skewClock(drill, leader, offset) {
  // libfaketime does not correct the deadlines of librdkafka's waits, which could then last two hours.
  const change = ({ env, flags }) => ({ env: { ...new Clock(Date.now() + offset).environment(), ...env }, flags: without(flags, '--kafka') })
  return whileUnfit(drill, leader, 'clock_skew', change, () => killLeader(drill, leader))
}

export const setClockAhead = (drill, leader) => skewClock(drill, leader, 2 * hour)

export const setClockBack = (drill, leader) => skewClock(drill, leader, -2 * hour)

/** As leader, it would let holds expire that the ledger expects to last. */
export function shortenHolds(drill, leader) {
  return whileUnfit(drill, leader, 'settings_differ', ({ flags }) => ({ flags: replacing(flags, '--hold-seconds', '120') }), () => killLeader(drill, leader))
}

/** The leader stays, because the name would be free without it. */
export function takeLeadersName(drill, leader) {
  return whileUnfit(drill, leader, 'name_taken', ({ flags }) => ({ flags: replacing(flags, '--node', leader.name) }), () => drill.workload.timeToNextSale())
}
