// A server for the counter drill: the drill line, a test clock, and staff who count their own drawers.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { Clock, removeClockFiles } from '../compat/lib/clock.mjs'
import { Client, day, departureOn, traveller } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

// `cash` is what the responses told this person to take and to hand over.
class Person {
  cash = 0

  constructor(office, token) {
    Object.assign(this, { office, token })
  }

  call(method, path, body, key = method === 'POST' ? randomUUID() : undefined, headers = {}) {
    return this.office.client.call(method, `/api/v1/${path}`, { token: this.token, body, key, headers })
  }

  // The body of a response that has to succeed.
  async ok(...request) {
    const response = await this.call(...request)
    assert(response.status < 300, `${request[0]} ${request[1]}: ${response.status} ${response.text}`)
    return response.body
  }

  async takeCash(order) {
    const paid = await this.ok('POST', `admin/orders/${order.order_id}/payments`, { method: 'counter' })
    this.cash += order.due.amount
    return paid
  }

  async sell(body) {
    return this.takeCash(await this.ok('POST', 'admin/counter/orders', body))
  }

  // A refund or change at its quote. `kind` is `refund` or `change`.
  async afterSale(kind, order, body = {}, query = '') {
    const path = `admin/counter/orders/${order.order_id}/${kind}`
    const quote = await this.ok('POST', `${path}-quotes`, body)
    const request = ['POST', `${path}s${query}`, { ...body, quote: quote.quote }, randomUUID()]
    const result = await this.ok(...request)
    this.cash -= result.cash_paid_out.amount
    const now = result.order.status === 'RESERVED' ? await this.takeCash(result.order) : result.order
    return { ...result, quote, request, order: now }
  }
}

export class CounterOffice {
  folder = newFolder('counter')
  server = new Server(join(this.folder, 'data'))
  clock = new Clock(`${day(1)}T09:00:00+08:00`)
  travelDay = day(6)
  travellers = 0

  async open() {
    importLine(this.folder, { seats: 100 })
    await this.start()
    this.departure = (await departureOn(this.client, 'S0', 'S4', this.travelDay)).id
  }

  async start() {
    this.server.env = this.clock.environment()
    await this.server.start()
    this.client = new Client(this.server.port)
  }

  async kill() {
    this.client.close()
    await this.server.kill()
    removeClockFiles(this.server.process.pid)
  }

  async close() {
    if (this.client) await this.kill()
    removeFolder(this.folder)
  }

  async person(username, role) {
    const person = new Person(this, await this.client.signIn(username))
    if (role) assert.equal(run('staff', 'appoint', username, '--role', role, '--data', this.server.data).code, 0)
    return person
  }

  // A stop further costs 50 yuan more.
  leg(stops) {
    return { departure_id: this.departure, from: 'S0', to: `S${stops}`, class: 'second' }
  }

  order(stops, passengers = 1) {
    return { legs: [this.leg(stops)], passengers: Array.from({ length: passengers }, () => traveller(++this.travellers)) }
  }
}
