// Operations on the day through the API, the command line and GTFS Realtime feeds, as searches, orders and the published feed show them.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { Client, day, traveller } from './client.mjs'
import { alert, decode, RealtimeFeed, tripUpdate } from './realtime-feed.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'
import { WireClient } from './wire-client.mjs'

export const title = 'operations: delays, platforms, blocked seats and closed sales, by hand and from GTFS Realtime'

const date = day(2)
const secret = 'made-up-feed-key'
const canceled = 3

// G1 to G5 leave AAA on the hour from 08:00, and take an hour to BBB and two to CCC. They call at a platform of BBB.
// G2 is two trips, of which the second runs on the day of travel; the importer merges them.
export function writeNetwork(folder) {
  mkdirSync(folder, { recursive: true })
  const put = (name, ...rows) => writeFileSync(join(folder, `${name}.txt`), rows.join('\n') + '\n')
  const trips = [['t1', 1, 'both'], ['a2', 2, 'before'], ['ns:t2b', 2, 'travel'], ['t3', 3, 'both'], ['t4', 4, 'both'], ['t5', 5, 'both']]
  const [before, travel] = [day(1), date].map((each) => each.replaceAll('-', ''))
  put('agency', 'agency_id,agency_name,agency_url,agency_timezone', 'rail:1,Drill railway,https://example.org,Asia/Shanghai')
  put('stops', 'stop_id,stop_name,stop_lat,stop_lon,location_type,parent_station', 'AAA,Aton,30,110,0,', 'BBB,Bton,31,110,1,', 'BBB-2,Bton,31,110,0,BBB', 'CCC,Cton,32,110,0,')
  put('routes', 'route_id,agency_id,route_short_name,route_type', 'main,rail:1,G,2')
  put('calendar_dates', 'service_id,date,exception_type', `both,${before},1`, `both,${travel},1`, `before,${before},1`, `travel,${travel},1`)
  put('trips', 'route_id,service_id,trip_id,trip_short_name', ...trips.map(([id, n, days]) => `main,${days},${id},G${n}`))
  put('stop_times', 'trip_id,arrival_time,departure_time,stop_id,stop_sequence',
    ...trips.flatMap(([id, n]) => ['AAA', 'BBB-2', 'CCC'].map((stop, i) => `${id},${7 + n + i}:00:00,${7 + n + i}:00:00,${stop},${i + 1}`)))
}

// What `read` gives once it equals `expected`, or at the deadline.
async function settled(read, expected) {
  for (const end = performance.now() + 20_000; ; await setTimeout(50)) {
    const actual = await read()
    if (isDeepStrictEqual(actual, expected) || performance.now() > end) return actual
  }
}

class Railway {
  constructor(check, server) {
    this.check = check
    this.server = server
  }

  async start() {
    this.client?.close()
    await this.server.start()
    this.client = new Client(this.server.port)
    this.token ??= await this.client.signIn('dispatcher')
  }

  same(what, actual, expected) {
    this.check(what, isDeepStrictEqual(actual, expected), `${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`)
  }

  async becomes(what, read, expected) {
    this.same(what, await settled(read, expected), expected)
  }

  async get(path) {
    return (await this.client.call('GET', `/api/v1/${path}`, { token: this.token })).body
  }

  async leg(train, query = 'from=AAA&to=CCC') {
    const found = (await this.get(`journeys?${query}&date=${date}`)).journeys.find(({ legs }) => legs[0].service === train)
    return found && { ...found.legs[0], offer: found.classes[0] }
  }

  // "delayed 08:00-10:20"
  async shown(train, query) {
    const leg = await this.leg(train, query)
    return leg && `${leg.status} ${leg.expected_departs_at.slice(11, 16)}-${leg.expected_arrives_at.slice(11, 16)}${leg.sales_closed ? ' closed' : ''}`
  }

  async operate(train, operation, body) {
    return this.client.call('POST', `/api/v1/admin/departures/${(await this.leg(train)).departure_id}/${operation}`, { token: this.token, body })
  }

  async command(train, operation, ...words) {
    return run('departure', operation, (await this.leg(train)).departure_id, '--data', this.server.data, ...words)
  }

  async hold(train, n) {
    const { departure_id, offer } = await this.leg(train)
    return this.client.hold(this.token, { legs: [{ departure_id, from: 'AAA', to: 'CCC', class: offer.class }], passengers: [traveller(n)] })
  }

  async buy(train, n) {
    const held = await this.hold(train, n)
    if (held.status !== 201) throw new Error(`hold: ${held.text}`)
    return (await this.client.pay(this.token, held.body.order_id)).body
  }
}

async function openStream(port, path) {
  const response = await fetch(`http://127.0.0.1:${port}/api/v1/${path}`, { signal: AbortSignal.timeout(20_000) })
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader()
  let text = ''
  const nextWith = async (part) => {
    while (!text.includes(part)) text += (await reader.read()).value
  }
  await nextWith('"status"')
  return { nextWith, close: () => reader.cancel() }
}

