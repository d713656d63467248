// Lines, carriers and places, and what becomes of the operator's work when the feed has a next edition.
import { join } from 'node:path'
import { day } from './client.mjs'
import { drafts, FeedOperator, Publisher } from './feed-operator.mjs'
import { clock, compact, filesOf, secondsOf, valleyLines, weekdays } from './gtfs-tables.mjs'
import { newFolder, removeFolder, run } from './server.mjs'

export const title = 'network: lines, carriers and places last, and a feed never undoes the work of the operator'

const date = day(4)
const at = (on, time) => `${on}T${time}:00+08:00`
const noted = (done, reason) => JSON.stringify(done.notes?.find((note) => note.reason === reason) ?? '')
const pass = (kinds) => ['products.toml', `[[product]]\ncode = "season"\nkind = "pass"\nname_en = "Season"\namount = 5000\nvalid_days = 30\nkinds = ${JSON.stringify(kinds)}\n`]
const fare = (id, price) => ({ fare_id: id, price, currency_type: 'EUR', payment_method: '1', transfers: '0' })

// The buses of Valley Lines after these changes to its tables.
function valley(...changes) {
  const tables = valleyLines({ type: '3' })
  for (const change of changes) change(tables)
  return filesOf(tables)
}

const addTrip = (id, fields, calls) => (tables) => {
  tables.trips.push({ route_id: 'r1', service_id: 'all', trip_id: id, trip_short_name: id, ...fields })
  tables.stop_times.push(...Object.entries(calls).map(([stop, time], i) => ({ trip_id: id, stop_id: stop, arrival_time: `${time}:00`, departure_time: `${time}:00`, stop_sequence: String(i + 1) })))
}
const addStop = (id, name, lat, more) => (tables) => tables.stops.push({ stop_id: id, stop_name: name, stop_lat: String(lat), stop_lon: '8', ...more })
const addRoute = (id, agency = 'vl') => (tables) => tables.routes.push({ route_id: id, agency_id: agency, route_short_name: id.toUpperCase(), route_type: '3' })
const priced = (price) => (tables) => (tables.fare_attributes[0].price = price)
const renamed = (tables) => (tables.routes[0].route_short_name = 'Valley Flyer')
const noSundays = (tables) => (tables.calendar[0].sunday = '0')
const unnumbered = (tables) => tables.trips.forEach((trip) => (trip.trip_short_name = ''))
const later = (trip, stop, minutes) => (tables) => {
  const call = tables.stop_times.find((row) => row.trip_id === trip && row.stop_id === stop)
  call.arrival_time = call.departure_time = clock(secondsOf(call.arrival_time) + 60 * minutes)
}
// From day 10, the noon bus is another trip, which reaches Dunmore later.
const twoPeriods = (tables) => {
  const [all] = tables.calendar
  tables.calendar.push({ ...all, service_id: 'first', end_date: compact(day(9)) }, { ...all, service_id: 'second', start_date: compact(day(10)) })
  tables.trips[0].service_id = 'first'
  addTrip('t1b', { service_id: 'second', trip_short_name: tables.trips[0].trip_short_name }, { A1: '12:00', B: '13:00', C: '14:00', D: '15:03' })(tables)
}

const price = async (o, on = date) => (await o.legs('A', 'C', on))[0].classes[0].price?.amount
const times = async (o, on = date) => (await o.legs('A', 'C', on)).map((leg) => leg.departs_at.slice(11, 16))
const journeys = async (o, from, to, more) => (await o.get(`journeys?${new URLSearchParams({ from, to, date, ...more })}`)).journeys ?? []
const numbers = async (...search) => (await journeys(...search)).map(({ legs }) => legs.map(({ service }) => service).join(' '))
const conflicts = async (o) => (await o.inForce('own-changes?where=conflict:true')).map(({ collection }) => collection)

async function checkOwnFares(o) {
  await o.edit({ 'fares/A,C,seat': { amount: 2700 } })
  const done = o.import('gtfs', valley(later('t2', 'A1', 4)))
  o.same('an own fare outlasts the next edition', [done.code, await price(o)], [0, 2700])
  o.same('and a rise of the fares around it', [o.import('gtfs', valley(priced('22.00'))).code, await price(o), (await o.legs('A', 'B', date))[0].classes[0].price.amount], [0, 2700, 2200])
  const [hiding] = await o.inForce('own-changes')
  o.same('which is a conflict, with the price that it hides', [hiding.conflict, hiding.source_amount], [true, 2200])
  o.same('--discard-edits gives it up', [o.import('gtfs', valley(), '--discard-edits').code, await price(o), await o.inForce('own-changes')], [0, 2000, []])

  const season = valley(priced('24.00'), (tables) => (tables.calendar[0].start_date = compact(day(12))))
  for (const again of ['', ', also the second time']) {
    o.same(`the prices of next season start with it${again}`, [o.import('gtfs', season).code, await price(o, day(11)), await price(o, day(12))], [0, 2000, 2400])
  }
  await o.edit({ [`fare-periods/${day(14)}`]: {}, 'fares/A,C,seat': { amount: 2900 } })
  const prices = () => Promise.all([11, 13, 14].map((days) => price(o, day(days))))
  o.same('a scheduled rise starts on its day', await prices(), [2000, 2400, 2900])
  o.same('and outlasts an import', [o.import('gtfs', season).code, await prices()], [0, [2000, 2400, 2900]])
  o.same('a ticket costs the price of its day', (await o.book((await o.legs('A', 'C', day(13)))[0])).total.amount, 2400)
  await o.server.stop()
  await o.start()
  o.same('the periods are stored', await prices(), [2000, 2400, 2900])
}

