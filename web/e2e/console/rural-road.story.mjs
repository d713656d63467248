// A commuter and a driver on a poor connection: a week of reservations, a ticket bought on board, and boarding while every request stalls.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { visible } from '../browser.mjs'
import { openDriverShift, openOwnDeparture } from './driver.steps.mjs'
import { cameraFlags, holdToCamera } from './fake-camera.mjs'

export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)) }
export const browser = { flags: cameraFlags }
export const variants = ['en-phone', 'zh-desktop']

const hour = 3_600_000
// The development server has no service worker, so there the page itself cannot load.
const isBuilt = !process.env.VITE_URL

export default async function ({ open, step, t, server }) {
  const office = await open({ username: 'staff' })
  await office.api('PUT', '/admin/grants', { username: 'demo2', role: 'driver' })
  const driver = await open({ username: 'demo2' })
  const commuter = await open({ username: 'demo', application: 'shop' })
  const { page, button, field, context } = driver
  const d = (key, values) => t(`c.driver.${key}`, values)
  const row = (name, state) => page.locator(`[data-boarding=${state}]`).filter({ hasText: name })

  const days = [0, 24].map((hours) => new Date(Date.now() + hours * hour).toISOString().slice(0, 10))
  const found = await Promise.all(days.map((date) => commuter.api('GET', `/journeys?from=NUE&to=MUC&date=${date}`)))
  const coach = found.flatMap(({ journeys }) => journeys.map(({ legs }) => legs[0])).find(({ departs_at }) => Date.parse(departs_at) > Date.now() + hour)
  const id = coach.departure_id
  const legs = [{ departure_id: id, from: 'NUE', to: 'MUC', class: (await office.api('GET', `/admin/departures/${id}/chart`)).classes[0].class }]
  await office.api('PUT', `/admin/departures/${id}/drivers`, { this_day: ['demo2'] })
  async function buy(path, body) {
    const { order_id } = await commuter.api('POST', path, body)
    await commuter.api('POST', `/orders/${order_id}/payments`, { method: 'sandbox' })
    return order_id
  }
  const buyPass = (name) => buy('/card-orders', { product: 'monthly', holder: { name }, first_day: coach.departs_at.slice(0, 10) })
  const [reserving, hopping] = [await buyPass('Jörg Müller'), await buyPass('Otto Ost')]
  const tickets = async () => (await office.api('GET', `/admin/departures/${id}/chart`)).tickets

  await step('a commuter reserves the same coach for a week, with a result for each day', async () => {
    await commuter.goto(`/orders/${await buy('/orders', { legs, passengers: [{ name: 'Jörg Müller', pass_id: reserving }] })}`)
    await visible(commuter.button(t('product.week.heading')))
    await commuter.inspect('booking')
    await commuter.button(t('product.week.heading')).click()
    const chosen = commuter.page.locator('[data-day]').filter({ has: commuter.page.getByRole('checkbox', { checked: true }) })
    const date = await chosen.nth(1).getAttribute('data-day')
    const { journeys } = await commuter.api('GET', `/journeys?from=NUE&to=MUC&date=${date}`)
    const cancelled = journeys.find(({ legs: [leg] }) => leg.departs_at.slice(11, 16) === coach.departs_at.slice(11, 16)).legs[0]
    await office.api('POST', `/admin/departures/${cancelled.departure_id}/cancel`, {})
    await commuter.page.getByRole('dialog').getByRole('button', { name: /5/ }).click()
    await visible(commuter.page.getByText(t('product.week.summary', { done: 4, all: 5 })))
    await commuter.inspect('week')
    assert.notEqual(await chosen.nth(1).getAttribute('data-result'), 'reserved')
    const { orders } = await commuter.api('GET', '/orders')
    const rides = orders.flatMap((order) => order.tickets).filter(({ pass, status }) => pass?.pass_id === reserving && status === 'TICKETED')
    assert.equal(new Set(rides.map(({ departs_at }) => departs_at.slice(0, 10))).size, 5)
  })

  await step('the driver finds a passenger by typing the reference on the ticket', async () => {
    await page.bringToFront()
    await openDriverShift(driver, { float: '20' })
    await openOwnDeparture(driver, id)
    const [{ reference }] = (await driver.api('GET', `/admin/driver/departures/${id}`)).passengers
    await button(d('scan')).click()
    await field(d('typed.label')).fill('ZZZZZZZZ')
    await page.keyboard.press('Enter')
    await visible(page.getByText(d('typed.nobody')))
    await field(d('typed.label')).fill(reference)
    await page.keyboard.press('Enter')
    await visible(page.getByRole('dialog').locator('[data-boarding]').filter({ hasText: 'Müller' }))
    await driver.inspect('typed')
    await page.keyboard.press('Escape')
  })

  await step('a buyer on board gets a barcode and a printed ticket', async () => {
    await button(d('sell')).click()
    await page.locator('[data-tender=cash]').click()
    await visible(page.locator('[data-barcode] svg'))
    assert.match(await page.locator('[data-barcode] figcaption').innerText(), /→[^]*\d\d:\d\d/)
    await driver.inspect('sold')
    await holdToCamera(await office.context.newPage(), await page.locator('[data-barcode] svg').evaluate((svg) => new XMLSerializer().serializeToString(svg)))
    await page.bringToFront()
    const [pdf] = await Promise.all([page.waitForResponse('**/tickets.pdf*'), button(t('c.ui.print')).click()])
    assert.equal(pdf.headers()['content-type'], 'application/pdf')
    await button(d('sale.finish')).click()
    await button(d('scan')).click()
    await visible(page.getByText(t('c.gate.reasons.already_checked_in')))
    await page.keyboard.press('Escape')
  })

  await step('while every request stalls, the list opens, and a passenger and a pass board', async () => {
    const picture = await fetch(`${server.url}/api/v1/orders/${hopping}/pass/qr.svg`, { headers: { authorization: `Bearer ${await commuter.page.evaluate(() => JSON.parse(localStorage.getItem('chepiao.session')).token)}` } })
    await holdToCamera(await office.context.newPage(), await picture.text())
    await page.bringToFront()
    await visible(page.getByText(t(isBuilt ? 'c.gate.pageCached' : 'c.gate.pageNotCached')))
    const stalled = []
    await context.route(isBuilt ? '**' : '**/api/v1/**', (route) => {
      // The service worker answers these from its cache.
      if (route.request().url().includes('/assets/') && !route.request().serviceWorker()) return route.continue()
      stalled.push(route)
    })
    // Each wait is far shorter than the deadline of a request.
    page.setDefaultTimeout(10_000)
    await driver.goto('/driver')
    await openOwnDeparture(driver, id)
    assert(!isBuilt || stalled.some((route) => route.request().url().endsWith('/console/driver')), 'the page itself has stalled too')
    await field(d('search')).fill('mueller joerg')
    await button(d('checkIn')).click()
    await visible(row('Müller', 'checked_in'))
    await field(d('search')).fill('')
    await button(d('scan')).click()
    const lastStop = page.locator('[data-pass-boarding]').getByRole('button').last()
    await visible(lastStop)
    await driver.picture('pass-destinations')
    await lastStop.click()
    await visible(page.getByText(d('pass.toBeSent')))
    await driver.picture('pass-boarded')
    await page.keyboard.press('Escape')
    assert.equal((await tickets()).filter(({ status }) => status === 'checked_in').length, 1)

    page.setDefaultTimeout(30_000)
    await context.unrouteAll({ behavior: 'ignoreErrors' })
    await page.reload()
    await visible(row('', 'checked_in').nth(2))
    await button(t('c.gate.mergeNow')).waitFor({ state: 'detached' })
    assert.deepEqual((await tickets()).map(({ status }) => status), ['checked_in', 'checked_in', 'checked_in'])
    await driver.inspect('merged')
  })
}
