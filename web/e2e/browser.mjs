// The browser, the devices and the page of one person, for every story.
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { chromium } from 'playwright-core'
import { isOverloaded } from '../../test/drill/retry-overloaded.mjs'

const pictures = process.env.SCREENSHOT_DIR
const failurePictures = pictures || fileURLToPath(new URL('../../build/screenshots', import.meta.url))

export const devices = {
  desktop: { locale: 'zh-CN', viewport: { width: 1280, height: 900 } },
  phone: { locale: 'en-GB', viewport: { width: 390, height: 844 }, deviceScaleFactor: 2, hasTouch: true, isMobile: true },
}

// A page of a story lives too briefly to repay V8's optimising compilers, or helper threads and processes.
export const lowCpuFlags = [
  '--js-flags=--max-optimized-bytecode-size=0 --no-maglev --min-semi-space-size=16 --single-threaded-gc --no-flush-bytecode',
  '--in-process-gpu',
]

export const launch = ({ flags = [], program = 'chromium-headless-shell' } = {}) =>
  chromium.launch({
    executablePath: process.env.CHROMIUM ?? `/usr/bin/${program}`,
    args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-first-run', ...flags],
  })

/** Runs in the page. @param {number} mostMs */
function delayResponses(mostMs) {
  const { fetch, setTimeout } = globalThis
  globalThis.fetch = (...request) => fetch(...request).finally(() => new Promise((resolve) => setTimeout(resolve, Math.random() * mostMs)))
}

// `complaints` are the errors that the page logged. `picture` takes a screenshot only if SCREENSHOT_DIR is set; `failurePicture` always does.
export async function open(browser, name, device) {
  // Without a GPU, drawing animations takes about a third of a story's CPU time.
  const context = await browser.newContext({ reducedMotion: 'reduce', ...device })
  if (process.env.RESPONSE_DELAY_MS) await context.addInitScript(delayResponses, Number(process.env.RESPONSE_DELAY_MS))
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
  const screenshot = async (folder, of, { fullPage = true } = {}) => {
    const number = String(++pictureCount).padStart(2, '0')
    await page.screenshot({ path: join(folder, `${name}-${number}-${of}.png`), fullPage, animations: 'disabled' })
  }
  const picture = async (of, options) => {
    if (pictures) await screenshot(pictures, of, options)
  }
  return { context, page, complaints, picture, failurePicture: () => screenshot(failurePictures, 'failed') }
}

export const visible = (locator) => locator.first().waitFor({ state: 'visible' })

export async function fitWidth(page) {
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth)
  if (overflow > 0) throw new Error(`${overflow} px too wide at ${page.url()}`)
}
