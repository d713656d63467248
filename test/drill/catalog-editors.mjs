// What the catalog's editors need of the API: the catalog in force, sorted lists, batches, station names, diagrams and reports.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Draft, Office } from './catalog-drafts.mjs'
import { day } from './client.mjs'
import { newFolder, removeFolder, run, writeLine } from './server.mjs'
import { zip } from './zip-writer.mjs'

export const title = 'catalog-editors: lists, batches of edits and diagrams of a draft'

const said = (answer) => `${answer.status} ${answer.text}`
const keysOf = (answer) => answer.body.items?.map(({ key }) => key).join(' ')
const station = (key, name, more) => ({ collection: 'stations', key, value: { name, ...more } })

// Each stop is a station, its times and its kilometres.
const service = (key, stops, days = 'daily') => ({
  collection: 'services',
  key,
  value: { numbers: [key], formation: 'bus45', days, stops: stops.map(([code, time, km]) => ({ station: code, arrive: time, depart: time, km })) },
})

const network = [
  station('A', '东站', { city: '海城' }), station('B', 'Évora', { other_names: ['Ebora'] }), station('C', '西站', { city: '山城' }),
  station('D', 'Mill'), station('E', 'Mill'), station('F', 'Far'),
  service('C10', [['A', '08:00', 0], ['B', '09:00', 60], ['C', '10:00', 120]]),
  service('C2', [['C', '23:00', 0], ['D', '24:10', 90], ['A', '25:00', 120]]),
  service('C3', [['A', '06:00', 0], ['F', '09:00', 200], ['E', '10:00', 250], ['C', '12:00', 400]]),
  service('C4', [['A', '12:00', 0], ['B', '13:00', 60]], `+${day(9)}`),
]

async function batches(check, office, inForce) {
  const draft = await office.draft('Network')
  const edit = (edits) => draft.call('POST', '/edits', { edits })
  const broken = await edit([...network.slice(0, 6), service('X', [['A', '08:00'], ['ZZ', '09:00']])])
  check('a refused edit is named by its index and field', broken.body.index === 6 && broken.body.field === 'stops[1].station', said(broken))
  check('and nothing of its batch is kept', (await draft.get()).body.changes === 0)
  const made = await edit(network)
  check('a batch may use what it creates, and is one revision', made.body.revision === 2 && made.body.items[6].station_names.B === 'Évora', said(made))
  check('an existing entity needs its etag', (await edit([station('A', 'x')])).body.code === 'precondition_required')
  check('a stale etag is refused', (await edit([{ ...station('A', 'x'), etag: '"0"' }])).body.code === 'precondition_failed')
  const far = { collection: 'stations', key: 'F', etag: made.body.items[5].etag }
  check('a missing value does not delete', (await edit([far])).body.field === 'edits[0].value')
  check('a batch cannot delete what stays in use', (await edit([{ ...far, value: null }])).body.code === 'entity_in_use')
  check('the catalog in force has none of it', (await inForce.get('/stations')).body.total === 0)
  await draft.activate()
  check('until the draft is activated', (await inForce.get('/stations')).body.total === 6)
  check('the catalog in force cannot be edited', (await inForce.write('PUT', '/stations/A', { name: 'x' })).body.code === 'unknown_draft')

  const next = await office.draft('Next')
  const gone = await next.call('POST', '/edits', { edits: [{ ...far, value: null }, { collection: 'services', key: 'C3', value: null, etag: made.body.items[8].etag }] })
  check('a station and its last service go together, in any order', String(gone.body.items) === ',', said(gone))
  await next.put('/stations/A', { name: '新东站' })
  const { items } = (await next.get('/changes')).body
  const renamed = items.find(({ key }) => key === 'A')
  check('a change shows both sides', renamed.before.name === '东站' && renamed.after.name === '新东站' && items[0].after === null && items[0].station_names.F === 'Far')
  check('a list can be limited to what is edited', keysOf(await next.get('/stations?edited=true')) === 'A')
}

