// An operator selects bid prices for a train, and the daily job learns its demand from past sales.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Clock } from '../compat/lib/clock.mjs'
import { Client, departureOn, order } from './client.mjs'
import { newFolder, removeFolder, run, Server, writeLine } from './server.mjs'

export const title = 'Bid prices'

const seats = 20
const plan = '[[plan]]\nname = "busy"\nversion = 1\nnumber = "X1"\npolicy = "bid_prices"\n'

async function opened(server, clock, work) {
  server.env = clock.environment()
  await server.start()
  const client = new Client(server.port)
  try {
    await work(client, await client.signIn('buyer'))
  } finally {
    client.close()
    await server.stop()
  }
}

// Three departures sell out end to end, each a day later than the one before.
async function sellHistory(client, token, clock) {
  for (const ahead of [1, 2, 3]) {
    const { id } = await departureOn(client, 'S0', 'S2', clock.date(ahead))
    for (let n = 0; n < seats; ++n) await client.pay(token, (await client.hold(token, order(id, 'S0', 'S2', n))).body.order_id)
  }
}

// The job is also due at this start, so the run that is asked for may find nothing to change.
async function reportOfJob(data) {
  run('jobs', 'run', 'forecasts', '--data', data)
  for (let tries = 0; ; ++tries) {
    const line = run('jobs', '--data', data).out.split('\n').find((each) => each.includes('forecasts ('))
    if (/catalog version|unchanged|failed/.test(line) || tries === 200) return line
    await pause(50)
  }
}

export async function drill(check) {
  const folder = newFolder('bid-prices')
  const [feed, data] = [join(folder, 'feed'), join(folder, 'data')]
  writeLine(feed, { seats, rows: 4, stations: 3, departs: '12:00:00' })
  writeFileSync(join(feed, 'quotas.toml'), plan)
  const imported = run('import', 'native', feed, '--data', data)
  check('a plan may select bid prices', imported.code === 0, imported.err)
  const clock = new Clock(Date.now() + 3_600_000)
  const server = new Server(data)
  await opened(server, clock, async (client, token) => {
    check('without a forecast, short journeys get every seat', (await departureOn(client, 'S0', 'S1', clock.date(9))).available === seats)
    await sellHistory(client, token, clock)
  })
  clock.advance(5 * 86_400_000)
  await opened(server, clock, async (client, token) => {
    const report = await reportOfJob(data)
    check('the job activates a version with forecasts', run('catalog', 'list', '--data', data).out.includes('forecast'), report)
    const short = await departureOn(client, 'S0', 'S1', clock.date(9))
    const long = await departureOn(client, 'S0', 'S2', clock.date(9))
    check('seats are kept for the long journeys that are expected', short.available === 0 && long.available === seats, `${short.available}, ${long.available}`)
    const refused = await client.hold(token, order(short.id, 'S0', 'S1', 1))
    check('a short journey is refused as not_admitted', refused.body.code === 'not_admitted', refused.text)
    check('a long one is sold', (await client.hold(token, order(long.id, 'S0', 'S2', 1))).status === 201)
  })
  removeFolder(folder)
}
