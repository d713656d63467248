// GTFS Realtime by its specification, and a second server that reads both published feeds of the first.
import { day } from './client.mjs'
import { clock, compact, daysLater, filesOf, secondsOf, tablesOf, valleyLines } from './gtfs-tables.mjs'
import { Operator } from './operator.mjs'
import { Random } from './random-timetable.mjs'
import { alert, decode, feedMessage, RealtimeFeed, tripUpdate } from './realtime-feed.mjs'
import { newFolder, removeFolder } from './server.mjs'
import { unzip } from './zip-reader.mjs'

export const title = 'realtime: every part of a GTFS Realtime feed takes effect, and the published feeds say the same'

const [added, canceled, replacement, duplicated] = [1, 3, 5, 6]
const [skipped, noData] = [1, 2]
const posix = (date, time) => Date.parse(`${date}T${time}:00+08:00`) / 1000
const published = async (o) => tablesOf(unzip((await o.call('GET', 'gtfs.zip')).bytes))

async function shown(o, date, from = 'A', to = 'D', train = '101') {
  const leg = await o.leg(train, from, to, date)
  return leg && `${leg.status} ${leg.expected_departs_at.slice(11, 16)}-${leg.expected_arrives_at.slice(11, 16)}`
}

// Train 101 waits at B from 12:30. Its stops are numbered 0, 5, 10 and 15.
function ferries() {
  const tables = valleyLines({ numbers: [0, 5, 10, 15], type: '4' })
  tables.stop_times[1].arrival_time = '12:30:00'
  tables.stops.push({ stop_id: 'E', stop_name: 'Elm Park', stop_lat: '51', stop_lon: '8.5' })
  tables.trips.push({ route_id: 'r1', service_id: 'all', trip_id: 't3', trip_short_name: '103', direction_id: '1' })
  tables.stop_times.push(...['E', 'D'].map((stop, i) => ({ trip_id: 't3', arrival_time: `0${6 + i}:00:00`, departure_time: `0${6 + i}:00:00`, stop_id: stop, stop_sequence: String(i + 1) })))
  tables.transfers = [{ from_stop_id: 'A1', to_stop_id: 'A1', transfer_type: '2', min_transfer_time: '900' }]
  return filesOf(tables)
}

async function checkDelays(o, feed) {
  feed.entities = [
    tripUpdate({ id: 't1', date: day(2), stops: [{ sequence: 10, delay: 1800 }] }),
    tripUpdate({ id: 't1', date: day(3), stops: [{ sequence: 0, delay: 1500 }, { sequence: 5, arrivalDelay: 1500, delay: 0 }] }),
    tripUpdate({ id: 't1', date: day(4), stops: [{ id: 'A1', delay: 9000 }, { id: 'B', relationship: noData }] }),
    tripUpdate({ route: 'r1', direction: 0, start: '12:00:00', date: day(5), stops: [{ id: 'A4', sequence: 0, delay: 900, platform: 'A4' }] }),
  ]
  await o.becomes('a trip is found by route, direction and start, at a platform that no trip is planned for', () => shown(o, day(5)), 'delayed 12:15-15:00')
  o.same('the platform is shown', (await o.leg('101', 'A', 'D', day(5))).departure_platform, '4')
  o.same('stop_sequence is the number of the feed', [await shown(o, day(2), 'B'), await shown(o, day(2), 'C')], ['delayed 13:00-15:30', 'delayed 14:30-15:30'])
  o.same('arrival and departure have their own delays', [await shown(o, day(3), 'A', 'B'), await shown(o, day(3), 'B')], ['delayed 12:25-12:55', 'scheduled 13:00-15:00'])
  o.same('NO_DATA does not mean on time', await shown(o, day(4), 'A', 'B'), 'delayed 14:30-15:00')

  feed.timestamp = Math.floor(Date.now() / 1000) + 540
  feed.entities = [tripUpdate({ id: 't1', date: day(2), stops: [{ sequence: 0, delay: 60 }] })]
  await o.becomes('a message from the near future is read', () => shown(o, day(2)), 'delayed 12:01-15:00')
  feed.timestamp = undefined
  feed.entities = [tripUpdate({ id: 't1', date: day(2), stops: [{ sequence: 0, delay: 2700 }] })]
  await o.becomes('and does not mute those after it', () => shown(o, day(2)), 'delayed 12:45-15:20')
}

