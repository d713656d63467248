// A network with tickets sold is imported again and again: in disguise, and then with real changes. SEED=N repeats one network, and SEED=NAME one real feed.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { day } from './client.mjs'
import { disguised, disguises } from './disguises.mjs'
import { checkSeries } from './edition-series.mjs'
import { FeedOperator } from './feed-operator.mjs'
import { clock, filesOf, groupedBy, madeCurrent, secondsOf, shiftCalls, tablesOf, weekdays } from './gtfs-tables.mjs'
import { saveZip } from './imported.mjs'
import { Random } from './random-timetable.mjs'
import { missingData, realData } from './real-data.mjs'
import { newFolder, removeFolder } from './server.mjs'
import { unzip } from './zip-reader.mjs'

export const title = 'editions: a timetable in disguise changes no ticket, fare or seat, and real changes are all reported'

const realFeeds = ['gtfs-thsr-2016', 'gtfs-via-2024', 'gtfs-caltrain-2023', 'gtfs-db-fernverkehr-2026']

// Lines that cross, with trains at all hours. Two towns have the same name, and half of the networks have no train numbers.
function randomFeed(random) {
  const stops = Array.from({ length: random.between(6, 10) }, (_, i) => ({ stop_id: `S${i}`, stop_name: `Town ${Math.max(i, 1)}`, stop_lat: String(30 + i / 4), stop_lon: String(110 + random.between(0, 9) / 10) }))
  const calendar = ['1111111', '1111100', '0000011', '1010101'].map((days) => (
    { service_id: days, ...Object.fromEntries(weekdays.map((name, i) => [name, days[i]])), start_date: '20200106', end_date: '20591228' }))
  const hasNumbers = random.between(0, 1) === 0
  const feed = { agency: [{ agency_id: 'p', agency_name: 'PLANNING EXPORT', agency_url: 'https://example.org', agency_timezone: 'Asia/Shanghai' }], stops, calendar, routes: [], trips: [], stop_times: [] }
  for (const route of ['east', 'west', 'ring']) {
    feed.routes.push({ route_id: route, agency_id: 'p', route_short_name: route, route_type: '3' })
    const line = random.shuffled(stops).slice(0, random.between(3, 6))
    for (const [i, hour] of random.shuffled([1, 5, 9, 13, 17, 21, 23, 24]).slice(0, 5).entries()) {
      const trip = `${route}-${i}`
      feed.trips.push({ route_id: route, service_id: i < 2 ? '1111111' : random.pick(calendar).service_id, trip_id: trip, trip_short_name: hasNumbers ? `${route[0].toUpperCase()}${i + 1}` : '' })
      const start = hour * 3600 + random.between(0, 55) * 60
      feed.stop_times.push(...(i % 2 ? [...line].reverse() : line).map(({ stop_id }, n) => (
        { trip_id: trip, arrival_time: clock(start + n * 3000), departure_time: clock(start + n * 3000 + 120), stop_id, stop_sequence: String(10 * n) })))
    }
  }
  return feed
}

// The same network as its operator wrote it, with distances, fares of two kinds, and vehicles of its own.
function operatorTables(random, feed) {
  const calls = groupedBy(feed.stop_times, 'trip_id')
  const daysOf = (id) => [...id].flatMap((runs, i) => (runs === '1' ? i + 1 : [])).join('')
  const tables = {
    stations: feed.stops.map((row) => ({ code: row.stop_id, name: row.stop_name, lat: row.stop_lat, lon: row.stop_lon })),
    services: feed.trips.map((row) => ({ key: row.trip_id, numbers: row.trip_short_name || row.trip_id, kind: row.route_id === 'ring' ? 'local' : 'express', formation: random.pick(['small', 'large']), days: daysOf(row.service_id) })),
    stops: [...calls].flatMap(([key, own]) => own.map((row, n) => ({ key, sequence: String(n + 1), station: row.stop_id, arrive: row.arrival_time, depart: row.departure_time, km: String(37 * n) }))),
    rates: [{ kind: 'local', class: 'seat', minor_per_1000_km: '9000', minimum: '100' }, { kind: 'express', class: 'seat', minor_per_1000_km: '21000', minimum: '300' }],
    fares: [...calls.values()].slice(0, 1).map((own) => ({ from: own[0].stop_id, to: own.at(-1).stop_id, class: 'seat', amount: '1800' })),
  }
  const bus = (name, rows) => `[[coach]]\ntype = "${name}"\nblocks = [{ class = "seat", letters = "AB-CD", rows = ${rows} }]\n[[formation]]\nname = "${name}"\ncoaches = ["${name}"]\n`
  return [...filesOf(tables, 'csv'), ['network.toml', 'name = "Heath Coaches"\ncurrency = "EUR"\nzone = "Asia/Shanghai"\n'], ['formations.toml', `extends = "built-in"\n${bus('small', 4)}${bus('large', 8)}`]]
}