async function checkDelays(r) {
  const bought = await r.buy('G1', 1)
  r.same('a train is on time until somebody says otherwise', await r.shown('G1'), 'scheduled 08:00-10:00')
  const stream = await openStream(r.server.port, `departures/${(await r.leg('G1')).departure_id}/availability`)
  const delayed = await r.operate('G1', 'delay', { from: 'Bton', minutes: 20 })
  r.same('a delay applies from its station on', delayed.body.stops.map((stop) => stop.delay_minutes), [0, 20, 20])
  r.same('a search that was cached shows it at once', await r.shown('G1'), 'delayed 08:00-10:20')
  await stream.nextWith('"status":"delayed"').finally(stream.close)
  r.same('so does a search with changes', await r.shown('G1', 'from=BBB&to=CCC&changes=1'), 'delayed 09:20-10:20')
  await r.operate('G1', 'delay', { from: 'BBB', minutes: 22 })
  for (const platform of ['7', '站台 "8"']) await r.command('G1', 'platform', '--station', 'AAA', '--platform', platform)
  r.same('the command line sets a platform', (await r.leg('G1')).departure_platform, '站台 "8"')
  const [leg] = (await r.get(`orders/${bought.order_id}`)).legs
  r.same('the order shows the delay', [leg.status, leg.expected_arrives_at.slice(11, 16)], ['delayed', '10:22'])
  await r.becomes('the buyer has one notice of each', async () => (await r.get('notices')).notices.map(({ kind }) => kind).sort(), ['delayed', 'platform_changed'])
  const refusals = []
  for (const body of [{ minutes: -1 }, { minutes: 5, from: 'nowhere' }, { minutes: 5, until: 'CCC' }]) refusals.push((await r.operate('G1', 'delay', body)).body)
  r.same('bad requests are refused by field', refusals.map(({ code, field }) => `${code} ${field}`), ['invalid_field minutes', 'unknown_station from', 'invalid_field until'])
  return bought
}

async function checkSales(r, { tickets: [{ coach, seat }] }) {
  const before = (await r.leg('G1')).offer.available
  const refused = await r.command('G1', 'block', '--seats', `${coach}/${seat}`)
  r.check('a sold seat cannot be blocked', refused.code !== 0 && refused.err.includes('seat_taken'), refused.err)
  const [blocked] = (await r.operate('G1', 'block', { seats: [{ coach }] })).body.blocked
  r.same('the rest of its coach can', [blocked.seats.includes(seat), (await r.leg('G1')).offer.available], [false, before - blocked.seats.length])
  await r.command('G1', 'close')
  await r.server.kill()
  await r.start()
  r.same('all of it outlasts a crash', [await r.shown('G1'), (await r.leg('G1')).offer.available], ['delayed 08:00-10:22 closed', before - blocked.seats.length])
  r.same('closed sales refuse an order', (await r.hold('G1', 2)).body.code, 'sales_closed')
  r.same('and leave the list of what can be booked', await r.leg('G1', 'from=AAA&to=CCC&only_available=true'), undefined)
  await r.command('G5', 'cancel')
  r.same('a cancelled train is listed as such', [await r.shown('G5'), await r.shown('G5', 'from=AAA&to=CCC&changes=1')], Array(2).fill('cancelled 12:00-14:00'))
  const wire = new WireClient(Number(/12306\s+https:\/\/127\.0\.0\.1:(\d+)/.exec(r.server.output)[1]), join(r.server.data, 'wire12306.pem'))
  const { rows } = await wire.tickets(date, 'AAA', 'CCC')
  r.same('the 12306 interface offers no waitlist for either', [rows[0], rows[4]].map((row) => row[1] + row[11] + row[37]), ['暂停发售N0', '列车停运N0'])
  await r.command('G1', 'release', '--seats', coach)
  await r.operate('G1', 'open')
  r.same('released seats are sold again', [await r.shown('G1'), (await r.leg('G1')).offer.available], ['delayed 08:00-10:22', before])
}

