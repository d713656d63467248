// Twenty editions of one feed, each with small real changes and in disguise, under an operator who has built on the first.
import { isDeepStrictEqual } from 'node:util'
import { day, traveller } from './client.mjs'
import { disguised } from './disguises.mjs'
import { drafts } from './feed-operator.mjs'
import { clock, filesOf, groupedBy, secondsOf, shiftCalls } from './gtfs-tables.mjs'
import { unzip } from './zip-reader.mjs'

const editionCount = 20
const moved = (time, minutes) => time && clock(secondsOf(`${time}:00`.split(':').slice(0, 3).join(':')) + 60 * minutes)
const minutesLater = (instant, minutes) => new Date(Date.parse(instant) + minutes * 60_000).toISOString()

// Each probe reads one thing that the operator has set up, and must always give its expected value.
class OwnWork {
  probes = []

  constructor(operator, rides) {
    this.operator = operator
    this.rides = rides
  }

  // A ride on a service that no other probe uses.
  async nextRide() {
    const search = this.rides.shift()
    const leg = (await this.operator.legs(...search.query)).find(({ departs_at }) => departs_at === search.departs_at)
    const leaving = async (instant = leg.departs_at) => {
      const legs = await this.operator.legs(...search.query.slice(0, 2), new Date(Date.parse(instant) + offsetOf(leg.departs_at)).toISOString().slice(0, 10))
      return legs.filter((each) => Date.parse(each.departs_at) === Date.parse(instant) && each.line.id === leg.line.id && each.from.code === leg.from.code)
    }
    return { leg, leaving }
  }

  async expect(what, read, expected) {
    this.probes.push({ what, read, expected })
    this.operator.same(`${what} is set up`, await read(), expected)
  }

  async editCatalog() {
    const o = this.operator
    const fare = await this.nextRide()
    const { class: seats } = fare.leg.classes.at(-1)
    await o.edit({ [`fares/${fare.leg.from.code},${fare.leg.to.code},${seats},line:${fare.leg.line.id}`]: { amount: 4300 }, [`stations/${fare.leg.to.code}`]: { directions: 'By the clock' } }, { accept: ['fares'] })
    const fareAndStop = async () => (await fare.leaving()).map((leg) => [leg.classes.at(-1).price.amount, leg.to.directions]).slice(0, 1)
    await this.expect('the own fare and the directions', fareAndStop, [[4300, 'By the clock']])

    const { leg, leaving } = await this.nextRide()
    const { key, ...service } = await this.serviceOf(leg)
    const later = (minutes) => service.stops.map((stop) => ({ ...stop, arrive: moved(stop.arrive, minutes), depart: moved(stop.depart, minutes) }))
    await o.edit({ [`services/${key}`]: { stops: later(2) }, 'services/own': { ...service, numbers: ['OWN1'], stops: later(23) } })
    const counts = () => Promise.all([0, 2, 23].map(async (minutes) => (await leaving(minutesLater(leg.departs_at, minutes))).length))
    await this.expect('the retimed and the added service', counts, [0, 1, 1])
  }

  async serviceOf(leg) {
    const path = `${drafts}/in-force/services`
    const { items } = await this.operator.get(`${path}?${new URLSearchParams({ where: `numbers:${leg.service}`, limit: 100 })}`)
    const id = leg.departure_id.split('-')[0]
    return { ...(items.find((each) => String(each.id) === id) ?? items[0]), id: undefined }
  }

  async decide() {
    const o = this.operator
    const isSold = async (legs) => (await Promise.all(legs.map((leg) => o.hold(leg)))).some(({ status }) => status === 201)
    const cancelled = await this.nextRide()
    await o.operate(cancelled.leg, 'cancel')
    await this.expect('the cancellation', async () => isSold(await cancelled.leaving()), false)

    for (const [action, left] of [['shift', 0], ['copy', 1]]) {
      const { leg, leaving } = await this.nextRide()
      const { stops: [first] } = await o.get(`departures/${leg.departure_id}`)
      await o.operate(leg, action, { departs_at: minutesLater(first.departs_at, 17), ...action === 'copy' && { number: 'EXTRA1' } })
      await this.expect(`the ${action}`, async () => [(await leaving()).length, (await leaving(minutesLater(leg.departs_at, 17))).length], [left, 1])
    }
  }

