// Passenger names that are scripts: the order page shows each as text and runs none.
import assert from 'node:assert/strict'
import { apiClient, demoPassword, signInToApi } from '../console/harness.mjs'

export const variants = ['zh-desktop']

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
const longest = 64 // of a name
const names = [...new Set(kinds.flatMap((kind) => calls.map(kind)))].filter((name) => [...name].length <= longest)

// Loading a page costs far more than a name on it.
const perOrder = 30
const ordersPerAccount = 10 // below the limit of an account
export const server = { flags: ['--passengers-per-order', String(perOrder)] }

// The day after tomorrow, on the train with the most seats left.
async function findLeg(api) {
  const date = new Date(Date.now() + (8 + 48) * 3_600_000).toISOString().slice(0, 10)
  const { journeys } = await api('GET', `/journeys?from=VNP&to=AOH&date=${date}`)
  const offers = journeys.flatMap((journey) => journey.classes.map((offer) => ({ ...offer, leg: journey.legs[0] })))
  const best = offers.sort((a, b) => b.available - a.available)[0]
  return { departure_id: best.leg.departure_id, class: best.class, from: 'VNP', to: 'AOH' }
}

export default async function ({ open, step, server }) {
  const { page, picture, goto } = await open()
  const orders = []

  await step(`${names.length} passengers with such names buy tickets`, async () => {
    assert(names.length >= 500)
    const anonymous = apiClient(server.url)
    const leg = await findLeg(anonymous)
    let buyer
    for (let n = 0; n * perOrder < names.length; ++n) {
      if (n % ordersPerAccount === 0) {
        await anonymous('POST', '/accounts', { username: `scripts-${n}`, password: demoPassword, email: `scripts-${n}@example.org` })
        buyer = await signInToApi(server.url, `scripts-${n}`)
      }
      const part = names.slice(n * perOrder, (n + 1) * perOrder)
      const passengers = part.map((name, i) => ({ name, document_type: 'passport', document_number: `XS${1_000_000 + n * perOrder + i}`, type: 'adult' }))
      const { order_id: id } = await buyer.api('POST', '/orders', { legs: [leg], passengers })
      await buyer.api('POST', `/orders/${id}/payments`, { method: 'sandbox' })
      orders.push({ session: buyer.session, id, part })
    }
  })

  await step('each name is shown as written, and none runs', async () => {
    let runs = 0
    page.on('dialog', (dialog) => {
      ++runs
      void dialog.dismiss()
    })
    await page.exposeFunction('count', () => void ++runs)
    await page.addInitScript(() => void (window.hit = window.HIT = () => window.count()))
    await goto('/')
    for (const { session, id, part } of orders) {
      const stored = JSON.stringify({ username: 'scripts', token: session.token, expiresAt: session.expires_at })
      await page.evaluate((value) => localStorage.setItem('chepiao.session', value), stored)
      await goto(`/orders/${id}`)
      await page.waitForFunction((name) => document.body.innerText.includes(name), part[0])
      const shown = await page.evaluate(() => document.body.innerText)
      assert.deepEqual(part.filter((name) => !shown.includes(name)), [])
      assert.equal(runs, 0, `one of these ran: ${part.join('   ')}`)
    }
    await picture('names')
    await page.evaluate(() => window.hit())
    assert.equal(runs, 1, 'a script that ran would have gone unnoticed')
  })
}