async function checkAgreedRise(o) {
  const [{ key }] = await o.inForce('area-fares')
  await o.edit({ [`fare-periods/${day(9)}`]: {}, [`area-fares/${key}`]: { amount: 2300 } })
  for (const again of ['', ', also the second time']) {
    o.same(`a feed with the scheduled price does not bring it forward${again}`, [o.import('gtfs', valley(priced('23.00'))).code, await price(o, day(8)), await price(o, day(9))], [0, 2000, 2300])
  }
  const after = async (amount) => [o.import('gtfs', valley(priced(amount))).code, ...(await Promise.all([8, 9, 12].map((days) => price(o, day(days)))))]
  o.same('the rise outlasts a feed that goes back, and the days before it follow the feed', await after('19.00'), [0, 1900, 2300, 2300])
  await o.edit({ [`fare-periods/${day(12)}`]: {}, [`area-fares/${key}`]: { amount: 2500 } })
  o.same('the price of a second rise is not brought forward either', await after('25.00'), [0, 1900, 2300, 2500])
}

async function checkAgreedStationFare(o) {
  await o.edit({ [`fare-periods/${day(9)}`]: {}, 'fares/A,C,seat': { amount: 2300 } })
  for (const again of ['', ', also the second time']) {
    o.same(`a feed's area fare does not bring a scheduled station fare forward${again}`, [o.import('gtfs', valley(priced('23.00'))).code, await price(o, day(8)), await price(o, day(9))], [0, 2000, 2300])
  }
}

const lineFare = (tables) => (tables.fare_rules = [{ fare_id: 'flat', route_id: tables.routes[0].route_id }])

async function checkLineFares(o) {
  const [{ key, condition }] = await o.inForce('conditional-fares')
  o.same('a fare of one line is listed with it', condition, `line:${(await o.leg('101', 'A', 'C', date)).line.id}`)
  await o.edit({ [`fare-periods/${day(9)}`]: {}, [`conditional-fares/${key}`]: { amount: 2200 } })
  const prices = async () => [await price(o, day(8)), await price(o, day(9)), await conflicts(o)]
  o.same('a scheduled rise covers it', await prices(), [2000, 2200, []])
  const otherId = (tables) => [...tables.trips, ...tables.routes].forEach((row) => (row.route_id = 'line-9'))
  o.same('also once its route has another id', [o.import('gtfs', valley(otherId, lineFare)).code, await prices()], [0, [2000, 2200, []]])
}

async function checkCorrection(o) {
  const thisSeason = (tables) => (tables.calendar[0].end_date = compact(day(9)))
  const next = valley(priced('24.00'), later('t1', 'A1', 10), addStop('E', 'Elm', 52), addRoute('r2'), addTrip('201', { route_id: 'r2' }, { D: '16:00', E: '17:00' }), (tables) => (tables.calendar[0].start_date = compact(day(10))))
  o.import('gtfs', next)
  const ticket = await o.buy(await o.leg('101', 'A', 'C', day(11)))
  const sold = await o.ride(ticket)
  await o.edit({ 'stations/B': { name: 'Birchwood Green' }, [`area-fares/${(await o.inForce('area-fares'))[0].key}`]: { amount: 2500 } })
  await o.operate(await o.leg('101', 'A', 'C', day(12)), 'shift', { departs_at: at(day(12), '12:40') })
  const seen = async () => [
    ...(await Promise.all([9, 10, 12].map(async (days) => [await times(o, day(days)), await price(o, day(days))]))),
    (await o.leg('201', 'D', 'E', day(10)))?.line.name, await o.ride(ticket), await conflicts(o),
  ]
  const expected = [[['12:05'], 2100], [['12:10'], 2500], [['12:40'], 2500], 'R2', sold, []]
  const correction = valley(thisSeason, priced('21.00'), later('t1', 'A1', 5))
  for (const [what, files] of [['a correction of this season leaves the next one alone', correction], ['also the second time', correction], ['and outlasts the next one', next]]) {
    o.same(what, [o.import('gtfs', files).code, await seen()], [0, expected])
  }
}

