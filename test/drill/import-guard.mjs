// What an import keeps and what it refuses: the operator's set-up, days on sale, stations and tickets, also when the server fetches the feed.
import { once } from 'node:events'
import http from 'node:http'
import { day } from './client.mjs'
import { compact, filesOf, shiftCalls, valleyLines } from './gtfs-tables.mjs'
import { Operator } from './operator.mjs'
import { newFolder, removeFolder } from './server.mjs'
import { workbook, zip } from './zip-writer.mjs'

export const title = 'import guard: an import keeps what it does not supply, and harmful changes need consent'

const drafts = 'admin/catalog/drafts'
const date = day(4)
const bus = (name, rows) => `[[coach]]\ntype = "${name}"\nblocks = [{ class = "seat", letters = "AB-CD", rows = ${rows} }]\n[[formation]]\nname = "${name}"\ncoaches = ["${name}"]\n`
const coaches = {
  'network.toml': 'name = "Heath Coaches"\ncurrency = "EUR"\nzone = "Asia/Shanghai"\n',
  'stations.csv': 'code,name\nA,Ashford Cross\nB,Birchwood\nC,Cedar Falls\nD,Dunmore\n',
  'services.csv': 'key,numbers,kind,formation,days\n101,101,bus,big,daily\nN1,N1,bus,big,daily\n',
  'stops.csv': 'key,sequence,station,arrive,depart\n101,1,A,,12:00\n101,2,B,13:00,13:00\n101,3,C,14:00,14:00\n101,4,D,15:00,\nN1,1,A,,23:55\nN1,2,B,25:00,25:02\nN1,3,D,26:00,\n',
  'fares.csv': 'kind,from,to,class,amount\nbus,A,D,seat,1800\nbus,A,B,seat,800\nbus,B,D,seat,1000\nbus,A,C,seat,1200\nbus,C,D,seat,700\n',
  'formations.toml': `extends = "built-in"\n${bus('big', 8)}${bus('spare', 3)}`,
}
const native = (...edits) => Object.entries(edits.reduce((files, [name, old, text]) => ({ ...files, [name]: old ? files[name].replaceAll(old, text) : text }), coaches))
const refusal = (done) => [done.code, done.risks?.filter(({ accepted }) => !accepted).map(({ kind }) => kind)]

function valley(change) {
  const tables = valleyLines({ type: '3' })
  change?.(tables)
  return filesOf(tables)
}

async function offer(o, train = '101', on = date) {
  const found = await o.leg(train, 'A', 'D', on)
  return found && `${found.departs_at.slice(11, 16)} ${found.classes[0].available} at ${found.classes[0].price?.amount}`
}

async function checkNightTrain(o) {
  const order = await o.buy(await o.leg('N1', 'B', 'D', date))
  const sold = await o.ride(order)
  const later = o.import('native', native(['stops.csv', '23:55', '00:05'], ['stops.csv', '25:0', '01:0'], ['stops.csv', '26:00', '02:00']))
  o.same('a ticket keeps its night when its train starts after midnight', [later.code, await o.ride(order), await o.notices()], [0, sold, []])
  o.same('its seat is not sold again', (await o.leg('N1', 'B', 'D', date)).classes[0].available, 31)
  const back = await o.call('POST', 'admin/catalog/versions/1/rollback', {})
  o.same('and when that is rolled back', [back.status, await o.ride(order), await o.notices()], [200, sold, []])

  const draft = `${drafts}/${(await o.call('POST', drafts, { name: 'Later start' })).body.id}`
  const { etag, ...service } = await o.get(`${draft}/services/N1`)
  const stops = [{ station: 'A', depart: '00:05' }, { station: 'B', arrive: '01:00', depart: '01:02' }, { station: 'D', arrive: '02:00' }]
  await o.call('PUT', `${draft}/services/N1`, { ...service, stops }, { 'if-match': etag })
  const edited = await o.call('POST', `${draft}/activation`, { revision: (await o.get(draft)).revision })
  o.same('and when staff make that change by hand', [edited.status, await o.ride(order), await o.notices()], [200, sold, []])
  o.same('the first timetable comes back', o.import('native', native()).code, 0)
}

