// `chepiao agent` and `chepiao watch` carry on from the release's folders.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assertNone, differences } from '../lib/compare.mjs'
import { Process } from '../lib/process.mjs'
import { route } from '../lib/orders.mjs'
import { waitFor } from '../lib/wait.mjs'
import { readWatchState } from '../lib/watch.mjs'

export async function agent(fixture, check) {
  const { tokens, interrupted_task: task } = fixture.manifest
  const server = await fixture.serve()
  const folder = fixture.unpack('agent')
  const identity = join(folder, 'terminal.toml')
  writeFileSync(identity, readFileSync(identity, 'utf8').replace(/127\.0\.0\.1:\d+/, `127.0.0.1:${server.port}`))
  const orderCount = async () => (await server.call(tokens.buyer, 'GET', 'orders')).orders.length
  const isDone = async (id) => (await server.call(tokens.publisher, 'GET', `tasks/${id}`)).state === 'DONE'
  const ordersBefore = await orderCount()

  const terminal = new Process(fixture.clock, ['agent', '--folder', folder])
  fixture.started.push(terminal)
  await check('the terminal signs on with its stored secret', () => terminal.prints(/works for AAA001/))
  await check('it settles its interrupted task without booking again', async () => {
    await terminal.prints(new RegExp(`${task} was interrupted`))
    await waitFor(task, () => isDone(task))
    assert.equal(await orderCount(), ordersBefore)
  })
  await check('it does a new task', async () => {
    const created = await server.call(tokens.publisher, 'POST', 'tasks', { type: 'query_av', params: { ...route, date: fixture.clock.date(2) } })
    await waitFor(created.task_id, () => isDone(created.task_id))
  })
}

export async function watch(fixture, check) {
  const { tokens } = fixture.manifest
  const folder = fixture.unpack('watch')
  await check('jobs and log are as recorded', async () => {
    assertNone(differences(fixture.release.readJson('reports').watch, await readWatchState(fixture.clock, folder)))
  })

  // With a wrong password only the stored session can sign the account in.
  writeFileSync(join(folder, 'me.password'), 'not-the-password\n')
  const server = await fixture.serve()
  const client = await fixture.watch(server, folder)
  await check('pending notifications are delivered', () => waitFor('two notifications', () => {
    const messages = fixture.webhook.requests.map(({ text }) => JSON.parse(text))
    return ['earlier', 'home'].every((job) => messages.some(({ type, data }) => type === 'watch.ordered' && data.facts.job === job))
  }))
  await check('the open job orders with the stored session, and no other job does', async () => {
    const { orders } = await server.call(tokens.watcher, 'GET', 'orders')
    await server.call(tokens.watcher, 'POST', `orders/${orders.find((order) => order.status === 'RESERVED').order_id}/payments`, { method: 'sandbox' })
    const family = (await server.call(tokens.bob, 'GET', 'orders?limit=100')).orders.find(({ tickets }) => tickets.filter((ticket) => ticket.status === 'TICKETED').length === 5)
    await server.call(tokens.bob, 'POST', `orders/${family.order_id}/refunds`, {})
    await client.process.prints(/sold-out +ordered/)
    assert.equal((await server.call(tokens.watcher, 'GET', 'orders')).orders.length, orders.length + 1)
  })
}
