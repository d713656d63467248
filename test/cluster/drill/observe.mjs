// Reads what the cluster and the payment provider hold now, in the terms of the ledger.
import { orderFacts } from './ledger.mjs'

async function inParallel(items, work) {
  const rest = [...items]
  await Promise.all(Array.from({ length: 4 }, async () => {
    while (rest.length > 0) await work(rest.shift())
  }))
}

export async function observe({ gateways, ledger, fixture, provider }) {
  const { staff, agent, buyers } = fixture
  const get = async (path, token) => (await gateways.expect(200, 'GET', `/api/v1${path}`, { token })).body
  const state = { apiOrders: [], orders: [], watchOrders: [], travellers: [], watchJobs: [], lostSessions: [] }
  async function ordersOf(token) {
    const orders = await gateways.list('/api/v1/orders', 'orders', token)
    state.apiOrders.push(...orders)
    return orders.map(orderFacts)
  }

  for (const token of buyers) state.orders.push(...await ordersOf(token))
  await inParallel(ledger.accounts, async ({ name, token }) => {
    if ((await gateways.send('GET', '/api/v1/me', { token })).status !== 200) return state.lostSessions.push(name)
    const [{ travellers }, { watch_jobs: jobs }, orders] = [await get('/me/travellers', token), await get('/watch-jobs', token), await ordersOf(token)]
    state.travellers.push(...travellers.map((each) => ({ id: each.traveller_id, name: each.name })))
    state.watchJobs.push(...jobs.map((job) => ({ id: job.watch_id, name: job.wish.group, order: job.order_id, isDue: !job.wish.begins_at })))
    state.watchOrders.push(...orders)
  })
  state.accounts = (await gateways.list('/api/v1/admin/customers', 'customers', staff)).map((each) => ({ id: each.account_id, name: each.username }))
  state.tasks = (await gateways.list('/api/v1/tasks', 'tasks', agent, { limit: 500, parameter: 'before', next: 'next' }))
    .map((task) => ({ id: task.task_id, name: task.request_id, isDone: task.state === 'DONE', feePaid: Number(task.fee_paid) }))
  const { balance, held } = await get('/agency/me', agent)
  state.agencyBalance = Number(balance) + Number(held)
  state.catalogVersions = (await gateways.list('/api/v1/admin/catalog/settings/history', 'entries', staff))
    .filter((entry) => entry.source === 'settings').map((entry) => ({ id: entry.version, name: entry.comment }))
  state.catalogInForce = (await get('/admin/catalog/versions', staff)).in_force
  return { ...state, ...await provider.movements() }
}