async function checkCancellations(o, feed, other) {
  const date = day(6)
  const [fromB, through] = [await o.leg('101', 'B', 'D', date), await o.leg('101', 'A', 'D', date)]
  const [boardsAtB, passesB] = [await o.buy(fromB), await o.buy(through)]
  const states = () => Promise.all([boardsAtB, passesB].map(async (id) => (await o.get(`orders/${id}`)).legs[0].status))
  const skipsB = tripUpdate({ id: 't1', date, stops: [{ sequence: 5, relationship: skipped }] })
  feed.entities = [skipsB]
  await o.becomes('who boards at a skipped stop sees it, and who passes it does not', states, ['cancelled', 'scheduled'])
  o.same('it is not sold, and its passenger is notified', [(await o.hold(fromB)).body.code, await o.notices()], ['not_served', ['not_running']])
  await o.server.stop()
  await o.start()
  o.same('a restart keeps it', await states(), ['cancelled', 'scheduled'])
  feed.entities = [tripUpdate({ id: 't1', date, relationship: canceled })]
  await o.becomes('a cancelled trip is shown to all', states, ['cancelled', 'cancelled'])
  const order = await o.get(`orders/${passesB}`)
  o.same('they may leave without a fee, and nobody is refunded unasked', [order.status, order.legs[0].fee_free, await o.notices()], ['TICKETED', true, ['not_running', 'not_running']])
  other.entities = [tripUpdate({ id: 't1', date, stops: [{ sequence: 0, delay: 0 }] }), tripUpdate({ id: 't1', date: day(8), stops: [{ sequence: 0, delay: 120 }] })]
  await o.becomes('another feed is read', () => shown(o, day(8)), 'delayed 12:02-15:00')
  o.same('but does not take that back', [await states(), (await o.notices()).length], [['cancelled', 'cancelled'], 2])
  await o.server.stop()
  feed.entities = other.entities = []
  await o.start()
  await o.becomes('its own feed can, also while the server is stopped', states, ['scheduled', 'scheduled'])
  o.same('which they hear too', (await o.notices()).slice(2), ['running_again', 'running_again'])
}

async function checkAddedTrips(o, feed) {
  const date = day(7)
  const extra = (late, id = 'x1') => tripUpdate({ id, date, route: 'r1', relationship: added, stops: [{ id: 'A1', time: posix(date, '08:00') + late }, { id: 'D', time: posix(date, '10:30') + late }] })
  feed.entities = [extra(0), tripUpdate({ id: 't1', relationship: duplicated, copy: { id: 'x2', date, start: '18:00:00' } })]
  const offers = async () => (await o.legs('A', 'D', date)).map((leg) => `${leg.service} ${leg.departs_at.slice(11, 16)} ${leg.classes[0].price.amount}`)
  await o.becomes('added and duplicated trips are on sale', offers, ['x1 08:00 2000', '101 12:00 2000', 'x2 18:00 2000'])
  const version = 2
  await o.becomes('in one new version', async () => (await o.get('admin/catalog/versions')).in_force, version)
  feed.entities = [extra(600), tripUpdate({ id: 'x2', date, relationship: canceled }), tripUpdate({ id: 'x3', date, relationship: added, stops: [{ id: 'nowhere', time: posix(date, '08:00') }] })]
  await o.becomes('they can be late or cancelled', async () => [await shown(o, date, 'A', 'D', 'x1'), await shown(o, date, 'A', 'D', 'x2')], ['delayed 08:10-10:40', 'cancelled 18:00-21:00'])
  const [failure] = (await o.get('admin/service-failures')).failures
  o.same('a bad one names its cause and changes nothing', [/unknown stop/.test(failure?.message), (await o.get('admin/catalog/versions')).in_force], [true, version])
  feed.entities = [extra(0, 'renamed')]
  await o.becomes('one that gets another id is not added again', () => shown(o, date, 'A', 'D', 'x1'), 'scheduled 08:00-10:30')
  o.same('so the catalog stays', (await o.get('admin/catalog/versions')).in_force, version)
}

