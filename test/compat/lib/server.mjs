// `chepiao serve` on free ports, with a client for its API.
import { randomInt, randomUUID } from 'node:crypto'
import { signedHeaders, sign } from '../../drill/agency-caller.mjs'
import { Client } from '../../drill/client.mjs'
import { Process } from './process.mjs'
import { timeout } from './wait.mjs'

export const password = 'fixture-password-1'

// For listeners that need a fixed port: one of 16 million addresses is as good as a free port.
export const randomLoopback = () => `127.${randomInt(1, 255)}.${randomInt(1, 255)}.${randomInt(1, 255)}`

// Fixed, because `chepiao watch` stores its session under the host's name and port.
export const port12306 = 12306

// Holds last a day, so that none expires during a test run. Rate limits would refuse a script.
const commonFlags = [
  '--listen', '127.0.0.1:0', '--unguarded',
  '--hold-seconds', '86400', '--unpaid-orders-per-account', '100', '--cancellations-per-day', '0',
]

export class Server {
  constructor(clock, data, flags = []) {
    Object.assign(this, { clock, data, flags, address12306: randomLoopback() })
  }

  async start() {
    this.startedAt = Date.parse(this.clock.timestamp())
    this.process = new Process(this.clock, ['serve', '--data', this.data, '--wire12306', `${this.address12306}:${port12306}`, ...commonFlags, ...this.flags])
    this.port = Number((await this.process.prints(/http:\/\/127\.0\.0\.1:(\d+)\D/))[1])
    this.client = new Client(this.port, 4)
    return this
  }

  stop(signal) {
    this.client?.close()
    return this.process.stop(signal)
  }

  // Resolves to the response, whatever its status. A path without a leading slash is relative to /api/v1/.
  request(token, method, path, body, { key = randomUUID(), headers } = {}) {
    const target = path.startsWith('/') ? path : `/api/v1/${path}`
    return this.client.call(method, target, { token, body, headers, timeout, key: method === 'GET' ? undefined : key })
  }

  // Resolves to the body; rejects unless the status is 2xx.
  async call(token, method, path, body, options) {
    const response = await this.request(token, method, path, body, options)
    if (response.status >= 300) throw new Error(`${method} ${path}: ${response.status} ${response.text}`)
    return response.body ?? response.text
  }

  async signIn(username, extra = {}) {
    return (await this.call(undefined, 'POST', 'sessions', { username, password, ...extra })).token
  }

  // A signed request of a simple terminal. Resolves to the response's `data`.
  async terminalCall({ id, secret }, target, fields) {
    const body = JSON.stringify({ terminal_id: id, ...fields })
    const headers = signedHeaders({ target, body, key: id, secret, id: randomUUID(), time: Math.floor(this.clock.now() / 1000) })
    const response = await this.call(undefined, 'POST', target, body, { headers })
    if (response.code !== 0) throw new Error(`${target}: ${JSON.stringify(response)}`)
    return response.data
  }

  // A request to the agency API, signed as the key's tier demands.
  async signedCall({ username, key }, operation, parameters, id = randomUUID()) {
    const target = `/api/${operation}`
    const time = Math.floor(this.clock.now() / 1000)
    if (key.tier === 'raw') {
      const body = JSON.stringify(parameters)
      const headers = signedHeaders({ target, body, key: key.api_key, secret: key.secret, id, time })
      return (await this.client.call('POST', target, { body, headers, timeout })).body
    }
    const fields = { ...parameters, username, api_key: key.api_key, requestId: id, sign_type: 'HMAC-SHA256', timestamp: time }
    return (await this.client.call('POST', target, { body: { ...fields, sign: sign(fields, key.secret) }, timeout })).body
  }
}
