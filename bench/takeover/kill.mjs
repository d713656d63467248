// One kill of the leader, timed as buyers see it.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../../test/cluster/wait.mjs'
import { Client, order } from '../../test/drill/client.mjs'
import { metricIn } from './filled-stack.mjs'

const NEW_BUYER_MS = 25
const GIVE_UP_MS = 120_000
let passengers = 0

// Each buyer has a new connection, and cancels, so that the number of live tickets stays. Resolves to the time of the sale, if any.
async function tryToBuy(node, { token, departure, from, to }) {
  const client = new Client(node.port)
  const post = (path, body) => client.callOnce('POST', path, { token, body, key: randomUUID() }).catch(() => undefined)
  const held = await post('/api/v1/orders', order(departure, from, to, ++passengers))
  const soldAt = held?.status === 201 ? performance.now() : undefined
  if (soldAt) await post(`/api/v1/orders/${held.body.order_id}/cancel`)
  client.close()
  if (held && !soldAt && held.status !== 503) throw new Error(`a hold got ${held.status}: ${held.text}`)
  return soldAt
}

/** Resolves to the milliseconds from SIGKILL to the first acknowledged hold that was sent after it. */
export async function timeOneKill(stack, shop) {
  const leader = await stack.untilHealthy()
  const followers = stack.nodes.filter((node) => node !== leader)
  for (const node of followers) await until(`${node.name} to catch up`, async () => metricIn(await node.metrics(), 'follower_lagging') === 0)

  const buyers = []
  let killedAt
  let soldAt
  let failure
  // The kill comes at a random moment between two renewals of the lease, while orders are written.
  const killAt = performance.now() + 100 + Math.random() * 500
  while (soldAt === undefined) {
    if (failure) throw failure
    if (performance.now() > killAt + GIVE_UP_MS) throw new Error('sales did not resume')
    const counts = killedAt !== undefined
    buyers.push(tryToBuy(followers[buyers.length % followers.length], shop).then(
      (at) => { if (counts && at) soldAt = Math.min(soldAt ?? at, at) },
      (error) => (failure = error),
    ))
    if (!counts && performance.now() >= killAt) {
      killedAt = performance.now()
      buyers.push(leader.stop('SIGKILL'))
    }
    await sleep(NEW_BUYER_MS)
  }
  await Promise.all(buyers)
  // Only now, because its start would take the cores that on separate machines it does not share.
  leader.start()
  return soldAt - killedAt
}
