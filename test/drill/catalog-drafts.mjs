// Catalog drafts through the API: from an empty server to a sale, two editors, bad input, uploads, schedules and single departures.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Client, day, order } from './client.mjs'
import { newFolder, removeFolder, run, Server, writeLine } from './server.mjs'
import { zip } from './zip-writer.mjs'

export const title = 'catalog-drafts: a network is built and changed through the API while it sells'

const drafts = '/api/v1/admin/catalog/drafts'
const said = (answer) => `${answer.status} ${answer.text}`

export class Office {
  constructor(folder) {
    this.folder = folder
    this.server = new Server(join(folder, 'data'))
  }

  async start() {
    await this.server.start()
    this.client?.close()
    this.client = new Client(this.server.port)
  }

  call(method, path, body, etag) {
    return this.client.call(method, path, { token: this.token, body, headers: etag ? { 'if-match': etag } : {} })
  }

  async draft(name) {
    return new Draft(this, (await this.call('POST', drafts, { name })).body.id)
  }

  async journey(date, from = 'AAA', to = 'CCC') {
    return (await this.call('GET', `/api/v1/journeys?from=${from}&to=${to}&date=${date}`)).body.journeys?.[0]
  }

  async fare() {
    return (await this.journey(day(3)))?.classes[0].price.amount
  }
}

export class Draft {
  constructor(office, id) {
    this.office = office
    this.path = `${drafts}/${id}`
  }

  call(method, path, body, etag) {
    return this.office.call(method, this.path + encodeURI(path), body, etag)
  }

  get(path = '') {
    return this.call('GET', path)
  }

  // As an editor does it: with the ETag of what is there now.
  async write(method, path, body) {
    return this.call(method, path, body, (await this.get(path)).headers.etag)
  }

  async put(path, body) {
    const answer = await this.write('PUT', path, body)
    if (answer.status >= 300) throw new Error(`${path}: ${said(answer)}`)
    return answer
  }

  async activate(more = {}) {
    return this.call('POST', '/activation', { revision: (await this.get()).body.revision, ...more })
  }

  async upload(bytes, token = this.office.token) {
    const headers = { authorization: `Bearer ${token}`, 'if-match': (await this.get()).headers.etag }
    const answer = await fetch(`http://127.0.0.1:${this.office.server.port}${this.path}/feed`, { method: 'PUT', headers, body: bytes })
    const text = await answer.text()
    return { status: answer.status, text, body: JSON.parse(text) }
  }

  alterFile(change) {
    const file = join(this.office.server.data, 'catalogue', 'drafts', `${this.path.split('/').pop()}.json`)
    const stored = JSON.parse(readFileSync(file, 'utf8'))
    change(stored)
    writeFileSync(file, JSON.stringify(stored))
  }

  async settled() {
    for (const deadline = Date.now() + 60_000; ; await pause(25)) {
      const { body } = await this.get()
      if (['open', 'activated'].includes(body.state) || Date.now() > deadline) return body
    }
  }
}

const stops = [
  { station: 'AAA', depart: '8:00', km: 0 },
  { station: 'ＢＢＢ', arrive: '０９：００', depart: '09:05', km: '60.5' },
  { station: 'CCC', arrive: '10:00', depart: '--', km: 120 },
]
const service = { numbers: ['C1'], kind: 'bus', formation: '大巴', calendar: '每天', stops }
const fare = '/fares/AAA,CCC,second'