async function checkRefusals(o) {
  const order = await o.buy(await o.leg('101', 'A', 'D', date))
  const state = async () => [(await o.get('admin/catalog/versions')).in_force, await offer(o), await o.ride(order)]
  const before = await state()
  const harmful = {
    'a fare that is left out': [native(['fares.csv', 'bus,A,D,seat,1800\n', '']), 'fares'],
    'a fare in major units': [native(['fares.csv', '1800', '18']), 'fares'],
    'a calendar that ends tomorrow': [native(['services.csv', 'N1,bus,big,daily', 'N1,bus,big,daily 2020-01-01..2020-01-02'], ['services.csv', '101,bus,big,daily', `101,bus,big,daily 2020-01-01..${day(5)}`]), 'days'],
    'a smaller bus': [native(['formations.toml', 'rows = 8', 'rows = 7']), 'capacity'],
    'a spare bus that is deleted': [native(['formations.toml', bus('spare', 3), '']), 'capacity'],
    'a ticket that moves by three hours': [native(['stops.csv', '101,4,D,15:00', '101,4,D,18:00']), 'tickets'],
  }
  for (const [what, [files, kind]] of Object.entries(harmful)) {
    const done = o.import('native', files, '--on-conflict', 'refund')
    const [change] = done.risks?.find((risk) => risk.kind === kind)?.changes ?? []
    o.check(`${what} is refused, with the cause in both languages`, done.code === 4 && /[a-z]/.test(change?.detail) && /\p{Script=Han}/u.test(change?.detail_zh), done.said)
  }
  o.same('none of them has changed anything', await state(), before)
  const smaller = harmful['a smaller bus'][0]
  o.same('consent counts only for its kind', refusal(o.import('native', smaller, '--accept', 'fares,days')), [4, ['capacity']])
  o.same('with it the change is made', [o.import('native', smaller, '--accept', 'capacity').code, await offer(o), o.import('native', native()).code], [0, '12:00 27 at 1800', 0])
  o.same('an empty fare file leaves the fares in force', [o.import('native', native(['fares.csv', undefined, ''])).code, await offer(o)], [0, '12:00 31 at 1800'])
}

async function checkWorkbook(o) {
  const [head, ...rows] = coaches['fares.csv'].trimEnd().split('\n').map((row) => row.split(','))
  const fares = workbook([head, ...rows.map((row) => [...row.slice(0, -1), { number: row.at(-1) / 100 + 0.5, format: 'currency' }])])
  const done = o.import('native', [...native().filter(([name]) => name !== 'fares.csv'), ['fares.xlsx', fares]])
  o.same('a cell that shows a currency is in the major unit', [done.code, await offer(o), o.import('native', native()).code], [0, '12:00 31 at 1850', 0])
}

async function checkSingleDepartures(o) {
  const path = async (train, on = date) => `admin/departures/${(await o.leg(train, 'A', 'D', on)).departure_id}`
  const copy = { departs_at: `${date}T12:20:00+08:00`, number: '101A', formation: 'spare' }
  o.same('an extra departure is on sale at once', [(await o.call('POST', `${await path('101')}/copy`, copy)).status, await offer(o, '101A')], [200, '12:20 12 at 1800'])
  o.same('it is not added twice', (await o.call('POST', `${await path('101')}/copy`, copy)).body.code, 'departure_exists')
  const shifted = await o.call('POST', `${await path('101')}/shift`, { departs_at: `${date}T11:50:00+08:00` })
  o.same('a shifted departure keeps its passengers, who are notified', [shifted.body.impact.totals.retimed, await offer(o), await offer(o, '101', day(5)), await o.notices()],
    [1, '11:50 31 at 1800', '12:00 32 at 1800', ['schedule_changed']])
  const early = (await o.call('POST', `${await path('101')}/copy`, { departs_at: `${day(6)}T00:05:00+08:00`, number: '101B' })).body.departure_id
  const order = await o.buy(await o.leg('101B', 'A', 'D', day(6)))
  await o.call('POST', `admin/departures/${early}/shift`, { departs_at: `${day(5)}T23:50:00+08:00` })
  o.same('also across midnight', await o.ride(order), `TICKETED Ashford Cross ${day(5)}T23:50:00+08:00 Dunmore ${day(6)}T02:50:00+08:00`)
  o.same('a time that has passed is refused', (await o.call('POST', `${await path('101')}/copy`, { departs_at: `${day(-1)}T12:00:00+08:00` })).body.field, 'departs_at')
  o.same('an import keeps both', [o.import('native', native()).impact?.departures, await offer(o), await offer(o, '101A')], [0, '11:50 31 at 1800', '12:20 12 at 1800'])
  const regular = native(['services.csv', 'N1,N1', 'R,101A,bus,big,daily\nN1,N1'], ['stops.csv', 'N1,1,', 'R,1,A,,11:00\nR,2,B,12:00,12:00\nR,3,C,13:00,13:00\nR,4,D,14:00,\nN1,1,'])
  const namesakes = async () => (await o.legs('A', 'D', date)).filter(({ service }) => service === '101A').map((leg) => leg.departs_at.slice(11, 16))
  o.same('a new daily train with its number is another train', [o.import('native', regular).code, await namesakes(), o.import('native', native()).code], [0, ['11:00', '12:20'], 0])
  const swapped = await o.call('POST', `${await path('101', day(7))}/restock`, { formation: 'spare' })
  o.same('a bus that no service uses can be swapped in', [swapped.status, await offer(o, '101', day(7))], [200, '12:00 12 at 1800'])
}