async function checkSeasons(o) {
  const winter = (amount) => valley(lineFare, priced(amount), (tables) => (tables.calendar[0].end_date = compact(day(9))))
  const spring = valley(lineFare, renamed, priced('30.00'), (tables) => (tables.calendar[0].start_date = compact(day(10))))
  const prices = () => Promise.all([4, 8, 11, 14].map((days) => price(o, day(days))))
  const names = () => Promise.all([9, 10].map(async (days) => (await o.legs('A', 'C', day(days)))[0].line.name))
  o.import('gtfs', spring)
  o.same('a line is renamed from the season that renames it', await names(), ['V1', 'Valley Flyer'])
  const fare = `conditional-fares/${(await o.inForce('conditional-fares'))[0].key}`
  await o.edit({ [`fare-periods/${day(13)}`]: {}, [fare]: { amount: 3300 } })
  o.same('a correction leaves a rise of the next season alone', [o.import('gtfs', winter('20.00')).code, await prices()], [0, [2000, 2000, 3000, 3300]])
  o.same('and the name of its line', await names(), ['V1', 'Valley Flyer'])
  o.same('its own prices are for its own days', [o.import('gtfs', winter('21.00')).code, await prices()], [0, [2100, 2100, 3000, 3300]])
  const { in_force: version } = await o.get('admin/catalog/versions')
  const { difference } = await o.get(`admin/catalog/versions/${version}/difference`)
  o.same('and are listed as a change', difference.fares.items.map((item) => [item.name, item.amount_before, item.amount_after]), [[`areas: V1 ≤ ${day(9)}`, 2000, 2100]])
  await o.edit({ [`fare-periods/${day(13)}`]: null })
  o.same('a cancelled rise leaves the prices of the feed', [await prices(), await o.inForce('own-changes')], [[2100, 2100, 3000, 3000], []])
  await o.edit({ [`fare-periods/${day(10)}`]: { permille: 100 }, [fare]: { amount: 3300 } })
  await o.edit({ [`own-changes/${(await o.inForce('own-changes'))[0].key}`]: null })
  await o.edit({ [`fare-periods/${day(10)}`]: null })
  o.same('also one on the first day of a season that was given up before', await prices(), [2100, 2100, 3000, 3000])

  const rise = { [`fare-periods/${day(6)}`]: { permille: 100 }, [fare]: { amount: 3300 } }
  await o.edit(rise)
  o.same('a rise before the next season raises the prices of both', await prices(), [2100, 2310, 3300, 3300])
  await o.edit({ [`fare-periods/${day(6)}`]: null })
  o.same('and is cancelled in both', await prices(), [2100, 2100, 3000, 3000])
  await o.edit(rise)
  const { key } = (await o.inForce('own-changes')).find(({ until }) => !until)
  await o.edit({ [`own-changes/${key}`]: null })
  o.same('giving it up for the next season does not start that one early', await prices(), [2100, 2310, 3000, 3000])
  o.import('gtfs', winter('19.00'))
  const left = await o.inForce('own-changes')
  o.same('a conflict in this season is listed with its last day', left.map(({ until, conflict, source, own }) => [until, conflict, source.amount, own.amount]), [[day(9), true, 1900, 2310]])
  await o.edit({ [`own-changes/${left[0].key}`]: { conflict: false } })
  o.same('and can be settled', [await conflicts(o), await prices()], [[], [1900, 2310, 3000, 3000]])
  await o.edit({ [`own-changes/${left[0].key}`]: null })
  o.same('for either side', [await o.inForce('own-changes'), await prices()], [[], [1900, 1900, 3000, 3000]])

  await o.edit({ [`fare-periods/${day(13)}`]: {}, [fare]: { amount: 3300 } })
  o.check('a rise that a later one builds on is not cancelled', await o.edit({ [`fare-periods/${day(6)}`]: null }).then(() => false, (error) => /entity_in_use/.test(error)))
  await o.edit({ [`lines/${(await o.inForce('lines'))[0].key}`]: { name: 'Valley One' } })
  o.same('an own name is for the season that was imported last', await names(), ['Valley One', 'Valley Flyer'])
}

