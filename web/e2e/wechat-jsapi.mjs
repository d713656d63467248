// Payment inside WeChat, against the emulated provider and a stub of WeChat's bridge. With --follower, the buyers use a cluster's follower.
import assert from 'node:assert/strict'
import { randomUUID, verify } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startTrialCluster } from '../../test/cluster/trial-cluster.mjs'
import { statusOf, until } from '../../test/cluster/wait.mjs'
import { Client, day, departureOn, order, traveller } from '../../test/drill/client.mjs'
import { Inbox } from '../../test/drill/guest-mail.mjs'
import { storedBytes } from '../../test/drill/postgres.mjs'
import { importLine, newFolder, removeFolder, run, Server } from '../../test/drill/server.mjs'
import { devices, fitWidth, launch, open, visible } from './browser.mjs'
import { Checks } from './checks.mjs'
import { translator } from './console/messages.mjs'
import { insideWeChat, startProviders } from './wechat-providers.mjs'

const openid = 'oEmulatedBuyer00000000000001'
const password = 'drill-password-1'
const giftCard = '[[product]]\ncode = "gift"\nkind = "gift_card"\nname_zh = "礼品卡"\nname_en = "Gift card"\namount = 5000\n'

const folder = newFolder('wechat-jsapi')
const at = (name) => join(folder, name)
const providers = await startProviders(folder)
const inbox = await new Inbox().start()
const cluster = process.argv.includes('--follower') && (await startTrialCluster())
const shop = `http://127.0.0.1:${providers.shopPort}`
const client = new Client(providers.shopPort)
const checks = new Checks()
const call = (token, method, path, body) => client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
const servers = []
let browser
let current
let travellers = 0
try {
  await startShop()
  browser = await launch()
  const [ana, ben] = [await client.signIn('ana'), await client.signIn('ben')]
  run('staff', 'appoint', 'ben', '--data', servers[0].data)
  await call(ben, 'PATCH', 'admin/catalog/settings', { values: { 'guest-checkout': 'on' } })
  checks.begin('api', async () => {})
  await checkApi(ana, ben)
  for (const [language, locale] of [['zh', 'zh-CN'], ['en', 'en-GB']]) {
    checks.begin(language, () => current?.failurePicture())
    await checkPages(ana, language, locale)
  }
  await checks.step('neither the openid nor the secret is logged or stored', async () => {
    const stored = cluster ? storedBytes(cluster.url) : Buffer.concat(filesIn(at('data')))
    assert.ok(stored.includes('42000026'), "WeChat Pay's own numbers are stored")
    for (const text of [openid, readFileSync(at('wechat-app-secret'), 'utf8')]) assert.ok(!stored.includes(text) && !servers.some(({ output }) => output.includes(text)))
  })
} finally {
  await browser?.close()
  client.close()
  if (cluster) await cluster.stop()
  else if (servers[0]?.process) await servers[0].stop()
  providers.stop()
  removeFolder(folder)
}
process.exit(checks.report())

function filesIn(path) {
  return readdirSync(path, { withFileTypes: true }).flatMap((each) => (each.isDirectory() ? filesIn(join(path, each.name)) : each.isFile() ? [readFileSync(join(path, each.name))] : []))
}

async function startShop() {
  importLine(folder, { seats: 100, files: { 'products.toml': giftCard } })
  writeFileSync(at('MP_verify_abc.txt'), 'abc')
  const flags = ['--payments', at('payments.toml'), '--unpaid-orders-per-account', '10', '--wechat-domain-file', at('MP_verify_abc.txt'), ...inbox.flags()]
  if (cluster) {
    assert.equal(run('migrate', '--data', at('data'), '--to', cluster.url, '--key-file', at('cluster.key')).code, 0)
    servers.push(...['leader', 'follower'].map((name) => cluster.node(name, at('cluster.key'), '--allow-no-standby', ...flags)))
  } else servers.push(new Server(at('data'), ...flags))
  servers.at(-1).port = providers.shopPort
  for (const server of servers) await server.start()
  await until('the shop is ready', async () => (await statusOf(providers.shopPort, '/readyz')) === 200)
  assert.equal((await statusOf(providers.shopPort, '/leaderz')) === 200, !cluster)
}

async function hold(token, days = 3, to = 'S2') {
  const held = await client.hold(token, order((await departureOn(client, 'S0', to, day(days))).id, 'S0', to, ++travellers))
  assert.equal(held.status, 201, held.text)
  return held.body.order_id
}

