// What README.md promises to somebody who has just installed it: a watch job that ends with a ticket, in minutes.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'
import { Client, day, traveller } from './client.mjs'
import { newFolder, removeFolder, Server } from './server.mjs'

export const title = 'newcomer: from an empty folder to a ticket that a watch job bought'

class Demo extends Server {
  arguments() {
    return ['demo', '--data', this.data, '--port', String(this.port)]
  }
}

export async function drill(check) {
  const folder = newFolder('newcomer')
  const demo = new Demo(join(folder, 'data'))
  await demo.start()
  const client = new Client(demo.port)
  const session = await client.call('POST', '/api/v1/sessions', { body: { username: 'demo', password: 'demo-password' } })
  check('demo signs in with the password that the program told', session.status === 201 && demo.output.includes('sign in as demo with demo-password'), session.text)

  const token = session.body.token
  const made = await client.call('POST', '/api/v1/watch-jobs', {
    token, key: 'job',
    body: { dates: [day(1)], ways: [{ from: '北京南', to: '上海虹桥' }], classes: ['second'], passengers: [traveller(1)] },
  })
  check('a watch job from 北京南 to 上海虹桥 tomorrow is taken', made.status === 201, made.text)
  const job = await ordered(client, token, made.body.watch_id)
  check('it orders at once', job.status === 'ORDERED', JSON.stringify(job))

  const paid = await client.pay(token, job.order_id)
  check('paid in the sandbox, it is a ticket', paid.status === 200 && paid.body.status === 'TICKETED' && paid.body.tickets.length === 1, paid.text)
  console.log(`    ${((performance.now() - demo.started) / 1000).toFixed(1)} s from the program's start to the ticket`)

  const mail = join(demo.data, 'demo-mail')
  await until('an email', () => readdirSync(mail).some((name) => name.endsWith('.eml')))
  check('the demo says where its emails are', demo.output.includes(mail), demo.output)

  check('the demo agency finishes a task and verifies its callback', await hasVerifiedCallback(demo, client, 'first'), demo.output)

  await demo.stop()
  await demo.start()
  check('its terminals and callbacks work after a restart', await hasVerifiedCallback(demo, client, 'second'), demo.output)
  const kept = await client.call('GET', `/api/v1/orders/${job.order_id}`, { token })
  check('the next start has the ticket still, and loads nothing again', kept.body?.status === 'TICKETED' && !demo.output.includes('Loading'), kept.text)
  client.close()
  check('it stops cleanly', (await demo.stop()).code === 0)
  removeFolder(folder)
}

async function hasVerifiedCallback(demo, client, name) {
  const { token } = (await client.call('POST', '/api/v1/sessions', { body: { username: 'staff', password: 'demo-password' } })).body
  const { terminals } = (await client.call('GET', '/api/v1/terminals', { token })).body
  const { keys } = (await client.call('GET', '/api/v1/agency/keys', { token })).body
  if (terminals.length !== 3 || keys.length !== 1) return false
  const body = { type: 'query_av', params: { from: 'VNP', to: 'AOH', date: day(1) }, callback: { key_id: keys[0].key_id } }
  const task = (await client.call('POST', '/api/v1/tasks', { token, key: `${name}-task`, body })).body
  const line = `callback for task ${task.task_id}: DONE, signature verified`
  return until('the callback', () => demo.output.includes(line), { seconds: 60 }).catch(() => false)
}

async function ordered(client, token, id) {
  const until = performance.now() + 10_000
  for (;;) {
    const { watch_jobs } = (await client.call('GET', '/api/v1/watch-jobs', { token })).body
    const job = watch_jobs.find((j) => j.watch_id === id)
    if (job.status === 'ORDERED' || performance.now() > until) return job
  }
}