// A cancelled rise leaves the prices as they would be without it.
async function checkCancelledRises(o) {
  const spring = (amount) => valley(lineFare, priced(amount), (tables) => (tables.calendar[0].start_date = compact(day(10))))
  const prices = () => Promise.all([2, 5, 8, 11, 14].map((days) => price(o, day(days))))
  const state = async () => [await prices(), await o.inForce('fare-periods'), await o.inForce('own-changes')]
  o.import('gtfs', spring('30.00'))
  const fare = `conditional-fares/${(await o.inForce('conditional-fares'))[0].key}`
  const raise = async (days) => o.edit({ [`fare-periods/${day(days)}`]: { permille: 100 }, [fare]: { amount: Math.round((await price(o, day(14))) * 1.1) } })
  const cancel = (days) => o.edit({ [`fare-periods/${day(days)}`]: null })

  for (const [what, prepare] of [['an own price of the next season', () => o.edit({ [fare]: { amount: 2800 } })], ['an earlier rise', () => raise(4)]]) {
    await prepare()
    const before = await state()
    for (const days of [7, 10, 13]) {
      await raise(days)
      await cancel(days)
      o.same(`${what} outlasts a cancelled rise on day ${days}`, await state(), before)
    }
  }
  await cancel(4)
  await raise(13)
  await raise(4)
  await cancel(13)
  o.same('also an earlier rise that was scheduled after it', await prices(), [2000, 2200, 2200, 3080, 3080])
  o.import('gtfs', spring('31.00'))
  await cancel(4)
  o.same('an import in between changes nothing of that', [await prices(), (await conflicts(o)).length], [[2000, 2000, 2000, 2800, 2800], 1])

  await o.edit({ [`fare-periods/${day(13)}`]: {}, [fare]: { amount: 3100 } })
  o.import('gtfs', spring('31.00'))
  await cancel(13)
  o.same('nor does a rise to the price of the feed', await prices(), [2000, 2000, 2000, 2800, 2800])
  await o.edit({ [`own-changes/${(await o.inForce('own-changes'))[0].key}`]: null })
  await raise(7)
  o.import('gtfs', spring('32.00'))
  await cancel(7)
  o.same('where the price was that of the feed, its correction applies', [await prices(), await o.inForce('own-changes')], [[2000, 2000, 2000, 3200, 3200], []])
  await raise(7)
  await o.edit({ [fare]: { amount: 4000 } })
  await cancel(7)
  o.same('a price that was set since stays', await prices(), [2000, 2000, 2000, 4000, 4000])
  await raise(13)
  const again = o.edit([[`fare-periods/${day(13)}`, null], [`fare-periods/${day(13)}`, { permille: 50 }]])
  o.check('a rise is not put on top of one that its draft cancels', await again.then(() => false, (error) => /activate it before/.test(error)))
  await cancel(13)
  for (const days of [4, 7]) {
    await o.edit([[`fare-periods/${day(days)}`, { permille: 100 }], [fare, { amount: 4400 }], ['stations/B', { directions: `Exit ${days}` }], [`fare-periods/${day(days)}`, null]])
    o.same(`a rise on day ${days} that is cancelled in its own draft takes its prices along, and nothing else`,
      [await prices(), (await o.get(`${drafts}/in-force/stations/B`)).directions], [[2000, 2000, 2000, 4000, 4000], `Exit ${days}`])
  }
}

// An export that comes back is the catalog itself, not another source.
async function checkExports(o) {
  const winter = (amount) => valley(lineFare, priced(amount), (tables) => (tables.calendar[0].end_date = compact(day(9))))
  const spring = valley(lineFare, priced('30.00'), (tables) => (tables.calendar[0].start_date = compact(day(10))))
  const prices = () => Promise.all([2, 8, 11].map((days) => price(o, day(days))))
  const state = async () => [await prices(), await o.inForce('fare-periods'), await o.inForce('own-changes')]
  const fare = `conditional-fares/${(await o.inForce('conditional-fares'))[0].key}`
  o.import('gtfs', spring)
  await o.edit({ [fare]: { amount: 2800 } })
  await o.edit({ [`fare-periods/${day(7)}`]: { permille: 100 }, [fare]: { amount: 3080 } })
  const before = await state()
  const exported = join(o.folder, 'exported-seasons')
  run('catalog', 'export', exported, '--data', o.server.data)
  for (const again of ['', ', also the second time']) {
    o.same(`own prices and scheduled rises outlast the import of an export${again}`, [o.import('native', exported).code, await state()], [0, before])
  }
  o.same('and the next feed', [o.import('gtfs', spring).code, await state()], [0, before])
  o.same('this season can still be corrected', [o.import('gtfs', winter('21.00')).code, await prices()], [0, [2100, 2200, 3080]])
  await o.edit({ [`fare-periods/${day(7)}`]: null })
  o.same('and the rise be cancelled', await prices(), [2100, 2100, 2800])

  await o.edit({ [`own-changes/${(await o.inForce('own-changes'))[0].key}`]: null })
  await o.edit({ [`fare-periods/${day(12)}`]: {}, [fare]: { amount: 3300 } })
  o.import('gtfs', valley(lineFare, priced('33.00'), (tables) => (tables.calendar[0].start_date = compact(day(10)))))
  await o.edit({ [`fare-periods/${day(12)}`]: null })
  o.same('also one that the source has taken over', await price(o, day(14)), 3000)
}

