// A `chepiao watch` folder: a stored session, jobs in several states and undelivered notifications.
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { HttpMock } from '../lib/http-mock.mjs'
import { passenger, route } from '../lib/orders.mjs'
import { run } from '../lib/process.mjs'
import { password } from '../lib/server.mjs'
import { waitFor } from '../lib/wait.mjs'
import { Watch, writeWatchSettings } from '../lib/watch.mjs'

export async function seedWatchFolder({ server, clock, tokens, scratch }) {
  const person = passenger(950)
  await server.call(tokens.watcher, 'POST', 'me/travellers', person)
  const webhook = await new HttpMock(() => ({ status: 503 })).start()
  const folder = join(scratch, 'watch')
  mkdirSync(folder)
  writeWatchSettings(folder, server, webhook.origin)
  writeFileSync(join(folder, 'me.password'), `${password}\n`)
  copyFileSync(join(server.data, 'wire12306.pem'), join(folder, 'host.pem'))

  const command = (...args) => run(clock, 'watch', ...args, '--folder', folder)
  const create = (name, days) => command('create', name, '--from', route.from, '--to', route.to, '--date', clock.date(days), '--class', 'second', '--train', 'X1', '--person', person.name, '--account', 'me')
  const runUntilOrdered = async (messages) => {
    const watch = await new Watch(clock, folder).start()
    await watch.process.prints(/ordered, pay soon/)
    await waitFor('a delivery attempt', async () => (await watch.get('/api/messages')).filter((message) => message.attempts > 0).length >= messages)
    await watch.stop()
  }

  // A restarted job remembers its earlier order.
  await create('earlier', 12)
  await runUntilOrdered(1)
  const [order] = (await server.call(tokens.watcher, 'GET', 'orders')).orders
  await server.call(tokens.watcher, 'POST', `orders/${order.order_id}/payments`, { method: 'sandbox' })
  await command('restart', 'earlier')
  await command('stop', 'earlier')

  await create('home', 11)
  await create('sold-out', 6)
  await runUntilOrdered(2)

  // Requests from the command line that the next run has yet to pick up.
  writeFileSync(join(folder, 'other.toml'), '[[account]]\nname = "other"\n')
  await command('sign-in', 'other')
  await command('answer', 'other', '123456')
  return folder
}
