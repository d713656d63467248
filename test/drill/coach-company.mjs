// The company of the coach demo on a real server, with a mail server and requests as its staff.
import { randomUUID } from 'node:crypto'
import { fileURLToPath } from 'node:url'
import { day } from './client.mjs'
import { Inbox } from './guest-mail.mjs'
import { Operator } from './operator.mjs'

export class CoachCompany extends Operator {
  static async open(check, folder) {
    const inbox = await new Inbox().start()
    const company = Object.assign(new CoachCompany(check, folder, 'data', ...inbox.flags()), { inbox })
    const imported = company.import('native', fileURLToPath(new URL('../../demo/coach', import.meta.url)))
    if (imported.code !== 0) throw new Error(imported.said)
    return company.start()
  }

  as(token, method, path, body) {
    return this.client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
  }

  async must(method, path, body, token = this.token) {
    const response = await this.as(token, method, path, body)
    if (response.status >= 300) throw new Error(`${method} ${path}: ${response.status} ${response.text}`)
    return response.body
  }

  // The legs of the day's first journey with a change.
  async connection(from, to, days) {
    const { journeys } = await this.get(`journeys?from=${from}&to=${to}&changes=1&date=${day(days)}`)
    return journeys.find(({ legs }) => legs.length === 2).legs
      .map((leg) => ({ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: 'seat', product: 'flex' }))
  }
}
