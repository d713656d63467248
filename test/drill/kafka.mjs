// Event delivery to a real Kafka broker and to webhooks, while the broker, the server and a cluster's leaders are killed.
import { execFile, spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isDeepStrictEqual } from 'node:util'
import { orderDifferences, readKafkaEvents, rebuildOrders, typeOf, withoutRepeats } from '../cluster/event-consumer.mjs'
import { reservePorts } from '../cluster/ports.mjs'
import { startTrialCluster } from '../cluster/trial-cluster.mjs'
import { statusOf, until } from '../cluster/wait.mjs'
import { Client, order } from './client.mjs'
import { departureId, sellEveryFate } from './every-fate.mjs'
import { kafkaPassword, secureKafka } from './secure-kafka.mjs'
import { importLine, newFolder, program, removeFolder, Server } from './server.mjs'
import { newSecret, WebhookReceiver } from './webhook-receiver.mjs'

export const title = 'kafka: consumers of Kafka and of webhooks rebuild every order, across broker, server and leader kills'

const line = { seats: 10, rows: 2, services: 3 }
const selling = ['--unpaid-orders-per-account', '999', '--open-orders-per-account', '9999', '--presale-days', '30']
const inProject = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url))

// Not run(): the webhook receivers answer from this process.
const command = (...args) => new Promise((resolve) => execFile(program, args, (error, out, err) => resolve({ code: error?.code ?? 0, text: out + err })))

async function mustRun(...args) {
  const { code, text } = await command(...args)
  if (code !== 0) throw new Error(`${args[0]}: ${text}`)
}

// Buyers and an administrator who repeat each request, with the same key, until the server in `server` answers.
class Shop {
  kills = 0
  #calls = 0
  #buyers = []

  signIn(name) {
    return until(`${name} to sign in`, () => this.#withClient((client) => client.signIn(name)))
  }

  // An account may have only a few orders on the waitlist.
  async nextBuyer() {
    this.token = await this.signIn(`buyer${this.#buyers.length}`)
    this.#buyers.push(this.token)
  }

  async sell(call, days) {
    await this.nextBuyer()
    await sellEveryFate(call, days)
  }

  request(method, path, options) {
    return this.#withClient((client) => client.call(method, path, options))
  }

  async #withClient(use) {
    const client = new Client(this.server.port)
    try {
      return await use(client)
    } catch (error) {
      await this.recover?.()
      throw error
    } finally {
      client.close()
    }
  }

  call = async (method, path, body, token = path.startsWith('admin/') ? this.staffToken : this.token) => {
    const key = randomUUID()
    const answer = await until(`${method} ${path}`, async () => {
      const response = await this.request(method, `/api/v1/${path}`, { body, key, token })
      return response.status !== 503 && response
    })
    if (answer.status >= 300) throw new Error(`${method} ${path}: ${answer.text}`)
    return answer.body
  }

