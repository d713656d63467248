// Two watch nodes are killed in turn, in the middle of an order, while both edit the same jobs.
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../cluster/wait.mjs'
import { freeze } from '../support/freeze.mjs'
import { day, traveller } from './client.mjs'
import { storedBytes } from './postgres.mjs'
import { accountPassword, startWatchCluster } from './watch-cluster.mjs'

export const title = 'watch-nodes: nodes that are killed in turn lose no edit and order once'

// The node dies when the server has handled this request, and never sees the response.
const killPoints = ['confirmSingleForQueue', 'leftTicket/query', 'queryOrderWaitTime', 'checkOrderInfo', 'submitOrderRequest']
const editedJobs = ['edited-1', 'edited-2', 'edited-3']

// With two dates, the server itself would not refuse a second order.
const waitingJob = (name, n) => ({ name, ways: [{ from: 'S0', to: 'S4' }], dates: [day(3), day(5)], classes: ['second'], people: [traveller(n).name], begins: `${day(2)} 09:00` })

/** Through both nodes at once, adds one train after another to `not_trains`. Returns the function that ends this. */
function startEditing(nodes) {
  const ledger = { acknowledged: [], refused: [], unanswered: [], unexpected: [] }
  let count = 0
  let isEditing = true
  const editors = nodes.map(async (node) => {
    for (; isEditing; await sleep(150)) {
      const edit = { train: `Z${++count}`, name: editedJobs[count % editedJobs.length] }
      const job = await node.job(edit.name).catch(() => undefined)
      if (!job) continue
      const changed = { ...job.wish, not_trains: [...(job.wish.not_trains ?? []), edit.train] }
      const { status, text } = await node.call('PUT', `jobs/${edit.name}`, changed, job.version).catch(() => ({ status: 503 }))
      ledger[{ 204: 'acknowledged', 412: 'refused', 503: 'unanswered' }[status] ?? 'unexpected'].push({ ...edit, text })
    }
  })
  return async () => {
    isEditing = false
    await Promise.all(editors)
    return ledger
  }
}

const faults = {
  kill: { begin: (node) => node.kill(), end: (node) => node.start() },
  freeze: { begin: (node) => freeze(node.process), end: (node) => node.process.kill('SIGCONT') },
  partition: { begin: (node) => node.link.block(), end: (node) => node.link.heal() },
}

const ordersOf = async ({ shop, buyer }) => (await shop.call('GET', '/api/v1/orders?limit=100', { token: buyer })).body.orders

/** Starts a job by an edit on the standby, and fails the active node while it works on that. Returns the seconds until the takeover. */
async function playRound(cluster, round, fault, requests) {
  const [victim, survivor] = (await cluster.nodes[0].isActive()) ? cluster.nodes : [...cluster.nodes].reverse()
  const job = waitingJob(`trip-${round}`, round)
  let failedAt
  cluster.beforeResponse = async (path) => {
    requests.push(path)
    if (failedAt || !path.includes(killPoints[round % killPoints.length])) return
    failedAt = performance.now()
    await fault.begin(victim)
  }
  for (const [node, ...request] of [[victim, 'POST', 'jobs', job], [survivor, 'PUT', `jobs/${job.name}`, { ...job, begins: undefined }]]) {
    const { status, text } = await node.call(...request)
    if (status !== 204) throw new Error(`${request[0]} ${job.name}: ${text}`)
  }
  await until('the takeover', () => failedAt && survivor.isActive())
  const seconds = (performance.now() - failedAt) / 1000
  await fault.end(victim)
  await until(`the order of ${job.name}`, async () => (await victim.job(job.name)).order)
  for (const { order_id, status } of await ordersOf(cluster)) if (status === 'RESERVED') await cluster.shop.pay(cluster.buyer, order_id)
  return seconds
}

async function checkEdits(check, nodes, ledger) {
  const texts = (node) => editedJobs.map((name) => node.read(`job-${name}.toml`)).join()
  await until('both nodes have the same jobs', () => texts(nodes[0]) === texts(nodes[1]))
  const isStored = ({ name, train }) => nodes[0].read(`job-${name}.toml`).includes(`"${train}"`)
  const lost = ledger.acknowledged.filter((edit) => !isStored(edit))
  check('every acknowledged edit is on both nodes', ledger.acknowledged.length > 0 && lost.length === 0, JSON.stringify(lost))
  check('edits of an outdated version are refused, and change nothing', ledger.refused.length > 0 && !ledger.refused.some(isStored))
  check('no edit fails otherwise', ledger.unexpected.length === 0, JSON.stringify(ledger.unexpected))
  console.log(`    edits: ${Object.entries(ledger).map(([outcome, all]) => `${all.length} ${outcome}`).join(', ')}, ${lost.length} lost`)
}

export async function drill(check, { short }) {
  const plan = short ? ['kill', 'kill'] : [...Array(10).fill('kill'), 'freeze', 'partition', 'partition', 'freeze']
  const cluster = await startWatchCluster({ takeover: 2, passengers: plan.length, hosts: short ? ['fast'] : ['broken', 'slow', 'fast'] })
  const { nodes, database } = cluster
  const stopEditing = startEditing(nodes)
  try {
    for (const name of editedJobs) await nodes[1].call('POST', 'jobs', { ...waitingJob(name, 0), only_tell: true })
    // A running job asks for the stations after each edit, which slows the orders down.
    for (const name of editedJobs.slice(1)) await until(`${name} is paused`, async () => (await nodes[1].call('POST', `jobs/${name}/stop`)).status === 200)
    await until('the account is signed in', async () => (await nodes[1].get('accounts'))[0].is_ready)
    const requests = []
    const takeovers = []
    for (const [round, fault] of plan.entries()) takeovers.push(await playRound(cluster, round, faults[fault], requests))
    await checkEdits(check, nodes, await stopEditing())

    const sent = requests.filter((path) => path.includes(killPoints[0])).length
    const orders = await ordersOf(cluster)
    const numbers = new Set((await nodes[0].get('jobs')).map(({ order }) => order).filter(Boolean))
    const figures = `${plan.length} jobs, ${sent} orders sent, ${orders.length} placed, ${numbers.size} recorded`
    check('each job has one order', [sent, orders.length, numbers.size].every((count) => count === plan.length), figures)
    console.log(`    ${figures}; takeovers took ${Math.min(...takeovers).toFixed(1)} to ${Math.max(...takeovers).toFixed(1)} s`)
    check('no node signs in again', !requests.some((path) => path.includes('/passport/')))
    const stored = storedBytes(database.url)
    check('the database and the output show no password or cookie', [accountPassword, 'uamtk', new URL(database.url).password].every((secret) => !stored.includes(secret) && !nodes.some(({ output }) => output.includes(secret))))

    database.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()")
    nodes[0].write('pace.toml', 'seats_rest = 40\n')
    check('after losing their connections, the nodes share a file written by hand', (await until('the file', () => nodes[1].read('pace.toml'))) === 'seats_rest = 40\n')
    check('both stop cleanly', (await Promise.all(nodes.map((node) => node.kill('SIGTERM')))).join() === '0,0')
  } catch (error) {
    for (const { name, output } of nodes) console.log(`${name}:\n${output.slice(-3000)}`)
    throw error
  } finally {
    await Promise.all([stopEditing(), cluster.stop()])
  }
}
