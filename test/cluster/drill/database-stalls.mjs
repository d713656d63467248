// Database trouble without a failover. The leader pauses, or refuses what it cannot store.
import { signal } from '../postgres-processes.mjs'
import { until } from '../wait.mjs'
import { duringWrites } from './node-faults.mjs'
import { whileBlocked } from './partitions.mjs'

// A stalled machine can cause a takeover at any time, but these faults leave no commit in doubt.
async function expectNoDoubt({ report, workload }, leader, fault) {
  const before = leader.exits.length
  await fault()
  await workload.timeToNextSale()
  const others = leader.exits.slice(before).filter(({ reason }) => reason !== 'takeover')
  report.note('a lock or a frozen standby ends the leader only by a takeover', others.map(({ outcome, reason }) => `${leader.name}: ${outcome} ${reason}`))
}

// For longer than the leader waits for a lock. In a deadlock the leader's statement gives way.
const lockTables = (schemas) => `
BEGIN;
SET LOCAL deadlock_timeout = '1min';
SELECT 'LOCK ' || string_agg(format('%I.%I', schemaname, tablename), ', ') FROM pg_tables WHERE schemaname LIKE '${schemas}' \\gexec
SELECT pg_sleep(4);
COMMIT;`

async function lock(drill, leader, schemas) {
  await duringWrites(drill)
  await expectNoDoubt(drill, leader, () => drill.stack.database.sql(lockTables(schemas)))
}

/** The lease is renewed meanwhile, so every request and background thread meets a lock. */
export const lockEveryStore = (drill, leader) => lock(drill, leader, 'chepiao\\_%')

/** The lease, the fences and the list of nodes. */
export const lockClusterTables = (drill, leader) => lock(drill, leader, 'chepiao')

/** Commits wait until the primary gives up on it, and Patroni makes the other standby synchronous. */
export async function freezeStandby(drill, leader) {
  const { standby } = await drill.stack.database.untilRedundant()
  const receiver = Number(await until('its receiver', () => standby.sql('SELECT pid FROM pg_stat_wal_receiver', 'postgres')))
  await duringWrites(drill)
  signal(receiver, 'SIGSTOP')
  await expectNoDoubt(drill, leader, () => drill.workload.timeToNextSale()).finally(() => signal(receiver, 'SIGCONT'))
}

export async function cutEveryNodeFromDatabase(drill) {
  const { stack } = drill
  await duringWrites(drill)
  await whileBlocked(stack.nodes.flatMap((node) => node.links.database), () => until('the leader to pause', async () => !(await stack.leader())))
}

/** As when PostgreSQL restarts. */
export async function endEverySession(drill) {
  await duringWrites(drill)
  await drill.stack.database.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'chepiao'")
}
