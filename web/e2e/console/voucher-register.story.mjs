// Finance finds a gift card in the register, reads its history and voids it, and never gets its code.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { visible } from '../browser.mjs'
import { signInToApi } from './harness.mjs'

export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)) }

async function holdTicket(api, daysAhead) {
  const date = new Date(Date.now() + daysAhead * 86_400_000).toISOString().slice(0, 10)
  const [{ departure_id }] = (await api('GET', `/journeys?from=MUC&to=SZG&date=${date}`)).journeys[0].legs
  const passenger = { name: 'Ana Silva', document_type: 'passport', document_number: 'P1234567', type: 'adult' }
  return api('POST', '/orders', { legs: [{ departure_id, from: 'MUC', to: 'SZG', class: 'seat' }], passengers: [passenger] })
}

async function buyAndUseGiftCard(api) {
  const purchase = await api('POST', '/card-orders', { product: 'gift-50' })
  await api('POST', `/orders/${purchase.order_id}/payments`, { method: 'sandbox' })
  const { code } = await api('GET', `/orders/${purchase.order_id}/voucher`)
  const trip = await api('POST', `/orders/${(await holdTicket(api, 5)).order_id}/vouchers`, { code })
  return { purchase, code, trip, left: purchase.total.amount - trip.total.amount }
}

export default async function ({ open, step, t, server }) {
  const { api: buyer } = await signInToApi(server.url, 'demo')
  const { purchase, code, trip, left } = await buyAndUseGiftCard(buyer)
  const staff = await open({ username: 'staff' })
  const goodwill = await staff.api('POST', '/admin/vouchers', { amount: 1500, reason: 'Late coach' })
  const [{ register_id: id }] = (await staff.api('POST', '/admin/voucher-searches', { text: code })).entries

  const { page, button, field } = staff
  const r = (key, values) => t(`c.vouchers.register.${key}`, values)
  const rows = page.getByRole('row').filter({ has: page.getByRole('button', { name: /^V-/ }) })
  const entry = page.getByRole('dialog', { name: id, exact: true })
  const question = page.getByRole('dialog', { name: r('voidHeading', { id }) })
  const history = entry.getByRole('list', { name: r('history') }).getByRole('listitem')
  const voids = async (number = id) => (await staff.api('GET', `/admin/vouchers/${number}`)).history.filter(({ step }) => step === 'voided').map(({ amount }) => amount?.amount)
  const received = []
  page.on('request', (request) => received.push(request.url()))
  await page.route(/\/api\/v1\/admin\/voucher/, async (route) => {
    const response = await route.fetch()
    received.push(await response.text())
    await route.fulfill({ response })
  })

  async function search(text, count) {
    await field(r('text')).fill(text)
    await Promise.all([page.waitForResponse(/voucher-searches/), button(t('c.ui.search'), page.getByRole('search', { name: r('title') })).click()])
    await rows.nth(count).waitFor({ state: 'detached' })
    if (count > 0) await visible(rows.nth(count - 1))
  }

  await step('the register lists both vouchers, and filters by kind', async () => {
    await staff.goto('/voucher-register')
    await visible(rows.nth(1))
    await staff.inspect('list')
    await field(r('kind')).selectOption('goodwill')
    await button(id).waitFor({ state: 'detached' })
    await visible(rows.getByText(`${goodwill.code.slice(0, 4)}-…`))
    await field(r('kind')).selectOption('')
    await visible(button(id))
  })

  await step('the gift card is found by its code, its number and both of its bookings', async () => {
    for (const text of [code.toLowerCase(), id, purchase.reference, trip.reference]) {
      await search('V-999999', 0)
      await visible(page.getByText(r('empty')))
      await search(text, 1)
      await visible(button(id))
    }
  })

  await step('its history names the purchase and the trip', async () => {
    await button(id).click()
    await visible(history.filter({ hasText: r('steps.issued') }).getByRole('link', { name: purchase.reference }))
    await visible(history.filter({ hasText: r('steps.redeemed') }).getByRole('link', { name: trip.reference }))
    assert.equal(await history.count(), 2)
    await staff.inspect('history')
  })

  await step('voiding writes off the rest, and the trip stays valid', async () => {
    await button(r('void'), entry).click()
    await staff.inspect('confirm-void')
    await button(r('void'), question).click()
    await visible(history.filter({ hasText: r('steps.voided') }).getByText('staff'))
    assert.equal(await button(r('void'), entry).count(), 0)
    await staff.inspect('voided')
    assert.deepEqual(await voids(), [left])
    assert.equal((await buyer('GET', `/orders/${trip.order_id}`)).status, 'TICKETED')
    const next = await holdTicket(buyer, 6)
    await assert.rejects(buyer('POST', `/orders/${next.order_id}/vouchers`, { code }), /unknown_voucher/)
    await buyer('POST', `/orders/${next.order_id}/cancel`, {})
  })

  await step('the refund of its trip goes to a new voucher', async () => {
    await staff.api('POST', `/admin/orders/${trip.order_id}/refunds`, { reason: 'other' })
    const replacement = await buyer('GET', `/orders/${trip.order_id}/voucher?refunded_to=0`)
    assert.deepEqual(replacement.balance, trip.total)
    await page.reload()
    await search(trip.reference, 2)
    await visible(rows.getByText(`${replacement.code.slice(0, 4)}-…`))
  })

  await step('what an unpaid order held returns to a void voucher, and is written off only once', async () => {
    const held = await staff.api('POST', '/admin/vouchers', { amount: 100, reason: 'Late coach' })
    const [{ register_id: heldId }] = (await staff.api('POST', '/admin/voucher-searches', { text: held.code })).entries
    const { order_id: unpaid } = await holdTicket(buyer, 7)
    await buyer('POST', `/orders/${unpaid}/vouchers`, { code: held.code })
    await staff.api('POST', `/admin/vouchers/${heldId}/void`, {})
    await buyer('POST', `/orders/${unpaid}/cancel`, {})
    await search(heldId, 1)
    await button(heldId).click()
    const details = page.getByRole('dialog', { name: heldId, exact: true })
    const confirmation = page.getByRole('dialog', { name: r('voidHeading', { id: heldId }) })
    await visible(details.getByText(r('cameBack')))
    await staff.inspect('came-back')
    await button(r('void'), details).click()
    await staff.api('POST', `/admin/vouchers/${heldId}/void`, {})
    await button(r('void'), confirmation).click()
    await visible(confirmation.getByRole('alert').getByText(/already|已.*作废/))
    await staff.inspect('already-void')
    assert.deepEqual((await voids(heldId)).filter(Boolean), [100])
  })

  await step('no response and no URL had a code', async () => {
    const plain = (text) => text.replaceAll('-', '').toUpperCase()
    assert(received.some((text) => text.includes(`"${code.slice(0, 4)}"`)), 'the responses were recorded')
    for (const secret of [code, goodwill.code]) assert.deepEqual(received.filter((text) => plain(text).includes(plain(secret))), [])
  })
}