// Tickets on random rides, and all that their passengers and other buyers see.
class Sales {
  orders = []
  searches = []

  constructor(operator) {
    this.operator = operator
  }

  async sell(random, count) {
    const trips = [...groupedBy(await this.published().then((tables) => tables.stop_times), 'trip_id').values()]
    for (let tries = 0; this.orders.length < count && tries < 20 * count; ++tries) {
      const calls = random.pick(trips)
      const from = random.between(0, calls.length - 2)
      const search = [calls[from].stop_id, calls[random.between(from + 1, calls.length - 1)].stop_id, day(random.between(3, 9))]
      const legs = (await this.operator.legs(...search)).filter((leg) => leg.classes.length > 0)
      const order = legs.length > 0 && await this.operator.buy(random.pick(legs))
      if (!order) continue
      this.orders.push(order)
      this.searches.push(search)
    }
    this.operator.same('tickets are sold', this.orders.length, count)
    this.before = await this.seen()
  }

  async published() {
    return tablesOf(unzip((await this.operator.call('GET', 'gtfs.zip')).bytes))
  }

  async seen() {
    const { operator } = this
    const seen = [(await operator.get('settings')).timetable_name, await operator.notices()]
    for (const id of this.orders) {
      const { tickets, legs: [leg] } = await operator.get(`orders/${id}`)
      seen.push([await operator.ride(id), leg.schedule_change, tickets.map(({ coach, seat, price }) => [coach, seat, price])])
    }
    for (const search of this.searches) {
      const offers = (await operator.legs(...search)).map((leg) => [leg.departs_at, leg.arrives_at, leg.service, leg.from.code, leg.to.code, leg.classes])
      seen.push(offers.map((offer) => JSON.stringify(offer)).sort())
    }
    return seen
  }

  async checkUnchanged(what, done) {
    const now = await this.seen()
    const other = now.findIndex((each, i) => !isDeepStrictEqual(each, this.before[i]))
    this.operator.check(`${what}: nothing changes`, done.code === 0 && done.impact.departures === 0 && other < 0,
      other < 0 ? `${done.code} ${JSON.stringify([done.error, done.risks, done.impact?.departures, done.impact?.listed.slice(0, 3)])}` : `${JSON.stringify(now[other])} instead of ${JSON.stringify(this.before[other])}`)
  }

  async checkDisguises(random, feed, rounds, always = []) {
    const { operator } = this
    const exported = await operator.call('GET', 'admin/catalog/versions/1/export')
    for (let round = 0; round < rounds; ++round) {
      // Each disguise is used at least once.
      const due = Object.keys(disguises).filter((_, i) => i % rounds === round)
      const { tables, names } = disguised(random, feed, [...always, ...due])
      await this.checkUnchanged(names.join(', '), operator.import('gtfs', round % 2 ? saveZip(operator.folder, filesOf(tables)) : filesOf(tables)))
    }
    const { tables } = disguised(random, await this.published(), ['no fares'])
    await this.checkUnchanged('its own published feed in disguise', operator.import('gtfs', filesOf(tables)))
    const bare = Object.entries(unzip(exported.bytes)).filter(([name]) => /^(network\.toml|(stations|services|stops|calendars)\.csv)$/.test(name))
    await this.checkUnchanged('the native tables alone', operator.import('native', bare))
  }
}