async function firstSale(check, office) {
  await office.start()
  office.token = await office.client.signIn('planner')
  run('staff', 'appoint', 'planner', '--data', office.server.data)
  const draft = await office.draft('首条线路')
  await draft.put('/network', { name: '山海客运 "Coast"', currency: 'cny', zone: 'Asia/Shanghai' })
  for (const [code, name] of [['AAA', '东站'], ['BBB', '中站'], ['CCC', '西站'], ['DDD', '北站']]) await draft.put(`/stations/${code}`, { name })
  await draft.put('/coach-layouts/小巴', { blocks: [{ class: 'second', letters: 'AB-CD', rows: 3 }] })
  await draft.put('/formations/大巴', { coaches: [{ type: '小巴' }] })
  await draft.put('/calendars/每天', { weekdays: [1, 2, 3, 4, 5, 6, 7] })
  await draft.put('/services/C1', service)
  await draft.put(fare, { amount: 4500 })
  await draft.put('/rates/second', { minor_per_1000_km: 40_000 })
  await draft.put('/selling-settings', { 'presale-days': 20 })
  const found = await draft.get('/stations?q=西&limit=2')
  check('a list is searched by name', found.body.total === 1 && found.body.items[0].code === 'CCC' && found.body.items[0].edit === 'added', said(found))
  const difference = await draft.get('/difference')
  check('the difference shows the new line', difference.body.difference?.services.added === 1, said(difference))
  const done = await draft.activate({ parent: difference.body.parent })
  const journey = await office.journey(day(3))
  check('the activated network has its seats and fares', done.body.version?.number === 1 && done.body.version.author === 'planner' &&
    journey?.classes[0].price.amount === 4500 && journey.classes[0].available === 12, `${said(done)} ${JSON.stringify(journey)}`)
  office.departure = journey.legs[0].departure_id
  const held = await office.client.hold(office.token, order(office.departure, 'AAA', 'CCC', 1))
  office.order = (await office.client.pay(office.token, held.body.order_id)).body
  check('and sells a ticket', office.order.status === 'TICKETED', JSON.stringify(office.order))
  const again = await draft.activate()
  check('a draft is activated once', again.body.code === 'draft_locked' && (await draft.get()).body.version === 1, said(again))
}

async function searches(check, office) {
  const draft = await office.draft('车次')
  for (const [key, numbers] of [['a', ['C10']], ['b', ['C11']], ['c', ['C2', 'C1']]]) await draft.put(`/services/${key}`, { ...service, numbers })
  const keys = async (query) => (await draft.get(`/services?${query}`)).body.items.map((each) => each.key).join()
  const [short, all, sorted] = [await keys('q=ｃ1&limit=2'), await keys('q=c1'), await keys('q=c1&sort=key')]
  check('a number is found before the longer ones that contain it', short === 'C1,c' && all === 'C1,c,a,b', `${short} ${all}`)
  check('unless the list is sorted', sorted === 'a,b,c,C1', sorted)
}

async function twoEditors(check, office) {
  const draft = await office.draft('票价')
  const { etag } = (await draft.get(fare)).headers
  const reviewed = (await draft.get()).body.revision
  const answers = await Promise.all([4600, 4700].map((amount) => draft.call('PUT', fare, { amount }, etag)))
  const kept = answers.find((each) => each.status === 200)?.body.amount
  check('of two editors who read the same fare, one is refused',
    answers.map((each) => each.status).sort().join() === '200,412' && (await draft.get(fare)).body.amount === kept, answers.map(said).join())
  check('a change without If-Match is refused', (await draft.call('PUT', fare, { amount: 1 })).status === 428)
  check('a revision that was not reviewed is not activated', (await draft.activate({ revision: reviewed })).status === 412 && await office.fare() === 4500)

  const [rival, unrelated] = [await office.draft('另一个票价'), await office.draft('站名')]
  await rival.put(fare, { amount: 5000 })
  await unrelated.put('/stations/DDD', { name: '新北站' })
  await rival.activate()
  const refused = await draft.activate()
  check('an entity that another version changed is named', refused.body.code === 'draft_conflict' && refused.body.conflicts[0].key === 'AAA,CCC,second', said(refused))
  check('a draft of other entities outlives that version', (await unrelated.activate()).status === 200 && await office.fare() === 5000)
  await draft.call('DELETE', '/changes?collection=fares&key=AAA,CCC,second', undefined, (await draft.get()).headers.etag)
  await draft.put(fare, { amount: 5100 })
  check('the edit can be discarded and made again', (await draft.activate()).status === 200 && await office.fare() === 5100)
}

