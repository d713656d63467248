// The browser, the devices and the page of one person, for every story.
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { isOverloaded } from '../../test/drill/retry-overloaded.mjs'

const pictures = process.env.SCREENSHOT_DIR
if (pictures) mkdirSync(pictures, { recursive: true })

export const devices = {
  desktop: { locale: 'zh-CN', viewport: { width: 1280, height: 900 } },
  phone: { locale: 'en-GB', viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, hasTouch: true, isMobile: true },
}

export const launch = (flags = []) =>
  chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
    args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-first-run', ...flags],
  })

// `complaints` is what the console says of errors; `picture` takes one where SCREENSHOT_DIR is given.
export async function open(browser, name, device) {
  const context = await browser.newContext(device)
  const page = await context.newPage()
  page.setDefaultTimeout(45_000)
  const complaints = []
  // After a stall of the machine the server sheds a request, and the page sends it again. If that fails too, its step does.
  // The console does not say why a request got 503, so those are judged by their responses.
  page.on('console', (message) => message.type() === 'error' && !/status of 503/.test(message.text()) && complaints.push(message.text()))
  page.on('response', async (response) => {
    const text = response.status() === 503 && (await response.text().catch(() => ''))
    if (text && !isOverloaded(503, text)) complaints.push(`Failed to load resource: 503 ${text}`)
  })
  page.on('pageerror', (error) => complaints.push(String(error)))

  let pictureCount = 0
  const picture = async (of, { fullPage = true } = {}) => {
    if (!pictures) return
    const number = String(++pictureCount).padStart(2, '0')
    await page.screenshot({ path: join(pictures, `${name}-${number}-${of}.png`), fullPage, animations: 'disabled' })
  }
  return { context, page, complaints, picture }
}

export const visible = (locator) => locator.first().waitFor({ state: 'visible' })

export async function fitWidth(page) {
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)
  if (overflow > 0) throw new Error(`${overflow} px too wide at ${page.url()}`)
}
