// Alipay and Stripe as far as a payment needs them: it can be opened, paid, queried and notified.
import { createHmac, generateKeyPairSync, sign } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import http from 'node:http'
import { join } from 'node:path'

const secret = 'k'.repeat(32)

// Stripe's signed notice that a payment was made, or with `dispute`, that its dispute has this status.
export function stripeNotice(id, { fen, currency = 'cny', key = secret, dispute }) {
  const now = Math.floor(Date.now() / 1000)
  const [type, object] = dispute
    ? ['charge.dispute.closed', { id: `dp_${id}`, object: 'dispute', amount: fen, currency, created: now, payment_intent: `t_${id}`, status: dispute }]
    : ['payment_intent.succeeded', { id: `t_${id}`, amount_received: fen, currency, metadata: { payment: id } }]
  const body = JSON.stringify({ type, created: now, data: { object } })
  return { body, headers: { 'stripe-signature': `t=${now},v1=${createHmac('sha256', key).update(`${now}.${body}`).digest('hex')}` } }
}

// `payments` has {fen, back, isPaid} by our payment id. `file` is the server's --payments.
export async function mockProviders(folder) {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const signed = (text) => sign('sha256', Buffer.from(text), privateKey).toString('base64')
  const payments = new Map()
  const mock = { payments, refunds: 0, isDown: false }
  const open = (id, fields) => payments.has(id) || payments.set(id, { ...fields, isPaid: false })
  const yuan = (fen) => (fen / 100).toFixed(2)

  function alipay(method, { out_trade_no: id, total_amount: amount }) {
    if (method === 'alipay.trade.precreate') open(id, { provider: 'alipay', fen: Math.round(amount * 100) })
    const known = payments.get(id)
    const trade = known && { out_trade_no: id, trade_no: `t_${id}`, total_amount: yuan(known.fen), trade_status: known.isPaid ? 'TRADE_SUCCESS' : 'WAIT_BUYER_PAY' }
    const text = JSON.stringify(trade ? { code: '10000', qr_code: `${address}/qr/${id}`, ...trade } : { code: '40004', sub_code: 'ACQ.TRADE_NOT_EXIST' })
    return `{"${method.replaceAll('.', '_')}_response":${text},"sign":"${signed(text)}"}`
  }

  function stripe(path, form) {
    if (path === '/v1/charges') {
      const paid = [...payments].filter(([, { provider, isPaid }]) => provider === 'stripe' && isPaid)
      return { data: paid.map(([id, { fen }]) => ({ id, status: 'succeeded', amount: fen, currency: 'cny', payment_intent: `t_${id}`, metadata: { payment: id } })) }
    }
    if (!path.startsWith('/v1/checkout/sessions')) return { data: [] }
    const id = form.get('client_reference_id') ?? path.split('/')[4]
    if (!id) return { data: [...payments].filter(([, { provider }]) => provider === 'stripe').map(([each]) => session(each)) }
    open(id, { provider: 'stripe', fen: Number(form.get('line_items[0][price_data][unit_amount]')), back: form.get('success_url') })
    return session(id)
  }

  function session(id) {
    const { fen, isPaid } = payments.get(id)
    const state = isPaid ? { status: 'complete', payment_status: 'paid' } : { status: 'open' }
    return { id, client_reference_id: id, url: `${address}/pay/${id}`, amount_total: fen, currency: 'cny', payment_intent: `t_${id}`, ...state }
  }

  const server = http.createServer(async (request, response) => {
    let body = ''
    for await (const part of request) body += part
    const [url, form] = [new URL(request.url, address), new URLSearchParams(body)]
    if (request.method === 'POST' && /refund/.test(url.pathname + url.searchParams.get('method'))) ++mock.refunds
    if (mock.isDown) return response.writeHead(503).end()
    // Without an icon the browser asks for one late, and the next page's content security policy reports that.
    if (url.pathname.startsWith('/pay/')) return response.writeHead(200, { 'content-type': 'text/html' }).end('<link rel="icon" href="data:,">')
    const isAlipay = url.pathname === '/gateway.do'
    response.writeHead(200, { 'content-type': 'application/json' })
    response.end(isAlipay ? alipay(url.searchParams.get('method'), JSON.parse(form.get('biz_content'))) : JSON.stringify(stripe(url.pathname, form)))
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  const address = `http://127.0.0.1:${server.address().port}`

  // Tells the server at `url` that the payment was made, with `changes` to what is true. Returns the response's status.
  mock.notify = async (url, id, changes = {}) => {
    const { provider, fen } = { ...payments.get(id), ...changes }
    const send = async (body, headers) => (await fetch(`${url}/api/v1/payment-notices/${provider}`, { method: 'POST', body, headers })).status
    if (provider === 'alipay') {
      const fields = { app_id: '1', out_trade_no: id, seller_id: '2', total_amount: yuan(fen), trade_no: `t_${id}`, trade_status: 'TRADE_SUCCESS' }
      if (changes.isRefunded) Object.assign(fields, { out_biz_no: `r_${id}`, refund_fee: yuan(fen), trade_status: 'TRADE_CLOSED' })
      return send(new URLSearchParams({ ...fields, sign_type: 'RSA2', sign: signed(Object.entries(fields).sort().map((each) => each.join('=')).join('&')) }))
    }
    const { body, headers } = stripeNotice(id, { ...payments.get(id), ...changes })
    return send(body, headers)
  }

  writeFileSync(join(folder, 'private.pem'), privateKey.export({ type: 'pkcs8', format: 'pem' }))
  writeFileSync(join(folder, 'public.pem'), publicKey.export({ type: 'spki', format: 'pem' }))
  writeFileSync(join(folder, 'secret'), secret)
  mock.file = join(folder, 'payments.toml')
  writeFileSync(mock.file, `name = "Drill"\naddress = "${address}"
    [alipay]\napp_id = "1"\nseller_id = "2"\nprivate_key = "private.pem"\npublic_key = "public.pem"\ngateway = "${address}/gateway.do"
    [stripe]\nsecret_key = "secret"\nwebhook_secrets = "secret"\naddress = "${address}"\n`)
  return mock
}
