// Names that are scripts: whatever people call themselves, pages show it and never run it. BASE_URL names the running program.
import { fetchWithRetry } from '../../test/drill/retry-overloaded.mjs'
import { base, devices, launch, open } from './browser.mjs'
import { Checks } from './checks.mjs'

const kinds = [
  (call) => `<script>${call}</script>`,
  (call) => `<img src=q onerror=${call}>`,
  (call) => `<svg onload=${call}>`,
  (call) => `<svg/onload=${call}//`,
  (call) => `"><script>${call}</script>`,
  (call) => `'><img src=q onerror=${call}>`,
  (call) => `" onmouseover="${call}" x="`,
  (call) => `' autofocus onfocus='${call}'`,
  (call) => `javascript:${call}`,
  (call) => `{{${call}}}`,
  (call) => `{{constructor.constructor('${call}')()}}`,
  (call) => `\${${call}}`,
  (call) => `<body onload=${call}>`,
  (call) => `<iframe src=javascript:${call}>`,
  (call) => `<a href=javascript:${call}>a</a>`,
  (call) => `<details open ontoggle=${call}>`,
  (call) => `<input autofocus onfocus=${call}>`,
  (call) => `<video><source onerror=${call}>`,
  (call) => `<audio src=q onerror=${call}>`,
  (call) => `<marquee onstart=${call}>`,
  (call) => `</title><script>${call}</script>`,
  (call) => `</textarea><img src=q onerror=${call}>`,
  (call) => `--><script>${call}</script>`,
  (call) => `<style onload=${call}></style>`,
  (call) => `<object data=javascript:${call}>`,
  (call) => `<embed src=javascript:${call}>`,
  (call) => `<form><button formaction=javascript:${call}>`,
  (call) => `<template v-html="${call}">`,
  (call) => `<x @click="${call}" :a="${call}">`,
  (call) => `&lt;img src=q onerror=${call}&gt;`,
]
const calls = ['hit()', 'hit``', 'top.hit()', 'self.hit()', 'hit&#40;)', 'hit&lpar;)', "window['hit']()", 'HIT()', '"hit()"', "'hit()'",
  '`${hit()}`', 'hit.call()', '[hit()]', 'hit()//', '(hit)()', '+hit()', '!hit()', 'void hit()', 'hit(1)', 'hit?.()']
const longest = 64  // of a name
export const names = [...new Set(kinds.flatMap((kind) => calls.map(kind)))].filter((name) => [...name].length <= longest)

const perOrder = 5
const ordersPerAccount = 60  // fewer than an account may have

async function ask(path, { token, body, key }) {
  const answer = await fetchWithRetry(`${base}/api/v1${path}`, {
    method: body ? 'POST' : 'GET',
    body: body && JSON.stringify(body),
    headers: { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }), ...(key && { 'idempotency-key': key }) },
  })
  if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`)
  return answer.json()
}

async function signUp(username) {
  const account = { username, password: 'correct horse battery' }
  await ask('/accounts', { body: { ...account, email: `${username}@example.org` }, key: username })
  return ask('/sessions', { body: account })
}

// The day after tomorrow, on the train with the most seats left.
async function findLeg() {
  const date = new Date(Date.now() + (8 + 48) * 3_600_000).toISOString().slice(0, 10)
  const [from] = (await ask(`/stations?q=${encodeURIComponent(process.env.E2E_FROM ?? '北京南')}`, {})).stations
  const [to] = (await ask(`/stations?q=${encodeURIComponent(process.env.E2E_TO ?? '上海虹桥')}`, {})).stations
  const { journeys } = await ask(`/journeys?from=${from.code}&to=${to.code}&date=${date}`, {})
  const offers = journeys.flatMap((j) => j.classes.map((c) => ({ departure_id: j.legs[0].departure_id, class: c.class, left: c.available })))
  const { left, ...best } = offers.sort((a, b) => b.left - a.left)[0]
  return { ...best, from: from.code, to: to.code }
}

async function buy(session, leg, part, n) {
  const passengers = part.map((name, i) => ({ name, document_type: 'passport', document_number: `XS${1_000_000 + n * perOrder + i}`, type: 'adult' }))
  const held = await ask('/orders', { token: session.token, body: { legs: [leg], passengers }, key: `scripts-${n}` })
  await ask(`/orders/${held.order_id}/payments`, { token: session.token, body: { method: 'sandbox' }, key: `scripts-paid-${n}` })
  return held.order_id
}

const checks = new Checks()
const browser = await launch()
const { context, page, picture } = await open(browser, 'scripts', devices.desktop)
const orders = []  // {session, id, names}
let run = 0

checks.begin('names that are scripts', () => picture('failed'))
await checks.step(`${names.length} people with such names buy tickets`, async () => {
  if (names.length < 500) throw new Error('too few')
  const leg = await findLeg()
  let session
  for (let n = 0; n * perOrder < names.length; ++n) {
    if (n % ordersPerAccount === 0) session = await signUp(`scripts-${Date.now().toString(36)}-${n}`)
    const part = names.slice(n * perOrder, (n + 1) * perOrder)
    orders.push({ session, id: await buy(session, leg, part, n), names: part })
  }
})
await checks.step('each is shown as it is written, and none runs', async () => {
  page.on('dialog', (dialog) => { ++run; dialog.dismiss() })
  await page.exposeFunction('count', () => { ++run })
  await page.addInitScript(() => { window.hit = window.HIT = () => window.count() })
  await page.goto(base)
  for (const { session, id, names: written } of orders) {
    await page.evaluate((kept) => localStorage.setItem('chepiao.session', kept), JSON.stringify({
      username: 'scripts', token: session.token, expiresAt: session.expires_at,
    }))
    await page.goto(`${base}/orders/${id}`)
    await page.waitForFunction((name) => document.body.innerText.includes(name), written[0])
    const shown = await page.evaluate(() => document.body.innerText)
    const missing = written.filter((name) => !shown.includes(name))
    if (missing.length) throw new Error(`not shown: ${missing.join('   ')}`)
    if (run) throw new Error(`one of these ran: ${written.join('   ')}`)
  }
  await picture('names')
  await page.evaluate(() => window.hit())
  if (run !== 1) throw new Error('nobody would have noticed')
})
await context.close()
await browser.close()
process.exit(checks.report())