async function checkOverlays(o, feed) {
  const date = day(14)
  const calls = (...all) => all.map((each) => ({ id: each.split(' ')[0], time: posix(date, each.split(' ')[1]) }))
  const offers = async (from, to) => (await o.legs(from, to, date)).map((leg) => `${leg.status} ${leg.expected_departs_at.slice(11, 16)}`)
  const through = await o.buy(await o.leg('101', 'A', 'C', date))
  const diverted = tripUpdate({ id: 't1', date, relationship: replacement, stops: calls('A1 12:00', 'B 13:00', 'E 13:50') })
  const relief = tripUpdate({ id: 't2', date, start: '17:30:00', relationship: added })
  feed.entities = [relief]
  await o.becomes('a relief copy runs beside its original', () => offers('D', 'C'), ['scheduled 16:00', 'scheduled 17:30'])
  const onRelief = await o.buy((await o.legs('D', 'C', date))[1])
  const state = async (id) => (await o.get(`orders/${id}`)).legs.map((leg) => `${leg.status} ${Boolean(leg.fee_free)}`)[0]
  feed.entities = [relief, diverted]
  await o.becomes('a replacement is sold at the stops that it adds', () => shown(o, date, 'B', 'E'), 'scheduled 13:00-13:50')
  const onDetour = await o.buy(await o.leg('101', 'B', 'E', date))
  o.same('and not at those that it leaves out', [(await o.hold(await o.leg('101', 'A', 'D', date))).body.code, await state(through)], ['not_served', 'cancelled true'])
  o.same('an import ends neither', [o.import('gtfs', ferries()).code, await state(onRelief), await state(onDetour)], [0, 'scheduled false', 'scheduled false'])

  feed.failure = [200, feedMessage({ 2: 1 }, [])]
  await o.becomes('a differential message is named', async () => (await o.get('admin/service-failures')).failures.some(({ message }) => /differential/.test(message)), true)
  o.same('and takes nothing back', [await state(onRelief), await state(onDetour)], ['scheduled false', 'scheduled false'])
  await o.server.stop()
  feed.failure = undefined
  feed.entities = []
  await o.start()
  await o.becomes('what left the feed during a restart is taken back', () => Promise.all([onRelief, onDetour].map(state)), ['cancelled true', 'cancelled true'])
  o.same('and the planned stops are served again', [await shown(o, date), (await o.get(`orders/${through}`)).legs[0].status], ['scheduled 12:00-15:00', 'scheduled'])
  feed.entities = [relief]
  await o.becomes('a trip that comes back is sold again', async () => Boolean(await o.buy((await o.legs('D', 'C', date))[1])), true)
}

async function checkEarlyRunning(o, feed) {
  const date = day(15)
  const { departure_id: id, ...leg } = await o.leg('102', 'D', 'B', date)
  const order = await o.buy({ departure_id: id, ...leg })
  feed.entities = [tripUpdate({ id: 't2', date, stops: [{ id: 'D', delay: -900 }] })]
  await o.becomes('an early departure is shown in searches', () => shown(o, date, 'D', 'B', '102'), 'scheduled 15:45-17:45')
  const [{ stops: [stop] }, { legs: [sold], booking_reference: reference }, { notices: [notice] }, chart] = await Promise.all([`departures/${id}`, `orders/${order}`, 'notices?limit=1', `admin/departures/${id}/chart`].map((path) => o.get(path)))
  o.same('at its stops and in orders', [stop, sold].map((each) => each.expected_departs_at.slice(11, 16)), ['15:45', '15:45'])
  o.same('in the notice and on the board', [notice, chart.departure, chart.stops[0]].map((each) => [each.delay_minutes, each.early_minutes]), Array(3).fill([0, 15]))
  const calendar = String((await o.call('GET', `bookings/${reference}/calendar.ics`)).bytes)
  o.same('and in the calendar', /DTSTART:\d{8}T(\d{4})/.exec(calendar)?.[1], '0745')
}

async function checkShifted(o, feed) {
  let { departure_id: id } = await o.leg('101', 'A', 'D', day(10))
  for (const at of [`${day(10)}T06:00`, `${day(10)}T00:05`, `${day(9)}T23:55`]) {
    id = (await o.call('POST', `admin/departures/${id}/shift`, { departs_at: `${at}:00+08:00` })).body.departure_id
  }
  feed.entities = [tripUpdate({ id: 't1', date: day(10), relationship: canceled })]
  await o.becomes('a trip is still found when staff have shifted it to the day before', async () => (await o.get(`departures/${id}`)).status, 'cancelled')
}

