// The emulated Stripe of `chepiao_providers`. Its own books say how often money has moved.
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import { dirname, join } from 'node:path'
import { Proxy } from '../proxy.mjs'
import { statusOf, until } from '../wait.mjs'

export class Provider {
  /** Delivers a webhook, (path, {body, headers}). The emulator's own retries come after five minutes, too late for a drill. */
  onWebhook = () => {}

  constructor(stack) {
    this.stack = stack
    this.port = stack.nextPort()
    this.folder = join(stack.folder, 'provider')
    this.settingsFile = join(this.folder, 'payments.toml')
  }

  async start() {
    const inbox = http.createServer(async (request, response) => {
      const body = Buffer.concat(await request.toArray()).toString()
      response.end()
      this.onWebhook(request.url, { body, headers: { 'stripe-signature': request.headers['stripe-signature'] } })
    })
    await once(inbox.listen(0, '127.0.0.1').unref(), 'listening')
    const program = process.env.CHEPIAO_PROVIDERS ?? join(dirname(this.stack.program), 'chepiao_providers')
    this.stack.processes.start('provider', program, ['--port', this.port, '--shop', inbox.address().port, '--settings', this.folder])
    await until(program, () => statusOf(this.port, '/'))
    this.key = readFileSync(join(this.folder, 'stripe-key'), 'utf8')
    // The nodes reach it through a proxy, so that a response can be withheld.
    this.link = await Proxy.open(this.port)
    writeFileSync(this.settingsFile, readFileSync(this.settingsFile, 'utf8').replace(`:${this.port}/stripe`, `:${this.link.port}/stripe`))
  }

  /** The buyer pays on the provider's page. */
  async pay(paymentId) {
    const page = await (await fetch(`http://127.0.0.1:${this.port}/pay/stripe/${paymentId}`, { method: 'POST' })).text()
    if (!page.includes('Paid')) throw new Error(`the provider does not take payment ${paymentId}: ${page}`)
  }

  async #get(path) {
    return (await fetch(`http://127.0.0.1:${this.port}/stripe/v1/${path}`, { headers: { authorization: `Bearer ${this.key}` } })).json()
  }

  async #list(name) {
    const items = []
    for (let hasMore = true; hasMore;) {
      const page = await this.#get(`${name}?limit=100${items.length ? `&starting_after=${items.at(-1).id}` : ''}`)
      items.push(...page.data)
      hasMore = page.has_more
    }
    return items
  }

  /** Resolves when the next refund arrives. The provider makes it, and all responses are withheld until `link` is healed. */
  withholdNextRefund() {
    return new Promise((resolve) => {
      this.link.onRequest = (bytes) => {
        if (!bytes.includes('POST /stripe/v1/refunds')) return
        this.link.onRequest = () => {}
        this.link.block(['responses'])
        resolve()
      }
    })
  }

  /** {charges, refunds}: lists of {payment, amount}, by chepiao's payment id. */
  async movements() {
    const [refunds, charges] = [await this.#list('refunds'), await this.#list('charges')]
    const paymentOf = new Map(charges.map((charge) => [charge.payment_intent, charge.metadata.payment]))
    const movement = ({ payment_intent: intent, amount }) => ({ payment: paymentOf.get(intent), amount })
    return { charges: charges.map(movement), refunds: refunds.map(movement) }
  }
}
