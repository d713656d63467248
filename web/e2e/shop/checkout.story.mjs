// A guest family from search to payment, through Back, a reload and their own unpaid order; then a sold-out train.
import assert from 'node:assert/strict'
import { Inbox } from '../../../test/drill/guest-mail.mjs'
import { visible } from '../browser.mjs'
import { demoPassword, signInToApi } from '../console/harness.mjs'
import { startServer as startDemoServer } from '../console/server.mjs'
import { enterPassengers } from './booking.steps.mjs'
import { chooseDate, chooseParty, chooseStations, chooseTrain } from './search.steps.mjs'
import { dateIn, findLeg } from './trips.steps.mjs'

export const variants = ['en-phone', 'zh-desktop']

export const startServer = async () => startDemoServer({ flags: (await new Inbox().start()).flags() })

export default async function ({ open, step, server, t, language }) {
  const staff = (await signInToApi(server.url, 'staff')).api
  await staff('PATCH', '/admin/catalog/settings', { values: { 'guest-checkout': 'on' } })
  const buyer = await open({ options: { serviceWorkers: 'block' } })
  const { page, api, button, field, inspect } = buyer
  const date = await dateIn(api, 3)
  const className = language === 'zh' ? '二等座' : 'Second'
  const summary = page.getByRole('region', { name: t('booking.summary') })
  let resultTile
  let held

  async function orderPlacedBy(label) {
    const [response] = await Promise.all([page.waitForResponse((each) => each.url().endsWith('/api/v1/orders') && each.ok()), button(t(label)).click()])
    await visible(page.getByRole('timer'))
    return response.json()
  }

  await step('suggestions follow an input method, and Back keeps the search', async () => {
    await buyer.goto('/')
    await page.getByRole('combobox', { name: t('search.from'), exact: true }).focus()
    const devtools = await buyer.context.newCDPSession(page)
    await devtools.send('Input.imeSetComposition', { text: "qu'fu", selectionStart: 5, selectionEnd: 5 })
    await page.getByRole('listbox').getByRole('option').first().filter({ hasText: '曲阜' }).click()
    await chooseStations(buyer, { from: '北京南', to: '上海虹桥' })
    await chooseDate(buyer, date)
    await chooseParty(buyer, { childAges: [8], infants: 1 })
    await inspect('party')
    await button(t('search.submit')).click()
    resultTile = await page.getByRole('article', { name: 'G1', exact: true }).locator('[data-choice]', { hasText: className }).innerText()
    const address = page.url()
    await page.goBack()
    await button(t('search.submit')).click()
    await page.waitForURL(address)
  })

  await step('a reload keeps the form, and three people get two seats at the total of the results', async () => {
    await chooseTrain(buyer, { train: 'G1', className })
    await enterPassengers(buyer, ['Li Hau', 'Li Ming', 'Li Bao'])
    await field(t('guest.email')).fill('li@example.org')
    await field(t('seat.choose')).check()
    for (const seat of ['2A', '2B']) await page.locator(`[data-seat="${seat}"]`).click()
    await page.reload()
    await visible(summary.getByRole('listitem').filter({ hasText: t('passenger.types.child') }).getByText('2B'))
    held = await orderPlacedBy('booking.hold')
    assert.deepEqual(held.tickets.map(({ passenger, place }) => `${passenger.type} ${place}`), ['adult seat', 'child seat', 'child lap'])
    assert.equal(Number(/¥([\d.]+)/.exec(resultTile.replaceAll(',', ''))[1]), held.total.amount / 100, resultTile)
  })

  await step('after Back, the same form resumes the hold', async () => {
    await page.goBack()
    await visible(button(t('hold.resume')))
    await inspect('held')
    await button(t('booking.hold')).click()
    await page.waitForURL(`**/orders/${held.order_id}`)
  })

  await step('a corrected name replaces it with the same seats, and paying clears the tab', async () => {
    await page.goBack()
    await field(t('passenger.name')).first().fill('Li Hua')
    await button(t('booking.hold')).click()
    await visible(page.getByRole('dialog'))
    await inspect('replace')
    const { tickets } = await orderPlacedBy('hold.replace')
    assert.deepEqual(tickets.slice(0, 2).map(({ passenger, seat }) => `${passenger.name} ${seat}`), ['Li Hua 2A', 'Li Ming 2B'])
    await page.reload()
    await page.getByRole('button', { name: t('order.pay', { amount: '¥' }) }).click()
    await visible(page.getByRole('button', { name: t('ticket.enlarge') }))
    assert.doesNotMatch(await page.evaluate(() => JSON.stringify({ ...sessionStorage })), /Li Ming|li@example/)
  })

  await step('a sold-out train offers a watch job, which is filled in after signing in', async () => {
    const id = (await findLeg(api, { train: 'G3', days: 3 })).leg.departure_id
    const { coaches } = await api('GET', `/departures/${id}`)
    await staff('POST', `/admin/departures/${id}/block`, { seats: coaches.filter(({ classes }) => classes.length).map(({ number }) => ({ coach: number })) })
    await buyer.goto(`/journeys?from=VNP&to=AOH&date=${date}&passengers=2`)
    await visible(button(t('watch.offer', { mode: 'rail' })))
    await inspect('sold-out')
    await button(t('watch.offer', { mode: 'rail' })).click()
    await field(t('account.username')).fill('demo')
    await field(t('account.password')).fill(demoPassword)
    await page.keyboard.press('Enter')
    await enterPassengers(buyer, ['Wang Fang', 'Zhao Lei'])
    const [response] = await Promise.all([page.waitForResponse((each) => each.url().endsWith('/watch-jobs') && each.request().method() === 'POST'), button(t('watch.begin')).click()])
    const { wish } = await response.json()
    assert.deepEqual([wish.dates, wish.services, wish.classes[0], wish.passengers], [[date], ['G3'], 'second', 2])
  })
}