  // Like call(), but every `every`th is followed by `fault`, before the events of the last ones are delivered.
  withFault(every, fault) {
    return async (...args) => {
      const body = await this.call(...args)
      if (++this.#calls % every === 0) await fault().then(() => ++this.kills)
      return body
    }
  }

  async metric(name) {
    const { text } = await this.request('GET', '/metrics')
    return Object.fromEntries([...text.matchAll(new RegExp(`^chepiao_event_relay_${name}\\{destination="(.*)"\\} (.*)$`, 'gm'))].map(([, to, value]) => [to, Number(value)]))
  }

  caughtUp() {
    return until('all events to be delivered', async () => Object.values(await this.metric('lag_rows')).join() === '0,0,0', { seconds: 240 })
  }

  async orders() {
    const pages = await Promise.all(this.#buyers.map((token) => this.call('GET', 'orders?limit=100', undefined, token)))
    return pages.flatMap((page) => page.orders)
  }
}

async function compare(check, when, { shop, kafka, everything, ordersOnly }) {
  // The engine goes on by itself after a request, as when it serves the waitlist: read until nothing has changed meanwhile.
  const [orders, published] = await until('the orders to be at rest', async () => {
    const before = await shop.orders()
    await shop.caughtUp()
    const events = await readKafkaEvents(kafka.brokers)
    return isDeepStrictEqual(before, await shop.orders()) && [before, events]
  }, { seconds: 300 })
  for (const [name, events] of [['Kafka', published], ['the webhook', everything.events]]) {
    const rebuilt = rebuildOrders(events)
    const differences = orders.flatMap((each) => orderDifferences(rebuilt.get(each.order_id), each))
    check(`${when}: ${name} rebuilds all ${orders.length} orders, from ${withoutRepeats(events).length} events in ${events.length} deliveries`,
      differences.length === 0 && rebuilt.size === orders.length, `${rebuilt.size} rebuilt\n${differences.join('\n')}`)
  }
  const ids = (events) => withoutRepeats(events).map(({ id }) => id).sort().join()
  check(`${when}: all destinations got the same events`,
    ids(published) === ids(everything.events) && ids(ordersOnly.events) === ids(published.filter((event) => typeOf(event).startsWith('order.'))))
  return { orders, published }
}

async function outage(check, scene) {
  const { shop, folder, flags, kafka, everything } = scene
  shop.server = new Server(join(folder, 'data'), ...flags, '--hold-seconds', '1')
  everything.mood = 'silent'
  await shop.server.start()
  await shop.nextBuyer()
  shop.staffToken = await shop.signIn('dispatcher')
  await mustRun('staff', 'appoint', 'dispatcher', '--data', shop.server.data)
  const held = await shop.call('POST', 'orders', order(departureId(0, 2), 'S0', 'S4', 1))
  await until('the hold to expire', async () => (await shop.call('GET', `orders/${held.order_id}`)).status === 'EXPIRED')
  await until('the third destination', async () => (await shop.metric('lag_rows'))['webhook:orders-only'] === 0)
  const [rows, age] = [await shop.metric('lag_rows'), await shop.metric('lag_seconds')]
  check('without a broker and with a silent endpoint, sales and the third destination go on, and the lag shows',
    rows.kafka > 0 && rows['webhook:everything'] > 0 && age.kafka >= 1 && age['webhook:orders-only'] === 0, JSON.stringify([rows, age]))
  check('the server stops cleanly meanwhile', (await shop.server.stop()).code === 0, shop.server.output)
  everything.mood = 'unreliable'
  await kafka.start()
}

async function serverKills(check, scene, rounds) {
  const { shop, folder, flags, kafka } = scene
  shop.server = new Server(join(folder, 'data'), ...flags)
  await shop.server.start()
  await shop.caughtUp()
  const call = shop.withFault(7, () => shop.server.kill().then(() => shop.server.start()))
  for (let round = 0; round < rounds; ++round) {
    await shop.sell(call, 3 + 2 * round)
    await Promise.all([kafka.restart(), shop.sell(shop.call, 4 + 2 * round)])
  }
  // A new timetable moves every open departure, and with it the tickets and the waitlist.
  importLine(folder, { ...line, departs: '22:10:00' })
  const { orders, published } = await compare(check, `after ${shop.kills} server and ${rounds} broker kills`, scene)
  const statuses = [...new Set(orders.map(({ status }) => status))].sort().join()
  check('they are of every status', statuses === 'CANCELLED,CHANGED,EXPIRED,INIT,PAID,REFUNDED,RESERVED,TICKETED', statuses)
  return published
}

function contract(check, published, { everything, ordersOnly }) {
  const lines = withoutRepeats(published).slice(0, 300).map((event) => `${JSON.stringify(event)}\n`).join('')
  const input = lines + readFileSync(inProject('test/golden/events-v1.jsonl'), 'utf8')
  const validated = spawnSync('/usr/bin/python3', [inProject('test/drill/python/validate_events.py')], { input, encoding: 'utf8' })
  check('events of every type match the JSON Schema', validated.status === 0 && validated.stdout === '', validated.stdout + validated.stderr)
  const manual = readFileSync(inProject('docs/reference/events.md'), 'utf8')
  const undocumented = Object.entries(JSON.parse(readFileSync(inProject('openapi/events.schema.json'))).$defs).filter(([name]) => name.includes('.')).flatMap(([name, { required }]) => {
    const row = manual.split('\n').find((each) => each.startsWith(`| \`${name}\``)) ?? ''
    return required.filter((field) => !row || (field !== `${name.split('.')[0]}_id` && !row.includes(`\`${field}\``))).map((field) => `${name} ${field}`)
  })
  check('the reference names every type and field', undocumented.length === 0, undocumented.join())
  const personal = JSON.stringify(published).match(/旅客|E1000\d+|buyer\d|dispatcher|medical/)
  check('no event holds personal data', !personal, personal?.[0])
  const problems = [...everything.problems, ...ordersOnly.problems]
  check('every request is signed with each secret, and no batch is too large', problems.length === 0 && everything.largestBatch === 20, `${problems} ${everything.largestBatch}`)
}

async function commands(check, { shop, folder, flags, kafkaFlags, webhooks, kafka, ordersOnly }) {
  const data = ['--data', shop.server.data]
  writeFileSync(join(folder, 'wrong.toml'), webhooks.replace(ordersOnly.secrets[0], newSecret()))
  const [right, wrong] = await Promise.all([command('check', ...data, ...flags), command('check', ...data, ...kafkaFlags('private-mistake'), '--webhooks', join(folder, 'wrong.toml'))])
  check('check accepts the destinations', right.code === 0 && right.text.match(/^ok +events/gm)?.length === 3, right.text)
  check('check names a wrong password and a wrong secret', wrong.code === 1 && /FAILED +events +kafka: .*[Aa]uthentication[^]*FAILED +events +webhook:orders-only: .*401/.test(wrong.text), wrong.text)
  const scram = await command('check', ...data, ...kafkaFlags(kafkaPassword, 'SCRAM-SHA-512'))
  check('SCRAM works, or check says which library it needs', /^(ok +events +kafka accepts|FAILED +events +kafka: .*install librdkafka 2\.6\.1)/m.test(scram.text), scram.text)
  const before = await readKafkaEvents(kafka.brokers)
  const from = Number(before.find((event) => typeOf(event) === 'order.granted').seq)
  await mustRun('events', 'replay', 'kafka', '--from', String(from), ...data)
  await shop.caughtUp()
  const after = await readKafkaEvents(kafka.brokers)
  const wanted = withoutRepeats(before).filter(({ seq }) => Number(seq) >= from).length
  check('a replay repeats the events from its position, unchanged', after.length === before.length + wanted && withoutRepeats(after).length === withoutRepeats(before).length, `${before.length} + ${wanted}, ${after.length}`)
  const refusals = [await command('events', 'replay', 'nobody', '--from', '1', ...data), await command('events', 'replay', 'kafka', '--from', '999999', ...data)]
  check('an unknown destination or position is refused', /^1.*unknown_destination[^]*^1.*invalid_position/m.test(refusals.map(({ code, text }) => code + text).join('')), JSON.stringify(refusals))
  const listed = await command('events', ...data)
  check('`events` lists the destinations', listed.text.match(/^\S+: delivered up to position \d+, 0 behind/gm)?.length === 3, listed.text)
  const said = [shop.server.output, right.text, wrong.text, listed.text].join()
  check('no output holds a secret', ![kafkaPassword, 'private-', 'whsec_'].some((secret) => said.includes(secret)), said)
}

// The cursors are taken from after the backup, so they are ahead of the restored journal.
async function restore(check, scene) {
  const { shop, folder, flags } = scene
  const buy = (traveller) => shop.call('POST', 'orders', order(departureId(0, 2), 'S0', 'S4', traveller))
  const kept = await buy(2)
  await mustRun('backup', join(folder, 'backup'), '--data', shop.server.data)
  await shop.call('POST', `orders/${kept.order_id}/cancel`, {})
  await buy(3)
  await buy(4)
  await shop.caughtUp()
  await shop.server.stop()
  await mustRun('restore', join(folder, 'backup'), '--data', join(folder, 'restored'))
  copyFileSync(join(shop.server.data, 'events.db'), join(folder, 'restored', 'events.db'))
  shop.server = new Server(join(folder, 'restored'), ...flags)
  await shop.server.start()
  await shop.call('POST', `orders/${kept.order_id}/payments`, { method: 'sandbox' })
  await compare(check, 'after a restore', scene)
  check('the log says that the cursors were rewound', shop.server.output.match(/which the journal no longer has/g)?.length === 3, shop.server.output)
  await shop.server.stop()
}

async function leaderKills(check, scene, rounds) {
  const { shop, flags, kafka } = scene
  const cluster = (scene.cluster = await startTrialCluster())
  const key = join(shop.server.data, 'identity.key')
  await mustRun('migrate', '--data', shop.server.data, '--to', cluster.url)
  const nodes = ['first', 'second'].map((name) => cluster.node(name, key, '--allow-no-standby', ...flags))
  for (const node of nodes) node.settings[node.settings.indexOf('--lease-seconds') + 1] = '3'
  // As a supervisor would. On a busy machine a leader may also lose its lease by itself.
  const findLeader = () => until('a leader', async () => {
    for (const node of nodes) {
      if (!node.process || node.process.exitCode !== null || node.process.signalCode) await node.start()
      if ((await statusOf(node.port, '/leaderz')) === 200) shop.server = node
    }
    return nodes.includes(shop.server) && (await statusOf(shop.server.port, '/leaderz')) === 200
  })
  await findLeader()
  shop.recover = findLeader
  shop.kills = 0
  const call = shop.withFault(15, () => shop.server.kill().then(findLeader))
  for (let round = 0; round < rounds; ++round) await Promise.all([kafka.restart(), shop.sell(call, 20 + round)])
  await compare(check, `in a cluster, after ${shop.kills} leader and ${rounds} broker kills`, scene)
}

export async function drill(check, { short }) {
  const folder = newFolder('kafka')
  importLine(folder, line)
  const { kafka, flags: kafkaFlags } = secureKafka(folder, await reservePorts())
  const everything = await new WebhookReceiver([newSecret(24), newSecret(64)]).start()
  const ordersOnly = await new WebhookReceiver([newSecret()]).start()
  const webhooks = `[[endpoint]]\nname = "everything"\nurl = "${everything.url}"\nsecret = ${JSON.stringify(everything.secrets)}\nbatch_size = 20\ntimeout_seconds = 120\n`
    + `[[endpoint]]\nname = "orders-only"\nurl = "${ordersOnly.url}"\nsecret = "${ordersOnly.secrets[0]}"\ntopics = ["orders"]\n`
  writeFileSync(join(folder, 'webhooks.toml'), webhooks)
  const flags = [...selling, ...kafkaFlags(), '--webhooks', join(folder, 'webhooks.toml')]
  const scene = { shop: new Shop(), folder, flags, kafkaFlags, webhooks, kafka, everything, ordersOnly }
  try {
    await outage(check, scene)
    contract(check, await serverKills(check, scene, short ? 1 : 8), scene)
    everything.mood = 'reliable'
    await commands(check, scene)
    await restore(check, scene)
    everything.mood = 'unreliable'
    await leaderKills(check, scene, short ? 1 : 8)
  } finally {
    await scene.shop.server?.kill()
    await scene.cluster?.stop()
    await kafka.kill()
    everything.stop()
    ordersOnly.stop()
  }
  removeFolder(folder)
}
