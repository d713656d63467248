// An unreliable webhook endpoint that verifies signatures as docs/operations/event-delivery.md describes them.
import { createHmac, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { buffer } from 'node:stream/consumers'

export const newSecret = (bytes = 32) => `whsec_${randomBytes(bytes).toString('base64')}`

export class WebhookReceiver {
  events = []
  problems = []
  requests = 0
  largestBatch = 0
  /** 'reliable', 'unreliable', or 'silent': it takes requests and never answers. */
  mood = 'reliable'

  /** Every one of `secrets` must have signed a request. */
  constructor(secrets) {
    this.secrets = secrets
  }

  async start() {
    this.server = createServer((request, response) => buffer(request).then((body) => this.#answer(request, body, response), () => response.destroy()))
    await once(this.server.listen(0, '127.0.0.1'), 'listening')
    this.url = `http://127.0.0.1:${this.server.address().port}/hook?token=private-token`
    return this
  }

  stop() {
    this.server.close()
    this.server.closeAllConnections()
  }

  #isSigned({ headers }, body) {
    const signatureBy = (secret) =>
      createHmac('sha256', Buffer.from(secret.slice('whsec_'.length), 'base64')).update(`${headers['webhook-id']}.${headers['webhook-timestamp']}.`).update(body).digest('base64')
    const signatures = headers['webhook-signature']?.split(' ') ?? []
    return Math.abs(Date.now() / 1000 - Number(headers['webhook-timestamp'])) < 300 && this.secrets.every((secret) => signatures.includes(`v1,${signatureBy(secret)}`))
  }

  #answer(request, body, response) {
    if (!this.#isSigned(request, body)) {
      this.problems.push('a wrong signature')
      return response.writeHead(401).end()
    }
    if (request.headers['content-type'] !== 'application/cloudevents-batch+json') this.problems.push(request.headers['content-type'])
    const turn = ++this.requests % 11
    if (this.mood === 'silent') return
    if (this.mood === 'unreliable' && turn === 3) return response.writeHead(503).end()
    const batch = JSON.parse(body)
    this.events.push(...batch)
    this.largestBatch = Math.max(this.largestBatch, batch.length)
    return this.mood === 'unreliable' && turn === 7 ? response.destroy() : response.writeHead(204).end()
  }
}