async function checkFeedOverSetup(o) {
  const timetableOnly = valley((tables) => delete tables.fare_attributes)
  const done = o.import('gtfs', timetableOnly, '--on-conflict', 'refund')
  o.same('a feed without fares and coaches keeps those of the operator, and the name',
    [done.code, await offer(o, '101', day(8)), (await o.get('settings')).timetable_name, (await o.call('GET', `${drafts}/in-force/formations/spare`)).status], [0, '12:00 32 at 1800', 'Heath Coaches', 200])
  const back = await o.leg('102', 'D', 'A', day(8))
  o.same('a new service gets the bus of its line', back.classes[0].available, 32)
  const lacking = { count: 1, services: [{ service: '102', key: 'gtfs:vl:t2', no_fare: true, no_fare_from: [], no_fare_to: [] }] }
  o.same('the import and the dashboard name it, because it has no fares', [done.unsellable, (await o.get('admin/dashboard')).unsellable], [lacking, lacking])
  const note = done.notes.find(({ reason }) => reason === 'fares_kept')
  o.check('its findings are in words', /fares/.test(note?.meaning) && /票价/.test(note?.meaning_zh), done.said)
}

async function checkCoachCompany(check, folder) {
  const o = new Operator(check, folder, 'coaches')
  o.same('the tables are imported', o.import('native', native()).code, 0)
  await o.start()
  try {
    await checkNightTrain(o)
    await checkRefusals(o)
    await checkWorkbook(o)
    await checkSingleDepartures(o)
    await checkFeedOverSetup(o)
  } finally {
    await o.stop()
  }
  const replaced = o.import('gtfs', valley(), '--replace-all', '--on-conflict', 'refund')
  o.same('--replace-all keeps nothing', [replaced.code, replaced.formations_assumed], [0, true])
}

async function checkStations(o) {
  const order = await o.buy(await o.leg('101', 'B', 'C', date))
  const sold = await o.ride(order)
  const moveB = (id) => valley((tables) => {
    Object.assign(tables.stops.find((row) => row.stop_id === 'B'), { stop_id: id, stop_lon: '8.1' })
    for (const call of tables.stop_times) call.stop_id = call.stop_id === 'B' ? id : call.stop_id
  })
  o.same('a station that moves by 7 km is refused', refusal(o.import('gtfs', moveB('B'))), [4, ['stations']])
  o.same('with another id it is another station, and its tickets are in conflict', o.import('gtfs', moveB('B2')).conflicts?.length, 1)
  const wrong = o.import('gtfs', [...moveB('B2'), ['station_map.csv', 'id,station\nB2,X\n']])
  o.same('a station map with an unknown code stops the import', [wrong.code, wrong.error?.code], [3, 'bad_station_map'])
  const mapped = o.import('gtfs', [...moveB('B2'), ['station_map.csv', 'id,station\nB2,B\n']], '--accept', 'stations')
  o.same('the map says that it is the same', [mapped.code, await o.ride(order), (await o.leg('101', 'B2', 'C', date)).from.code], [0, sold, 'B'])
  o.same('which the next edition need not repeat', [o.import('gtfs', moveB('B2')).code, o.import('gtfs', valley(), '--accept', 'stations').code], [0, 0])
}

async function checkLaterStart(o) {
  const order = await o.buy(await o.leg('101', 'A', 'D', day(2)))
  const sold = await o.ride(order)
  const nextWeek = valley((tables) => {
    tables.calendar[0].start_date = compact(day(8))
    shiftCalls(tables.stop_times.slice(0, 4), 600)
  })
  const times = () => Promise.all([7, 8].map(async (days) => (await o.legs('A', 'D', day(days))).map((leg) => leg.departs_at.slice(11, 16))))
  for (const again of ['', ', also the second time']) {
    o.same(`a feed that starts next week keeps this week on sale${again}`, [o.import('gtfs', nextWeek).code, await times(), await o.ride(order)], [0, [['12:00'], ['12:10']], sold])
  }
  o.same('nobody is notified', await o.notices(), [])
}

