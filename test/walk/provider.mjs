// A payment provider with Stripe's protocol. It keeps its own record of what each payment brought and returned.
import { createHmac, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import http from 'node:http'

export const secret = `whsec_${'k'.repeat(32)}`

const otherMode = { type: 'invalid_request_error', code: 'resource_missing', message: 'No such payment_intent; a similar object exists in test mode, but a live mode key was used.' }

const returnedOf = ({ refunds }) => [...refunds.values()].reduce((total, refund) => total + refund.amount, 0)

function notice(type, object, now) {
  const seconds = Math.floor(now / 1000)
  const body = JSON.stringify({ type, created: seconds, data: { object } })
  return { body, headers: { 'stripe-signature': `t=${seconds},v1=${createHmac('sha256', secret).update(`${seconds}.${body}`).digest('hex')}` } }
}

export class Provider {
  /** By the server's payment id: {amount, isTest, isPaid, isExpired, refunds, reversed}. */
  payments = new Map()

  async start() {
    const server = http.createServer(async (request, response) => {
      let body = ''
      for await (const part of request) body += part
      const [path, query] = request.url.split('?')
      const answer = this.#answer(request, path, new URLSearchParams(body || query))
      response.writeHead(answer.error ? 400 : 200, { 'content-type': 'application/json' }).end(JSON.stringify(answer))
    })
    await once(server.listen(0, '127.0.0.1').unref(), 'listening')
    this.address = `http://127.0.0.1:${server.address().port}`
  }

  /** The values of the console's Stripe section. `mode` is "test" or "live". */
  settings(mode) {
    return { secret_key: `sk_${mode}_walk`, webhook_secrets: secret, address: this.address }
  }

  #answer({ method, headers }, path, form) {
    const isTest = headers.authorization?.includes('sk_test_') ?? false // a buyer's browser has no key
    if (path === '/v1/refunds') {
      if (this.payments.get(form.get('payment_intent'))?.isTest && !isTest) return { error: otherMode }
      const refunds = this.payments.get(form.get('payment_intent'))?.refunds ?? new Map()
      if (method === 'GET') return { data: [...refunds.values()] }
      const key = headers['idempotency-key']
      const refund = { id: randomUUID(), object: 'refund', status: 'succeeded', currency: 'eur', amount: Number(form.get('amount')) }
      if (!refunds.has(key)) refunds.set(key, { ...refund, payment_intent: form.get('payment_intent'), metadata: { payout: form.get('metadata[payout]') } })
      return refunds.get(key)
    }
    if (!path.startsWith('/v1/checkout/sessions')) return { data: [] }
    const id = form.get('client_reference_id') ?? path.split('/')[4]
    if (!id) return { data: [...this.payments].filter(([, each]) => each.isTest === isTest).map(([each]) => this.#session(each)) }
    if (!this.payments.has(id)) this.payments.set(id, { amount: Number(form.get('line_items[0][price_data][unit_amount]')), isTest, refunds: new Map() })
    if (path.endsWith('/expire')) this.payments.get(id).isExpired = true
    return this.#session(id)
  }

  #session(id) {
    const { amount, isPaid, isExpired } = this.payments.get(id)
    const state = isPaid ? { status: 'complete', payment_status: 'paid' } : { status: isExpired ? 'expired' : 'open' }
    return { id, client_reference_id: id, url: `${this.address}/pay/${id}`, amount_total: amount, currency: 'eur', payment_intent: id, ...state }
  }

  /** The buyer pays. Returns the signed notice for the server. */
  pay(id, now) {
    const payment = Object.assign(this.payments.get(id), { isPaid: true })
    const object = { id, amount_received: payment.amount, currency: 'eur', metadata: { payment: id } }
    return notice('payment_intent.succeeded', object, now)
  }

  /** The buyer gets back what is left of a payment, by a "dispute" or a "refund" in the dashboard. Returns the notice, if anything is left. */
  reverse(id, kind, now) {
    const payment = this.payments.get(id)
    const amount = payment.amount - returnedOf(payment)
    if (payment.reversed || amount === 0) return undefined
    payment.reversed = amount
    const object = { id: `${kind}_${id}`, object: kind, amount, currency: 'eur', payment_intent: id, status: kind === 'dispute' ? 'lost' : 'succeeded' }
    return notice(kind === 'dispute' ? 'charge.dispute.closed' : 'refund.created', object, now)
  }

  /** [{id, isTest, brought, returned}]; what a reversal took counts as returned. */
  get record() {
    return [...this.payments].map(([id, payment]) => ({ id, isTest: payment.isTest, brought: payment.isPaid ? payment.amount : 0, returned: returnedOf(payment) + (payment.reversed ?? 0) }))
  }
}
