// Network partitions. Each holds bytes back and delivers them when it heals, so old writes arrive late.
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../wait.mjs'
import { duringWrites } from './node-faults.mjs'

export async function whileBlocked(links, action, directions) {
  for (const link of links) link.block(directions)
  try {
    await action()
  } finally {
    for (const link of links) link.heal()
  }
}

/**
 * The leader's writes reach the database only after its successor has sold. One of them is sure to be a whole journal
 * row: a cancellation needs no other write first, and responses still flow, so that the leader waits for no earlier row.
 */
export async function delayLeadersWrites({ actions, workload }, leader) {
  const held = await actions.hold({ first: leader.name })
  await whileBlocked(leader.links.database, async () => {
    workload.spawn(() => actions.cancel(held, leader.name))
    workload.burst()
    await workload.timeToNextSale()
  }, ['requests'])
}

export async function cutLeaderFromDatabase(drill, leader) {
  await duringWrites(drill)
  await whileBlocked(leader.links.database, () => drill.workload.timeToNextSale())
}

/** Forwarded requests hang, and arrive late. The leader must go on selling to its own clients. */
export async function cutLeaderFromFollowers(drill, leader) {
  await duringWrites(drill)
  await whileBlocked([leader.links.peers], () => Promise.all([drill.actions.hold({ first: leader.name }), sleep(2000 + drill.random.below(2000))]))
}

/** For longer than a lease, so that the follower takes the leader for dead. */
export async function cutFollowerFromDatabase({ stack, workload, random }, leader) {
  const follower = random.pick(stack.nodes.filter((node) => node !== leader))
  await whileBlocked(follower.links.database, () => sleep(4000).then(() => workload.timeToNextSale()))
}

/** Commits hang, visible on the primary and not durable. */
export async function cutPrimaryFromStandbys(drill) {
  const { primary } = await drill.stack.database.untilRedundant()
  await duringWrites(drill)
  await whileBlocked([primary.links.standbys], async () => {
    await until('the leader to pause', async () => !(await drill.stack.leader()))
    await drill.alerts.expect('ChepiaoNoSynchronousStandby')
  })
}

async function cutPrimary(drill, linksOf) {
  const { database } = drill.stack
  const { primary } = await database.untilRedundant()
  await duringWrites(drill)
  await whileBlocked(linksOf(primary), () => until('another primary', async () => ![primary, undefined].includes(await database.primary()), { every: 250 }))
}

/** Patroni demotes the primary, and promotes a standby. */
export const cutPrimaryFromEtcd = (drill) => cutPrimary(drill, ({ links }) => [links.etcd])

/** The nodes still reach the old primary, and what they commit there is discarded later. */
export const isolatePrimary = (drill) => cutPrimary(drill, ({ links }) => [links.etcd, links.standbys])
