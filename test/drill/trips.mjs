// The lists of upcoming and past trips, and the stream of their changes.
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Client, day, departureOn, order } from './client.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'trips: sorted over pages, and changes reach only their account'

const limits = ['--unpaid-orders-per-account', '100', '--open-orders-per-account', '100']

async function listen(port, token) {
  const controller = new AbortController()
  const response = await fetch(`http://127.0.0.1:${port}/api/v1/trips/events`, { headers: { authorization: `Bearer ${token}` }, signal: controller.signal })
  const stream = { status: response.status, text: '', close: () => controller.abort(), count: () => stream.text.split('event: changed').length - 1 }
  const read = async () => {
    for await (const part of response.body) stream.text += Buffer.from(part)
  }
  read().catch(() => {})
  return stream
}

async function eventually(condition) {
  for (const end = Date.now() + 60_000; Date.now() < end; await sleep(20)) if (await condition()) return true
  return false
}

export async function drill(check) {
  const folder = newFolder('trips')
  importLine(folder, { seats: 100 })
  const server = new Server(`${folder}/data`, ...limits)
  await server.start()
  const client = new Client(server.port)
  const streams = []
  try {
    const [token, other] = [await client.signIn('lina'), await client.signIn('wei')]
    const call = (method, path, body) => client.call(method, `/api/v1${path}`, { token, body, key: randomUUID() })
    let passenger = 0
    const hold = async (days, who = token) => (await client.hold(who, order((await departureOn(client, 'S0', 'S4', day(days))).id, 'S0', 'S4', ++passenger))).body.order_id
    async function all(when) {
      const ids = []
      for (let cursor = ''; cursor !== null; ) {
        const { body } = await call('GET', `/trips?when=${when}&limit=2&cursor=${cursor}`)
        ids.push(...body.orders.map(({ order_id }) => order_id))
        cursor = body.next_cursor
      }
      return ids.join()
    }

    const paid = []
    const cancelled = []
    for (const days of [2, 7, 4, 1, 6, 3, 5]) {
      await client.pay(token, (paid[days - 1] = await hold(days)))
      cancelled.unshift(await hold(days))
      await call('POST', `/orders/${cancelled[0]}/cancel`, {})
    }
    const unpaid = await hold(8)
    await hold(1, other)
    check('upcoming trips come unpaid first, then soonest first, over all pages', (await all('upcoming')) === [unpaid, ...paid].join())
    check('all other orders are past, latest booking first', (await all('past')) === cancelled.join())
    for (const query of ['when=soon', 'cursor=12', 'cursor=x.y', 'when=past&cursor=12', 'limit=0']) {
      const { status, body } = await call('GET', `/trips?${query}`)
      check(`${query} is refused, naming the field`, status === 422 && query.includes(`${body.field}=`))
    }

    const [mine, theirs] = [await listen(server.port, token), await listen(server.port, other)]
    streams.push(mine, theirs)
    check('a stream begins with an event', await eventually(() => mine.count() && theirs.count()))
    const before = mine.count()
    await client.pay(token, unpaid)
    check('the payment of an older order is announced', await eventually(() => mine.count() > before))
    const theirsBefore = theirs.count()
    const afterPayment = mine.count()
    await hold(9)
    check('a new order is announced', await eventually(() => mine.count() > afterPayment))
    check("another account's stream stays silent", theirs.count() === theirsBefore && theirsBefore === 1)

    while (streams.length < 10) streams.push(await listen(server.port, token))
    check("an account's ninth stream is refused", streams.map(({ status }) => status).join() === `${'200,'.repeat(9)}503`)
    await server.stop()

    server.settings.push('--hold-seconds', '2')
    await server.start()
    const job = await call('POST', '/watch-jobs', { dates: [day(10)], ways: [{ from: 'S0', to: 'S4' }], classes: ['second'], passengers: order('', '', '', 99).passengers })
    const restarted = await listen(server.port, token)
    streams.push(restarted)
    let [seen, status] = [0]
    // Reads the job only after an event, as a page does.
    const hasExpired = async () => {
      if (restarted.count() === seen) return false
      seen = restarted.count()
      status = (await call('GET', '/watch-jobs')).body.watch_jobs[0].order_status
      return status === 'EXPIRED'
    }
    check("the expiry of a watch job's order is announced, and the job shows it", job.status === 201 && (await eventually(hasExpired)), `${job.status} ${status}`)
  } finally {
    for (const stream of streams) stream.close()
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}