  async assignPassAndDriver() {
    const o = this.operator
    const [own, other] = [await this.nextRide(), await this.nextRide()]
    await o.edit({ 'products/season': { kind: 'pass', name_en: 'Season', amount: 5000, valid_days: 30, kinds: [`line:${own.leg.line.id}`] } })
    const { name, document_type, document_number } = traveller(999)
    const holder = { name, document_type, document_number }
    const card = await o.buyPass('season', holder)
    await this.expect('the pass', async () => {
      const order = await o.book((await own.leaving())[0], { ...holder, pass_id: card })
      if (order.order_id) await o.must('POST', `orders/${order.order_id}/refunds`, {}, { 'idempotency-key': `refund-of-${order.order_id}` })
      return order.total?.amount ?? order
    }, 0)
    const drives = await o.assignDriver('driver1', own.leg)
    await this.expect('the driver', async () => [await drives((await own.leaving())[0]), await drives((await other.leaving())[0])], [true, false])
  }

  async lost() {
    const out = []
    for (const { what, read, expected } of this.probes) {
      const actual = await read().catch(String)
      if (!isDeepStrictEqual(actual, expected)) out.push([what, actual])
    }
    return out
  }
}

function offsetOf(instant) {
  return Date.parse(`${instant.slice(0, 19)}Z`) - Date.parse(instant)
}

// Rides on different services, each the only one around its time. The last two are within the week that a driver sees.
async function loneRides(random, { operator, searches }, count) {
  const rides = new Map()
  for (const [from, to] of random.shuffled(searches)) {
    const query = [from, to, day(rides.size < count - 2 ? random.between(11, 14) : random.between(5, 6))]
    const legs = await operator.legs(...query)
    const isAlone = (leg) => legs.every((other) => other === leg || Math.abs(Date.parse(other.departs_at) - Date.parse(leg.departs_at)) > 25 * 60_000)
    const leg = legs.find((each) => each.classes.length > 0 && isAlone(each) && !rides.has(each.service))
    if (leg) rides.set(leg.service, { query, departs_at: leg.departs_at })
    if (rides.size === count) break
  }
  return [...rides.values()]
}

async function exported(operator) {
  const { in_force: version } = await operator.get('admin/catalog/versions')
  return unzip((await operator.call('GET', `admin/catalog/versions/${version}/export`)).bytes)
}

async function tickets({ operator, orders }) {
  const out = []
  for (const id of orders) {
    const { status, legs: [leg], tickets: [{ coach, seat, price }] } = await operator.get(`orders/${id}`)
    const now = leg.schedule_change ?? leg
    out.push({ ride: [status, now.from.code, leg.expected_departs_at, now.to.code, coach, seat, price], arrives: Date.parse(leg.expected_arrives_at) })
  }
  return out
}

export async function checkSeries(random, sales, first) {
  const { operator } = sales
  const work = new OwnWork(operator, await loneRides(random, sales, 7))
  await work.editCatalog()
  await work.decide()
  await work.assignPassAndDriver()
  const sold = await tickets(sales)
  const feed = structuredClone(first)
  const trips = [...groupedBy(feed.stop_times, 'trip_id').values()].map((calls) => calls.sort((a, b) => a.stop_sequence - b.stop_sequence))
  for (let edition = 1; edition <= editionCount; ++edition) {
    for (const calls of random.sample(trips, 3)) shiftCalls(calls.slice(-1), 60)
    const { tables, names } = disguised(random, feed)
    const done = operator.import('gtfs', filesOf(tables))
    const isKept = ({ ride, arrives }, i) => isDeepStrictEqual(ride, sold[i].ride) && arrives >= sold[i].arrives && arrives <= sold[i].arrives + edition * 60_000
    const outcome = [done.code === 0 || done.said, await work.lost(), (await tickets(sales)).flatMap((each, i) => (isKept(each, i) ? [] : [{ sold: sold[i], now: each }]))]
    operator.same(`edition ${edition} (${names.join(', ')}) is taken, and loses no edit or ticket`, outcome, [true, [], []])
    const before = await exported(operator)
    const again = operator.import('gtfs', filesOf(tables))
    const after = await exported(operator)
    const changed = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name])
    operator.same('a second time, it changes nothing', [again.code, again.impact?.departures, changed], [0, 0, []])
  }
}