async function lists(check, office, inForce) {
  const keys = async (query) => keysOf(await inForce.get(query))
  check('numbers sort by their value', await keys('/services?sort=numbers') === 'C2 C3 C4 C10')
  check('a path sorts by its first value', await keys('/services?sort=-stops.depart') === 'C2 C4 C10 C3')
  check('entities without the value come last', await keys('/stations?sort=-city') === 'A C B D E F')
  check('a filter passes through lists', await keys('/services?where=stops.station:B') === 'C10 C4')
  const first = await inForce.get('/services?sort=key&limit=3')
  const second = await inForce.get(`/services?sort=key&limit=3&cursor=${first.body.next_cursor}`)
  check('a cursor leads to the rest', keysOf(second) === 'C10' && second.body.next_cursor === null, said(second))
  for (const [name, value] of [['sort', 'colour'], ['where', 'colour:red'], ['where', 'city'], ['edited', 'maybe'], ['cursor', 'x']]) {
    const answer = await inForce.get(`/stations?${name}=${value}`)
    check(`${name}=${value} is refused`, answer.status === 422 && answer.body.field === name, said(answer))
  }

  const { matches } = (await inForce.get(`/station-matches?names=${['东 站', 'ｂ', 'EVORA', 'ebora', 'mill', 'Evo'].join('\n')}`)).body
  const found = matches.map(({ stations }) => stations.map(({ code }) => code).join(''))
  check('names match whole, in any case and width', String(found) === 'A,B,B,B,DE,', String(found))
}

async function diagrams(check, office, inForce) {
  const { body } = await inForce.get(`/diagram?from=A&to=C&date=${day(5)}`)
  const stations = body.stations.map(({ code, position }) => `${code}${position / 1000}`).join(' ')
  check('a line has the stations of both directions, without those of a detour', stations === 'A0 D30 B60 C120', stations)
  const trains = body.trains.map(({ train, direction, stops }) => `${train} ${direction} ${stops[0].depart / 3600}`).join(', ')
  check('it has the night service of the day before, and none of other days or ways', trains === 'C10 outbound 8, C2 inbound -1, C2 inbound 23', trains)
  const ofService = await inForce.get(`/diagram?service=C4&date=${day(9)}`)
  check('a service gives its own line', ofService.body.trains.map(({ service }) => service).join(' ') === 'C10 C4', said(ofService))
  check('stations without a common service are refused', (await inForce.get('/diagram?from=B&to=F')).body.field === 'to')
  check('and so is an unknown service', (await inForce.get('/diagram?service=C99')).body.field === 'service')
}

async function englishReview(check, office) {
  const draft = await office.draft('English')
  await draft.put('/stations/A', { name: '东站', name_en: 'Eastgate' })
  await draft.put('/stations/B', { name: '北京南', pinyin: 'beijingnan', initials: 'bjn', city: '北京' })
  const [{ key: placeClass }] = (await draft.get('/classes')).body.items
  await draft.call('POST', '/edits', { edits: [{ collection: 'fares', key: `A,B,${placeClass},`, value: { amount: 500 } }] })
  const changes = await draft.get('/changes')
  const names = changes.body.items.map((item) => Object.values(item.station_names_en ?? {}).join(' – ')).sort()
  check('a change has the English names of its stations, given or derived', names.join() === 'Beijing South,Eastgate,Eastgate – Beijing South', said(changes))
  const review = await draft.get('/difference')
  const { stations, fares } = review.body.difference
  check('so has the difference', stations.items.map((item) => item.name_en).join() === 'Eastgate,Beijing South' &&
    fares.items[0].name_en === `Eastgate – Beijing South, ${placeClass}`, said(review))
}

async function reports(check, office) {
  const folder = join(office.folder, 'feed')
  writeLine(folder, { seats: 100 })
  const orphans = Array.from({ length: 150 }, (_, index) => `none,${index},S0,,08:00,0\n`).join('')
  const draft = await office.draft('Upload')
  check('a draft without a feed has no report', (await draft.get('/feed')).body.code === 'unknown_entity')
  await draft.upload(zip(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8') + (name === 'stops.csv' ? orphans : '')])))
  const sample = (await draft.settled()).feed.report.findings
  const all = (await draft.get('/feed')).body.findings
  check('the full report has the findings that the draft leaves out', sample.length === 100 && all.length === 150, `${sample.length} ${all.length}`)
}

export async function drill(check) {
  const office = new Office(newFolder('editors'))
  try {
    await office.start()
    office.token = await office.client.signIn('planner')
    run('staff', 'appoint', 'planner', '--data', office.server.data)
    for (const part of [batches, lists, diagrams, englishReview, reports]) await part(check, office, new Draft(office, 'in-force'))
  } finally {
    office.client?.close()
    await office.server.kill()
    removeFolder(office.folder)
  }
}
