// The departures board, the seat chart and the crew manifest, through sales, operations, a new timetable and a rebuild.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { Client, day, traveller } from './client.mjs'
import { missingTexts, overlaps, pagesOf } from './pdf-text.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'
import { draw } from './tickets.mjs'
import { unzip } from './zip-reader.mjs'

export const title = 'departures: the board, who sits where, and the crew manifest'

const localTime = (hours) => new Date(Date.now() + (8 + hours) * 3_600_000).toISOString()
// The gate of G1 is open, and K9 has left its first stop.
const starts = { G1: localTime(4), K9: localTime(-1) }
const date = day(3)
const oddName = '=SUM(A1) 阿依古丽·买买提'

const quotas = `[[plan]]
name = "through"
version = 1
number = "G20"
[[plan.protect]]
min_segments = 2
seats = 4
release = [{ hours = 200, left_percent = 50 }]`

// Each train takes three hours between stops. `long` has two coaches of four seats, and `short` one.
function importNetwork(folder, trains) {
  const feed = join(folder, 'feed')
  mkdirSync(feed, { recursive: true })
  const put = (name, ...rows) => writeFileSync(join(feed, name), `${rows.join('\n')}\n`)
  const clock = (train, stop) => `${Number(starts[train]?.slice(11, 13) ?? train.slice(1)) + 3 * stop}:${starts[train]?.slice(14, 16) ?? '00'}`
  put('network.toml', 'name = "Drill line"', 'currency = "CNY"', 'zone = "Asia/Shanghai"')
  put('stations.csv', 'code,name,name_en', 'AAA,东城,Easton', 'BBB,中城,Middleton', 'CCC,西城,Weston', 'DDD,桥头,Bridge')
  put('services.csv', 'key,numbers,kind,formation,days', ...Object.keys(trains).map((train) => `${train},${train},G,${train === 'K9' ? 'short' : 'long'},daily`))
  put('stops.csv', 'key,sequence,station,arrive,depart,km', ...Object.entries(trains).flatMap(([train, stops]) =>
    stops.map((code, i) => [train, i + 1, code, i ? clock(train, i) : '', i < stops.length - 1 ? clock(train, i) : '', i * 100].join())))
  put('formations.toml', 'default = "long"', '[[class]]', 'code = "second"', 'zh = "二等座"', 'en = "Second class"', 'standing_percent = 50',
    '[[coach]]', 'type = "D"', 'blocks = [{ class = "second", letters = "A-F", rows = 2 }]',
    '[[formation]]', 'name = "long"', 'coaches = ["D", "D"]', '[[formation]]', 'name = "short"', 'coaches = ["D"]')
  put('rates.csv', 'kind,class,minor_per_1000_km,minimum', ',second,100000,100')
  put('passengers.csv', 'type,percent', 'adult,100', 'child,50')
  put('quotas.toml', quotas)
  const done = run('import', 'native', feed, '--data', join(folder, 'data'))
  if (done.code !== 0) throw new Error(`import failed: ${done.out}${done.err}`)
}
const line = ['AAA', 'BBB', 'CCC']
const network = { G1: line, G3: line, G20: line, K9: line }

class Office {
  travellers = 0

  constructor(check, folder) {
    this.check = check
    this.folder = folder
    this.server = new Server(join(folder, 'data'))
  }

  async start() {
    await this.server.start()
    this.client?.close()
    this.client = new Client(this.server.port)
  }

  async hire(name, role) {
    const token = await this.client.signIn(name)
    run('staff', 'appoint', name, '--role', role, '--data', this.server.data)
    return token
  }

  same(what, actual, expected) {
    this.check(what, isDeepStrictEqual(actual, expected), `${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`)
  }

  send(method, path, body, token = this.token) {
    return this.client.call(method, encodeURI(`/api/v1/${path}`), { token, body, key: method === 'GET' ? undefined : randomUUID() })
  }

  async call(method, path, body) {
    const answer = await this.send(method, path, body)
    if (answer.status >= 300) throw new Error(`${method} ${path}: ${answer.status} ${answer.text}`)
    return answer.body ?? answer.bytes
  }

  board = (query) => this.call('GET', `admin/departures?${query}`)
  trains = async (query) => (await this.board(query)).departures.map(({ service }) => service).join()
  find = async (train, on = date) => (await this.board(`train=${train}&date=${on}`)).departures[0]
  get = (id, what) => this.call('GET', `admin/departures/${id}/${what}`)
  operate = (id, operation, body = {}) => this.call('POST', `admin/departures/${id}/${operation}`, body)
  people = (count) => Array.from({ length: count }, () => traveller(++this.travellers))

  hold(departure_id, from, to, passengers = this.people(1), leg = {}) {
    return this.call('POST', 'orders', { legs: [{ departure_id, from, to, class: 'second', ...leg }], passengers })
  }