async function badInput(check, office) {
  const draft = await office.draft('错误')
  const withStop = (i, more) => ({ ...service, stops: stops.map((stop, n) => (n === i ? { ...stop, ...more } : stop)) })
  const wrong = []
  for (const [path, body, field] of [
    ['/services/C2', withStop(2, { station: 'CCD' }), 'stops[2].station'],
    ['/services/C2', withStop(1, { arrive: '07:00' }), 'stops[1].arrive'],
    ['/services/C2', { ...service, stops: stops.slice(2) }, 'stops'],
    ['/services/C2', { ...service, formation: '中巴' }, 'formation'],
    ['/stations/EEE', { name: '南站', zone: 'Beijing' }, 'zone'],
    ['/coach-layouts/X', { blocks: [{ class: 'second', letters: 'AB', rows: 'many' }] }, 'blocks[0].rows'],
    [fare, { amount: '45.00' }, 'amount'],
    ['/fares/AAA,ZZZ,second', { amount: 1 }, 'to'],
    ['/rule-sets/10', { name: 'n', valid_from: day(1), refund: { tiers: [{ at_least: '1h', percent: 101 }] } }, 'refund.tiers[0].percent'],
    ['/rule-sets/2', { name: 'sold under', valid_from: '2020-05-10' }, 'id'],
    ['/quotas', { plan: [{ name: 'p', version: 1, protect: [{ boards_at: ['ZZZ'], seats: 1 }] }] }, 'plan[0].protect[0].boards_at[0]'],
    ['/quotas', { plan: [{ name: 'p' }] }, 'plan[0].version'],
    ['/selling-settings', { 'presale-days': 20, 'hold-seconds': 0 }, 'hold-seconds'],
  ]) {
    const answer = await draft.write('PUT', path, body)
    if (answer.status !== 422 || answer.body.field !== field || !/\p{Script=Han}/u.test(answer.body.detail_zh)) wrong.push(`${path} ${said(answer)}`)
  }
  check('a bad value is refused with its field and cause', wrong.length === 0, wrong.join('\n'))
  const used = await draft.write('DELETE', '/stations/BBB')
  check('a station in use is kept, and its users are named', used.body?.code === 'entity_in_use' && used.body.users[0].key === 'C1', said(used))
  check('none of that changed the draft', (await draft.get()).body.revision === 1)

  await draft.write('DELETE', '/services/C1')
  const impact = await draft.get('/impact')
  const refused = await draft.activate()
  check('removing a train with a ticket shows in the impact, and is refused',
    impact.body.impact?.listed[0].train === 'C1' && refused.body.code === 'catalog_conflict' && await office.fare() === 5100, said(impact) + said(refused))
  check('a draft can be deleted', (await draft.write('DELETE', '')).status === 204 && (await draft.get()).body.code === 'unknown_draft')
}

async function singleDepartures(check, office) {
  const draft = await office.draft('绕行')
  const before = (await draft.get('/services/C1')).body
  const detour = [{ ...stops[0], depart: '08:10' }, { station: 'DDD', depart: '08:40', km: 30 }, ...stops.slice(1)]
  await draft.put(`/departures/${office.departure}`, { stops: detour })
  await draft.write('DELETE', `/departures/C1,${day(4)}`)
  const done = await draft.activate()
  const [changed, removed, usual] = [await office.journey(day(3)), await office.journey(day(4)), await office.journey(day(5))]
  check('one day is changed and one removed, and the others are as they were',
    changed?.legs[0].departs_at.includes('T08:10') && !removed && usual?.legs[0].departs_at.includes('T08:00'), said(done))
  const sold = await office.call('GET', `/api/v1/orders/${office.order.order_id}`)
  check('the sold ticket follows with its seat', done.body.impact.totals.retimed === 1 && changed.classes[0].available === 11 &&
    sold.body.status === 'TICKETED' && sold.body.tickets[0].seat === office.order.tickets[0].seat, said(sold))

  const next = await office.draft('恢复')
  const after = (await next.get('/services')).body
  check('the service is shown untouched, with its exceptions', after.total === 1 && after.items[0].etag === before.etag &&
    after.items[0].exceptions.map((each) => each.runs).join() === 'true,false', JSON.stringify(after))
  await next.put(`/departures/${changed.legs[0].departure_id}`, {})
  await next.call('POST', '/services/C1/stops', { station: 'DDD', arrive: '10:30', km: 150 }, before.etag)
  const restored = await next.activate()
  const longer = await office.journey(day(3), 'AAA', 'DDD')
  check('the exception ends, and the ticket returns to the extended service',
    longer?.legs[0].departure_id === office.departure && longer.classes[0].available === 11, said(restored))
}