async function checkWaitlist(o, feed) {
  const leg = await o.leg('101', 'A', 'D', day(11))
  const [sold, choice] = [await o.buy(leg), { departure_id: leg.departure_id, from: 'A', to: 'D', class: leg.classes.at(-1).class }]
  const { coaches } = await o.get(`admin/departures/${leg.departure_id}/chart`)
  await o.call('POST', `admin/departures/${leg.departure_id}/block`, { seats: coaches.map(({ coach }) => ({ coach })) })
  const [{ coach, seat }] = (await o.get(`orders/${sold}`)).tickets
  await o.call('POST', `admin/departures/${leg.departure_id}/release`, { seats: [{ coach, seat }] })
  const waiting = await o.joinWaitlist(choice)
  feed.entities = [tripUpdate({ id: 't1', date: day(11), relationship: canceled })]
  await o.becomes('a full train is cancelled', async () => (await o.get(`orders/${sold}`)).legs[0].status, 'cancelled')
  await o.call('POST', `orders/${sold}/refunds`, {}, { 'idempotency-key': 'refund-of-the-cancelled' })
  const states = () => Promise.all([sold, waiting].map(async (id) => (await o.get(`orders/${id}`)).status))
  o.same('a seat that comes back is not given to its waitlist', await states(), ['REFUNDED', 'PAID'])
  feed.entities = []
  await o.becomes('until it runs again', states, ['REFUNDED', 'TICKETED'])
}

async function checkNewEditions(o, feed) {
  const edition = (suffix, start) => {
    const tables = tablesOf(Object.fromEntries(ferries()))
    for (const row of Object.values(tables).flat()) {
      for (const column of ['trip_id', 'stop_id', 'parent_station', 'from_stop_id', 'to_stop_id']) if (row[column]) row[column] += suffix
    }
    if (start) tables.calendar[0].start_date = compact(start)
    return o.import('gtfs', filesOf(tables)).code
  }
  const cancelled = tripUpdate({ id: 't1', date: day(12), relationship: canceled })
  feed.entities = [cancelled]
  await o.becomes('a trip is cancelled', () => shown(o, day(12)), 'cancelled 12:00-15:00')
  o.same('the timetable gets new ids, and then others from a later day on', [edition('b'), edition('c', day(20))], [0, 0])
  feed.entities = [cancelled, tripUpdate({ id: 't1b', date: day(13), stops: [{ id: 'Cb', delay: 600 }] })]
  await o.becomes('until then the ids of the earlier edition count', () => shown(o, day(13), 'C'), 'delayed 14:10-15:10')
  o.same('a cancellation under an id that is gone is not taken back', await shown(o, day(12)), 'cancelled 12:00-15:00')
}

async function checkAlerts(o, feed) {
  const selectors = {
    ferries: { type: 4 }, trains: { type: 2 }, 'ferries of another agency': { type: 4, agency: 'other' }, 'our line': { route: 'r1', agency: 'vl' },
    'our line as trains': { route: 'r1', type: 2 }, outward: { route: 'r1', direction: 0 }, inward: { route: 'r1', direction: 1 }, 'trains at A': { stop: 'A', type: 2 },
  }
  feed.entities = Object.entries(selectors).map(([text, selector]) => alert({ header: { en: text }, ...selector }))
  await o.becomes('all fields of a selector must match', async () => (await o.get(`alerts?from=A&to=D&date=${day(2)}`)).alerts.map(({ header }) => header[0].text), ['ferries', 'our line', 'outward'])
}

async function checkPublishedTimetable(o) {
  const { agency, routes, transfers } = await published(o)
  o.same('the published feed keeps agency, route and the rule of the only platform',
    [agency.map((row) => `${row.agency_id} ${row.agency_name}`), routes.map((row) => Object.values(row).join('|')), transfers.map((row) => `${row.from_stop_id} ${row.min_transfer_time}`)],
    [['vl Valley Lines'], ['r1|vl|V1|Ashford Cross - Dunmore|4'], ['A 900']])
}

