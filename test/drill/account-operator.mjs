// An operator with a test clock, for the drills of sales on account.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Clock, day, removeClockFiles } from '../compat/lib/clock.mjs'
import { Agency, agencySettings, stationCodes } from './agency-office.mjs'
import { departureOn, order } from './client.mjs'
import { csvRows } from './csv-rows.mjs'
import { newFolder, Server } from './server.mjs'
import { unzip } from './zip-reader.mjs'

export const password = 'drill-password-1'
export const [from, to] = [stationCodes(0), stationCodes(4)]
export const price = 20_000
export const scheme = { enabled: true, automatic: false, measured_at: 'arrival', bands: [{ minutes: 60, percent: 50 }], minimum: 0, claim_days: 90, excused_causes: ['weather'], ignore_announced: false, pass_shares: [] }

export const balanceOf = (postings, role) => postings.reduce((sum, each) => sum + (each.role === role ? each.amount : 0), 0)

export async function poll(read, isFinal = Boolean) {
  const deadline = Date.now() + 30_000
  let value = await read()
  while (!isFinal(value) && Date.now() < deadline) value = await pause(20).then(read)
  return value
}

export class Operator {
  folder = newFolder('accounts')
  // Two months from now, so that no date depends on the day of the run.
  clock = new Clock(new Date(Date.now() + 62 * day).toISOString().slice(0, 8) + '10T02:00:00Z')
  tokens = {}
  travellers = 0
  firstMonth = this.clock.date().slice(0, 7)

  constructor(inbox) {
    this.server = new Server(join(this.folder, 'data'), ...agencySettings, ...inbox.flags())
  }

  async start() {
    this.server.env = this.clock.environment()
    await this.server.start()
    this.agency ??= new Agency(this.server)
  }

  async stop() {
    this.agency?.close()
    await this.server.stop()
    removeClockFiles(this.server.process.pid)
  }

  async restart(meanwhile) {
    await this.stop()
    meanwhile()
    this.tokens = {}
    await this.start()
  }

  async call(user, method, path, body, key = randomUUID()) {
    this.tokens[user] ??= await this.agency.client.signIn(user)
    return this.agency.client.call(method, `/api/v1/${path}`, { body, key, token: this.tokens[user] })
  }

  async must(...request) {
    const { status, body, text } = await this.call(...request)
    if (status >= 300) throw new Error(`${request.slice(0, 3)}: ${status} ${text}`)
    return body
  }

  addKiosk = (name, terms) => this.must('head', 'PUT', `admin/resellers/${name}`, { password, ...terms })
  departure = async (ahead) => (await departureOn(this.agency.client, from, to, this.clock.date(ahead))).id
  sale = async (ahead) => order(await this.departure(ahead), from, to, ++this.travellers)
  hold = async (kiosk, ahead = 10) => this.must(kiosk, 'POST', 'admin/counter/orders', await this.sale(ahead))
  pay = (kiosk, { order_id: id }, key) => this.call(kiosk, 'POST', `admin/orders/${id}/payments`, { method: 'counter' }, key)
  sell = async (kiosk, ahead) => (await this.pay(kiosk, await this.hold(kiosk, ahead))).body
  balance = async (kiosk) => (await this.must(kiosk, 'GET', 'admin/counter/account')).balance.amount
  statement = (kiosk, query = '') => this.call(kiosk, 'GET', `admin/counter/account/statement${query}`)

  /** The postings of all months so far, each with its debit in minor units as `amount`. */
  async postings() {
    const rows = []
    for (const month = new Date(this.firstMonth); month <= new Date(this.clock.date()); month.setUTCMonth(month.getUTCMonth() + 1)) {
      const { bytes, status, text } = await this.call('head', 'GET', `admin/accounting/months/${month.toISOString().slice(0, 7)}/export.zip`)
      if (status !== 200) throw new Error(text)
      rows.push(...csvRows(unzip(bytes)['postings.csv']))
    }
    return rows.map((row) => ({ ...row, amount: Math.round(100 * (row.debit - row.credit)) }))
  }

  /** Reading the resellers credits what is due, also to other agency users. */
  async funds(user) {
    await this.must('head', 'GET', 'admin/resellers')
    return Math.round(100 * (await this.must('head', 'GET', `admin/agency/members/${user}`)).balance)
  }

  /** Returns the order that a task has paid for. */
  async ticketByTask(ahead) {
    const task = async (type, params) => {
      const { task_id: id } = await this.must('publisher', 'POST', 'tasks', { type, params })
      return poll(() => this.must('publisher', 'GET', `tasks/${id}`), ({ ended_at: at }) => at)
    }
    const passengers = [{ name: '张三', idNo: `E2000000${++this.travellers % 10}`, idType: 'PP' }]
    const { pnr } = await task('book_pnr', { from, to, date: this.clock.date(ahead), train: 'X1', class: 'O', passengers })
    await task('issue_ticket', { pnr })
    return (await this.must('buyer', 'GET', 'orders')).orders[0]
  }
}