async function checkNightlyEditions(check, folder) {
  const o = new Operator(check, folder, 'nightly')
  const edition = (start, id, seconds) => valley((tables) => {
    if (start) tables.calendar[0].start_date = compact(start)
    shiftCalls(tables.stop_times.slice(0, 4), seconds)
    for (const row of [...tables.trips, ...tables.stop_times]) row.trip_id += id
  })
  const [afterMidnight, beforeMidnight] = [-12 * 3600 + 300, 12 * 3600 - 300]
  o.same('the feed is imported', o.import('gtfs', edition(undefined, '', afterMidnight)).code, 0)
  await o.start()
  try {
    const ids = async () => (await o.legs('A', 'D', day(2))).map((leg) => leg.departure_id)
    const before = await ids()
    o.same('a feed that starts later with new trip ids adds no services', [o.import('gtfs', edition(day(5), 'a', afterMidnight)).code, await ids()], [0, before])
    const nights = () => Promise.all([4, 5, 6].map(async (days) => (await o.legs('B', 'D', day(days))).map((leg) => leg.departs_at.slice(11, 16))))
    for (const id of ['b', 'c']) {
      o.same(`edition ${id} loses no night where it counts the days anew`, [o.import('gtfs', edition(day(5), id, beforeMidnight)).code, await nights()], [0, [['01:05'], ['01:05'], ['00:55']]])
    }
  } finally {
    await o.stop()
  }
}

async function checkFetching(o, publisher) {
  const failures = async () => (await o.get('admin/service-failures')).failures.map(({ service, operation }) => `${service} ${operation}`).sort()
  const waiting = async () => (await o.get(drafts)).drafts.filter(({ state }) => state === 'open')
  const health = async () => (await o.get('admin/dashboard')).health.checks.find(({ name }) => name === 'timetable_feed').level
  const later = [...valley((tables) => shiftCalls(tables.stop_times.slice(0, 4), 300)), ['selling.toml', 'presale-days = 3\n']]
  publisher.body = zip(later)
  await o.becomes('a fetched feed is imported, after a redirect and without its settings', () => offer(o, '101', day(9)).then((text) => text?.slice(0, 5)), '12:05')
  await o.call('POST', `admin/catalog/versions/${(await o.get('admin/catalog/versions')).in_force - 1}/rollback`, {})
  publisher.body = zip(later.reverse())
  publisher.fetches = 0
  await o.becomes('the same files are fetched in another archive', () => publisher.fetches >= 2, true)
  o.same('which does not undo a rollback', (await offer(o, '101', day(9))).slice(0, 5), '12:10')
  const version = (await o.get('admin/catalog/versions')).in_force
  await o.becomes('the earlier failures to fetch are over', health, 'ok')
  publisher.body = zip(valley((tables) => (tables.calendar[0].end_date = compact(day(6)))))
  await o.becomes('one that loses days waits as a draft', async () => (await waiting()).map(({ failure }) => failure?.code), ['import_unsafe'])
  await o.becomes('and is reported', failures, ['timetable_feed fetch', 'timetable_feed import'])
  await o.becomes('also by the health check', health, 'critical')
  publisher.body = '<html>Maintenance</html>'
  await o.becomes('a web page in its place changes nothing either', async () => (await o.get('admin/service-failures')).failures.some(({ message }) => /zip/.test(message)), true)
  o.same('the version in force has stayed', (await o.get('admin/catalog/versions')).in_force, version)
  const [draft] = await waiting()
  const activate = (accept) => o.call('POST', `${drafts}/${draft.id}/activation`, { revision: draft.revision, accept })
  o.same('staff can accept it', [(await activate([])).body.code, (await activate(['days'])).status, await offer(o, '101', day(7))], ['import_unsafe', 200, undefined])
  o.same('the edition that starts next week stays on sale', (await offer(o, '101', day(9))).slice(0, 5), '12:10')
}

async function checkFeedOperator(check, folder) {
  const publisher = { body: undefined, fetches: 0 }
  const site = http.createServer((request, response) => {
    if (request.url === '/latest') return response.writeHead(302, { location: 'files/gtfs.zip' }).end()
    ++publisher.fetches
    return response.writeHead(publisher.body && request.url === '/files/gtfs.zip' ? 200 : 404).end(publisher.body)
  })
  await once(site.listen(0, '127.0.0.1'), 'listening')
  const o = new Operator(check, folder, 'valley', '--timetable-url', `http://127.0.0.1:${site.address().port}/latest`, '--timetable-seconds', '1')
  o.same('the feed is imported', o.import('gtfs', valley()).code, 0)
  await o.start()
  try {
    await checkStations(o)
    await checkLaterStart(o)
    await checkFetching(o, publisher)
  } finally {
    await o.stop()
    site.close()
  }
}

export async function drill(check) {
  const folder = newFolder('import-guard')
  await checkCoachCompany(check, folder)
  await checkFeedOperator(check, folder)
  await checkNightlyEditions(check, folder)
  removeFolder(folder)
}
