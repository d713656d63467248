// WeChat Pay in a real browser, against the emulated providers: on a phone, inside WeChat without an app secret, and on a computer.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, day, departureOn, order } from '../../test/drill/client.mjs'
import { importLine, newFolder, removeFolder, Server } from '../../test/drill/server.mjs'
import { devices, fitWidth, launch, open, visible } from './browser.mjs'
import { Checks } from './checks.mjs'
import { translator } from './console/messages.mjs'
import { insideWeChat, startProviders } from './wechat-providers.mjs'

const password = 'correct horse battery'
const locales = { zh: 'zh-CN', en: 'en-GB' }

const folder = newFolder('wechat-pay')
const providers = await startProviders(folder)
const { shopPort } = providers
const settings = join(folder, 'payments.toml')
const shop = `http://127.0.0.1:${shopPort}`
const checks = new Checks()
const client = new Client(shopPort)
const server = new Server(join(folder, 'data'), '--payments', settings)
server.port = shopPort
let browser
let travellers = 0
try {
  writeFileSync(settings, readFileSync(settings, 'utf8').replace(/^app_secret = .*\n/m, ''))
  importLine(folder, { seats: 100 })
  await server.start()
  browser = await launch()
  for (const language of Object.keys(locales)) await buy(language)
} finally {
  await browser?.close()
  client.close()
  if (server.process) await server.stop()
  providers.stop()
  removeFolder(folder)
}
process.exit(checks.report())

async function buy(language) {
  const t = await translator(language)
  const username = `buyer-${language}`
  const token = await client.signIn(username, password)
  const departure = await departureOn(client, 'S0', 'S4', day(1))
  const hold = async () => `${shop}/orders/${(await client.hold(token, order(departure.id, 'S0', 'S4', ++travellers))).body.order_id}`

  // Each visit is a browser of its own, which shares no session with the others.
  let current
  async function visit(name, device, url) {
    await current?.context.close()
    current = await open(browser, `wechat-pay-${language}-${name}`, { ...device, locale: locales[language] })
    const { page } = current
    await page.goto(url)
    await page.getByLabel(t('account.username')).fill(username)
    await page.getByLabel(t('account.password'), { exact: true }).fill(password)
    await page.getByLabel(t('account.password'), { exact: true }).press('Enter')
    await page.getByRole('radio', { name: t('payment.methods.wechat_pay') }).check()
    // A full-page screenshot resets Chromium's touch emulation, and the phone would then count as a computer.
    const picture = (of) => current.picture(of, { fullPage: false })
    return { page, picture, pay: page.getByRole('button', { name: new RegExp(`^${t('order.pay').trim()}`) }) }
  }

  checks.begin(language, () => current.failurePicture())
  let cashierUrl

  async function payOnPhone(name, url) {
    const { page, pay, picture } = await visit(name, devices.phone, url)
    await picture('order')
    const [request] = await Promise.all([page.waitForRequest(/\/wechat\/page/), pay.click()])
    cashierUrl = request.url()
    assert.equal((await request.allHeaders()).referer, `${shop}/`)
    await page.getByRole('button', { name: 'Pay 付款' }).click()
    await picture('cashier')
    await page.getByRole('link', { name: 'Back to the shop' }).click()
    await visible(page.getByText(t('order.status.TICKETED'), { exact: true }))
  }

  await checks.step('a phone reaches the cashier with the origin as its Referer, and gets the ticket', async () => {
    await payOnPhone('phone', await hold())
  })

  await checks.step('the cashier refuses a request without a Referer, and one from inside WeChat', async () => {
    assert.match(await (await fetch(cashierUrl)).text(), /商家参数格式有误/)
    const inside = await fetch(cashierUrl, { headers: { referer: `${shop}/`, 'user-agent': insideWeChat } })
    assert.match(await inside.text(), /请在微信外打开订单/)
  })

  let link
  await checks.step('inside WeChat the buyer gets a link to open in a browser', async () => {
    const url = await hold()
    const { page, pay, picture } = await visit('inside', { ...devices.phone, userAgent: insideWeChat }, url)
    link = await page.getByLabel(t('payment.otherBrowser.link')).inputValue()
    assert.equal(link, url)
    assert.ok(await pay.isDisabled())
    await fitWidth(page)
    await picture('order')
    await page.getByRole('button', { name: t('payment.otherBrowser.copy') }).click()
    await visible(page.getByRole('button', { name: t('payment.otherBrowser.copied') }))
    await page.getByRole('radio', { name: t('payment.methods.alipay') }).check()
    assert.ok(await pay.isDisabled())
    await page.getByRole('radio', { name: t('payment.methods.stripe') }).check()
    assert.ok(await pay.isEnabled())
  })

  await checks.step('the buyer signs in at that link and pays', () => payOnPhone('outside', link))

  await checks.step("WeChat's browser on a computer shows a QR code", async () => {
    const { page, pay, picture } = await visit('desktop', { ...devices.desktop, userAgent: insideWeChat }, await hold())
    await pay.click()
    await visible(page.getByRole('heading', { name: t('payment.scan', { method: t('payment.methods.wechat_pay') }) }))
    await picture('code')
  })
  await current?.context.close()
}