async function schedules(check, office) {
  const [raise, failing] = [await office.draft('涨价'), await office.draft('停运')]
  await raise.put(fare, { amount: 6000 })
  await failing.write('DELETE', '/services/C1')
  const scheduled = await raise.activate({ at: `${day(30)}T03:00:00+08:00` })
  const [importing, damaged] = [await office.draft('导入中'), await office.draft('损坏')]
  await damaged.put(fare, { amount: 1 })
  await office.server.kill()
  importing.alterFile((stored) => { stored.upload = { folder: 'ab', format: 'gtfs', encoding: '', uploaded_onto: 0, report: {} } })
  damaged.alterFile((stored) => {
    stored.edits[0].value = '{'
    stored.schedule = { at: stored.created_at, comment: '', on_conflict: 'refuse', author: null }
  })
  await office.start()
  const [interrupted, broken] = [await importing.settled(), await damaged.settled()]
  check('an import that a crash interrupted has failed', interrupted.failure?.reason === 'import_interrupted', JSON.stringify(interrupted))
  check('a due draft that cannot be built is given up', broken.failure?.code === 'catalog_invalid' && broken.state === 'open', JSON.stringify(broken))
  const locked = await raise.write('PUT', fare, { amount: 1 })
  check('a scheduled draft survives a crash, and is locked', scheduled.status === 202 && (await raise.get()).body.state === 'scheduled' &&
    locked.body.code === 'draft_locked' && await office.fare() === 5100, said(scheduled) + said(locked))
  await raise.call('DELETE', '/activation')
  // A busy machine may need longer than the lead time.
  const soon = async (draft) => {
    for (let lead = 300; (await draft.activate({ at: new Date(Date.now() + lead).toISOString() })).body.field === 'at'; lead *= 2);
    return draft.settled()
  }
  check('it is activated when it is due', (await soon(raise)).state === 'activated' && await office.fare() === 6000)
  const failed = await soon(failing)
  check('a refused activation is shown on its draft', failed.failure?.code === 'catalog_conflict' && failed.state === 'open', JSON.stringify(failed))
}

async function keptExceptions(check, office, feed) {
  const draft = await office.draft('单日调整')
  const { stops: usual } = (await draft.get('/services/X1')).body
  await draft.put(`/departures/X1,${day(3)}`, { stops: [{ ...usual[0], depart: '23:00' }, ...usual.slice(1)] })
  await draft.write('DELETE', `/departures/X1,${day(4)}`)
  await draft.activate()
  const days = () => Promise.all([3, 4, 5].map(async (n) => {
    const leg = (await office.journey(day(n), 'S0', 'S4'))?.legs[0]
    return leg ? `${leg.departure_id} ${leg.departs_at.slice(11, 16)}` : 'none'
  }))
  const before = await days()
  const kept = async (source, notes) => {
    const done = run('import', 'native', source, '--data', office.server.data, '--json')
    const { exceptions } = (await (await office.draft('查看')).get('/services')).body.items.find(({ numbers }) => numbers[0] === 'X1')
    return [done.code === 0 && done.out.split('"exception_kept"').length - 1 === notes && exceptions.length === 2 &&
      (await days()).join() === before.join(), `${before} ${await days()} ${done.out}${done.err}`]
  }
  check('one day is earlier and one removed', before[0].endsWith('23:00') && before[1] === 'none' && before[2].endsWith('23:52'), before.join())
  for (const name of ['services.csv', 'stops.csv']) writeFileSync(join(feed, name), readFileSync(join(feed, name), 'utf8').replace(/^X1,/gm, 'new,'))
  // The third note is about the operator's own C1.
  check('both survive an import of the feed, also under a new key, and are reported', ...await kept(feed, 3))
  const exported = join(office.folder, 'exported')
  run('catalog', 'export', exported, '--data', office.server.data)
  check('and an export and import', ...await kept(exported, 0))
}