async function checkOwnServices(o) {
  const key = 'gtfs:vl:t1'
  const { stops, ...copy } = await o.get(`${drafts}/in-force/services/${key}`)
  await o.edit({
    [`services/${key}`]: { stops: stops.map((stop, i) => (i === 0 ? { ...stop, arrive: '11:50', depart: '11:50' } : stop)) },
    'services/market': { ...copy, numbers: ['190'], stops: [{ station: 'A', depart: '07:00' }, { station: 'C', arrive: '08:30' }] },
    'stations/B': { name: 'Birchwood Green', directions: 'Behind the church' },
  })
  const seen = async () => [await times(o), (await o.leg('101', 'B', 'D', date)).from.name, (await o.leg('101', 'B', 'D', date)).arrives_at.slice(11, 16), await conflicts(o)]
  o.same('edits and changes of the feed to one service are merged', [o.import('gtfs', valley(later('t1', 'D', 7))).code, await seen()], [0, [['07:00', '11:50'], 'Birchwood Green', '15:07', []]])
  const disagreeing = valley(later('t1', 'A1', 5), (tables) => (tables.stops.find((row) => row.stop_id === 'B').stop_name = 'Birchwood North'))
  const done = o.import('gtfs', disagreeing)
  o.same('where both changed the same, the edit stays and is a conflict', [/edit_conflict/.test(noted(done, 'edit_conflict')), await seen()], [true, [['07:00', '11:50'], 'Birchwood Green', '15:07', ['services', 'stations']]])
  const [service, station] = await o.inForce('own-changes?where=conflict:true')
  const path = ({ collection, entity }) => `own-changes/${collection},${entity}`
  await o.edit({ [path(service)]: null, [path(station)]: { conflict: false } })
  const settled = [['07:00', '12:05'], 'Birchwood Green', '15:00', []]
  o.same('staff settle each for one side', await seen(), settled)
  o.same('which the same feed does not reopen', [o.import('gtfs', disagreeing).code, await seen()], [0, settled])
  o.same('a stop shows its directions', (await o.leg('101', 'B', 'D', date)).from.directions, 'Behind the church')
}

async function checkOwnDays(o) {
  const key = 'services/gtfs:vl:t1'
  const on = (weekday) => day([...Array(7).keys()].map((i) => i + 3).find((days) => new Date(day(days)).getUTCDay() === weekday))
  await o.edit({ [key]: { days: { ...(await o.get(`${drafts}/in-force/${key}`)).days, weekdays: [1, 2, 3, 4, 5, 6, 7] } } })
  const ticket = await o.buy(await o.leg('101', 'A', 'C', on(0)))
  const ownSunday = (tables) => {
    tables.calendar.push({ ...tables.calendar[0], service_id: 'sun', ...Object.fromEntries(weekdays.map((name) => [name, name === 'sunday' ? '1' : '0'])) })
    addTrip('t1s', { service_id: 'sun', trip_short_name: '101' }, { A1: '12:02', B: '13:02', C: '14:02', D: '15:02' })(tables)
  }
  const done = o.import('gtfs', valley(noSundays, ownSunday))
  o.same('a day that the operator added is on sale once when the feed brings it', [done.code, await times(o, on(0)), await times(o, on(1))], [0, ['12:02'], ['12:00']])
  o.check('and its passenger is on that bus', (await o.ride(ticket)).includes('T12:02'), await o.ride(ticket))

  const back = 'services/gtfs:vl:t2'
  await o.edit({ [back]: { days: { ...(await o.get(`${drafts}/in-force/${back}`)).days, until: day(-20) } } })
  for (const start of [-10, -5, 0]) {
    const later = o.import('gtfs', valley(noSundays, ownSunday, (tables) => (tables.calendar[0].start_date = compact(day(start)))))
    o.same('a bus that the operator has ended does not come back', [later.code, await o.legs('D', 'A', on(1))], [0, []])
  }
}

async function checkMappings(o) {
  const done = o.import('gtfs', [...valley(), ['station_map.csv', 'id,station\nB-old,B\n']])
  o.check('a row of the station map without effect is named', noted(done, 'mapping_unused').includes('B-old'), done.said)
  const competing = o.import('gtfs', valley((tables) => tables.fare_attributes.push(fare('reduced', '12.00'))), '--dry-run')
  o.check('competing fares are named', noted(competing, 'competing_fares').includes('reduced'), competing.said)
  o.same('passengers.csv beside a feed is read', (await o.book(await o.leg('101', 'A', 'C', date), { type: 'child' })).total.amount, 600)

  await o.edit({ 'passenger-types/veteran': { percent: 100 } })
  const categories = valley((tables) => Object.assign(tables, {
    fare_attributes: [],
    rider_categories: [['full', '1'], ['vet', '0']].map(([id, usual]) => ({ rider_category_id: id, rider_category_name: id, is_default_fare_category: usual })),
    fare_products: [['full', '20.00'], ['vet', '11.00']].map(([id, amount]) => ({ fare_product_id: 'single', rider_category_id: id, amount, currency: 'EUR' })),
    fare_leg_rules: [{ leg_group_id: 'any', fare_product_id: 'single' }],
  }))
  const mapped = o.import('gtfs', [...categories, ['fare_map.toml', '[[rider]]\nid = "full"\ntype = "adult"\n[[rider]]\nid = "vet"\ntype = "veteran"\n']])
  o.same('an own passenger type takes its price from the feed', [mapped.code, (await o.book(await o.leg('101', 'A', 'C', date), { type: 'veteran' })).total?.amount], [0, 1100])
}

