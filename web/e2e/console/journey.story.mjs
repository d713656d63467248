// An operator's first day, from an empty folder and in the browser alone: build a coach line, sell online and at
// the counter, change a fare, delay the trip, scan a ticket, close the shift and find the money in the report.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { closeShift, openShift, sell, shownAmount } from './counter.steps.mjs'
import { delayTrain } from './departures.steps.mjs'
import { barcodeOnScreen, scanTicket } from './gate.steps.mjs'
import { changeFare } from './pricing.steps.mjs'
import { readSalesTotals } from './reports.steps.mjs'
import { setUpCoachLine } from './setup.steps.mjs'

export const server = { empty: true }

// A zone in which it is early in the day, so that the coach at 14:00 is still on sale and the day does not end.
function morningZone() {
  const hourIn = (timeZone) => Number(new Date().toLocaleString('en-GB', { timeZone, hour: '2-digit', hourCycle: 'h23' }))
  const zone = ['Europe/Lisbon', 'Asia/Dubai', 'Asia/Shanghai', 'Pacific/Auckland', 'America/Los_Angeles', 'America/Sao_Paulo'].find((each) => hourIn(each) < 10)
  return { zone, today: new Date().toLocaleDateString('sv', { timeZone: zone }) }
}

const places = { zh: ['杭州', '安吉', '黄山'], en: ['Lisboa', 'Coimbra', 'Porto'] }

export default async function ({ open, step, t, language, server }) {
  const { zone, today } = morningZone()
  const [from, via, to] = places[language]
  const owner = await open()
  const buyer = await open()
  const tickets = buyer.page.getByRole('main')
  let counterSale

  await step('builds a three-stop coach line from the printed link', async () => {
    const line = { number: 'C1', seats: 40, fare: '20', returnAt: '17:00', stops: [[from, '', '14:00'], [via, '15:00', '15:05'], [to, '16:30', '']] }
    await setUpCoachLine(owner, server, { operator: { name: 'Coast Coaches', currency: 'EUR', zone }, line })
    await owner.inspect('on-sale')
  })

  await step('a passenger registers and buys in the shop', async () => {
    const { page, button, field } = buyer
    await page.goto(`${server.url}/sign-in`)
    await button(t('account.newHere')).click()
    await field(t('account.username')).fill('passenger')
    await field(t('account.password')).fill('correct horse battery')
    await field(t('account.email')).fill('passenger@example.org')
    await button(t('account.create')).click()
    for (const [label, name] of [['search.from', from], ['search.to', to]]) {
      await page.getByRole('combobox', { name: t(label) }).fill(name)
      await page.getByRole('option', { name }).first().click()
    }
    await button(t('search.submit')).click()
    await page.getByRole('article').getByRole('button', { name: '€20' }).click()
    await field(t('passenger.name')).fill('Ana Silva')
    await button(t('booking.hold')).click()
    await page.waitForURL('**/orders/*')
    await page.getByRole('button', { name: '€20' }).click()
    await visible(tickets.getByRole('button', { name: t('ticket.enlarge') }))
    await buyer.picture('ticket')
  })

  await step('changes the fare', async () => {
    await changeFare(owner, { from, to, price: '25.50' })
    await owner.inspect('fare-changed')
  })

  await step('sells at the counter for the new fare', async () => {
    await openShift(owner, { float: '100' })
    counterSale = await sell(owner, { from, to, passengers: [{ name: 'Rui Costa' }], tendered: '30' })
    assert.equal(counterSale.change, '€4.50')
    await owner.inspect('counter')
  })

  await step('delays the trip, and the passenger sees it', async () => {
    await delayTrain(owner, { train: 'C1', date: today, minutes: 20 })
    await owner.inspect('delayed')
    await buyer.page.reload()
    await visible(tickets.getByText('14:20'))
  })

  await step("scans the passenger's ticket, once", async () => {
    const barcode = await barcodeOnScreen(buyer)
    assert.equal(await scanTicket(owner, barcode), 'admit')
    await owner.inspect('gate')
    assert.notEqual(await scanTicket(owner, barcode), 'admit')
  })

  await step('closes the shift without a difference', async () => {
    await closeShift(owner, { counted: '125.50' })
    assert.match(await shownAmount(owner, 'expected'), /€125\.50$/)
    await visible(owner.page.getByText(t('c.counter.shift.balanced')))
    await owner.inspect('shift')
  })

  await step('finds only the real money in the report, and the counter sale by its reference', async () => {
    const totals = await readSalesTotals(owner)
    assert.deepEqual([totals.tickets, totals.revenue], ['1', '€25.50'])
    await owner.inspect('report')
    await owner.goto('/orders')
    await visible(owner.page.getByRole('link', { name: counterSale.reference }))
    await owner.goto('/')
    await visible(owner.page.getByText('€25.50'))
    await owner.inspect('dashboard')
  })
}
