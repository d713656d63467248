// Orders show what was sold, and later changes as changes, through a new timetable, a delay and a rebuild.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { Client, day, traveller } from './client.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'
import { draw } from './tickets.mjs'

export const title = 'order history: what was sold stays, and changes are shown as changes'

// G1 leaves within four hours, so that its gate is open.
const soon = new Date(Date.now() + (8 + 4) * 3_600_000).toISOString()
const today = soon.slice(0, 10)
const g1 = (minutes) => `${soon.slice(11, 13)}:${minutes}`

const first = {
  west: 'West',
  trains: {
    G1: [['AAA', g1('00')], ['CCC', g1('40')]],
    G3: [['AAA', '14:00'], ['CCC', '16:00']],
    G5: [['AAA', '18:00'], ['CCC', '20:00']],
    G7: [['CCC', '16:40'], ['DDD', '17:40']],
    G9: [['CCC', '19:00'], ['DDD', '20:00']],
  },
}
// A station is renamed, today's G1 becomes a service of its own with a new stop, G3 has a new stop and new times, and G5
// is gone.
const { G1, G7, G9 } = first.trains
const second = {
  west: 'Harbour',
  days: { G1: `daily -${today}`, 'G1-today': `+${today}` },
  trains: {
    G1,
    'G1-today': [['AAA', g1('00')], ['BBB', g1('20')], ['CCC', g1('40')]],
    G3: [['AAA', '12:00'], ['BBB', '13:00'], ['CCC', '14:00']],
    G7,
    G9,
  },
}

function importNetwork(folder, { west, trains, days = {} }) {
  const feed = join(folder, 'feed')
  mkdirSync(feed, { recursive: true })
  const put = (name, ...rows) => writeFileSync(join(feed, name), `${rows.join('\n')}\n`)
  const km = { AAA: 0, BBB: 200, CCC: 400, DDD: 600 }
  put('network.toml', 'name = "Drill line"', 'currency = "CNY"', 'zone = "Asia/Shanghai"')
  put('stations.csv', 'code,name', 'AAA,East', 'BBB,Middle', `CCC,${west}`, 'DDD,Bridge')
  put('services.csv', 'key,numbers,kind,formation,days', ...Object.keys(trains).map((key) => `${key},${key.slice(0, 2)},G,CR400AF,${days[key] ?? 'daily'}`))
  put('stops.csv', 'key,sequence,station,arrive,depart,km', ...Object.entries(trains).flatMap(([key, stops]) =>
    stops.map(([code, at], i) => [key, i + 1, code, i ? at : '', i < stops.length - 1 ? at : '', km[code] - km[stops[0][0]]].join())))
  put('fares.csv', 'kind,from,to,class,amount', 'G,AAA,CCC,second,20000', 'G,CCC,DDD,second,10000')
  const done = run('import', 'native', feed, '--data', join(folder, 'data'))
  if (done.code !== 0) throw new Error(`import failed: ${done.out}${done.err}`)
}

class Shop {
  travellers = 0

  constructor(folder) {
    this.server = new Server(join(folder, 'data'))
  }

  async start() {
    await this.server.start()
    this.client = new Client(this.server.port)
    this.token ??= await this.client.signIn('buyer')
  }

  async stop() {
    this.client?.close()
    await this.server.stop()
  }

  async call(method, path, body) {
    const answer = await this.client.call(method, `/api/v1/${path}`, { token: this.token, body, key: method === 'GET' ? undefined : randomUUID() })
    if (answer.status >= 300) throw new Error(`${method} ${path}: ${answer.status} ${answer.text}`)
    return answer
  }

  async leg(train, from, to, date) {
    const { journeys } = (await this.call('GET', `journeys?from=${from}&to=${to}&date=${date}`)).body
    const { departure_id } = journeys.flatMap(({ legs }) => legs).find(({ service }) => service === train)
    return { departure_id, from, to, class: 'second' }
  }

  // Returns the order's path.
  async buy(...legs) {
    const { order_id } = (await this.call('POST', 'orders', { legs, passengers: [traveller(++this.travellers)] })).body
    await this.call('POST', `orders/${order_id}/payments`, { method: 'sandbox' })
    return `orders/${order_id}`
  }

  async order(path) {
    return (await this.call('GET', path)).body
  }

  async pdfText(path) {
    const { bytes } = await this.call('GET', `${path}/tickets.pdf?lang=en`)
    return execFileSync('pdftotext', ['-raw', '-', '-'], { input: bytes, encoding: 'utf8' })
  }

  // These come from the order store; a single order comes from the engine.
  async listed() {
    return (await this.call('GET', 'orders')).body.orders
  }

  async notices(path) {
    const { notices } = (await this.call('GET', 'notices')).body
    return notices.filter(({ order_id }) => path.endsWith(order_id)).map(({ kind }) => kind).sort().join()
  }
}

const sold = ({ service, from, to, departs_at, arrives_at }) => ({ service, from, to, departs_at, arrives_at })

async function sell(shop, folder) {
  const g3 = await shop.leg('G3', 'AAA', 'CCC', day(5))
  const orders = {
    retimed: await shop.buy(g3),
    refunded: await shop.buy(g3),
    withdrawn: await shop.buy(await shop.leg('G5', 'AAA', 'CCC', day(5))),
    today: await shop.buy(await shop.leg('G1', 'AAA', 'CCC', today)),
  }
  await shop.call('POST', `${orders.refunded}/refunds`, {})
  await shop.call('POST', `${orders.withdrawn}/refunds`, {})
  const before = {}
  for (const [name, path] of Object.entries(orders)) before[name] = await shop.order(path)
  const picture = draw((await shop.call('GET', `${orders.today}/tickets/1/qr.svg`)).text, join(folder, 'qr.pgm'))
  const barcode = execFileSync('ZXingReader', ['-format', 'QRCode', '-bytes', picture], { encoding: 'utf8' })
  return { orders, before, barcode, todayPdf: await shop.pdfText(orders.today) }
}

