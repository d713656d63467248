// A shop with a payment provider and a distant mail server, and the stages of a guest's visit to it.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../../test/cluster/wait.mjs'
import { day } from '../../test/drill/client.mjs'
import { stripeNotice } from '../../test/drill/mock-providers.mjs'
import { DistantMailServer } from '../../test/support/distant-mail-server.mjs'
import { importTimetable, serve, shape } from '../ours.mjs'
import { folder } from '../programs.mjs'
import { startProvider, webhookSecret } from '../realistic/provider.mjs'
import { line } from '../timetable.mjs'
import { Connection } from './connection.mjs'

/** A different name for each visitor, from 3,000 characters. */
const nameOf = (n) => String.fromCodePoint(...[n % 97, n % 2999, n % 2971].map((offset) => 0x4e00 + offset * 6))

export const stages = {
  async 'results page'({ query }, shop) {
    for (const path of [`journeys?${query}`, `lowest-fares?${query}&days=7`, `alerts?${query}`]) await shop.fetch(path)
  },
  'seat map': ({ leg }, shop) => shop.fetch(`departures/${leg.departure_id}/seats?from=${leg.from}&to=${leg.to}&class=second`),
  async guest(visitor, shop) {
    visitor.headers = { authorization: `Bearer ${(await shop.post('guest-sessions', { email: visitor.email })).token}` }
  },
  async hold(visitor, shop) {
    const { n, leg, headers } = visitor
    const passengers = [{ name: nameOf(n), document_type: 'passport', document_number: `E${10_000_000 + n}`, type: 'adult' }]
    const { order_id: id, total } = await shop.post('orders', { legs: [leg], passengers }, headers)
    Object.assign(visitor, { order: `orders/${id}`, fen: total.amount })
  },
  async payment({ headers, order, fen, email }, shop) {
    const { payment_id: id } = await shop.post(`${order}/payments`, { method: 'stripe' }, headers)
    const notice = stripeNotice(id, { fen, key: webhookSecret })
    shop.unanswered.set(email, performance.now())
    await shop.send('POST', 'payment-notices/stripe', notice.headers, notice.body)
  },
  async 'order and barcode'({ headers, order }, shop) {
    for (const path of [order, `${order}/tickets/1/aztec.svg`]) await shop.fetch(path, headers)
  },
}

export const purchase = ['guest', 'hold', 'payment']

export class Shop {
  visitors = 0
  /** By address: when somebody paid whose tickets have not arrived. */
  unanswered = new Map()
  /** Milliseconds from each payment to its tickets. */
  waits = []
  #offers = []
  #idle = []

  /** @param {string} binary */
  static async open(binary) {
    rmSync(join(folder, 'visit'), { recursive: true, force: true })
    const data = importTimetable('visit', { ...shape, hasGuests: true }, binary)
    const shop = Object.assign(new Shop(), { binary, data, provider: await startProvider(), mail: await new DistantMailServer().start() })
    shop.mail.onEmail = (to, message) => {
      if (!shop.unanswered.has(to)) return
      if (message.includes('application/pdf')) shop.waits.push(performance.now() - shop.unanswered.get(to))
      shop.unanswered.delete(to)
    }
    await shop.start()
    await shop.#findOffers()
    return shop
  }

  async start() {
    this.server = await serve(this.data, this.binary, [...this.provider.settings, ...this.mail.flags()])
    this.#idle = []
  }

  async close() {
    await this.server.stop('SIGKILL')
    await this.provider.stop()
  }

  async #findOffers() {
    for (let n = 0; n < shape.lines * 10; ++n) {
      const [from, to] = line(n % shape.lines, shape.stations).split(',')
      const query = `from=${from}&to=${to}&date=${day(2 + Math.floor(n / shape.lines))}`
      const { journeys } = JSON.parse(await this.send('GET', `journeys?${query}`, {}))
      this.#offers.push(...journeys.map(({ legs }) => ({ query, leg: { departure_id: legs[0].departure_id, from, to, class: 'second' } })))
    }
  }

  /** @returns {Promise<Buffer>} Any refusal ends the run. */
  async send(method, path, headers, body) {
    const connection = this.#idle.pop() ?? new Connection(this.server.port)
    const response = await connection.send(method, `/api/v1/${path}`, headers, body)
    this.#idle.push(connection)
    if (response.status >= 300) assert.fail(`${method} ${path}: ${response.body}`)
    return response.body
  }

  /** The response is compressed, as for a browser, and not read. */
  fetch = (path, headers) => this.send('GET', path, { 'accept-encoding': 'gzip', ...headers })

  async post(path, body, headers) {
    return JSON.parse(await this.send('POST', path, { 'content-type': 'application/json', 'idempotency-key': randomUUID(), ...headers }, JSON.stringify(body)))
  }

  newVisitor() {
    const n = this.visitors++
    return { n, email: `guest${n}@example.org`, ...this.#offers[n % this.#offers.length] }
  }

  async visit(names = Object.keys(stages)) {
    const visitor = this.newVisitor()
    for (const name of names) await stages[name](visitor, this)
  }

  untilDelivered = (seconds = 300) => until('the tickets', () => this.unanswered.size === 0, { seconds })
}