async function uploads(check, office) {
  const feed = join(office.folder, 'feed')
  writeLine(feed, { seats: 100 })
  const files = readdirSync(feed).map((name) => [name, readFileSync(join(feed, name))])
  const draft = await office.draft('新运行图')
  const junk = await draft.upload(Buffer.from('not an archive'))
  check('what is no archive is refused at once', junk.status === 422 && junk.body.code === 'feed_unusable' && junk.body.reason !== undefined, said(junk))
  const stranger = await office.client.call('PUT', `${draft.path}/feed`, { headers: { 'content-length': 50 << 20 } })
  check('a stranger is refused before the body is read', stranger.status === 401, said(stranger))

  const accepted = await draft.upload(zip(files))
  const imported = await draft.settled()
  check('a feed is imported, with its report', accepted.status === 202 && imported.feed?.report.services === 1, JSON.stringify(imported))
  await draft.upload(zip(files.map(([name, text]) => [name, name === 'stops.csv' ? 'key,station\nX1,S0\n' : text])))
  const kept = await draft.settled()
  check('a bad feed gives its cause and leaves the draft as it was',
    kept.failure?.reason === 'missing_column' && kept.revision === imported.revision && (await draft.get('/services/X1')).status === 200, JSON.stringify(kept))
  await draft.put('/fares/S0,S4,second', { amount: 777 })
  const meanwhile = await office.draft('删除票价')
  await meanwhile.write('DELETE', fare)
  const parent = (await meanwhile.activate()).body.version?.number
  check('without its own fare, a journey costs the rate', await office.fare() === 4800)
  const outdated = await draft.activate({ on_conflict: 'refund' })
  check('a feed does not silently undo a later version', outdated.body.code === 'catalog_outdated', said(outdated))
  const done = await draft.activate({ on_conflict: 'refund', parent })
  check('the feed and the edits on top of it go on sale', (await office.journey(day(3), 'S0', 'S4'))?.classes[0].price.amount === 777, said(done))

  await keptExceptions(check, office, feed)

  writeFileSync(join(feed, 'fares.csv'), 'kind,from,to,class,amount\n,S0,S1,second,1000\n')
  // Since the export was imported, C1 and the fare of 7.77 are the source's, and this edition lacks them.
  const later = run('import', 'native', feed, '--data', office.server.data, '--at', `${day(30)}T03:00:00+08:00`, '--accept', 'fares', '--on-conflict', 'refund')
  const copy = join(office.folder, 'backup')
  run('backup', copy, '--data', office.server.data)
  await office.server.stop()
  const verified = office.server.verify()
  check('the journal verifies', verified.clean, verified.out + verified.err)
  office.server = new Server(copy)
  await office.start()
  const restored = new Draft(office, (await office.call('GET', drafts)).body.drafts.find((each) => each.state === 'scheduled')?.id)
  const difference = await restored.get('/difference')
  check('a backup has the draft of `import --at` with its feed', difference.body.difference?.fares.added === 1, later.err + said(difference))
}

export async function drill(check) {
  const office = new Office(newFolder('drafts'))
  try {
    for (const part of [firstSale, searches, twoEditors, badInput, singleDepartures, schedules, uploads]) await part(check, office)
  } finally {
    office.client?.close()
    await office.server.kill()
    removeFolder(office.folder)
  }
}
