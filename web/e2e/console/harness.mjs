// What a console story works with: people with browsers of their own, the API, and the checks of a page.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fetchWithRetry } from '../../../test/drill/retry-overloaded.mjs'
import { devices, fitWidth, open } from '../browser.mjs'
import { languages, shopSections } from './messages.mjs'

export const demoPassword = 'demo-password'

const axeSource = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

// A missing message is shown as its key.
const consoleKey = /\b[acw]\.[a-z][a-zA-Z]+\.[\w.-]+/g
const shopKey = new RegExp(`(?<![\\w./@-])(?:${shopSections.join('|')})\\.(?!(?:pdf|xml|csv|json|ics|txt|zip|example)\\b)[a-zA-Z][\\w.-]+`, 'g')

// Returns api(method, path, body), which gives the JSON of a successful response and throws on any other.
export function apiClient(url, token) {
  return async (method, path, body) => {
    // The account page shows this name for the session, and the default differs between versions of Node.
    const headers = { 'user-agent': 'chepiao', ...(token && { authorization: `Bearer ${token}` }), ...(body && { 'content-type': 'application/json' }) }
    if (method === 'POST') headers['idempotency-key'] = randomUUID()
    const response = await fetchWithRetry(`${url}/api/v1${path}`, { method, headers, body: body && JSON.stringify(body) })
    const text = await response.text()
    assert(response.ok, `${method} ${path}: ${response.status} ${text}`)
    return text && JSON.parse(text)
  }
}

export async function signInToApi(url, username, password = demoPassword) {
  const session = await apiClient(url)('POST', '/sessions', { username, password })
  return { session, api: apiClient(url, session.token) }
}

// Runs in the page. Sizes and contrast would be wrong in the middle of a transition.
function finishAnimations() {
  for (const animation of document.getAnimations()) {
    if (Number.isFinite(animation.effect.getComputedTiming().endTime)) animation.finish()
  }
}

// With `strict`, any finding fails, and the rules that WCAG 2.2 added are on.
async function checkAccessibility(page, strict) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axeSource)
  const { violations } = await page.evaluate((enabled) => window.axe.run({ resultTypes: ['violations'], rules: { 'target-size': { enabled } } }), strict)
  const failing = violations.filter(({ impact }) => strict || impact === 'serious' || impact === 'critical')
  const lines = failing.flatMap(({ id, nodes }) => nodes.slice(0, 3).map(({ html, failureSummary }) => `${id}: ${html.slice(0, 160)}\n${failureSummary}`))
  assert(lines.length === 0, `axe at ${page.url()}:\n${lines.join('\n')}`)
}

async function inDarkMode(page, action) {
  if (await page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches)) return
  const switchTo = async (colorScheme) => {
    await page.emulateMedia({ colorScheme })
    // Listeners of media queries run before the next frame.
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))
    await page.evaluate(finishAnimations)
  }
  await switchTo('dark')
  await action()
  await switchTo('light')
}

// A browser of its own, signed in as `username` if that is given.
export async function openPerson({ application, browser, url, name, language, device, t, skipsConsoleAxe }, { username, password, options } = {}) {
  const locale = languages[language].tag
  const { context, page, complaints, picture, failurePicture } = await open(browser, name, { ...devices[device], deviceScaleFactor: 1, locale, ...options })

  // The shop and the watch client's console are at the root of their servers, and may have no axe finding at all.
  const isForPassengers = application === 'shop' || application === 'watch'
  const person = {
    context, page, picture, failurePicture, t, language, url,
    api: apiClient(url),
    async goto(path) {
      if (application !== 'watch') await t.followModes(url)
      return page.goto(isForPassengers ? url + path : `${url}/${application}${path}`)
    },
    button: (text, scope = page) => scope.getByRole('button', { name: text, exact: true }),
    // A table's scrolling frame may have the same name as a field above it.
    field: (text, scope = page) => scope.getByLabel(text, { exact: true }).and(scope.locator(':not([role=group][tabindex]:has(table))')),
    // Until no placeholder of loading content is left.
    loaded: () => page.waitForFunction(() => document.querySelector('main h1') && !document.querySelector('[data-state=loading], [aria-busy=true]')),
    // Fails on a serious axe finding, sideways scrolling, a missing message or a script error. `what` names the screenshot.
    // With `dark`, the page is checked and pictured in dark mode too.
    async inspect(what, { dark = Boolean(process.env.SCREENSHOT_DARK) } = {}) {
      await person.loaded()
      await page.evaluate(finishAnimations)
      await picture(what)
      await fitWidth(page)
      assert.deepEqual((await page.locator('body').innerText()).match(application === 'shop' ? shopKey : consoleKey) ?? [], [], 'messages are missing')
      assert.deepEqual(complaints.splice(0).filter((line) => !/^Failed to load resource|^An unknown error occurred when fetching the script|\[vite\]|^WebSocket/.test(line)), [], 'the page logged errors')
      if (isForPassengers || !skipsConsoleAxe) await checkAccessibility(page, isForPassengers)
      if (dark) await inDarkMode(page, () => picture(`${what}-dark`).then(() => checkAccessibility(page, isForPassengers)))
    },
  }
  if (application !== 'watch') await t.followModes(url)
  if (username) {
    const { session, api } = await signInToApi(url, username, password)
    person.api = api
    const stored = JSON.stringify({ username, token: session.token, expiresAt: session.expires_at })
    await page.goto(`${url}/favicon.svg`)
    await page.evaluate((value) => localStorage.setItem('chepiao.session', value), stored)
  }
  return person
}
