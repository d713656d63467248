// The clients' view of the cluster: a request goes to any node or to the load balancer, and is repeated unchanged until it is answered.
import { setTimeout as sleep } from 'node:timers/promises'
import { Client } from '../../drill/client.mjs'

const ATTEMPT_MS = 15_000
const PATIENCE_MS = 240_000
const RETRY_MS = 700
const RECONNECT_MS = 100

export class Gateways {
  /** Responses that no failure excuses. */
  violations = []
  /** Called with {gateway, method, path, sentAt, response} for every response. */
  observers = new Set()
  isClosed = false

  /** `nodes` and `balancer` have a name and a port. */
  constructor(nodes, balancer, random) {
    const open = ({ name, port }) => ({ name, client: new Client(port) })
    this.nodes = nodes.map(open)
    this.all = balancer ? [...this.nodes, { ...open(balancer), isBalancer: true }] : this.nodes
    this.random = random
  }

  named(name) {
    return this.all.find((gateway) => gateway.name === name)
  }

  /** One attempt. Resolves to the response, or to undefined if the connection failed. */
  async attempt(gateway, method, path, options) {
    const sentAt = performance.now()
    const response = await gateway.client.call(method, path, { timeout: ATTEMPT_MS, ...options }).catch(() => undefined)
    if (!response) return undefined
    // A load balancer answers 502 or 504 where a direct client sees the connection fail.
    if (gateway.isBalancer && [502, 504].includes(response.status) && !response.body?.code) return undefined
    if (response.status >= 500 && !(response.status === 503 && response.headers['retry-after'])) {
      this.violations.push(`${gateway.name}: ${method} ${path}: ${response.status} ${response.text}`)
    }
    for (const observer of this.observers) observer({ gateway, method, path, sentAt, response })
    return response
  }

  /**
   * Resolves to the first final response, with `wasRepeated`. `options` are those of Client.call, or a function that
   * makes them for each attempt. `first` names the gateway of the first attempt.
   */
  async send(method, path, options = {}, first = undefined) {
    const deadline = performance.now() + PATIENCE_MS
    for (let attempt = 0; !this.isClosed; ++attempt) {
      const gateway = attempt === 0 && first ? this.named(first) : this.random.pick(this.all)
      const response = await this.attempt(gateway, method, path, typeof options === 'function' ? options() : options)
      if (response && response.status < 500 && response.status !== 429) return { ...response, wasRepeated: attempt > 0 }
      if (performance.now() > deadline) throw new Error(`${method} ${path} was never answered: ${response?.text ?? 'no connection'}`)
      await sleep(response ? RETRY_MS : RECONNECT_MS)
    }
    throw new Error('the clients have stopped')
  }

  /** Like send, and throws unless the status is this one. */
  async expect(status, method, path, options, first) {
    const response = await this.send(method, path, options, first)
    if (response.status !== status) {
      throw new Error(`${method} ${path}${response.wasRepeated ? ', repeated' : ''}: ${response.status} ${response.text}`)
    }
    return response
  }

  /** All items of a paged list. */
  async list(path, name, token, { limit = 100, parameter = 'cursor', next = 'next_cursor' } = {}) {
    const items = []
    for (let cursor = ''; cursor !== null;) {
      const { body } = await this.expect(200, 'GET', `${path}?limit=${limit}${cursor && `&${parameter}=${encodeURIComponent(cursor)}`}`, { token })
      items.push(...body[name])
      cursor = body[next]
    }
    return items
  }

  close() {
    this.isClosed = true
    for (const { client } of this.all) client.close()
  }
}