  async pay(order) {
    return this.call('POST', `orders/${(await order).order_id}/payments`, { method: 'sandbox' })
  }
}

const seat = (coach, label) => ({ seats: [{ coach, seat: label }] })
const rides = ({ tickets }) => tickets.map((t) => `${t.place === 'seat' ? `${t.coach}/${t.seat}` : t.place} ${t.from}-${t.to} ${t.status}`)

async function checkChart(o) {
  const id = (await o.find('G1', starts.G1.slice(0, 10))).departure_id
  const first = await o.pay(o.hold(id, 'AAA', 'BBB', [{ ...o.people(1)[0], name: oddName }], seat('01', '1A')))
  await o.pay(o.hold(id, 'BBB', 'CCC', [...o.people(1), { ...o.people(1)[0], type: 'child', on_lap: true }], seat('01', '1A')))
  await o.pay(o.hold(id, 'AAA', 'CCC', o.people(1), { standing: 'only' }))
  await o.call('POST', `orders/${(await o.pay(o.hold(id, 'AAA', 'CCC', o.people(1), seat('02', '2A')))).order_id}/refunds`, {})
  await o.hold(id, 'AAA', 'CCC', o.people(1), seat('02', '1F'))
  await o.operate(id, 'block', { ...seat('02', '2F'), from: 'BBB' })
  const picture = draw(String(await o.call('GET', `orders/${first.order_id}/tickets/1/qr.svg`)), join(o.folder, 'qr.pgm'))
  await o.call('POST', 'checkins', { barcode: execFileSync('ZXingReader', ['-format', 'QRCode', '-bytes', picture], { encoding: 'utf8' }) })

  const chart = await o.get(id, 'chart')
  o.same('the chart has each live ticket, by seat', rides(chart), ['01/1A 0-1 checked_in', '01/1A 1-2 sold', '02/1F 0-2 held', 'standing 0-2 sold', 'lap 1-2 sold'])
  o.same('with its order, the seats and the blocks', [chart.tickets[0].reference, chart.coaches.map(({ seats }) => seats.length), chart.blocks], [first.reference, [4, 4], [{ from: 1, to: 2, coach: '02', seat: '2F' }]])
  const { sold, held, peak, seats, peak_permille } = chart.departure
  o.same('a standing passenger adds to the load, and a child on a lap does not', { sold, held, peak, seats, peak_permille }, { sold: 4, held: 1, peak: 2, seats: 8, peak_permille: 250 })
  o.check('the chart has no names', !JSON.stringify(chart).includes('旅客'))
  const impacts = await Promise.all(['', 'to=BBB', 'formation=short'].map((query) => o.get(id, `impact?${query}`)))
  o.same('the impact of cancelling, shortening and fewer coaches', impacts.map((each) => [each.passengers, each.without_place]), [[5, 5], [4, 4], [1, 0]])
  return { id, first }
}

async function checkManifest(o, { id, first }) {
  const dispatcher = await o.hire('dispatcher', 'dispatcher')
  const statuses = []
  for (const path of ['passengers', 'manifest?names=true', 'manifest?format=csv']) statuses.push(await o.send('GET', `admin/departures/${id}/${path}`, undefined, dispatcher))
  o.same('names need their own permission', statuses.map(({ status }) => status), [403, 403, 200])
  o.check('a manifest without names has the sold tickets only', statuses[2].text.trim().split('\n').length === 5 && !statuses[2].text.includes('旅客'), statuses[2].text)
  o.same('staff with it get them', (await o.get(id, 'passengers')).passengers[0].name, oddName)
  for (const [lang, texts] of [['zh', ['乘务名单', '01 车', '中城', '无座 × 1']], ['en', ['crew manifest', 'Coach 01', 'Middleton', 'Standing × 1']]]) {
    const pdf = await o.get(id, `manifest?names=true&lang=${lang}`)
    o.same(`the PDF in ${lang} is complete and legible`, [missingTexts(pdf, [...texts, oddName, first.reference]), pagesOf(pdf).flatMap(overlaps)], [[], []])
  }
  const workbook = Object.values(unzip(await o.get(id, 'manifest?names=true&format=xlsx'))).join()
  o.check('a name in the spreadsheet stays text', workbook.includes(oddName) && !workbook.includes('<f>'))
  const { entries } = await o.call('GET', 'admin/logbook?limit=100')
  const logged = entries.filter(({ status, what }) => status === 200 && what.startsWith('GET')).map(({ what, outcome }) => what.split('/').at(-1) + outcome)
  const isPolled = (each) => ['departures', 'chart'].includes(each)
  o.check('views of the board and the chart are audited', logged.includes('departures') && logged.includes('chart'), logged.join())
  o.same('each other look is audited', logged.filter((each) => !isPolled(each)).reverse(), [...Array(3).fill('impact'), 'manifest{"names":false}', 'passengers', ...Array(3).fill('manifest{"names":true}')])
  o.check('without names', !/旅客|买买提/.test(JSON.stringify(entries)))
}

