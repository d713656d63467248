// stripe-mock on a free port. It validates each request against Stripe's OpenAPI specification, and accepts any key
// of the form sk_test_LETTERS or sk_live_LETTERS.
import { execFileSync, spawn } from 'node:child_process'
import { createHmac } from 'node:crypto'
import { once } from 'node:events'
import http from 'node:http'
import { fileURLToPath } from 'node:url'

function addressOf(child) {
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('exit', () => reject(new Error('stripe-mock ended')))
    child.stdout.on('data', (chunk) => {
      const found = String(chunk).match(/HTTP at address: (127\.0\.0\.1:\d+)/)
      if (found) resolve(`http://${found[1]}`)
    })
  })
}

// stripe-mock has no state and lists fixtures, so a proxy empties its lists, answers searches with `intents`
// and gives a refund the currency of its payment. `calls` records each request.
export async function startStripeMock() {
  const program = process.env.STRIPE_MOCK ?? execFileSync('bash', [fileURLToPath(new URL('build-mock.sh', import.meta.url))], { encoding: 'utf8' }).trim()
  const child = spawn(program, ['-http-addr', '127.0.0.1:0', '-https-addr', '127.0.0.1:0'], { stdio: ['ignore', 'pipe', 'inherit'] })
  process.on('exit', () => child.kill())
  const mock = await addressOf(child)
  const calls = []
  const intents = []
  const proxy = http.createServer(async (request, response) => {
    let form = ''
    for await (const part of request) form += part
    // stripe-mock knows only test keys, with which the server would issue test tickets.
    const authorization = request.headers.authorization.replace('sk_live_', 'sk_test_')
    const type = request.headers['content-type']
    const reply = await fetch(mock + request.url, {
      method: request.method, headers: { authorization, ...(type && { 'content-type': type }) }, body: request.method === 'POST' ? form : undefined,
    })
    const body = await reply.json()
    const route = `${request.method} ${request.url.split('?')[0].replace(/cs_\w+/, '{id}')}`
    if (body.data) body.data = body.object === 'search_result' ? intents : []
    if (route === 'POST /v1/refunds') body.currency = intents.find(({ id }) => id === new URLSearchParams(form).get('payment_intent'))?.currency ?? body.currency
    calls.push({ route, form: new URLSearchParams(form), status: reply.status, body })
    response.writeHead(reply.status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  return {
    address: `http://127.0.0.1:${proxy.address().port}`, calls, intents,
    // Does what Stripe does when the buyer pays, and returns the address that it sends them to.
    async payLastSession(webhook, secret) {
      const { form } = calls.findLast(({ route }) => route === 'POST /v1/checkout/sessions')
      const amount = Number(form.get('line_items[0][price_data][unit_amount]'))
      const object = {
        id: `pi_${intents.length + 1}`, object: 'payment_intent', status: 'succeeded', amount, amount_received: amount,
        currency: form.get('line_items[0][price_data][currency]'), metadata: { payment: form.get('payment_intent_data[metadata][payment]') },
      }
      intents.push(object)
      const created = Math.floor(Date.now() / 1000)
      const body = JSON.stringify({ id: `evt_${object.id}`, object: 'event', created, type: 'payment_intent.succeeded', data: { object } })
      const signature = `t=${created},v1=${createHmac('sha256', secret).update(`${created}.${body}`).digest('hex')}`
      const response = await fetch(webhook, { method: 'POST', headers: { 'content-type': 'application/json', 'stripe-signature': signature }, body })
      if (!response.ok) throw new Error(`the webhook was refused: ${await response.text()}`)
      return form.get('success_url')
    },
    stop() {
      proxy.close()
      proxy.closeAllConnections()
      child.kill()
    },
  }
}