async function checkDecisions(o) {
  const noon = async (days) => (await o.legs('A', 'C', day(days)))[0]
  const ticket = await o.buy(await noon(11))
  const sold = await o.ride(ticket)
  await o.operate(await noon(12), 'cancel')
  await o.operate(await noon(13), 'shift', { departs_at: at(day(13), '12:35') })
  const done = o.import('gtfs', valley(unnumbered, twoPeriods))
  o.same('an unchanged ride is no conflict in a feed with two periods', [done.code, await o.ride(ticket)], [0, sold])
  const sales = await Promise.all((await o.legs('A', 'C', day(12))).map((leg) => o.hold(leg)))
  o.same('a cancelled departure stays cancelled', sales.filter(({ status }) => status === 201), [])
  o.same('a shifted one stays shifted', await times(o, day(13)), ['12:35'])

  for (const days of [5, 6]) {
    await o.operate(await noon(days), 'copy', { departs_at: at(day(days), '18:00'), number: '105' })
    await o.buy(await o.leg('105', 'A', 'C', day(days)))
  }
  const free = (days) => o.legs('A', 'C', day(days)).then((legs) => legs.filter(({ service }) => service === '105').map((leg) => leg.classes[0].available))
  const before = [await free(5), await free(6)]
  const caughtUp = o.import('gtfs', valley(unnumbered, twoPeriods, addTrip('105', {}, { A1: '18:00', B: '19:00', C: '20:00', D: '21:00' })))
  o.same('extra departures are on sale once when the feed catches up', [caughtUp.code, await free(5), await free(6)], [0, ...before])
  const leg = await noon(5)
  await o.operate(await noon(7), 'copy', { departs_at: at(day(7), '15:00'), number: `${leg.service}A` })
  o.same('an extra one has no trip id either', (await o.legs('A', 'C', day(7))).map(({ title }) => title), ['V1', 'V1', undefined])
  o.same('passengers see the line of a bus without a number', [leg.title, leg.line.name], ['V1', 'V1'])
}

async function checkLines(o) {
  const bus = () => o.leg('101', 'A', 'C', date)
  const { kind, line } = await bus()
  const card = await o.buyPass('season')
  await o.edit({ [`fares/A,C,seat,${kind}`]: { amount: 3100 } })
  const drives = await o.assignDriver('driver1', await bus())
  const swapped = (tables) => {
    for (const row of [...tables.trips, ...tables.stop_times]) row.trip_id = row.trip_id === 't1' ? 't2' : 't1'
    for (const row of [...tables.trips, ...tables.routes]) row.route_id = 'line-9'
  }
  o.same('a line keeps its id under another name and route id', [o.import('gtfs', valley(renamed, swapped)).code, (await bus()).line], [0, { id: line.id, name: 'Valley Flyer' }])
  o.same('its pass and its own fare hold', [(await o.book(await bus(), { pass_id: card })).total?.amount, await price(o)], [0, 3100])
  o.same('a driver keeps the bus, not the trip id', [await drives(await bus()), await drives(await o.leg('102', 'C', 'A', date))], [true, false])
}

const secondCarrier = [
  (tables) => tables.agency.push({ ...tables.agency[0], agency_id: 'ht', agency_name: 'Hill Travel' }),
  addRoute('h1', 'ht'), addTrip('301', { route_id: 'h1' }, { A1: '09:00', C: '10:00' }),
]

