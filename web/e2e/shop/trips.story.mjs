// My trips: the lists, changes that are made elsewhere, and tickets without a network.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { barcodeOnScreen } from '../console/gate.steps.mjs'
import { apiClient, demoPassword, signInToApi } from '../console/harness.mjs'
import { buy, findLeg, hold, passengers, pay, readSaved, refund, seeLive, sellOut, until } from './trips.steps.mjs'

export const variants = ['en-phone', 'zh-desktop']

// A development server has no service worker, and goes on serving the pages itself.
const isBuilt = !process.env.VITE_URL

export default async function ({ server, t, step, open }) {
  const person = await open({ username: 'demo' })
  const { page, api, goto, inspect } = person
  const { api: staff } = await signInToApi(server.url, 'staff')
  const { api: other } = await signInToApi(server.url, 'demo2')
  const cards = (when = 'upcoming') => page.getByRole('list', { name: t(`trip.tabs.${when}`) }).getByRole('link')
  const card = (order) => cards().filter({ hasText: order.reference })
  const statusOn = (order, status) => card(order).getByText(t(`order.status.${status}`), { exact: true })
  const legOn = async (train, days, more) => (await findLeg(api, { train, days, ...more })).leg
  let later, back, soon, waiting

  await step('has no trips at first', async () => {
    // What an earlier release left behind.
    await page.evaluate(() => Promise.all([navigator.serviceWorker.register('/push-worker.js'), caches.open('chepiao-shop-earlier')]))
    await goto('/orders')
    await visible(page.getByText(t('trip.empty.upcoming')))
    await inspect('empty')
  })

  await step('lists upcoming trips soonest first, and the others as past', async () => {
    later = await buy(api, [await legOn('G5', 9)])
    back = await buy(api, [await legOn('G3', 5), await legOn('G4', 7, { from: 'AOH', to: 'VNP' })])
    const dropped = await buy(api, [await legOn('G7', 3)])
    await refund(api, dropped, dropped.tickets)
    await visible(card(back).getByText(t('trip.return')))
    await page.getByRole('link', { name: t('trip.tabs.past'), exact: true }).click()
    await visible(cards('past').filter({ hasText: dropped.reference }))
    assert.equal(await cards('past').count(), 1)
    await inspect('past')
    await page.getByRole('link', { name: t('trip.tabs.upcoming'), exact: true }).click()
    await visible(card(back).getByText(t('trip.outward')))
    assert.deepEqual((await cards().allInnerTexts()).map((text) => [back, later].findIndex(({ reference }) => text.includes(reference))), [0, 1])
  })

  await step('follows what happens elsewhere, without a reload', async () => {
    await page.evaluate(() => (window.wasNotReloaded = true))
    const leg = await legOn('G1', 2)
    const run = `/admin/departures/${leg.departure_id}`
    const scarce = await findLeg(other, { train: 'G101', days: 4, seats: 'business' })
    const last = await sellOut(other, scarce)
    waiting = await pay(api, await api('POST', '/waitlist', { wishes: [scarce.leg], passengers: passengers(1) }))
    await visible(statusOn(waiting, 'PAID'))
    soon = await seeLive('new order', () => hold(api, [leg], 2), cards().first().getByText(t('order.status.RESERVED'), { exact: true }))
    await inspect('unpaid-and-waitlisted')
    await seeLive('payment', () => pay(api, soon), statusOn(soon, 'TICKETED'))
    await seeLive('delay', () => staff('POST', `${run}/delay`, { minutes: 25 }), card(soon).getByText(new RegExp(t('trip.late', { delay: '25.*' }))))
    await seeLive('platform', () => staff('POST', `${run}/platform`, { station: 'VNP', platform: '12' }), card(soon).getByText(t('trip.platform', { mode: 'rail', platform: '12' })))
    await seeLive('partial refund', () => refund(api, soon, [soon.tickets[1]]), statusOn(soon, 'partlyRefunded'))
    await visible(card(soon).getByText(t('trip.ticketsLeft', { left: 1, total: 2 })))
    await visible(card(soon).getByText('¥553', { exact: true }))
    await seeLive('granted waitlist', () => refund(other, last, [last.tickets[0]]), statusOn(waiting, 'TICKETED'))
    await seeLive('cancelled train', () => staff('POST', `/admin/departures/${later.legs[0].departure_id}/cancel`, {}), card(later).getByText(t('leg.badges.cancelled'), { exact: true }))
    await visible(statusOn(later, 'REFUNDED'))
    assert(await page.evaluate(() => window.wasNotReloaded))
    await inspect('upcoming')
    await page.getByRole('link', { name: t('trip.tabs.updates'), exact: true }).click()
    await visible(page.getByText(t('notice.kinds.delayed')))
    await inspect('updates')
  })

  await step('pays by keyboard, and the order page stays live over a restart', async () => {
    const order = await hold(api, [await legOn('G9', 11)])
    await page.getByRole('link', { name: t('trip.tabs.upcoming'), exact: true }).click()
    await card(order).click()
    await visible(page.locator('h1:focus'))
    await inspect('payment')
    await page.keyboard.press('Tab') // the notice that this shop sends no email
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    await visible(page.locator(':focus').getByText(t('order.confirmed.TICKETED')))
    await server.program.stop()
    await visible(page.getByText(t('trip.offline')))
    await server.program.start()
    await page.getByText(t('trip.offline')).waitFor({ state: 'detached' })
    await seeLive('refund on the order page', () => refund(api, order, order.tickets), page.getByRole('article').getByText(t('ticket.status.REFUNDED')))
  })

  await step('saves the valid tickets and the app', async () => {
    const valid = [soon.tickets[0].ticket_id, `${waiting.order_id}-1`, ...back.tickets.map(({ ticket_id }) => ticket_id)].sort().join()
    const savedTickets = async () => Object.keys((await readSaved(page)).barcodes).map((key) => key.split(' ')[0]).sort().join()
    await until(page, 'the barcodes of the valid tickets only', async () => (await savedTickets()) === valid)
    if (!isBuilt) return
    // The registration, which holds the push subscription, gets the new worker.
    const workers = () => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).map(({ active }) => `${active?.scriptURL} ${active?.state}`))
    await until(page, 'the service worker', async () => `${await workers()}` === `${server.url}/shop-worker.js activated`)
    assert.match(`${await page.evaluate(() => caches.keys())}`, /^chepiao-shop-[0-9a-f]{16}$/)
  })

  await step('opens a ticket for the first time with the server gone and the token expired', async () => {
    const { token, refresh_token: refreshToken } = await apiClient(server.url)('POST', '/sessions', { username: 'demo', password: demoPassword, renewable: true })
    await server.program.stop()
    await page.evaluate((session) => localStorage.setItem('chepiao.session', session), JSON.stringify({ username: 'demo', token, refreshToken, expiresAt: '2020-01-01T00:00:00Z' }))
    const devtools = await person.context.newCDPSession(page)
    await devtools.send('Network.clearBrowserCache')
    if (isBuilt) await assert.rejects(goto('/agency'), /ERR_CONNECTION_REFUSED/)
    await page.emulateMedia({ colorScheme: 'dark' })
    await goto('/orders')
    await visible(page.getByText(t('trip.offline')))
    await inspect('offline-trips')
    await card(back).click()
    await page.waitForURL(`**/orders/${back.order_id}`)
    await page.reload()
    const content = Buffer.from((await barcodeOnScreen(person)).replace(/^CP1/, ''), 'base64url')
    assert.equal(content.subarray(0, 16).swap64().toString('hex'), back.order_id)
    await inspect('offline-tickets')
    await page.getByRole('button', { name: t('ticket.enlarge') }).first().click()
    assert.equal(await page.getByRole('dialog').getByRole('img').first().evaluate((code) => getComputedStyle(code).backgroundColor), 'rgb(255, 255, 255)')
    await inspect('offline-barcode')
    await page.keyboard.press('Escape')
  })

  await step('signing out clears the saved trips', async () => {
    await server.program.start()
    await page.getByText(t('trip.offline')).waitFor({ state: 'detached' })
    await page.getByRole('button', { name: t('account.signedInAs', { name: 'demo' }) }).click()
    await person.button(t('account.signOut')).click()
    await until(page, 'the saved trips to be cleared', async () => (await readSaved(page)) === undefined)
  })
}
