// Staff read what a coach company has sold of its products, and what its vouchers are worth.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { signInToApi } from './harness.mjs'
import { readReportRows } from './reports.steps.mjs'

export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)) }
export const variants = ['zh-desktop', 'en-phone']

// A ticket that gets a bicycle later, a gift card, and a pass that goodwill pays in part.
async function sell(url) {
  const { api } = await signInToApi(url, 'demo')
  const pay = ({ order_id }) => api('POST', `/orders/${order_id}/payments`, { method: 'sandbox' })
  const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
  const [leg] = (await api('GET', `/journeys?from=MUC&to=NUE&date=${date}`)).journeys[0].legs
  const passenger = { name: 'Tom Baker', type: 'adult' }
  const order = await pay(await api('POST', '/orders', { legs: [{ departure_id: leg.departure_id, from: 'MUC', to: 'NUE', class: 'seat' }], passengers: [passenger] }))
  await pay(await api('POST', `/orders/${order.order_id}/extras`, { tickets: [{ ticket_id: order.tickets[0].ticket_id, extras: [{ code: 'bicycle' }] }] }))
  await pay(await api('POST', '/card-orders', { product: 'gift-25' }))
  const { code } = await (await signInToApi(url, 'staff')).api('POST', '/admin/vouchers', { amount: 1000, reason: 'A late coach' })
  const pass = await api('POST', '/card-orders', { product: 'ten-trips', holder: passenger })
  await api('POST', `/orders/${pass.order_id}/vouchers`, { code })
  await pay(pass)
  return { order, pass }
}

export default async function ({ open, step, t, server: { url } }) {
  const { order, pass } = await sell(url)
  const staff = await open({ username: 'staff' })
  const { page } = staff
  const total = async (name) => Number(await page.locator(`[data-total=${name}]`).getAttribute('data-amount'))
  const chartIsDrawn = () => page.locator('[role=img] canvas').waitFor()

  await step('each product has a row, and a gift card is no revenue', async () => {
    assert.deepEqual((await readReportRows(staff, '/reports/products')).map((row) => row[2]), ['1', '1', '1', '1'])
    assert.equal(await total('revenue'), order.total.amount + 900 + pass.total.amount)
    assert.equal(await total('gift_cards'), 2500)
    await chartIsDrawn()
    await staff.inspect('products')
  })

  await step('the gift card is outstanding, and the goodwill is spent', async () => {
    await page.getByRole('link', { name: t('c.reports.names.vouchers'), exact: true }).last().click()
    assert.deepEqual([await total('outstanding'), await total('goodwill'), await total('redeemed')], [2500, 1000, 1000])
    await chartIsDrawn()
    await staff.inspect('vouchers')
  })

  await step('timelines name extras and vouchers', async () => {
    for (const [{ order_id }, kind] of [[order, 'extras_completed'], [pass, 'voucher_redeemed']]) {
      await staff.goto(`/orders/${order_id}`)
      await page.getByRole('listitem').getByText(t(`c.orders.timeline.kinds.${kind}`)).waitFor()
      await staff.inspect(kind)
    }
  })
}