async function checkCarriers(o) {
  const leg = await o.leg('301', 'A', 'C', date)
  const order = await o.book(leg)
  o.same('search, departure and order name the carrier', [leg, await o.get(`departures/${leg.departure_id}`), order.legs[0]].map(({ carrier }) => carrier.name), Array(3).fill('Hill Travel'))
  await o.edit({ 'products/season': { kinds: [`carrier:${leg.carrier.id}`] } })
  const card = await o.buyPass('season')
  const statusOn = async (number) => (await o.book(await o.leg(number, 'A', 'C', day(5)), { pass_id: card })).status
  o.same('a pass for a carrier holds on its buses alone', [await statusOn('301'), await statusOn('101') === 'TICKETED'], ['TICKETED', false])
  await o.edit({ [`fares/A,C,seat,carrier:${leg.carrier.id}`]: { amount: 1700 } })
  o.same('and so does its fare', (await o.legs('A', 'C', date)).map(({ classes }) => classes[0].price.amount), [1700, 2000])
  await o.book(await o.leg('101', 'A', 'C', date))
  for (const [by, names] of [['line', ['H1', 'V1']], ['carrier', ['Hill Travel', 'Valley Lines']]]) {
    const report = JSON.stringify(await o.get(`admin/reports/sales?by=${by}&from=${day(-1)}&to=${day(9)}`))
    o.check(`sales are reported by ${by}`, names.every((name) => report.includes(name)), report)
  }
  const unknown = o.import('gtfs', valley(...secondCarrier), '--agency', 'Lake Ferries')
  o.same('an unknown agency is refused', [unknown.code, unknown.error?.code], [3, 'unknown_agency'])
  const chosen = o.import('gtfs', valley(...secondCarrier), '--agency', 'Valley Lines', '--on-conflict', 'refund', '--accept', 'all')
  o.same('an import can choose agencies', [chosen.code, await times(o, day(8))], [0, ['12:00']])
  const otherName = (tables) => (tables.agency[0].agency_name = 'Valley Coaches')
  o.same('which the next one remembers, also under another name', [o.import('gtfs', valley(...secondCarrier, otherName)).code, await times(o, day(8))], [0, ['12:00']])
}

const places = [
  addStop('C2', 'Cedar Falls', 51.0003), addStop('B2', 'Birchwood', 50.5003), addStop('M', 'Mill Lane', 51.003), addStop('N', 'Birchwood', 52.5),
  ...['E', 'F', 'G', 'H', 'J'].map((id, i) => addStop(id, `Village ${id}`, 53 + i / 2)),
  addTrip('201', {}, { C2: '14:30', E: '15:00' }), addTrip('202', {}, { E: '15:40', F: '16:00' }), addTrip('203', {}, { F: '16:40', G: '17:00' }), addTrip('204', {}, { G: '17:40', H: '18:00' }),
  addTrip('205', {}, { M: '14:40', J: '15:30' }), addTrip('206', {}, { C2: '20:00', B2: '21:00' }), addTrip('207', {}, { N: '08:00', D: '09:00' }),
]

async function checkPlaces(o) {
  o.same('one changes to the stop across the road', await numbers(o, 'A', 'E', { changes: 1 }), ['101 201'])
  o.same('and walks to one nearby', await numbers(o, 'A', 'J', { changes: 1 }), ['101 205'])
  o.same('four changes are made where fewer lead nowhere', [await numbers(o, 'A', 'H', { changes: 3 }), await numbers(o, 'A', 'H', { changes: 4 })], [[], ['101 201 202 203 204']])
  const [{ legs }] = await journeys(o, 'A', 'H', { changes: 4 })
  const held = await o.client.hold(o.token, { legs: legs.map((leg) => ({ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: 'seat' })), passengers: [{ name: 'Ada Example' }] })
  o.check('and sold in one order', held.status === 201, held.text)
  o.same('a return leaves from either side', await numbers(o, 'C', 'B'), ['102', '206'])
  const matrix = await o.get(`${drafts}/in-force/services/gtfs:vl:t1/fares`)
  o.same('the fare editor knows the stops of the way back', matrix.stations.map((stop) => stop.return_codes), [['A'], ['B', 'B2'], ['C', 'C2'], ['D']])
  const { stations } = await o.get('stations?q=Birchwood')
  o.check('namesakes far apart are two places, told apart by a neighbour', stations.length === 2 && new Set(stations.map(({ near }) => near)).size === 2, JSON.stringify(stations))
  const starts = (await journeys(o, 'Birchwood', 'D')).map(({ legs: [{ from }] }) => from.near)
  o.same('also in a list of journeys', new Set(starts).size, starts.length)
  const forbidden = (tables) => (tables.transfers = [{ from_stop_id: 'C', to_stop_id: 'M', transfer_type: '3' }])
  o.same('a feed can forbid a walk', [o.import('gtfs', valley(...places, forbidden)).code, await numbers(o, 'A', 'J', { changes: 1 })], [0, []])
}

const slowLine = [
  addRoute('r2'), addTrip('211', { route_id: 'r2' }, { A1: '11:45', B: '12:45' }), addTrip('212', { route_id: 'r2' }, { B: '13:25', C: '14:25' }),
  (tables) => Object.assign(tables, { fare_attributes: [fare('fast', '20.00'), fare('slow', '4.00')], fare_rules: [{ fare_id: 'fast', route_id: 'r1' }, { fare_id: 'slow', route_id: 'r2' }] }),
]

async function checkCheaper(o) {
  o.same('a slower journey that is clearly cheaper is listed', await numbers(o, 'A', 'C', { changes: 1, sort: 'price' }), ['211 212', '101'])
  o.import('gtfs', valley(...slowLine, (tables) => (tables.fare_attributes[1].price = '9.50')))
  o.same('one that saves little is not', await numbers(o, 'A', 'C', { changes: 1, sort: 'price' }), ['101'])
}