function changeReally(random, tables) {
  const calls = groupedBy(tables.stop_times, 'trip_id')
  for (const trip of random.shuffled(tables.trips).slice(0, 6)) {
    const own = calls.get(trip.trip_id)
    const earliest = secondsOf(own[0].arrival_time)
    random.pick([
      () => shiftCalls(own, Math.max(random.between(-40, 40) * 60, -earliest)),
      () => shiftCalls(own.slice(1), random.between(1, 200) * 60),
      () => (tables.stop_times = tables.stop_times.filter((row) => own.length < 3 || row !== own[1])),
      () => (tables.trips = tables.trips.filter((row) => row !== trip)),
      () => (trip.service_id = '1010101'),
    ])()
  }
}

async function checkRealChanges(random, { operator, orders }, feed) {
  const before = []
  for (const id of orders) {
    const { legs: [leg] } = await operator.get(`orders/${id}`)
    before.push({ id, ride: await operator.ride(id), departure: (await operator.leg(leg.service, leg.from.code, leg.to.code, leg.departs_at.slice(0, 10))).departure_id })
  }
  const tables = structuredClone(feed)
  changeReally(random, tables)
  const done = operator.import('gtfs', filesOf(disguised(random, tables).tables), '--on-conflict', 'refund', '--accept', 'all')
  const reported = new Set(done.impact?.listed.map(({ departure_id }) => departure_id))
  const changed = []
  for (const each of before) if (await operator.ride(each.id) !== each.ride) changed.push(each)
  operator.check('real changes are imported, and affect tickets', done.code === 0 && changed.length > 0, done.said)
  operator.same(`each of the ${changed.length} tickets that change is in the impact`, changed.filter(({ departure }) => !reported.has(departure)), [])
}

async function withSales(check, folder, name, [format, source, ...options], count, use) {
  const operator = new FeedOperator(check, folder, name)
  const first = operator.import(format, source, ...options)
  check(`${name} is imported`, first.code === 0, first.said)
  await operator.start()
  try {
    const sales = new Sales(operator)
    await sales.sell(new Random(count), count)
    await use(sales)
  } finally {
    await operator.stop()
  }
}

async function drillNational(check, folder, tables, list) {
  await withSales(check, folder, 'national', ['cn', tables, '--stations', list], 500, async (sales) => {
    const random = new Random(2019)
    const [head, ...rows] = readFileSync(join(tables, 'info.csv'), 'utf8').trimEnd().split('\n')
    await sales.checkUnchanged('info.csv alone, in another order', sales.operator.import('cn', [['info.csv', [head, ...random.shuffled(rows)].join('\n')]]))
    await sales.checkDisguises(random, await sales.published(), 2)
    const all = readdirSync(tables).map((name) => [name, readFileSync(join(tables, name))])
    await sales.checkUnchanged('the first tables again', sales.operator.import('cn', all, '--stations', list))
  })
}

export async function drill(check, { short, skip }) {
  const folder = newFolder('editions')
  const seeds = process.env.SEED ? [Number(process.env.SEED)].filter(Number.isInteger) : Array.from({ length: short ? 3 : 30 }, (_, i) => i + 1)
  for (const seed of seeds) {
    const random = new Random(seed)
    const feed = randomFeed(random)
    await withSales(check, folder, `seed-${seed}`, ['native', operatorTables(random, feed)], 40, async (sales) => {
      await sales.checkDisguises(random, feed, 3)
      await checkRealChanges(random, sales, feed)
    })
    if (!short || seed <= 2) await withSales(check, folder, `series-${seed}`, ['gtfs', filesOf(feed)], 20, (sales) => checkSeries(random, sales, feed))
  }
  for (const name of realFeeds.filter((each) => (process.env.SEED ? each === process.env.SEED : !short))) {
    const archive = realData(`${name}/${name}.zip`)
    const feed = archive && madeCurrent(tablesOf(unzip(readFileSync(archive))))
    if (!feed) {
      skip(name, missingData(name))
      continue
    }
    await withSales(check, folder, name, ['gtfs', filesOf(feed)], 500, (sales) => sales.checkDisguises(new Random(500), feed, 4))
    await withSales(check, folder, `series-${name}`, ['gtfs', filesOf(feed)], 100, (sales) => checkSeries(new Random(20), sales, feed))
  }
  const national = ['cn-timetable-2019', 'cn-stations-2024/stations.txt'].map(realData)
  if (!short && !process.env.SEED) await (national.every(Boolean) ? drillNational(check, folder, ...national) : skip('the national tables', missingData('cn-timetable-2019')))
  removeFolder(folder)
}
