// Lowest fares by day against the search results of each day, and searches by time of departure or arrival.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual as same } from 'node:util'
import { Client, day, traveller } from './client.mjs'
import { newFolder, removeFolder, run, Server, writeLine } from './server.mjs'

export const title = 'lowest fares: each day shows what its search would, and times of day hold across changes and midnight'

const clock = (minutes) => `${String(Math.floor(minutes / 60)).padStart(2, '0')}:${String(minutes % 60).padStart(2, '0')}:00`

// Five seats a train. S0 to S1: DAY and the cheaper NIGHT. S1 to S2: LINK. S2 to S3 to S4: 60 pairs of shuttles.
function writeFeed(feed) {
  const shuttles = Array.from({ length: 60 }, (_, i) => [
    [`A${i}`, 'S2', clock(360 + i * 10), 'S3', clock(380 + i * 10), 10],
    [`B${i}`, 'S3', clock(400 + i * 10), 'S4', clock(420 + i * 10), 10],
  ]).flat()
  const trains = [['DAY', 'S0', '08:00:00', 'S1', '10:00:00', 200], ['NIGHT', 'S0', '22:00:00', 'S1', '30:00:00', 100], ['LINK', 'S1', '07:00:00', 'S2', '08:00:00', 50], ...shuttles]
  writeLine(feed, { seats: 5, rows: 1 })
  const put = (name, rows) => writeFileSync(join(feed, name), `${rows.join('\n')}\n`)
  put('services.csv', ['key,numbers,kind,formation,days', ...trains.map(([key]) => `${key},${key},X,drill,daily`)])
  put('stops.csv', ['key,sequence,station,arrive,depart,km', ...trains.flatMap(([key, from, departs, to, arrives, km]) => [`${key},1,${from},,${departs},0`, `${key},2,${to},${arrives},,${km}`])])
  put('fares.toml', ['[[multiplier]]', 'group = "load"', 'permille = 1500', 'load_permille = { from = 500, until = 1001 }'])
}

class Shop {
  travellers = 0

  constructor(client, token) {
    this.client = client
    this.token = token
  }

  get(path, query) {
    return this.client.call('GET', `/api/v1/${path}?${new URLSearchParams({ from: 'S0', to: 'S1', date: day(3), ...query })}`)
  }

  async journeys(query) {
    return (await this.get('journeys', query)).body.journeys
  }

  async trains(query) {
    return (await this.journeys(query)).map(({ legs }) => `${legs.map((leg) => leg.service).join('+')} ${legs[0].departs_at.slice(0, 10)}`)
  }

  async fares(query) {
    return (await this.get('lowest-fares', { days: 3, ...query })).body.days.map(({ status, price }) => price?.amount ?? status)
  }

  async buy(service, date, count) {
    const leg = (await this.journeys({ date })).find(({ legs }) => legs[0].service === service).legs[0]
    const passengers = Array.from({ length: count }, () => traveller(++this.travellers))
    const held = await this.client.hold(this.token, { legs: [{ departure_id: leg.departure_id, from: 'S0', to: 'S1', class: 'second' }], passengers })
    if (held.status !== 201) throw new Error(`hold: ${held.status} ${held.text}`)
    await this.client.pay(this.token, held.body.order_id)
  }
}

async function checkTimes(expect, shop) {
  expect('depart_after includes its own minute', await shop.trains({ depart_after: '22:00' }), [`NIGHT ${day(3)}`])
  expect('arrive_by finds the night train of the day before', await shop.trains({ arrive_by: '09:59' }), [`NIGHT ${day(2)}`])
  expect('and includes its own minute', await shop.trains({ arrive_by: '10:00' }), [`NIGHT ${day(2)}`, `DAY ${day(3)}`])
  expect('also with a change', await shop.trains({ to: 'S2', changes: 1, arrive_by: '08:00' }), [`NIGHT+LINK ${day(2)}`])
  expect('not_before is an instant', await shop.trains({ not_before: `${day(3)}T00:01:00.000Z` }), [`NIGHT ${day(3)}`])
  const shuttles = { from: 'S2', to: 'S4', changes: 1 }
  const all = (await shop.get('journeys', shuttles)).body
  expect('a whole day of shuttles is cut off', [all.journeys.length, all.more], [50, true])
  expect('depart_after reaches those beyond the cut', await shop.trains({ ...shuttles, depart_after: '15:45' }), [`A59+B59 ${day(3)}`])
  expect('arrive_by keeps the last arrivals', (await shop.trains({ ...shuttles, arrive_by: '16:40' })).at(-1), `A58+B58 ${day(3)}`)
}

async function checkFares(expect, shop) {
  expect('each day has the fare of its cheapest train', await shop.fares(), [10_000, 10_000, 10_000])
  await shop.buy('NIGHT', day(4), 3)
  expect('a sale raises the fare of its day at once', await shop.fares(), [10_000, 15_000, 10_000])
  expect('as the search shows', Math.min(...(await shop.journeys({ date: day(4) })).map(({ classes }) => classes[0].price.amount)), 15_000)
  expect('a train without seats for everybody does not count', await shop.fares({ passengers: 3 }), [10_000, 20_000, 10_000])
  expect('with arrive_by the night train counts on its day of arrival', await shop.fares({ arrive_by: '07:00' }), [10_000, 10_000, 15_000])
  await shop.buy('DAY', day(4), 5)
  expect('a day without seats is sold out', await shop.fares({ passengers: 3 }), [10_000, 'sold_out', 10_000])
  expect('a day without trains says so', await shop.fares({ to: 'S2', days: 1 }), ['no_service'])
  expect('journeys with changes cost the sum of their legs', await shop.fares({ to: 'S2', changes: 1 }), [15_000, 20_000, 15_000])
  expect('and can be sold out', await shop.fares({ to: 'S2', changes: 1, passengers: 3 }), [15_000, 'sold_out', 15_000])
  expect('days beyond the presale window are not on sale yet', (await shop.fares({ date: day(12), days: 5 })).filter((_, i) => i === 0 || i === 4), [10_000, 'not_on_sale_yet'])
}

async function checkRefusals(expect, shop) {
  const cases = [
    ['days', { days: 43 }], ['days', { days: 8, changes: 1 }], ['depart_after', { depart_after: '24:00' }], ['arrive_by', { arrive_by: '8:00' }],
    ['arrive_by', { depart_after: '08:00', arrive_by: '09:00' }], ['not_before', { not_before: 'noon' }], ['date', { date: day(-2) }], ['to', { to: 'nowhere' }],
  ]
  for (const [field, query] of cases) expect(`${new URLSearchParams(query)} is refused`, (await shop.get('lowest-fares', query)).body.field, field)
}

export async function drill(check) {
  const expect = (what, actual, expected) => check(what, same(actual, expected), `${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`)
  const folder = newFolder('lowest-fares')
  writeFeed(join(folder, 'feed'))
  const imported = run('import', 'native', join(folder, 'feed'), '--data', join(folder, 'data'))
  if (imported.code !== 0) throw new Error(`import failed: ${imported.out}${imported.err}`)
  const server = new Server(join(folder, 'data'))
  await server.start()
  const client = new Client(server.port)
  try {
    const shop = new Shop(client, await client.signIn('buyer'))
    for (const part of [checkTimes, checkFares, checkRefusals]) await part(expect, shop)
  } finally {
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}
