// An operator whose timetable comes from a GTFS feed, and who changes it in drafts.
import { once } from 'node:events'
import http from 'node:http'
import { day } from './client.mjs'
import { Operator } from './operator.mjs'
import { run } from './server.mjs'
import { zip } from './zip-writer.mjs'

export const drafts = 'admin/catalog/drafts'

export class FeedOperator extends Operator {
  async must(method, path, body, headers) {
    const answer = await this.call(method, path, body, headers)
    if (answer.status >= 300) throw new Error(`${method} ${path}: ${answer.status} ${answer.text}`)
    return answer.body
  }

  // Activates a draft. Each edit is an entity's path with the fields to set, or with null to delete it.
  async edit(edits, consent = {}) {
    const draft = `${drafts}/${(await this.must('POST', drafts, { name: 'Own changes' })).id}`
    for (const [name, fields] of Array.isArray(edits) ? edits : Object.entries(edits)) {
      const path = `${draft}/${name.split('/').map(encodeURIComponent).join('/').replaceAll('%2C', ',')}`
      const old = await this.call('GET', path)
      const [value, headers] = old.status === 200 ? [old.body, { 'if-match': old.body.etag }] : [{}, {}]
      await this.must(fields ? 'PUT' : 'DELETE', path, fields ? { ...value, ...fields } : undefined, headers)
    }
    return this.must('POST', `${draft}/activation`, { revision: (await this.get(draft)).revision, ...consent })
  }

  async inForce(collection) {
    return (await this.get(`${drafts}/in-force/${collection}`)).items
  }

  operate(leg, action, body = {}) {
    return this.must('POST', `admin/departures/${leg.departure_id}/${action}`, body)
  }

  // The paid order, or the error.
  async book(leg, passenger = {}) {
    const legs = [{ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: leg.classes.at(-1).class }]
    return this.paid((await this.client.hold(this.token, { legs, passengers: [{ name: 'Ada Example', ...passenger }] })).body)
  }

  async buyPass(product, holder = { name: 'Ada Example' }) {
    const pass = await this.must('POST', 'card-orders', { product, holder, first_day: day(0) }, { 'idempotency-key': `pass-order-number-${this.sold++}` })
    return (await this.paid(pass)).order_id
  }

  async paid(order) {
    return order.order_id && order.status !== 'TICKETED' ? (await this.client.pay(this.token, order.order_id)).body : order
  }

  // Gives a service to a new driver, and returns a test of whether a departure is theirs.
  async assignDriver(name, leg) {
    const token = await this.client.signIn(name)
    run('staff', 'appoint', name, '--role', 'driver', '--data', this.server.data)
    await this.must('PUT', `admin/departures/${leg.departure_id}/drivers`, { every_day: [name] })
    return async ({ departure_id: id }) => (await this.client.call('GET', `/api/v1/admin/driver/departures/${id}`, { token })).status === 200
  }
}

// A site that publishes a feed.
export class Publisher {
  fetches = 0

  async start(files) {
    this.body = zip(files)
    this.site = http.createServer((_, response) => {
      ++this.fetches
      response.end(this.body)
    })
    await once(this.site.listen(0, '127.0.0.1'), 'listening')
    this.flags = ['--timetable-url', `http://127.0.0.1:${this.site.address().port}/feed.zip`, '--timetable-seconds', '1']
    return this
  }

  // Returns once the operator's server has come back for more, and so has dealt with these files.
  async publish(operator, files) {
    this.body = zip(files)
    this.fetches = 0
    await operator.becomes('the feed is fetched', () => this.fetches >= 2, true)
  }
}
