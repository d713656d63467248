// The release's orders are indexed after the upgrade.
import assert from 'node:assert/strict'
import { waitFor } from '../lib/wait.mjs'

export async function orderSearch(fixture, check) {
  const server = await fixture.serve()
  const admin = (method, path, body) => server.call(fixture.manifest.tokens.admin, method, `admin/${path}`, body)
  const search = async (q) => (await admin('POST', 'order-searches', { q })).orders.map(({ order_id }) => order_id)
  await waitFor('the index', async () => (await admin('POST', 'order-searches', { q: 'x' })).up_to_date)
  const recorded = fixture.release.readJson('responses').filter(({ path }) => path.startsWith('orders?')).flatMap(({ body }) => body.orders)
  const { orders } = await admin('GET', 'orders?limit=100')

  await check('every order is listed', () => {
    assert(recorded.length > 0)
    assert.deepEqual(recorded.filter((each) => !orders.some(({ order_id }) => order_id === each.order_id)), [])
  })
  await check('the index has the status of each', async () => {
    for (const status of new Set(orders.map((order) => order.status))) {
      assert.deepEqual((await admin('GET', `orders?limit=100&status=${status}`)).orders, orders.filter((order) => order.status === status))
    }
  })
  await check('each is found by its reference, and has a timeline', async () => {
    for (const { order_id, reference } of orders) {
      assert.deepEqual(await search(reference), [order_id])
      assert.match((await admin('GET', `orders/${order_id}/timeline`)).entries[0].kind, /held|waitlisted|extras_requested|card_ordered/)
    }
  })
  await check('an order is found by passenger name', async () => {
    const { order_id, tickets } = recorded.find((order) => order.tickets[0]?.passenger.name)
    assert((await search(tickets[0].passenger.name)).includes(order_id))
  })
}
