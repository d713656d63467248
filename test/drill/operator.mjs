// A running server with its administrator, who is also its passenger.
import { setTimeout } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { Client, traveller } from './client.mjs'
import { saveFiles } from './imported.mjs'
import { run, Server } from './server.mjs'

export class Operator {
  sold = 0

  constructor(check, folder, name, ...flags) {
    this.check = check
    this.folder = folder
    this.server = new Server(`${folder}/${name}`, '--open-orders-per-account', '1000', ...flags)
  }

  // `files` is a list of [name, content], or a path. The result has the exit code and the JSON.
  import(format, files, ...options) {
    const done = run('import', format, Array.isArray(files) ? saveFiles(this.folder, files) : files, '--data', this.server.data, '--json', ...options)
    return { ...JSON.parse(done.out || '{}'), code: done.code, said: `${done.code} ${done.out.slice(-900)}${done.err}` }
  }

  async start() {
    this.client?.close()
    await this.server.start()
    this.client = new Client(this.server.port)
    if (this.token) return this
    this.token = await this.client.signIn('operator')
    run('staff', 'appoint', 'operator', '--data', this.server.data)
    return this
  }

  async stop() {
    this.client.close()
    await this.server.stop()
    const verified = this.server.verify()
    this.check('the journal verifies', verified.clean, verified.out + verified.err)
  }

  call(method, path, body, headers) {
    return this.client.call(method, `/api/v1/${path}`, { token: this.token, body, headers })
  }

  async get(path) {
    return (await this.call('GET', path)).body
  }

  // The direct trains, each with its classes.
  async legs(from, to, date) {
    const { journeys = [] } = await this.get(`journeys?${new URLSearchParams({ from, to, date })}`)
    return journeys.map(({ legs: [leg], classes }) => ({ ...leg, classes }))
  }

  async leg(train, from, to, date) {
    return (await this.legs(from, to, date)).find(({ service }) => service === train)
  }

  hold(leg) {
    const legs = [{ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: leg.classes.at(-1).class }]
    return this.client.hold(this.token, { legs, passengers: [traveller(this.sold++)] })
  }

  // The order's id, or nothing if it is refused.
  async buy(leg) {
    const held = await this.hold(leg)
    return held.status === 201 ? (await this.client.pay(this.token, held.body.order_id)).body.order_id : undefined
  }

  // The id of the paid request.
  async joinWaitlist(choice) {
    const { body } = await this.call('POST', 'waitlist', { wishes: [choice], passengers: [traveller(this.sold++)] }, { 'idempotency-key': `waitlist-request-${this.sold}` })
    await this.client.pay(this.token, body.order_id)
    return body.order_id
  }

  // Where and when an order takes its passenger now.
  async ride(id) {
    const { status, legs: [leg] } = await this.get(`orders/${id}`)
    const now = leg.schedule_change ?? leg
    return `${status} ${now.from.name} ${leg.expected_departs_at} ${now.to.name} ${leg.expected_arrives_at}`
  }

  async notices() {
    return (await this.get('notices?limit=100')).notices.map(({ kind }) => kind).reverse()
  }

  same(what, actual, expected) {
    this.check(what, isDeepStrictEqual(actual, expected), `${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`)
  }

  async becomes(what, read, expected) {
    let actual = await read()
    for (const end = performance.now() + 20_000; !isDeepStrictEqual(actual, expected) && performance.now() < end; actual = await read()) await setTimeout(50)
    this.same(what, actual, expected)
  }
}
