// What the drill's clients do. Each action repeats its requests until they are answered, and records the answers in the ledger.
import { randomUUID } from 'node:crypto'
import { newId, signedHeaders } from '../../drill/agency-caller.mjs'
import { day, traveller } from '../../drill/client.mjs'
import { until } from '../wait.mjs'
import { STATIONS } from './fixture.mjs'

const PASSWORD = 'drill-password-1'
const SETTINGS = '/api/v1/admin/catalog/settings'

export class Actions {
  #serial = 0

  constructor({ gateways, ledger, fixture, provider, random }) {
    Object.assign(this, { gateways, ledger, fixture, provider, random })
  }

  #post(status, path, token, body, first) {
    return this.gateways.expect(status, 'POST', `/api/v1${path}`, { token, body, key: randomUUID() }, first)
  }

  /** Resolves to the response, with the buyer's token. `first` names the gateway of the first attempt. */
  async hold({ passengers = 1, first } = {}) {
    const { random, fixture } = this
    const from = random.below(STATIONS.length - 1)
    const to = from + 1 + random.below(STATIONS.length - 1 - from)
    const token = random.pick(fixture.buyers)
    const response = await this.#post(201, '/orders', token, {
      legs: [{ departure_id: random.pick(fixture.departures), from: STATIONS[from], to: STATIONS[to], class: 'second' }],
      passengers: Array.from({ length: passengers }, () => traveller(++this.#serial)),
    }, first)
    this.ledger.recordOrder(response.body)
    return { ...response, token }
  }

  async cancel({ body, token }, first) {
    this.ledger.recordOrder((await this.#post(200, `/orders/${body.order_id}/cancel`, token, undefined, first)).body)
  }

  async holdAndMaybeCancel() {
    const held = await this.hold()
    if (this.random.below(2)) await this.cancel(held)
  }

  /** Resolves to {payment, order, token}. */
  async buy() {
    const { body: held, token } = await this.hold({ passengers: 3 })
    const path = `/orders/${held.order_id}`
    const { payment_id: id } = (await this.#post(201, `${path}/payments`, token, { method: 'stripe' })).body
    await this.provider.pay(id)
    this.ledger.payments.push({ id, order: held.order_id })
    const paid = await until(`the tickets of order ${held.order_id}`, async () => {
      const response = await this.gateways.send('GET', `/api/v1${path}`, { token })
      return response.body.status !== 'RESERVED' && response
    }, { seconds: 300, every: 300 })
    if (paid.body.status !== 'TICKETED') throw new Error(`paid order ${held.order_id}: ${paid.status} ${paid.text}`)
    this.ledger.recordOrder(paid.body)
    return { payment: id, order: paid.body, token }
  }

  // One ticket of three, so that the provider would accept the same refund a second time.
  async refund({ order, token }) {
    this.ledger.recordOrder((await this.#post(200, `/orders/${order.order_id}/refunds`, token, { ticket_ids: [order.tickets[0].ticket_id] })).body)
  }

  async buyAndMaybeRefund() {
    const purchase = await this.buy()
    if (this.ledger.payments.length % 3 !== 0) await this.refund(purchase)
  }

  /** Has staff send a refund now, if it is still due. */
  hurryRefund({ payment }) {
    return this.gateways.send('POST', `/api/v1/admin/payouts/${payment}-1/retry`, { token: this.fixture.staff })
  }

  async #signIn(username) {
    return (await this.gateways.expect(201, 'POST', '/api/v1/sessions', { body: { username, password: PASSWORD } })).body.token
  }

  async createAccount() {
    const name = `customer${++this.#serial}`
    const { body } = await this.#post(201, '/accounts', undefined, { username: name, password: PASSWORD, email: `${name}@example.org` })
    const account = { id: body.account_id, name, token: await this.#signIn(name) }
    this.ledger.accounts.push(account)
    return account
  }

  async addTraveller({ token }) {
    const person = traveller(++this.#serial)
    this.ledger.travellers.push({ id: (await this.#post(201, '/me/travellers', token, person)).body.traveller_id, name: person.name })
  }

  /** A job that `waits` stays as it is. Another orders at once. */
  async addWatchJob({ token }, { waits }) {
    const name = `job${++this.#serial}`
    const { body } = await this.#post(201, '/watch-jobs', token, {
      group: name, dates: [day(5)], ways: [{ from: STATIONS[0], to: STATIONS[1] }], classes: ['second'], passengers: [traveller(this.#serial)],
      ...(waits && { begins_at: `${day(3)}T12:00:00+08:00` }),
    })
    this.ledger.watchJobs.push({ id: body.watch_id, name })
  }

  /** A token that the cluster has accepted, and so has in its caches. */
  async openSession() {
    const token = await this.#signIn('buyer1')
    await this.gateways.expect(200, 'GET', '/api/v1/me', { token })
    return token
  }

  async revoke(token, first) {
    const { status, text, wasRepeated } = await this.gateways.send('DELETE', '/api/v1/sessions', { token }, first)
    // 401: an earlier attempt revoked it, and its response was lost.
    if (status !== 204 && !(status === 401 && wasRepeated)) throw new Error(`signing out: ${status} ${text}`)
    this.ledger.revokedTokens.push(token)
  }

  /** Resolves to the status, if there was a response. */
  async tryRevokedToken(gateway, token) {
    const response = await this.gateways.attempt(gateway, 'GET', '/api/v1/me', { token })
    if (response?.status === 200) this.ledger.revivedTokens.push(`${gateway.name} at ${new Date().toISOString()}`)
    return response?.status
  }

  async submitTask() {
    const name = `task-${++this.#serial}`
    const body = { type: 'query_av', params: { from: 'PEK', to: 'SHA', date: day(3), flight: `CA${1000 + (this.#serial % 9000)}` } }
    const response = await this.gateways.expect(201, 'POST', '/api/v1/tasks', { token: this.fixture.agent, body, key: name })
    this.ledger.tasks.push({ id: response.body.task_id, name })
  }

  // Each attempt is signed anew, because a nonce is good once. A cluster that was just migrated refuses timestamps
  // from its first ten seconds. This terminal's clock is that far ahead, so that the drill need not wait.
  async #callAsTerminal(target, fields) {
    const { id, secret } = this.fixture.terminal
    const body = JSON.stringify({ terminal_id: Number(id), ...fields })
    const sign = () => signedHeaders({ target, body, key: id, secret, id: newId(), time: Math.floor(Date.now() / 1000) + 10 })
    const response = await this.gateways.send('POST', target, () => ({ body, headers: sign() }))
    if (response.body?.code !== 0) throw new Error(`${target}: ${response.status} ${response.text}`)
    return response.body.data
  }

  async workOnTask() {
    const task = await this.#callAsTerminal('/api/get_task')
    if (!task) return
    const { standing } = await this.#callAsTerminal('/api/report_result', { task_id: task.taskId, status: 'DONE', result: { flights: [] } })
    if (['counted', 'repeated'].includes(standing)) this.ledger.taskResults.add(task.taskId)
  }

  async activateCatalogVersion() {
    const { gateways, ledger, fixture: { staff: token } } = this
    const name = `version ${++this.#serial}`
    const { etag } = (await gateways.expect(200, 'GET', SETTINGS, { token })).body
    const body = { values: { 'delay-notice-minutes': 10 + (ledger.catalogVersions.length % 2) }, comment: name }
    const response = await gateways.send('PATCH', SETTINGS, { token, body, headers: { 'if-match': etag } })
    let id = response.body.version?.number
    // The ETag takes the place of an idempotency key. Nobody else edits, so an earlier attempt must have changed it.
    if (response.status === 412 && response.wasRepeated) {
      const { versions } = (await gateways.expect(200, 'GET', '/api/v1/admin/catalog/versions', { token })).body
      id = versions.find((version) => version.in_force && version.comment === name)?.number
    }
    if (id === undefined) throw new Error(`${name}: ${response.status} ${response.text}`)
    ledger.catalogVersions.push({ id, name })
  }

  search(gateway) {
    return this.gateways.attempt(gateway, 'GET', `/api/v1/journeys?from=${STATIONS[0]}&to=${STATIONS.at(-1)}&date=${day(5)}`)
  }
}
