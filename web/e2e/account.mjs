// An account in its owner's hands, in a real browser: a screen is signed in by a look of the phone, the phone sees it and signs it out,
// and an authenticator is asked for from then on.
// BASE_URL names the running program, started with --demo; SCREENSHOT_DIR takes pictures.
import { createHmac } from 'node:crypto'
import { readBarcode } from './barcode.mjs'
import { base, devices, fitWidth, launch, open, visible } from './browser.mjs'
import { Checks } from './checks.mjs'
import { texts } from './texts.mjs'

const checks = new Checks()
const browser = await launch()
try {
  await own({ language: 'zh', phone: { ...devices.phone, locale: 'zh-CN' } })
  await own({ language: 'en', phone: devices.phone })
} finally {
  await browser.close()
}
process.exit(checks.report())

// What an authenticator shows: RFC 6238.
function codeOf(secret, steps = 0) {
  const bits = [...secret].map((c) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(c).toString(2).padStart(5, '0')).join('')
  const key = Buffer.from(bits.match(/.{8}/g).map((byte) => parseInt(byte, 2)))
  const counter = Buffer.alloc(8)
  counter.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000) + steps))
  const hash = createHmac('sha1', key).update(counter).digest()
  return String((hash.readUInt32BE(hash.at(-1) & 15) & 0x7fffffff) % 1_000_000).padStart(6, '0')
}

async function own({ language, phone: device }) {
  const t = texts[language]
  const name = `account-${language}`
  const password = 'correct horse battery'
  const username = `own-${Date.now().toString(36)}-${Math.floor(Math.random() * 1e6)}`
  const phone = await open(browser, `${name}-phone`, device)
  const screen = await open(browser, `${name}-screen`, { ...devices.desktop, locale: device.locale })
  const button = (label, scope) => scope.getByRole('button', { name: label, exact: true })
  const signedIn = ({ page }) => visible(page.getByRole('banner').getByRole('button', { name: username }))
  checks.begin(name, () => Promise.all([phone.picture('failed'), screen.picture('failed')]))

  await checks.step('opens an account on the phone', async () => {
    await phone.page.goto(`${base}/sign-in`)
    await button(t.newHere, phone.page).click()
    await phone.page.getByLabel(t.username).fill(username)
    await phone.page.getByLabel(t.password, { exact: true }).fill(password)
    await phone.page.getByLabel(t.email).fill(`${username}@example.org`)
    await button(t.createAccount, phone.page).click()
    await signedIn(phone)
  })

  await checks.step('signs the screen in with the phone', async () => {
    await screen.page.goto(`${base}/sign-in`)
    await button(t.byDevice, screen.page).click()
    const picture = screen.page.getByRole('img', { name: t.signInCode })
    await visible(picture.locator('path'))
    await screen.picture('code')
    await phone.page.goto(await readBarcode(picture))
    await phone.page.getByLabel(t.numberThere).fill(await screen.page.locator('[data-test=number]').innerText())
    await fitWidth(phone.page)
    await phone.picture('question')
    await button(t.accept, phone.page).click()
    await signedIn(screen)
  })

  await checks.step('signs the screen out from the phone', async () => {
    await phone.page.goto(`${base}/account`)
    await visible(button(t.endOthers, phone.page))
    await fitWidth(phone.page)
    await phone.picture('account')
    await button(t.endOthers, phone.page).click()
    await button(t.endOthers, phone.page).waitFor({ state: 'detached' })
    await screen.page.goto(`${base}/account`)
    await visible(screen.page.getByRole('banner').getByRole('link', { name: t.signIn }))
  })

  await checks.step('asks for an authenticator from then on', async () => {
    await button(t.turnOn, phone.page).click()
    const secret = await phone.page.locator('[data-test=secret]').innerText()
    await phone.page.getByLabel(t.authenticatorCode).fill(codeOf(secret))
    await phone.page.getByLabel(t.password, { exact: true }).fill(password)
    await phone.picture('authenticator')
    await phone.page.locator('form').getByRole('button', { name: t.turnOn }).click()
    await visible(phone.page.getByRole('list', { name: t.paperCodes }))
    await phone.picture('paper')

    await screen.page.goto(`${base}/sign-in`)
    await screen.page.getByLabel(t.username).fill(username)
    await screen.page.getByLabel(t.password, { exact: true }).fill(password)
    const submit = screen.page.getByRole('main').locator('form').getByRole('button', { name: t.signIn })
    await submit.click()
    // The one that was shown to turn it on is used; clocks may be a step ahead.
    await screen.page.getByLabel(t.authenticatorCode).fill(codeOf(secret, 1))
    await screen.picture('sign-in')
    await submit.click()
    await signedIn(screen)
  })

  await checks.step('makes no noise in the console', async () => {
    // The browser notes each refused request by itself.
    const noise = [...phone.complaints, ...screen.complaints].filter((each) => !/status of 401/.test(each))
    if (noise.length) throw new Error(noise.join('\n'))
  })
  await phone.context.close()
  await screen.context.close()
}
