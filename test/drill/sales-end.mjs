// The last minutes before a departure: who still sells, and how long a hold lasts.
import { randomUUID } from 'node:crypto'
import { Clock, removeClockFiles } from '../compat/lib/clock.mjs'
import { traveller } from './client.mjs'
import { mockProviders } from './mock-providers.mjs'
import { Operator } from './operator.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'sales-end: a hold ends when sales end, and web sales can end early'

const date = '2027-05-03'
const at = (time) => `${date}T${time}:00+08:00`
const buses = { B1: '10:04', B2: '10:20', B3: '10:40', B4: '10:41', B5: '12:00' }
const files = {
  'network.toml': 'name = "Valley Bus"\ncurrency = "CNY"\nzone = "Asia/Shanghai"\n',
  'preset.toml': 'preset = "coach"\n',
  'stations.csv': 'code,name\nAAA,Ash\nBBB,Birch\n',
  'services.csv': `key,numbers,kind,formation,days\n${Object.keys(buses).map((bus) => `${bus},${bus},bus,bus49,daily\n`).join('')}`,
  'stops.csv': `key,sequence,station,arrive,depart,km\n${Object.entries(buses).map(([bus, time]) => `${bus},1,AAA,,${time},0\n${bus},2,BBB,13:00,,70\n`).join('')}`,
  'fares.csv': 'kind,from,to,class,amount\n,AAA,BBB,seat,1200\n',
  'products.toml': '[[product]]\ncode = "bag"\nkind = "extra"\nname_en = "Bag"\namount = 200\n',
}

class Company extends Operator {
  async openAt(time) {
    this.server.env = new Clock(Date.parse(at(time))).environment()
    await this.start()
    this.token = await this.client.signIn('operator')
  }

  async close() {
    await this.stop()
    removeClockFiles(this.server.process.pid)
  }

  send(method, path, body) {
    return this.call(method, path, body, { 'idempotency-key': randomUUID() })
  }

  async must(...request) {
    const { status, body, text } = await this.send(...request)
    if (status >= 300) throw new Error(`${request.slice(0, 2)}: ${status} ${text}`)
    return body
  }

  async listed(query = '') {
    return (await this.get(`journeys?from=AAA&to=BBB&date=${date}${query}`)).journeys.map(({ legs }) => legs[0].service).join()
  }

  ride = (bus) => ({ departure_id: this.ids[bus], from: 'AAA', to: 'BBB', class: 'seat' })
  order = (bus) => ({ legs: [this.ride(bus)], passengers: [traveller(this.sold++)] })
  holdOnline = (bus) => this.must('POST', 'orders', this.order(bus))
  holdAtCounter = (bus) => this.must('POST', 'admin/counter/orders', this.order(bus))
  deadlineOf = async ({ order_id: id }) => (await this.get(`orders/${id}`)).hold_expires_at

  async buyOnline(bus) {
    return this.must('POST', `orders/${(await this.holdOnline(bus)).order_id}/payments`, { method: 'balance' })
  }
}

async function atDeparture(company) {
  const [online, atCounter] = [await company.holdOnline('B1'), await company.holdAtCounter('B1')]
  company.same('a hold ends when its bus leaves', [online.hold_expires_at, atCounter.hold_expires_at], [at('10:04'), at('10:04')])
  return online
}

async function webCutOff(company) {
  const { order_id: id } = await company.buyOnline('B5')
  company.same('without a cut-off every bus is listed', await company.listed(), 'B1,B2,B3,B4,B5')
  await company.must('PATCH', 'admin/catalog/settings', { values: { 'web-sales-end-minutes': 15 } })
  const lists = [await company.listed(), await company.listed('&changes=0'), await company.listed('&channel=counter')]
  company.same('after the cut-off only the counter finds a bus', lists, ['B2,B3,B4,B5', 'B2,B3,B4,B5', 'B1,B2,B3,B4,B5'])
  const change = (bus) => company.send('POST', `orders/${id}/changes`, company.ride(bus))
  const refusals = [await company.send('POST', 'orders', company.order('B1')), await change('B1')]
  company.same('the shop neither sells it nor changes to it', refusals.map(({ body }) => body.code), ['sales_closed', 'sales_closed'])
  company.same('a web hold ends at the cut-off', (await company.holdOnline('B2')).hold_expires_at, at('10:05'))
  const { order_id: soon, tickets } = await company.buyOnline('B2')
  const bag = await company.must('POST', `orders/${soon}/extras`, { tickets: [{ ticket_id: tickets[0].ticket_id, extras: [{ code: 'bag' }] }] })
  company.same('so does that of an extra', await company.deadlineOf(bag), at('10:05'))
  const sale = await company.holdAtCounter('B1')
  company.same('a clerk still takes cash', (await company.must('POST', `admin/orders/${sale.order_id}/payments`, { method: 'counter' })).status, 'TICKETED')
}

async function earlierDepartures(company) {
  const shift = (bus, time) => company.must('POST', `admin/departures/${company.ids[bus]}/shift`, { departs_at: at(time) })
  const [moved, ended] = [await company.holdOnline('B3'), await company.holdOnline('B4')]
  await shift('B3', '10:21')
  company.same('a hold moves with a departure that is retimed earlier', await company.deadlineOf(moved), at('10:06'))
  await shift('B4', '10:10')
  await company.becomes('and expires if its sales have ended by that', async () => (await company.get(`orders/${ended.order_id}`)).status, 'EXPIRED')

  const delay = (minutes) => company.must('POST', `admin/departures/${company.ids.B2}/delay`, { minutes })
  await delay(30)
  const late = await company.holdOnline('B2')
  await delay(2)
  company.same('it moves when a bus makes up its delay', await company.deadlineOf(late), at('10:07'))
  await delay(30)
  company.same('and never back', await company.deadlineOf(late), at('10:07'))
  return moved
}

async function afterwards(company, mock, payments) {
  for (const { payment_id: id } of payments) {
    mock.payments.get(id).isPaid = true
    await mock.notify(`http://127.0.0.1:${company.server.port}`, id)
  }
  await company.becomes('money that comes after sales have ended goes back by itself', () => mock.refunds >= payments.length, true)
  const { orders } = await company.get('orders?limit=100')
  company.same('and buys no ticket', orders.filter(({ status }) => status === 'TICKETED').length, 2)
}

export async function drill(check) {
  const folder = newFolder('sales-end')
  const mock = await mockProviders(folder)
  const company = new Company(check, folder, 'data', '--payments', mock.file, '--unpaid-orders-per-account', '100')
  const imported = company.import('native', Object.entries(files), '--accept', 'all')
  if (imported.code !== 0) throw new Error(imported.said)
  await company.openAt('10:00')
  try {
    const finance = await company.client.signIn('finance')
    await company.must('PUT', 'admin/grants', { username: 'finance', role: 'finance' })
    await company.client.call('PUT', '/api/v1/admin/balances/operator', { token: finance, body: { balance: 10_000, was: 0 } })
    company.ids = Object.fromEntries((await company.legs('AAA', 'BBB', date)).map((leg) => [leg.service, leg.departure_id]))
    const left = await atDeparture(company)
    await webCutOff(company)
    const retimed = await earlierDepartures(company)
    const payments = []
    for (const { order_id: id } of [left, retimed]) payments.push(await company.must('POST', `orders/${id}/payments`, { method: 'alipay' }))
    await company.close()
    await company.openAt('10:08')
    await afterwards(company, mock, payments)
  } finally {
    await company.close()
  }
  removeFolder(folder)
}