async function checkFeeds(r, { trips, alerts, broken }) {
  const bought = await r.buy('G4', 3)
  const atBton = Date.parse(`${date}T10:15:40+08:00`) / 1000
  trips.entities = [
    tripUpdate({ id: 't1', date, stops: [{ sequence: 2, delay: -90 }] }),
    tripUpdate({ id: 'ns:t2b', date, stops: [{ id: 'BBB-2', sequence: 20, time: atBton, delay: 1 }, { id: 'CCC', delay: 300 }] }),
    tripUpdate({ id: 't3', date, relationship: canceled }),
    tripUpdate({ id: 't4', date, relationship: canceled }),
    tripUpdate({ id: 'unknown', date, delay: 60 }),
  ]
  alerts.entities = [
    alert({ header: { en: 'Lift out of order', zh: '电梯停用' }, stop: 'BBB-2', url: { '': 'javascript:alert(1)' } }),
    alert({ header: { '': 'Snow' }, route: 'main', severity: 4 }),
    alert({ header: { '': 'Over' }, route: 'main', until: 1_000_000 }),
  ]
  // A feed whose clock stands still confirms no cancellation, however long the next steps take.
  trips.timestamp = Math.floor(Date.now() / 1000)
  broken.timestamp = trips.timestamp - 3_600
  broken.entities = [tripUpdate({ id: 'a2', date, delay: 7_200 })]
  await r.becomes('a reported cancellation closes sales', () => r.shown('G3'), 'cancelled 10:00-12:00 closed')
  trips.entities[2] = tripUpdate({ id: 't3', date, delay: 600 })
  r.same('a merged trip is matched, by platform and time', await r.shown('G2', 'from=BBB&to=CCC'), 'delayed 10:15-11:05')
  r.same('early running is rounded towards the timetable', await r.shown('G1'), 'scheduled 08:00-09:59')
  await r.becomes('a retracted cancellation opens sales again', () => r.shown('G3'), 'delayed 10:10-12:10')
  const headers = async (query) => (await r.get(`alerts${query}`)).alerts.map(({ header, url }) => [...header, ...url].map(({ text }) => text).join('/'))
  await r.becomes('alerts are listed, the severe first and without unsafe links', () => headers(''), ['Snow', 'Lift out of order/电梯停用'])
  r.same('a search gets those that concern it', await headers(`?from=AAA&to=CCC&date=${date}`), ['Snow'])
  const reasons = async () => (await r.get('admin/service-failures')).failures.map(({ operation, reason }) => `${operation} ${reason}`).sort()
  await r.becomes('a stale feed and a refused key are reported', reasons, ['fetch credentials', 'read unavailable'])
  r.same('a cancellation is shown, and not yet carried out', [await r.shown('G4'), (await r.get(`orders/${bought.order_id}`)).status], ['cancelled 11:00-13:00 closed', 'TICKETED'])
  trips.timestamp = undefined
  broken.failure = [200, '<html>']
  await r.becomes('it is once later feeds confirm it', async () => (await r.get(`orders/${bought.order_id}`)).status, 'REFUNDED')
  await r.becomes('a web page in place of a feed is reported', reasons, ['fetch credentials', 'read configuration', 'read unavailable'])
  r.same('bad feeds change nothing', await r.shown('G2'), 'delayed 09:00-11:05')
  r.same('the header is sent, and no key is logged', [trips.requests[0]['x-api-key'], r.server.output.includes(secret)], [secret, false])
}

async function checkPublished(r) {
  const entities = decode((await r.client.call('GET', '/api/v1/gtfs-rt/trip-updates')).bytes)[2].map((entity) => {
    const update = decode(decode(entity)[3][0])
    const trip = decode(update[1][0])
    const stops = (update[2] ?? []).map(decode).map((stop) => `${stop[1]}:${stop[4]}+${decode(stop[3][0])[1]}`)
    return [trip[1], trip[3], trip[4], ...stops].join(' ').replace(date.replaceAll('-', ''), 'DATE')
  })
  r.same('the published feed has the delays, also the one that is over, and the cancellations', entities.sort(), [
    'gtfs:rail:1:a2 DATE 0 1:AAA+0 2:BBB+900 3:CCC+300', 'gtfs:rail:1:t1 DATE 0 1:AAA+0 2:BBB+-60 3:CCC+-60',
    'gtfs:rail:1:t3 DATE 0 1:AAA+600 2:BBB+600 3:CCC+600', 'gtfs:rail:1:t4 DATE 3', 'gtfs:rail:1:t5 DATE 3',
  ])
}

export async function drill(check) {
  const folder = newFolder('operations')
  const [trips, alerts, broken, denied] = await Promise.all(Array.from({ length: 4 }, () => new RealtimeFeed().start()))
  const feeds = [trips, alerts, broken, denied]
  denied.failure = [403, secret]
  writeFileSync(join(folder, 'headers'), `X-Api-Key: ${secret}\n`)
  const r = new Railway(check, new Server(
    join(folder, 'data'), '--wire12306', '127.0.0.1:0', ...feeds.flatMap(({ url }) => ['--gtfs-rt-url', `${url}?key=${secret}`]),
    '--gtfs-rt-seconds', '1', '--gtfs-rt-header-file', join(folder, 'headers'), '--gtfs-rt-cancellations', 'cancel', '--gtfs-rt-cancel-seconds', '1',
  ))
  try {
    writeNetwork(join(folder, 'feed'))
    const imported = run('import', 'gtfs', join(folder, 'feed'), '--data', r.server.data)
    if (imported.code !== 0) throw new Error(imported.out + imported.err)
    await r.start()
    run('staff', 'appoint', 'dispatcher', '--data', r.server.data)
    await checkSales(r, await checkDelays(r))
    await checkFeeds(r, { trips, alerts, broken })
    await checkPublished(r)
    await r.server.stop()
    const verified = r.server.verify()
    check('the journal verifies', verified.clean, verified.out + verified.err)
  } finally {
    r.client?.close()
    if (r.server.process) await r.server.kill()
    for (const each of feeds) each.stop()
    removeFolder(folder)
  }
}