const twoFares = (tables) => tables.fare_attributes.push(fare('junior', '7.00'))

async function checkFetched(o, publisher) {
  await publisher.publish(o, valley(twoFares, later('t2', 'A1', 3)))
  o.same('the fare map holds for a fetched feed', await price(o), 2000)
  await o.edit({ 'fares/A,B,seat': { amount: 900 } })
  await publisher.publish(o, valley(twoFares, priced('2000.00'), later('t1', 'A1', 2)))
  o.same('a hundredfold fare waits for staff, and the new time does not', [await price(o), await times(o)], [2000, ['12:02']])
  o.same('an own fare outlasts a fetched feed', (await o.legs('A', 'B', date))[0].classes[0].price.amount, 900)

  const ticket = await o.buy(await o.leg('102', 'D', 'B', date))
  const sold = await o.ride(ticket)
  await publisher.publish(o, valley(twoFares, later('t1', 'A1', 6), (tables) => {
    tables.trips.pop()
    tables.stop_times.length = 4
    addTrip('110', {}, { D: '06:00', C: '07:00', B: '08:00', A1: '09:00' })(tables)
  }))
  const onSale = async (on) => {
    const leg = await o.leg('102', 'D', 'B', on)
    return leg !== undefined && (await o.hold(leg)).status === 201
  }
  o.same('a withdrawn bus keeps its passenger and is not sold', [await o.ride(ticket), await onSale(date), await onSale(day(6))], [sold, false, false])
  o.same('the rest of that edition is in force', await times(o), ['12:06'])
  const waiting = (await o.get(drafts)).drafts.filter(({ state }) => state !== 'activated')
  o.same('and the planner is asked about it', waiting.length, 1)
}

async function checkNightBus(check, folder) {
  const offset = (days) => new Date(`${day(days)}T12:00Z`).toLocaleString('en', { timeZone: 'Europe/Vienna', timeZoneName: 'longOffset' }).split('GMT')[1]
  const changes = Array.from({ length: 360 }, (_, i) => i + 3).filter((days) => offset(days) !== offset(days - 1))
  const o = new FeedOperator(check, folder, 'night')
  o.import('native', Object.entries({
    'network.toml': 'name = "Night Owl"\ncurrency = "EUR"\nzone = "Europe/Vienna"\n', 'selling.toml': 'presale-days = 365\n', 'stations.csv': 'code,name\nA,Ashford Cross\nC,Cedar Falls\n',
    'services.csv': 'key,numbers,kind,formation,days\nowl,9,bus,bus45,daily\n', 'stops.csv': 'key,sequence,station,arrive,depart\nowl,1,A,,00:45\nowl,2,C,01:40,\n',
  }))
  await o.start()
  try {
    for (const days of changes) o.same(`an own night bus keeps its clock time on ${day(days)}`, [await times(o, day(days - 1)), await times(o, day(days))], [['00:45'], ['00:45']])
  } finally {
    await o.stop()
  }
}

export async function drill(check) {
  const folder = newFolder('network')
  const publisher = await new Publisher().start(valley(twoFares))
  const fareMap = ['fare_map.toml', '[[fare]]\nid = "flat"\ntype = "adult"\n[[fare]]\nid = "junior"\ntype = "child"\n']
  const companies = [
    [checkOwnFares, valley()],
    [checkAgreedRise, valley()],
    [checkAgreedStationFare, valley()],
    [checkLineFares, valley(lineFare)],
    [checkCorrection, valley()],
    [checkSeasons, valley(lineFare)],
    [checkCancelledRises, valley(lineFare)],
    [checkExports, valley(lineFare)],
    [checkOwnServices, valley()],
    [checkOwnDays, valley(noSundays)],
    [checkMappings, [...valley(), ['passengers.csv', 'type,percent\nchild,30\n']]],
    [checkDecisions, valley(unnumbered)],
    [checkLines, [...valley(), pass(['V1'])]],
    [checkCarriers, [...valley(...secondCarrier), pass(['*'])]],
    [checkPlaces, valley(...places)],
    [checkCheaper, valley(...slowLine)],
    [checkFetched, [...valley(twoFares), fareMap], ...publisher.flags],
  ]
  try {
    for (const [scenario, files, ...flags] of companies) {
      const o = new FeedOperator(check, folder, scenario.name, '--sandbox', 'staging', ...flags)
      const first = o.import('gtfs', files)
      check(`${scenario.name}: the feed is imported`, first.code === 0, first.said)
      await o.start()
      try {
        await scenario(o, publisher)
      } finally {
        await o.stop()
      }
    }
  } finally {
    publisher.site.close()
  }
  await checkNightBus(check, folder)
  removeFolder(folder)
}
