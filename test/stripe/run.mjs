// Checks the real program against Stripe's own tools: stripe-mock validates every request against the OpenAPI
// specification, and the stripe library signs the webhooks.
import { readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import Stripe from 'stripe'
import { Client, day, departureOn, order } from '../drill/client.mjs'
import { newFolder, removeFolder, run, Server, writeLine } from '../drill/server.mjs'
import { startStripeMock } from './stripe_mock.mjs'

const secret = 'whsec_drill'
const results = []
function check(what, holds, detail = '') {
  results.push(holds)
  console.log(holds ? `ok     ${what}` : `FAILED ${what}: ${detail}`)
}

// The payment reconciler looks for work every 20 seconds.
async function eventually(look) {
  const deadline = Date.now() + 30_000
  while (!(await look()) && Date.now() < deadline) await pause(100)
}

function setUp(folder, address) {
  writeLine(`${folder}/feed`, { seats: 100 })
  const network = `${folder}/feed/network.toml`
  writeFileSync(network, readFileSync(network, 'utf8').replace('CNY', 'ISK'))
  const imported = run('import', 'native', `${folder}/feed`, '--data', `${folder}/data`)
  if (imported.code !== 0) throw new Error(imported.out + imported.err)
  writeFileSync(`${folder}/key`, 'sk_test_drill')
  writeFileSync(`${folder}/webhook`, secret)
  writeFileSync(`${folder}/payments.toml`, [
    'name = "Drill"', 'address = "https://tickets.example.org"',
    '[stripe]', 'secret_key = "key"', 'webhook_secrets = "webhook"', `address = "${address}"`,
  ].join('\n'))
}

const folder = newFolder('stripe')
const { address, calls, intents } = await startStripeMock()
const callTo = (route) => calls.find((one) => one.route === route)
setUp(folder, address)
const server = new Server(`${folder}/data`, '--payments', `${folder}/payments.toml`)
await server.start()
process.on('exit', () => server.process.kill())
const client = new Client(server.port)
const token = await client.signIn('buyer')
const staff = await client.signIn('finance')
run('staff', 'appoint', 'finance', '--data', `${folder}/data`)
const payouts = async () => (await client.call('GET', '/api/v1/admin/payouts', { token: staff })).body

function notify(type, object, signing = {}) {
  const payload = JSON.stringify({ id: 'evt_1', object: 'event', created: Math.floor(Date.now() / 1000), type, data: { object } }, null, 2)
  const signature = Stripe.webhooks.generateTestHeaderString({ payload, secret, ...signing })
  return client.call('POST', '/api/v1/payment-notices/stripe', { body: payload, headers: { 'stripe-signature': signature } })
}

async function begin(n) {
  const departure = await departureOn(client, 'S0', 'S4', day(9))
  const held = (await client.hold(token, order(departure.id, 'S0', 'S4', n))).body
  const begun = await client.call('POST', `/api/v1/orders/${held.order_id}/payments`, { body: { method: 'stripe' }, token, key: `pay-${n}` })
  return { id: held.order_id, total: held.total.amount, payment: begun.body.payment_id }
}

const bought = await begin(1)
const session = callTo('POST /v1/checkout/sessions').form
const amount = Number(session.get('line_items[0][price_data][unit_amount]'))
check('ISK is sent with two decimals', amount === bought.total * 100, amount)
check('only cards are offered', session.get('payment_method_types[0]') === 'card', session)

intents.push({ id: 'pi_1', object: 'payment_intent', status: 'succeeded', currency: 'isk', amount, amount_received: amount, metadata: { payment: bought.payment } })
const paid = (signing) => notify('payment_intent.succeeded', intents[0], signing)
check('a webhook with another secret is refused', (await paid({ secret: 'whsec_other' })).status === 401)
check('an old webhook is refused', (await paid({ timestamp: Math.floor(Date.now() / 1000) - 400 })).status === 401)
check('a webhook signed by the library is accepted', (await paid()).status === 200)

await client.call('POST', `/api/v1/orders/${bought.id}/refunds`, { body: {}, token, key: 'refund' })
const abandoned = await begin(2)
await client.call('POST', `/api/v1/orders/${abandoned.id}/cancel`, { body: {}, token, key: 'cancel' })
await client.call('POST', '/api/v1/admin/jobs/payments/run', { token: staff })
await eventually(async () => callTo('POST /v1/checkout/sessions/{id}/expire') && (await payouts()).payouts.length === 0)
check('the refund is settled', (await payouts()).payouts.length === 0, JSON.stringify(await payouts()))
const { rows: [takings] } = (await client.call('GET', '/api/v1/admin/reports/tenders', { token: staff })).body
check('the tenders report has what Stripe took and refunded',
  takings.taken.amount === bought.total && takings.paid_out.amount * 100 === Number(callTo('POST /v1/refunds').form.get('amount')), JSON.stringify(takings))

const refund = { ...callTo('POST /v1/refunds').body, payment_intent: 'pi_1', metadata: { payout: `${bought.payment}-1` } }
await notify('refund.failed', { ...refund, status: 'failed', failure_reason: 'declined' })
await notify('charge.dispute.created', { id: 'dp_1', object: 'dispute', amount, currency: 'isk', payment_intent: 'pi_1', status: 'needs_response' })
const after = await payouts()
check('refund.failed reopens the payout', after.payouts.length === 1, JSON.stringify(after))
check('staff see the dispute', after.reversals?.[0]?.reference === 'dp_1' && after.reversals[0].total.amount === bought.total, JSON.stringify(after))

for (const route of ['POST /v1/checkout/sessions', 'POST /v1/checkout/sessions/{id}/expire', 'POST /v1/refunds', 'GET /v1/refunds',
  'GET /v1/disputes', 'GET /v1/charges', 'GET /v1/payment_intents/search']) {
  const rejected = calls.find((one) => one.route === route && one.status !== 200)
  check(`stripe-mock accepts ${route}`, Boolean(callTo(route)) && !rejected, rejected?.body.error.message ?? 'not sent')
}
client.close()
await server.stop()
check('the journal verifies', server.verify().clean)
removeFolder(folder)
const failed = results.filter((holds) => !holds).length
console.log(`${results.length - failed} passed, ${failed} failed`)
process.exit(failed === 0 ? 0 : 1)