async function checkBoard(o) {
  const [g3, g20] = [(await o.find('G3')).departure_id, (await o.find('G20')).departure_id]
  for (const count of [4, 4]) await o.pay(o.hold(g3, 'AAA', 'CCC', o.people(count)))
  const waiting = await o.pay(o.call('POST', 'waitlist', { wishes: [{ departure_id: g3, from: 'BBB', to: 'CCC', class: 'second' }], passengers: o.people(2) }))
  await o.operate(g20, 'delay', { from: 'BBB', minutes: 25 })
  await o.operate(g20, 'platform', { station: 'CCC', platform: '7' })
  await o.operate(g20, 'close')
  const full = await o.find('G3')
  o.same('a sold-out train shows its load and its waitlist', [full.peak_permille, full.waiting_orders, full.waiting_passengers], [1000, 1, 2])
  o.same('its chart names the order that waits', (await o.get(g3, 'chart')).waitlist.map((each) => [each.reference, each.from, each.passengers]), [[waiting.reference, 1, 2]])
  o.same('a chart shows what a quota still protects', (await o.get(g20, 'chart')).quota.protections.map((each) => [each.segments_min, each.seats]), [[2, [{ planned: 4, now: 2, class: 'second' }]]])
  o.same('the board filters by state', await Promise.all(['delayed', 'sales_closed', 'waitlisted', 'cancelled'].map((state) => o.trains(`date=${date}&state=${state}`))), ['G20', 'G20', 'G3', ''])
  const [{ date: serviceDay, stop }] = (await o.board(`date=${day(4)}&station=西城&train=ｇ２０`)).departures
  o.same('a station lists a train on the day that it calls there', [serviceDay, stop.arrives_at.slice(11, 16), stop.platform, stop.delay_minutes], [date, '02:00', '7', 25])
  const page = await o.board(`date=${date}&sort=-train&limit=3`)
  o.same('it sorts and pages', [page.total, page.departures.map(({ service }) => service).join(), await o.trains(`date=${date}&sort=-train&limit=3&cursor=${page.next_cursor}`)], [4, 'K9,G20,G3', 'G1'])
  o.same('one train over past and coming days', (await o.board(`date=${day(-2)}&until=${day(4)}&train=G3`)).total, 7)
  const bad = ['date=2026-02-30', `until=${day(40)}`, 'station=nowhere', 'sort=price', 'state=late', 'limit=0', 'cursor=x', 'upcoming=1']
  const refusals = await Promise.all(bad.map(async (query) => (await o.send('GET', `admin/departures?${query}`)).body.field))
  o.same('bad parameters are refused by name', refusals, bad.map((query) => query.split('=')[0]))
  return g3
}

async function checkNewTimetable(o, g3) {
  const on = starts.K9.slice(0, 10)
  const k9 = (await o.find('K9', on)).departure_id
  await o.pay(o.hold(k9, 'BBB', 'CCC'))
  await o.operate(g3, 'cancel')
  importNetwork(o.folder, { G1: line, G20: line, K9: ['DDD', 'BBB', 'CCC'] })
  const gone = await o.get(g3, 'chart')
  o.same('a train that left the catalog stays on the board', [(await o.find('G3')).status, gone.stops.length, gone.operable, await o.trains(`date=${day(9)}&train=G3`)], ['cancelled', 3, false, ''])
  const kept = await o.get(k9, 'chart')
  o.same('a train under way keeps its stops and passengers', [kept.departure.phase, kept.stops[0].station.code, kept.tickets.length], ['under_way', 'AAA', 1])
  const offer = await o.call('GET', `departures/${k9}`)
  o.same('and the shop no longer offers it', [offer.sales_closed, offer.on_sale], [true, false])
}

export async function drill(check) {
  const folder = newFolder('departures')
  const o = new Office(check, folder)
  try {
    importNetwork(folder, network)
    await o.start()
    o.token = await o.hire('manager', 'administrator')
    const g3 = await checkBoard(o)
    await checkNewTimetable(o, g3)
    const sold = await checkChart(o)
    await checkManifest(o, sold)

    const shown = () => Promise.all([o.get(sold.id, 'chart'), o.board(`date=${day(-1)}&until=${day(4)}&train=G3`)])
    const before = await shown()
    await o.server.stop()
    for (const tail of ['', '-wal', '-shm']) rmSync(join(o.server.data, `reporting.db${tail}`), { force: true })
    await o.start()
    const [chart, board] = await shown()
    const counts = ({ departures }) => departures.map((each) => [each.departure_id, each.status, each.sold, each.waiting_orders])
    o.same('a rebuilt reporting store shows the same', [chart, counts(board)], [before[0], counts(before[1])])
  } finally {
    o.client?.close()
    if (o.server.process) await o.server.stop()
    removeFolder(folder)
  }
}
