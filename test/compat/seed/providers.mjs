// Payments and top-ups through mock providers: paid, abandoned, still open, disputed, and refunded in the provider's dashboard.
import { createHmac } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { waitFor } from '../lib/wait.mjs'
import { Shop } from './sales.mjs'

// The mock's own notifications are signed with the real time, which the server would refuse.
function notifyStripe({ server, clock, providers }, type, object) {
  const time = Math.floor(clock.now() / 1000)
  const body = JSON.stringify({ type, created: time, data: { object: { currency: 'cny', created: time, ...object } } })
  const signature = createHmac('sha256', readFileSync(join(dirname(providers.file), 'secret'))).update(`${time}.${body}`).digest('hex')
  return server.call(undefined, 'POST', 'payment-notices/stripe', body, { headers: { 'stripe-signature': `t=${time},v1=${signature}` } })
}

async function completePayment(context, id) {
  const { server, providers } = context
  const payment = Object.assign(providers.payments.get(id), { isPaid: true })
  if (payment.provider === 'stripe') return notifyStripe(context, 'payment_intent.succeeded', { id: `t_${id}`, amount_received: payment.fen, metadata: { payment: id } })
  const status = await providers.notify(`http://127.0.0.1:${server.port}`, id)
  if (status !== 200) throw new Error(`Alipay's notification got ${status}`)
}

export async function seedProviderPayments(context) {
  const [carol, admin] = ['carol', 'admin'].map((user) => new Shop(context, user))
  const departure = await carol.departure(11, 'X3')
  const begin = async (method) => {
    const order = await carol.hold(departure)
    return { order, id: (await carol.pay(order, method)).payment_id }
  }
  const [paid, disputed, refunded, abandoned, open] = [await begin('alipay'), await begin('stripe'), await begin('stripe'), await begin('alipay'), await begin('alipay')]
  for (const { id } of [paid, disputed, refunded]) await completePayment(context, id)
  await notifyStripe(context, 'charge.dispute.created', { object: 'dispute', id: 'dp_1', payment_intent: `t_${disputed.id}`, amount: 20_000, status: 'needs_response', reason: 'fraudulent' })
  await notifyStripe(context, 'refund.created', { object: 'refund', id: 're_1', payment_intent: `t_${refunded.id}`, amount: 5000, status: 'succeeded' })
  await waitFor('both reversals', async () => (await admin.call('GET', 'admin/payouts')).reversals.length === 2)
  await carol.post(abandoned.order, 'cancel')
  await waitFor('the abandoned payment to be closed', async () => (await carol.call('GET', `payments/${abandoned.id}`)).status === 'ended')
  context.secrets.payments = [paid, disputed, refunded, abandoned, open].map(({ id }) => id)
}

export async function seedTopUps(context) {
  const begin = async (amount) => (await new Shop(context, 'airagent').call('POST', 'agency/top-ups', { amount, method: 'alipay' })).top_up_id
  context.secrets.top_ups = [await begin('100.50'), await begin('20')]
  await completePayment(context, context.secrets.top_ups[0])
}
