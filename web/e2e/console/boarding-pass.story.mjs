// A party's boarding pass at the door of a coach and at a gate, with and without a network.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { readBarcode } from '../barcode.mjs'
import { visible } from '../browser.mjs'
import { cameraFlags, holdToCamera } from './fake-camera.mjs'
import { scanTicket } from './gate.steps.mjs'
import { signInToApi } from './harness.mjs'

export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)) }
export const browser = { flags: cameraFlags }
export const variants = ['en-phone', 'zh-desktop']

const hour = 3_600_000
const names = ['Anna Berg', 'Ben Berg', 'Clara Berg', 'David Berg', 'Emil Berg', 'Frieda Berg', 'Greta Berg']

export default async function ({ open, step, t, server }) {
  const gate = await open({ username: 'staff' })
  await gate.api('PUT', '/admin/grants', { username: 'demo2', role: 'driver' })
  const buyer = await signInToApi(server.url, 'demo')
  const days = [2, 26].map((hours) => new Date(Date.now() + hours * hour).toISOString().slice(0, 10))
  const found = await Promise.all(days.map((date) => buyer.api('GET', `/journeys?from=MUC&to=SZG&date=${date}`)))
  const { departure_id: id } = found.flatMap(({ journeys }) => journeys.map(({ legs }) => legs[0])).find(({ departs_at }) => Date.parse(departs_at) > Date.now() + 2 * hour)
  await gate.api('PUT', `/admin/departures/${id}/drivers`, { this_day: ['demo2'] })
  const driver = await open({ username: 'demo2' })
  await driver.goto(`/driver?departure=${id}`)
  await visible(driver.button(t('c.driver.scan')))

  const legs = [{ departure_id: id, from: 'MUC', to: 'SZG', class: 'seat', product: 'flex' }]
  const passOf = async (booking) => (await fetch(`${server.url}/api/v1/bookings/${booking}/boarding-pass.svg`, { headers: { authorization: `Bearer ${buyer.session.token}` } })).text()
  // After the driver's list was loaded.
  const { order_id } = await buyer.api('POST', '/orders', { legs, passengers: names.map((name) => ({ name })) })
  await buyer.api('POST', `/orders/${order_id}/payments`, { method: 'sandbox' })
  const svg = await passOf(order_id)
  const phone = await gate.context.newPage()
  await phone.setContent(`<div style="width: 300px; padding: 20px">${svg}</div>`)
  const barcode = await readBarcode(phone.locator('div'))
  await holdToCamera(phone, svg)

  const p = (key, values) => t(`c.gate.party.${key}`, values)
  const aboard = async () => (await buyer.api('GET', `/orders/${order_id}`)).tickets.flatMap(({ passenger, checked_in }) => (checked_in ? passenger.name[0] : [])).join('')
  async function boardOnly({ page, button }, ...indices) {
    const boxes = await page.locator('[data-verdict=party]').getByRole('checkbox').all()
    for (const [index, box] of boxes.entries()) await box.setChecked(indices.includes(index))
    await button(p('board', { count: indices.length })).click()
    return Number(await page.locator('[data-boarded]').getAttribute('data-boarded'))
  }
  async function withoutNetwork({ page, context }, action) {
    await context.route('**/api/v1/**', (route) => route.abort())
    await action()
    await context.unroute('**/api/v1/**')
    await page.evaluate(() => window.dispatchEvent(new Event('online')))
    await page.getByText(t('c.gate.unsent', { count: 1 })).first().waitFor({ state: 'hidden' })
  }

  await step('one scan shows the driver the party, and whoever is refunded meanwhile does not board', async () => {
    await driver.button(t('c.driver.scan')).click()
    await visible(driver.button(p('board', { count: names.length })))
    await driver.inspect('choose')
    await buyer.api('POST', `/bookings/${order_id}/refunds`, { ticket_ids: [`${order_id}-3`] })
    assert.equal(await boardOnly(driver, 0, 1, 2), 2)
    await visible(driver.page.getByRole('dialog').getByRole('listitem').first().getByText(t('c.gate.reasons.already_refunded')))
    await driver.inspect('partly')
    assert.deepEqual(await driver.page.getByRole('dialog').locator('li bdi').allInnerTexts(), [names[2], names[0], names[1]])
    await driver.page.keyboard.press('Escape')
    assert.equal(await aboard(), 'AB')
  })

  await step('a gate without a list boards one more', async () => {
    await gate.page.bringToFront()
    assert.equal(await scanTicket(gate, barcode), 'party')
    await visible(gate.page.getByText(p('earlier', { count: 2 })))
    assert.equal(await boardOnly(gate, 0), 1)
    await gate.inspect('gate')
    assert.equal(await aboard(), 'ABD')
  })

  await step('without a network, the gate and the driver each board one, and never twice', async () => {
    await gate.goto(`/gate?departure=${id}`)
    await gate.button(t('c.gate.downloadThis')).click()
    await visible(gate.page.getByText(t(`c.gate.${process.env.VITE_URL ? 'pageNotCached' : 'pageCached'}`)))
    await withoutNetwork(gate, async () => {
      assert.equal(await scanTicket(gate, barcode), 'party')
      assert.equal(await boardOnly(gate, 0), 1)
      assert.equal(await scanTicket(gate, barcode), 'party')
      await visible(gate.button(p('board', { count: 2 })))
    })
    assert.equal(await aboard(), 'ABDE')
    await driver.page.bringToFront()
    await driver.page.reload()
    await visible(driver.page.locator('[data-boarding=checked_in]').filter({ hasText: 'Emil' }))
    await withoutNetwork(driver, async () => {
      await driver.button(t('c.driver.scan')).click()
      await visible(driver.button(p('board', { count: 2 })))
      assert.equal(await boardOnly(driver, 0), 1)
      await driver.inspect('boarded')
      await driver.page.keyboard.press('Escape')
    })
    assert.equal(await aboard(), 'ABDEF')
  })

  await step('what the driver has confirmed outlasts a reload, while the server is slow', async () => {
    const { order_id: choir } = await buyer.api('POST', '/orders', { legs, passengers: Array.from({ length: 20 }, (_, index) => ({ name: `Singer ${String.fromCharCode(65 + index)}` })) })
    await buyer.api('POST', `/orders/${choir}/payments`, { method: 'sandbox' })
    await driver.context.route('**/boarding-marks', () => undefined)
    await holdToCamera(phone, await passOf(choir))
    await driver.page.bringToFront()
    await driver.button(t('c.driver.scan')).click()
    await driver.button(p('board', { count: 20 })).click()
    const checkedIn = driver.page.locator('[data-boarding=checked_in]').filter({ hasText: 'Singer' })
    await checkedIn.first().waitFor({ state: 'attached' })
    await driver.page.reload()
    await visible(checkedIn.first())
    assert.equal(await checkedIn.count(), 20)
  })

  await step('a pass whose party is aboard is refused', async () => {
    await gate.page.bringToFront()
    assert.equal(await scanTicket(gate, barcode), 'party')
    assert.equal(await boardOnly(gate, 0), 1)
    assert.equal(await scanTicket(gate, barcode), 'refuse')
    await visible(gate.page.locator('[data-verdict]').getByText(t('c.gate.reasons.party_boarded')))
  })
}