// What WeChat does when the buyer confirms a sheet. Returns the payment's id.
async function confirmSheet({ appId, timeStamp, nonceStr, package: prepay, signType, paySign }) {
  assert.equal(signType, 'RSA')
  assert.ok(Math.abs(Number(timeStamp) - Date.now() / 1000) < 300 && nonceStr.length <= 32)
  assert.ok(verify('sha256', Buffer.from(`${appId}\n${timeStamp}\n${nonceStr}\n${prepay}\n`), readFileSync(at('ours.pem')), Buffer.from(paySign, 'base64')), 'paySign')
  const id = prepay.replace('prepay_id=wx', '')
  assert.match(await (await fetch(`${providers.url}/pay/wechat_pay/${id}`, { method: 'POST' })).text(), /Paid/)
  return id
}

async function checkApi(ana, ben) {
  async function authorize(token, orderId) {
    const begun = await call(token, 'POST', `orders/${orderId}/payments`, { method: 'wechat_pay', device: 'wechat' })
    assert.ok(begun.body.way?.text.startsWith(`${providers.url}/`), begun.text)
    const back = new URL((await fetch(begun.body.way.text, { redirect: 'manual', headers: { 'user-agent': insideWeChat } })).headers.get('location'))
    assert.equal(back.origin + back.pathname, `${shop}/orders/${orderId}`)
    return Object.fromEntries(back.searchParams)
  }
  const openSheet = (token, { payment, code, state }) => call(token, 'POST', `payments/${payment}/wechat-sheet`, { code, state })
  const refusalOf = async (...request) => (await openSheet(...request)).body.code

  async function pay(token, orderId) {
    const { body, text } = await openSheet(token, await authorize(token, orderId))
    assert.ok(body.pay_sign && !text.includes(openid), text)
    const id = await confirmSheet({ appId: body.app_id, timeStamp: body.time_stamp, nonceStr: body.nonce_str, package: body.package, signType: body.sign_type, paySign: body.pay_sign })
    await until('the payment is taken', async () => (await call(token, 'GET', `payments/${id}`)).body.status === 'paid')
    return id
  }

  await checks.step('the shop says that it takes JSAPI, and publishes the domain file', async () => {
    assert.equal((await call(undefined, 'GET', 'settings')).body.wechat_jsapi, true)
    assert.equal(await (await fetch(`${shop}/MP_verify_abc.txt`)).text(), 'abc')
  })

  await checks.step('an authorization works once, for its own buyer and payment', async () => {
    const orderId = await hold(ana)
    const [hers, his] = [await authorize(ana, orderId), await authorize(ben, await hold(ben))]
    assert.equal(await refusalOf(ben, hers), 'unknown_payment')
    assert.equal(await refusalOf(ben, { ...hers, payment: his.payment }), 'wechat_authorization_invalid')
    assert.equal(await refusalOf(ana, { ...hers, code: 'made-up' }), 'wechat_authorization_invalid')
    const byCode = (await call(ana, 'POST', `orders/${orderId}/payments`, { method: 'wechat_pay' })).body.payment_id
    assert.equal(await refusalOf(ana, { ...hers, payment: byCode }), 'wechat_authorization_invalid')
    assert.equal((await openSheet(ana, hers)).status, 200)
    assert.equal(await refusalOf(ana, hers), 'wechat_authorization_invalid')
    assert.equal((await call(ana, 'POST', `orders/${orderId}/payments`, { method: 'alipay', device: 'wechat' })).body.field, 'device')
  })

  await checks.step('a cancelled order gets no sheet', async () => {
    const orderId = await hold(ana)
    const authorized = await authorize(ana, orderId)
    await call(ana, 'POST', `orders/${orderId}/cancel`, {})
    assert.equal(await refusalOf(ana, authorized), 'not_payable')
  })

  await checks.step('a ticket and its change are paid, and refunded through WeChat Pay', async () => {
    const first = await hold(ana, 10)
    const payments = [await pay(ana, first)]
    const change = await call(ana, 'POST', `orders/${first}/changes`, { departure_id: (await departureOn(client, 'S0', 'S4', day(11))).id, from: 'S0', to: 'S4', class: 'second' })
    assert.ok(change.body.order_id, change.text)
    payments.push(await pay(ana, change.body.order_id))
    const refund = await call(ana, 'POST', `orders/${change.body.order_id}/refunds`, {})
    assert.equal(refund.body.status, 'REFUNDED', refund.text)
    for (const id of payments) await until('the refund is sent', async () => (await call(ana, 'GET', `payments/${id}`)).body.due_back.amount === 0)
  })

  await checks.step('so are a deposit and a gift card', async () => {
    const wish = { departure_id: (await departureOn(client, 'S0', 'S4', day(5))).id, from: 'S0', to: 'S4', class: 'second' }
    const { coaches } = (await call(undefined, 'GET', `departures/${wish.departure_id}/seats?from=S0&to=S4&class=second`)).body
    const blocked = await call(ben, 'POST', `admin/departures/${wish.departure_id}/block`, { seats: coaches.map(({ number }) => ({ coach: number })) })
    assert.equal(blocked.status, 200, blocked.text)
    for (const [path, body] of [['waitlist', { wishes: [wish], passengers: [traveller(++travellers)] }], ['card-orders', { product: 'gift' }]]) {
      const placed = await call(ana, 'POST', path, body)
      assert.equal(placed.status, 201, placed.text)
      await pay(ana, placed.body.order_id)
    }
  })
}