async function checkReading(check, folder) {
  const feed = await new RealtimeFeed().start()
  const other = await new RealtimeFeed().start()
  const o = new Operator(check, folder, 'reader', '--gtfs-rt-url', feed.url, '--gtfs-rt-url', other.url, '--gtfs-rt-seconds', '1')
  o.same('the feed is imported', o.import('gtfs', ferries()).code, 0)
  await o.start()
  try {
    for (const part of [checkDelays, checkCancellations, checkAddedTrips, checkShifted, checkWaitlist, checkAlerts, checkPublishedTimetable, checkOverlays, checkEarlyRunning, checkNewEditions]) await part(o, feed, other)
  } finally {
    await o.stop()
    feed.stop()
    other.stop()
  }
}

// G1 runs by the clocks of Tokyo, so the published feed has it on the day before. The bus was due five minutes ago.
function mixedNetwork() {
  const due = Math.floor((Date.now() / 1000 + 8 * 3600 - 300) / 60) * 60 % 86_400
  const calls = (key, start) => [...'ABCD'].map((station, i) => `${key},${i + 1},${station},${clock(start + i * 3600)},${clock(start + i * 3600 + (i % 3 ? 600 : 0))},${50 * i}\n`).join('')
  return Object.entries({
    'network.toml': 'name = "Mixed"\ncurrency = "CNY"\nzone = "Asia/Shanghai"\n',
    'stations.csv': `code,name,lat,lon\n${[...'ABCD'].map((code, i) => `${code},Town ${code},${30 + i},110\n`).join('')}`,
    'services.csv': 'key,numbers,kind,days,time_zone\nG1,G1,G,daily,Asia/Tokyo\nG3,G3,G,daily,\nG5,G5,G,daily,\nL1,L1,bus,daily,\n',
    'stops.csv': `key,sequence,station,arrive,depart,km\n${calls('G1', 1800)}${calls('G3', 36_000)}${calls('G5', 82_800)}${calls('L1', due)}`,
  })
}

async function checkLateBus(o) {
  const scheduled = new Date(Date.now() + 8 * 3_600_000 - 3_600_000).toISOString().slice(0, 10)
  const [service] = (await o.leg('L1', 'A', 'D', day(2))).departure_id.split('-')
  const candidates = await Promise.all([...new Set([scheduled, day(0)])].map((date) => o.get(`departures/${service}-${compact(date)}`)))
  const { departure_id: id } = candidates.find(({ stops }) => Math.abs(Date.parse(stops[0].departs_at) - Date.now()) < 3_600_000)
  const found = async (changes) => (await o.get(`journeys?from=A&to=D&date=${day(0)}&changes=${changes}`)).journeys.find(({ legs }) => legs[0].departure_id === id)
  o.same('a bus that was due is gone', await found(0), undefined)
  await o.call('POST', `admin/departures/${id}/delay`, { minutes: 45 })
  const late = await found(0)
  const order = late && await o.buy({ ...late.legs[0], classes: late.classes })
  o.same('once it is known to be late, it is found and sold', [Boolean(await found(1)), Boolean(order)], [true, true])
  o.same('and refunded', (await o.call('POST', `orders/${order}/refunds`, {}, { 'idempotency-key': 'refund-of-the-late' })).body.status, 'REFUNDED')
  await o.call('POST', `admin/departures/${id}/delay`, { minutes: 2 })
  o.same('until it has really left', [await found(0), late && (await o.hold({ ...late.legs[0], classes: late.classes })).body.code].map((each) => (each === 'past_date' ? 'departed' : each)), [undefined, 'departed'])
}

// Every stop of every train on the days that the operations touch.
async function dayPlan(o) {
  const plan = []
  for (const date of [day(2), day(3)]) {
    for (const leg of (await o.legs('A', 'D', date)).filter(({ service }) => service !== 'L1')) {
      const { status, stops } = await o.get(`departures/${leg.departure_id}`)
      plan.push(`${leg.service} ${status} ${stops.map((stop) => `${stop.status} ${stop.expected_arrives_at} ${stop.expected_departs_at}`).join(' ')}`)
    }
  }
  return plan
}