async function checkNewTimetable(check, shop, { orders, before, todayPdf }) {
  for (const name of ['refunded', 'withdrawn']) {
    const now = await shop.order(orders[name])
    check(`the ${name} order is exactly as it was`, isDeepStrictEqual(now, before[name]), JSON.stringify(now))
  }
  const { legs: [leg], tickets: [ticket] } = await shop.order(orders.retimed)
  check('a retimed ticket still says what was sold', isDeepStrictEqual(sold(ticket), sold(before.retimed.tickets[0])), JSON.stringify(ticket))
  const earlier = `${day(5)}T12:00:00+08:00`
  check('and has the new time as a change', [ticket.expected_departs_at, leg.schedule_change?.departs_at].every((at) => at === earlier), JSON.stringify(leg))
  check('with a free refund and one notice', leg.fee_free && await shop.notices(orders.retimed) === 'schedule_changed')
  const pdf = await shop.pdfText(orders.retimed)
  check('its PDF has both times, and the station as sold', pdf.includes('12:00') && pdf.includes('West') && pdf.includes(`Sold as G3 ${day(5)} 14:00 – 16:00`), pdf)
  const calendar = (await shop.call('GET', `${orders.retimed}/journey.ics`)).text
  check('its calendar entry has the new one', calendar.includes(`DTSTART:${day(5).replaceAll('-', '')}T040000Z`), calendar)
  await shop.call('PUT', `${orders.retimed}/invoice`, { name: 'Buyer Ltd' })
  const invoice = (await shop.call('GET', `${orders.retimed}/invoice.xml`)).text
  check('its invoice names the stations that were sold', invoice.includes(`G3 East - West, ${day(5)}`), invoice)
  check('a new id and a new stop change no printed ticket', await shop.pdfText(orders.today) === todayPdf && await shop.notices(orders.today) === '')
}

async function checkGate(check, shop, { before, barcode }) {
  const { departure_id } = await shop.leg('G1', 'AAA', 'CCC', today)
  const enter = (at) => shop.client.call('POST', '/api/v1/checkins', { token: shop.token, key: randomUUID(), body: { barcode, departure_id: at } })
  const other = await enter((await shop.leg('G3', 'AAA', 'CCC', day(5))).departure_id)
  check('an old barcode does not open the gate of another train', other.body.code === 'other_departure', other.text)
  const own = await enter(departure_id)
  check('but that of its own, which has a new id', own.body.to?.code === 'CCC' && departure_id !== before.today.tickets[0].departure_id, own.text)
}

async function checkDelay(check, shop) {
  const g3 = await shop.leg('G3', 'AAA', 'CCC', day(6))
  const path = await shop.buy(g3, await shop.leg('G7', 'CCC', 'DDD', day(6)))
  for (let i = 0; i < 2; ++i) await shop.call('POST', `admin/departures/${g3.departure_id}/delay`, { from: 'AAA', minutes: 180 })
  const { legs } = await shop.order(path)
  check('a late leg says when it leaves', legs[0].status === 'delayed' && legs[0].expected_departs_at === `${day(6)}T15:00:00+08:00`, JSON.stringify(legs))
  check('and the missed one offers another train', legs[1].alternative?.service === 'G9' && legs[1].fee_free, JSON.stringify(legs))
  const kinds = await shop.notices(path)
  check('a delay that is announced twice is told once', kinds === 'connection_missed', kinds)
  await shop.call('POST', `admin/departures/${g3.departure_id}/delay`, { from: 'CCC', minutes: 0 })
  const [ticket] = (await shop.order(path)).tickets
  check('a delay that is cleared further on never puts the arrival first', ticket.expected_arrives_at >= ticket.expected_departs_at, JSON.stringify(ticket))
}

export async function drill(check) {
  const folder = newFolder('order-history')
  const shop = new Shop(folder)
  try {
    importNetwork(folder, first)
    writeFileSync(join(folder, 'data', 'invoices.toml'), '[seller]\nname = "Rail"\ncountry = "CN"\n')
    await shop.start()
    run('staff', 'appoint', 'buyer', '--data', shop.server.data)
    const sales = await sell(shop, folder)
    await shop.stop()

    importNetwork(folder, second)
    await shop.start()
    await checkNewTimetable(check, shop, sales)
    await checkDelay(check, shop)
    const listed = await shop.listed()
    const single = await Promise.all(listed.map(({ order_id }) => shop.order(`orders/${order_id}`)))
    check('the order store and the engine agree', isDeepStrictEqual(listed, single), `${JSON.stringify(listed)}\n${JSON.stringify(single)}`)
    await checkGate(check, shop, sales)
    const everything = async () => [await shop.listed(), (await shop.call('GET', 'notices')).body, await shop.pdfText(sales.orders.retimed)]
    const expected = await everything()
    await shop.stop()

    check('the store is rebuilt', run('rebuild', '--data', shop.server.data).code === 0)
    await shop.start()
    check('with the same orders, notices and PDF', isDeepStrictEqual(await everything(), expected))
  } finally {
    await shop.stop()
    removeFolder(folder)
  }
}