// Runs in the page. As in WeChat, the bridge may arrive after the page has started.
function addBridge() {
  setTimeout(() => {
    globalThis.WeixinJSBridge = { invoke: (name, parameters, done) => void globalThis.answerSheet(name, parameters).then((outcome) => done({ err_msg: `get_brand_wcpay_request:${outcome}` })) }
    document.dispatchEvent(new Event('WeixinJSBridgeReady'))
  }, 500)
}

async function checkPages(ana, language, locale) {
  const t = await translator(language)
  const sheets = []
  const visited = []
  let answer
  current = await open(browser, `wechat-jsapi-${language}`, { ...devices.phone, locale, userAgent: insideWeChat })
  const { context, page } = current
  await context.exposeFunction('answerSheet', (name, parameters) => (sheets.push(parameters), name === 'getBrandWCPayRequest' ? answer(parameters) : 'fail'))
  await context.addInitScript(addBridge)
  page.on('request', (request) => visited.push(request.url()))
  // A full-page screenshot resets Chromium's touch emulation.
  const picture = (of) => current.picture(of, { fullPage: false })
  const button = page.getByRole('button', { name: new RegExp(`^${t('order.pay').trim()} ?\\D{0,3}\\d`) })
  const ticketed = page.getByText(t('order.status.TICKETED'), { exact: true })
  const confirm = (sheet) => confirmSheet(sheet).then(() => 'ok')
  async function pay(outcome) {
    const before = sheets.length
    answer = outcome
    await button.click()
    await until('the sheet opens', () => sheets.length > before)
  }

  if (language === 'zh') {
    await checks.step('a guest pays', async () => {
      const { token } = (await call(undefined, 'POST', 'guest-sessions', { email: 'kim@example.org' })).body
      await page.goto(`${shop}/booking#token=${token}&order=${await hold(token)}`)
      await visible(button)
      await picture('order')
      await pay(confirm)
      await visible(ticketed)
    })
  }

  await checks.step('an account holder closes the sheet, sees it fail, and pays the same one in the end', async () => {
    const orderId = await hold(ana)
    sheets.length = 0
    await page.goto(`${shop}/orders/${orderId}`)
    await page.getByLabel(t('account.username')).fill('ana')
    await page.getByLabel(t('account.password'), { exact: true }).fill(password)
    await page.getByLabel(t('account.password'), { exact: true }).press('Enter')
    await pay(() => 'cancel')
    assert.equal(page.url(), `${shop}/orders/${orderId}`)
    await picture('closed')
    await pay(() => 'fail')
    await page.getByLabel(t('payment.otherBrowser.link')).scrollIntoViewIfNeeded()
    await visible(page.getByText(t('payment.sheetFailed')))
    await fitWidth(page)
    await picture('failed')
    // The bridge's word alone issues nothing.
    await pay(() => 'ok')
    assert.equal((await (await page.waitForResponse(/\/api\/v1\/payments\/\w+$/)).json()).status, 'open')
    assert.equal(await ticketed.count(), 0)
    await pay(confirm)
    await visible(ticketed)
    assert.equal(new Set(sheets.map((sheet) => sheet.package)).size, 1)
    assert.deepEqual(visited.filter((url) => url.includes(openid) || new URL(url).hostname !== '127.0.0.1'), [])
  })

  await checks.step('an authorization that is no longer valid is explained, and paying again works', async () => {
    const orderId = await hold(ana)
    const { payment_id } = (await call(ana, 'POST', `orders/${orderId}/payments`, { method: 'wechat_pay', device: 'wechat' })).body
    await page.goto(`${shop}/orders/${orderId}?payment=${payment_id}&code=old&state=old`)
    await page.getByRole('alert').filter({ hasText: /微信授权|WeChat authorization/ }).scrollIntoViewIfNeeded()
    await picture('expired')
    await pay(confirm)
    await visible(ticketed)
  })
  await context.close()
}
