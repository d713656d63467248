// A clerk's shift without the mouse: sales, lost responses, a change, a refund and the closing count.
import assert from 'node:assert/strict'
import { chooseOffer, chooseTrip, closeShift, enter, enterPassengers, focused, openShift, sell, shownAmount, takeCash } from './counter.steps.mjs'

const minorUnits = (text) => Math.round(Number(text.replace(/[^\d.]/g, '')) * 100)
const trip = { to: 'shhq', date: '+3', service: 'G3' }

// The server gets these requests, and the page never sees a response.
async function loseResponses(page, pattern) {
  await page.route(pattern, async (route) => {
    await route.fetch()
    await route.abort()
  })
  return () => page.unroute(pattern)
}

export default async function ({ open, step, t }) {
  const clerk = await open({ username: 'staff' })
  const { page } = clerk
  const orders = async () => (await clerk.api('GET', '/admin/orders?channel=counter')).orders
  const dialog = page.getByRole('dialog')
  let drawer = 20_000
  let sale

  await step('opens a shift', async () => {
    await openShift(clerk, { float: '200' })
    await clerk.inspect('empty')
  })

  await step('sells to two passengers, gives change and prints', async () => {
    await chooseTrip(clerk, { from: 'bjn', ...trip })
    await enterPassengers(clerk, [{ name: '李华', number: '11010519491231002X' }, { name: 'Ann Lee', number: 'E12' }])
    await page.getByText(t('passenger.numberPassport')).waitFor()
    await clerk.inspect('form')
    await enter(clerk, clerk.field(t('passenger.number')).nth(1), '34567')
    const due = minorUnits(await shownAmount(clerk, 'due'))
    await enter(clerk, clerk.field(t('c.counter.tendered')), '50')
    await page.locator('[aria-invalid=true]').waitFor()
    await clerk.inspect('too-little')
    const printed = Promise.all([page.waitForEvent('download'), page.waitForResponse(/tickets\.pdf.*tendered=500000/)])
    sale = await takeCash(clerk, '00')
    assert.equal(minorUnits(sale.change), 500_000 - due)
    assert.equal((await printed)[0].suggestedFilename(), `${sale.reference}.pdf`)
    assert.deepEqual((await orders())[0].tickets.map(({ service, status }) => `${service} ${status}`), ['G3 TICKETED', 'G3 TICKETED'])
    drawer += due
    await clerk.inspect('sold')
    await enter(clerk, clerk.button(t('c.counter.nextSale')))
  })

  await step('neither sells twice nor loses the order when responses are lost and the page is reloaded', async () => {
    const restore = await loseResponses(page, /\/counter\/orders$/)
    await chooseTrip(clerk, trip)
    await enterPassengers(clerk, [{ name: 'Bo Chen', number: 'E7654321' }])
    await focused(clerk, clerk.button(t('common.retry')))
    await restore()
    await page.reload()
    const due = minorUnits(await shownAmount(clerk, 'due'))
    assert.equal(await page.evaluate(() => JSON.stringify(sessionStorage).includes('Bo Chen')), false)
    const restorePayments = await loseResponses(page, /\/payments$/)
    assert.equal(minorUnits((await takeCash(clerk, '2000')).change), 200_000 - due)
    await restorePayments()
    assert.deepEqual((await orders()).map(({ status }) => status), ['TICKETED', 'TICKETED'])
    drawer += due
    await enter(clerk, clerk.button(t('c.counter.nextSale')))
  })

  await step('cancels a hold with Escape, and sells the next ticket', async () => {
    const passengers = [{ name: 'Cy Wu', number: 'E1111111' }]
    await chooseTrip(clerk, trip)
    await enterPassengers(clerk, passengers)
    await focused(clerk, clerk.field(t('c.counter.tendered')))
    await page.keyboard.press('Escape')
    await sell(clerk, { ...trip, passengers })
    const [sold, cancelled] = await orders()
    assert.deepEqual([sold.status, cancelled.status], ['TICKETED', 'CANCELLED'])
    drawer += sold.total.amount
  })

  await step('finds an order, changes it to a dearer class and takes the difference', async () => {
    await page.keyboard.press('F3')
    await enter(clerk, clerk.field(t('c.counter.findLabel')), sale.reference.toLowerCase())
    await clerk.button(t('c.counter.change')).waitFor()
    await page.keyboard.press('F4')
    await enter(clerk, clerk.field(t('c.counter.date')))
    await chooseOffer(clerk, { service: 'G5', keys: ['ArrowLeft'] })
    await focused(clerk, clerk.button(t('c.counter.confirmChange')))
    await clerk.inspect('change')
    drawer += minorUnits(await shownAmount(clerk, 'quote'))
    await page.keyboard.press('Enter')
    await enter(clerk, clerk.field(t('c.counter.tendered')))
    await enter(clerk, clerk.button(t('c.counter.done')))
    await page.getByText('G5 ·').first().waitFor()
    await dialog.waitFor({ state: 'detached' })
  })

  await step('refunds it, and still knows the cash to hand over after a reload', async () => {
    await clerk.button(t('c.counter.refund')).waitFor()
    await page.keyboard.press('F9')
    await focused(clerk, clerk.button(t('c.counter.confirmRefund')))
    await clerk.inspect('refund')
    const back = await shownAmount(clerk, 'quote')
    await page.keyboard.press('Enter')
    assert.equal(await shownAmount(clerk, 'hand-over'), back)
    await page.reload()
    assert.equal(await shownAmount(clerk, 'hand-over'), back)
    await clerk.inspect('refunded')
    drawer -= minorUnits(back)
    await enter(clerk, clerk.button(t('c.counter.done')))
    await clerk.inspect('order')
  })

  await step('closes the shift one yuan short, and finds it in the reconciliation', async () => {
    const id = await closeShift(clerk, { counted: String(drawer / 100 - 1), note: '<b>找错钱</b>' })
    await page.getByText(t('c.counter.shift.under', { amount: '¥1' })).waitFor()
    await page.getByText('<b>找错钱</b>').waitFor()
    assert.equal((await clerk.api('GET', `/admin/shifts/${id}`)).expected.amount, drawer)
    await clerk.inspect('shift')
    await clerk.goto('/shifts')
    await clerk.inspect('shifts')
    await clerk.goto('/shifts?tab=reconciliation')
    const cells = await page.locator('tbody tr').first().getByRole('cell').nth(1).innerText()
    assert.equal(minorUnits(cells), drawer - 20_000)
    await clerk.inspect('reconciliation')
  })
}
