// A shop with an off-site copy, and a ledger of what it has acknowledged.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { createPublicKey, randomBytes, randomUUID } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { until } from '../cluster/wait.mjs'
import { removeClockFiles } from '../compat/lib/clock.mjs'
import { Client, day, departureOn, order, traveller } from './client.mjs'
import { mockProviders } from './mock-providers.mjs'
import { importLine, program, run, Server } from './server.mjs'
import { draw, isGood, read } from './tickets.mjs'

/** Runs the program without blocking the mocks that it calls. */
export const runAside = (words, env = {}) =>
  new Promise((resolve) => execFile(program, words, { env: { ...process.env, ...env } }, (error, out, err) => resolve({ code: error?.code ?? 0, text: out + err })))

let travellers = 0

export class OffsiteShop {
  recoveryKey = randomBytes(20).toString('hex')
  /** {id, reference, n, departure, seat, payment, paidAt, acknowledgedAt, barcode}, also of payments that were never acknowledged. */
  sales = []

  static async open(folder, name, s3, endpoint = s3.endpoint) {
    const shop = Object.assign(new OffsiteShop(), { home: join(folder, name), name, s3, endpoint })
    mkdirSync(shop.home)
    importLine(shop.home, { seats: 2000 })
    shop.provider = await mockProviders(shop.home)
    shop.data = join(shop.home, 'data')
    return shop
  }

  async start(...flags) {
    this.server = new Server(this.data, '--payments', this.provider.file, '--unpaid-orders-per-account', '1000', '--open-orders-per-account', '1000000', ...flags)
    this.server.env = this.clock?.environment()
    await this.server.start()
    this.client?.close()
    this.client = new Client(this.server.port)
    this.token ??= await this.client.signIn('chief')
  }

  /** It also works on a read-only server, and after a wrong clock has ended the session. */
  async signInAgain() {
    this.token = (await this.client.call('POST', '/api/v1/sessions', { body: { username: 'chief', password: 'drill-password-1' } })).body.token
  }

  call = (method, path, body) => this.client.call(method, `/api/v1/${path}`, { token: this.token, body, key: randomUUID() })
  save = (values) => this.call('PUT', 'admin/connections/offsite', { values })
  copy = async () => (await this.call('GET', 'admin/connections')).body.sections.find(({ name }) => name === 'offsite').copy
  values = () => ({ ...this.s3.settings(this.name, this.endpoint), recovery_key: this.recoveryKey })

  async connect() {
    assert.equal(run('staff', 'appoint', 'chief', '--data', this.data).code, 0)
    const saved = await this.save(this.values())
    assert.equal(saved.status, 200, saved.text)
    const { keys } = (await this.call('GET', 'ticket-keys')).body
    this.ticketKey = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x: keys[0].public_key }, format: 'jwk' })
    await this.untilCopied()
  }

  async untilCopied() {
    const now = Date.now()
    await until('the copy to catch up', async () => Date.parse((await this.copy()).copied_until) > now, { seconds: 300, every: 200 })
  }

  /** The same shop on another data folder. */
  twin(data) {
    const { home, name, s3, endpoint, recoveryKey, provider, token, sales } = this
    return Object.assign(new OffsiteShop(), { data, home, name, s3, endpoint, recoveryKey, provider, token, sales })
  }

  async hold(n = ++travellers) {
    const { id: departure } = await departureOn(this.client, 'S0', 'S4', day(2 + (n % 10)))
    return this.client.hold(this.token, order(departure, `S${n % 4}`, `S${(n % 4) + 1}`, n))
  }

  async sellOne() {
    const n = ++travellers
    const held = await this.hold(n)
    assert.equal(held.status, 201, held.text)
    const begun = await this.call('POST', `orders/${held.body.order_id}/payments`, { method: 'stripe' })
    assert.equal(begun.status, 201, begun.text)
    const [{ departure_id: departure, from, coach, seat }] = held.body.tickets
    const sale = { id: held.body.order_id, reference: held.body.reference, n, departure, seat: [departure, from.code, coach, seat].join(), payment: begun.body.payment_id, paidAt: Date.now() }
    this.sales.push(sale)
    this.provider.payments.get(sale.payment).isPaid = true
    assert.equal(await this.provider.notify(`http://127.0.0.1:${this.server.port}`, sale.payment), 200)
    sale.acknowledgedAt = Date.now()
    sale.barcode = await this.#barcodeOf(sale.id)
  }

  /** Whether it takes an order. Otherwise it must refuse with `code`. */
  async isSelling(code = 'server_replaced') {
    const held = await this.hold()
    assert(held.status === 201 || held.body.code === code, held.text)
    return held.status === 201
  }

  /** Sells until `isOver()`. A failure before that is thrown. */
  async sell(isOver, pauseMs = 100) {
    for (; !isOver(); await sleep(pauseMs)) await this.sellOne().catch((error) => assert(isOver(), error))
  }

  /** Adds `until`, the moment that it reached. */
  async restore(target, flags = [], key = this.recoveryKey) {
    const words = ['restore', `s3://${this.s3.bucket}/${this.name}`, '--endpoint', this.endpoint, '--data', target, '--payments', this.provider.file, ...flags]
    const done = await runAside(words, { ...this.s3.environment, CHEPIAO_RECOVERY_KEY: key })
    return { ...done, until: Date.parse(done.text.match(/everything up to (\S+)/)?.[1]) }
  }

  #barcodeOf = async (id) => (await this.call('GET', `orders/${id}/tickets/1/qr.svg`)).text

  /** Whether the order has its ticket, with the traveller's name and the barcode that its buyer got. Some are also read and verified. */
  async isWhole({ id, n, barcode }) {
    const ticket = (await this.call('GET', `orders/${id}`)).body.tickets?.[0]
    if (ticket?.status !== 'TICKETED' || ticket.passenger.name !== traveller(n).name) return false
    const now = await this.#barcodeOf(id)
    if (barcode && (barcode !== now || n % 20 !== 1)) return barcode === now
    return isGood(this.ticketKey, read(draw(now, join(this.home, 'barcode.pgm')))[0])
  }

  async close() {
    this.client?.close()
    await this.server?.kill()
    if (this.clock) removeClockFiles(this.server.process.pid)
  }
}
