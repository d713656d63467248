// A shop with a payment provider and a distant mail server, and the stages of a guest's visit to it.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../test/cluster/wait.mjs'
import { Client, day } from '../test/drill/client.mjs'
import { mockProviders } from '../test/drill/mock-providers.mjs'
import { DistantMailServer } from '../test/support/distant-mail-server.mjs'
import { serve, shape } from './ours.mjs'
import { folder, run } from './programs.mjs'
import { line, writeTimetable } from './timetable.mjs'

/** A different name for each visitor, from 3,000 characters. */
const nameOf = (n) => String.fromCodePoint(...[n % 97, n % 2999, n % 2971].map((offset) => 0x4e00 + offset * 6))

export const stages = {
  'results page': (shop, { query }) => shop.call('GET', `journeys?${query}`, { isRead: false }),
  'seat map': (shop, { leg }) => shop.call('GET', `departures/${leg.departure_id}/seats?from=${leg.from}&to=${leg.to}&class=second`, { isRead: false }),
  async guest(shop, visitor) {
    visitor.token = (await shop.call('POST', 'guest-sessions', { body: { email: visitor.email } })).token
  },
  async hold(shop, visitor) {
    const { n, leg, token } = visitor
    const passengers = [{ name: nameOf(n), document_type: 'passport', document_number: `E${10_000_000 + n}`, type: 'adult' }]
    visitor.order = (await shop.call('POST', 'orders', { token, body: { legs: [leg], passengers } })).order_id
  },
  async payment(shop, { token, order, email }) {
    const { payment_id: id } = await shop.call('POST', `orders/${order}/payments`, { token, body: { method: 'stripe' } })
    shop.provider.payments.get(id).isPaid = true
    shop.unanswered.set(email, performance.now())
    await shop.call('POST', 'payment-notices/stripe', { ...shop.provider.stripeNotice(id), isRead: false })
  },
  async barcode(shop, { token, order }) {
    await shop.call('GET', `orders/${order}`, { token, isRead: false })
    await shop.call('GET', `orders/${order}/tickets/1/qr.svg`, { token, isRead: false })
  },
}

export class Shop {
  visitors = 0
  /** By address: when somebody paid whose tickets have not arrived. */
  unanswered = new Map()
  /** Milliseconds from each payment to its tickets. */
  waits = []
  #offers = []

  static async open(binary) {
    const [feed, data] = [join(folder, 'visit-feed'), join(folder, `visit-${randomUUID()}`)]
    writeTimetable(feed, shape)
    writeFileSync(join(feed, 'selling.toml'), 'guest-checkout = "on"\n')
    run(binary, ['import', 'native', feed, '--data', data])
    const shop = Object.assign(new Shop(), { binary, data, provider: await mockProviders(folder), mail: await new DistantMailServer().start() })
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
    this.server = await serve(this.data, this.binary, ['--payments', this.provider.file, ...this.mail.flags()])
    this.client = new Client(this.server.port)
  }

  async #findOffers() {
    for (let n = 0; n < shape.lines * 10; ++n) {
      const [from, to] = line(n % shape.lines, shape.stations).split(',')
      const query = new URLSearchParams({ from, to, date: day(2 + Math.floor(n / shape.lines)) })
      const { journeys } = await this.call('GET', `journeys?${query}`)
      this.#offers.push(...journeys.map(({ legs }) => ({ query, leg: { departure_id: legs[0].departure_id, from, to, class: 'second' } })))
    }
  }

  /** Without `isRead` the response is compressed and not parsed, which spares the cores that the server shares. */
  async call(method, path, { isRead = true, headers, ...options } = {}) {
    const key = method === 'POST' ? randomUUID() : undefined
    const response = await this.client.call(method, `/api/v1/${path}`, { ...options, key, isRead, headers: { ...headers, ...(!isRead && { 'accept-encoding': 'gzip' }) } })
    assert(response.status < 300, `${method} ${path}: ${response.text}`)
    return response.body
  }

  newVisitor() {
    const n = this.visitors++
    return { n, email: `guest${n}@example.org`, ...this.#offers[n % this.#offers.length] }
  }

  async visit(names = Object.keys(stages)) {
    const visitor = this.newVisitor()
    for (const name of names) await stages[name](this, visitor)
  }

  untilDelivered = () => until('the tickets', () => this.unanswered.size === 0, { seconds: 300 })
}