async function operateAtRandom(random, o, feed) {
  const leg = random.pick((await o.legs('A', 'D', day(random.between(2, 3)))).filter(({ service }) => service !== 'L1'))
  const operate = (how, body) => o.call('POST', `admin/departures/${leg.departure_id}/${how}`, body)
  const report = async (update) => {
    feed.entities = [tripUpdate({ id: leg.service, date: leg.departure_id.split('-')[1], ...update })]
    await o.becomes('the source is read', () => feed.requests.length, feed.requests.length + 2)
  }
  const delay = () => operate('delay', { from: random.pick([...'ABCD']), minutes: random.pick([0, 0, 7, 45, 200]) })
  const stops = () => [1, 2, 3, 4].map((sequence) => random.pick([{ sequence, relationship: skipped }, { sequence, arrivalDelay: 60 * random.between(-30, 90), delay: 60 * random.between(-30, 90) }]))
  await random.pick([delay, delay, delay, () => operate('delay', { minutes: 0 }), () => report({ stops: stops() }), () => report({ relationship: canceled }),
    () => operate('shorten', { from: 'A', to: 'C' }), () => random.between(0, 1) && operate('cancel', {})])()
}

async function checkPublishedTimes(o) {
  const { departure_id: id } = await o.leg('G1', 'A', 'D', day(5))
  await o.call('POST', `admin/departures/${id}/delay`, { minutes: 200 })
  await o.call('POST', `admin/departures/${id}/delay`, { from: 'C', minutes: 0 })
  const update = async () => {
    const entity = decode((await o.call('GET', 'gtfs-rt/trip-updates')).bytes)[2].map(decode).find((each) => String(each[1]) === id)
    const { 1: [trip], 2: stops } = entity ? decode(entity[3][0]) : { 1: [Buffer.of()], 2: [] }
    return { trip: decode(trip), events: stops.map(decode).flatMap((stop) => [stop[2][0], stop[3][0]].map(decode)) }
  }
  await o.becomes('a delay that ends further on is published as far as it can', async () => (await update()).events.map((event) => event[1][0] / 60), [200, 200, 200, 200, 150, 140, 90, 90])
  const { trip, events } = await update()
  const planned = (await published(o)).stop_times.find((row) => row.trip_id === String(trip[1])).departure_time
  o.same('start_date is the service day of gtfs.zip', [String(trip[3]), events[1][2][0] - posix(day(5), '00:00') - secondsOf(planned)], [daysLater(id.split('-')[1], -1), 200 * 60])
  await o.call('POST', `admin/departures/${id}/delay`, { minutes: 0 })
  await o.server.stop()
  await o.start()
  o.same('a cleared delay is published as on time, also after a restart', (await update()).events.map((event) => event[1][0]), Array(8).fill(0))
}

async function checkMirror(check, folder, rounds) {
  const feed = await new RealtimeFeed().start()
  const first = new Operator(check, folder, 'first', '--gtfs-rt-url', feed.url, '--gtfs-rt-seconds', '1')
  first.same('the network is imported', first.import('native', mixedNetwork()).code, 0)
  await first.start()
  const site = `http://127.0.0.1:${first.server.port}/api/v1`
  const second = new Operator(check, folder, 'second', '--timetable-url', `${site}/gtfs.zip`, '--gtfs-rt-url', `${site}/gtfs-rt/trip-updates`, '--gtfs-rt-seconds', '1')
  await second.start()
  try {
    await checkLateBus(first)
    await second.becomes('an empty second server fetches the timetable of the first', () => dayPlan(second), await dayPlan(first))
    const random = new Random(Number(process.env.SEED ?? 1))
    for (let round = 1; round <= rounds; ++round) {
      for (let i = 0; i < 3; ++i) await operateAtRandom(random, first, feed)
      await second.becomes(`round ${round}: it shows the same times and states`, async () => [await dayPlan(second), await dayPlan(first)].reduce((a, b) => a.filter((each, i) => each !== b[i])), [])
    }
    await checkPublishedTimes(first)
  } finally {
    await second.stop()
    await first.stop()
    feed.stop()
  }
}

export async function drill(check, { short }) {
  const folder = newFolder('realtime')
  await Promise.all([checkReading(check, folder), checkMirror(check, folder, short ? 4 : 20)])
  removeFolder(folder)
}
