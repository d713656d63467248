// A coach company's counter, by keyboard: fares, extras, a promo code, a pass, a gift card and vouchers, and the cash that is left.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { chooseOffer, chooseTrip, closeShift, enter, focused, openShift, shownAmount, takeCash } from './counter.steps.mjs'
import { activateEdits } from './pricing.steps.mjs'

export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)) }

const minorUnits = (text) => Math.round(Number(text.replace(/[^\d.]/g, '')) * 100)
const trip = { from: 'MUC', to: 'SZG', date: '+5' }

export default async function ({ open, step, t, language }) {
  const clerk = await open({ username: 'staff' })
  const { page } = clerk
  const { keyboard } = page
  const orderOf = ({ orderId }) => clerk.api('GET', `/admin/orders/${orderId}`)
  const name = () => clerk.field(t('passenger.name'))
  const number = () => clerk.field(t('passenger.numberOptional'))
  const bicycle = () => page.getByRole('checkbox', { name: language === 'zh' ? /自行车/ : /Bicycle/ })
  const shownCode = () => page.locator('[data-voucher-code]').innerText()
  const nextSale = () => enter(clerk, clerk.button(t('c.counter.nextSale')))
  let drawer = 5_000
  let saver, pass, ride, code, resident

  async function choose(value, keys = []) {
    await page.locator('[type=radio][value]:focus').waitFor()
    for (const key of keys) await keyboard.press(key)
    await focused(clerk, page.locator(`[type=radio][value=${value}]`))
    await keyboard.press('Enter')
  }

  async function tabTo(locator) {
    await page.locator(':is([data-options], dialog) :is(input, select):focus').waitFor()
    for (let i = 0; i < 8 && !(await locator.and(page.locator(':focus')).count()); ++i) await keyboard.press('Tab')
    await focused(clerk, locator)
  }

  async function find({ reference }) {
    await keyboard.press('F3')
    await enter(clerk, clerk.field(t('c.counter.findLabel')), reference)
    await page.getByRole('heading', { name: t('c.counter.orderOf', { reference }) }).waitFor()
    await clerk.loaded()
  }

  await step('sells a Saver with a bicycle and a promo code', async () => {
    await clerk.api('POST', '/admin/promo-codes', { code: 'SPRING', amount_off: 200 })
    await openShift(clerk, { float: '50' })
    await chooseTrip(clerk, trip)
    await choose('saver', ['ArrowLeft'])
    await enter(clerk, name(), 'Ann Lee')
    await keyboard.press('F7')
    await tabTo(bicycle())
    await keyboard.press('Space')
    await keyboard.press('F6')
    await focused(clerk, clerk.field(t('c.counter.promoCode')))
    await clerk.inspect('form')
    await enter(clerk, clerk.field(t('c.counter.promoCode')), 'spring')
    saver = await takeCash(clerk, '50')
    const { tickets, promo_code, total } = await orderOf(saver)
    assert.deepEqual([tickets[0].product.code, tickets[0].extras[0].code, promo_code], ['saver', 'bicycle', 'SPRING'])
    assert.equal(minorUnits(saver.change), 5_000 - total.amount)
    drawer += total.amount
    await nextSale()
  })

  await step('sells a ten-trip card, and reserves a seat with it', async () => {
    await keyboard.press('F9')
    await choose('ten-trips')
    await enter(clerk, name(), 'Bo Chen')
    await clerk.inspect('card-form')
    await enter(clerk, number())
    pass = await takeCash(clerk)
    drawer += 9_900
    await nextSale()
    await chooseTrip(clerk, trip)
    await choose('standard')
    await enter(clerk, name(), 'Bo Chen')
    await keyboard.press('F7')
    await tabTo(clerk.field(t('c.counter.pass.label')))
    await enter(clerk, clerk.field(t('c.counter.pass.label')), pass.reference)
    await page.getByText(t('product.card.ridesLeft', { left: 10, count: 10 })).waitFor()
    await keyboard.press('Enter')
    assert.equal(minorUnits(await shownAmount(clerk, 'due')), 0)
    ride = await takeCash(clerk)
    assert.equal((await orderOf(pass)).card.rides_used, 1)
    await nextSale()
  })

  await step('sells a gift card, and takes it and cash for a return trip', async () => {
    await keyboard.press('F9')
    await choose('gift-25', ['ArrowRight', 'ArrowRight'])
    await takeCash(clerk)
    drawer += 2_500
    code = await shownCode()
    await clerk.inspect('gift-card')
    await nextSale()
    await chooseTrip(clerk, trip)
    await choose('flex', ['ArrowRight'])
    await keyboard.press('F8')
    await focused(clerk, clerk.field(t('c.counter.date')))
    await enter(clerk, clerk.field(t('c.counter.date')), '+6')
    await chooseOffer(clerk, {})
    await choose('standard')
    await enter(clerk, name(), 'Cy Wu')
    await enter(clerk, number())
    const total = minorUnits(await shownAmount(clerk, 'due'))
    await focused(clerk, clerk.field(t('c.counter.tendered')))
    await keyboard.press('F7')
    await enter(clerk, clerk.field(t('c.vouchers.code')), code.toLowerCase())
    assert.equal(minorUnits(await shownAmount(clerk, 'voucher')), 2_500)
    await clerk.inspect('voucher-taken')
    const sale = await takeCash(clerk, '100')
    assert.equal(minorUnits(sale.change), 10_000 - (total - 2_500))
    assert.deepEqual((await orderOf(sale)).tickets.map(({ discounts }) => discounts[0].kind), ['return', 'return'])
    drawer += total - 2_500
    await nextSale()
  })

  await step('adds a bicycle to the reservation, and refunds it all as credit', async () => {
    await find(ride)
    await clerk.button(t('c.counter.options.extras')).waitFor()
    await keyboard.press('F7')
    await tabTo(bicycle())
    await keyboard.press('Space')
    await keyboard.press('Enter')
    await focused(clerk, clerk.button(t('c.counter.extras.confirm')))
    await clerk.inspect('extras')
    await keyboard.press('Enter')
    await enter(clerk, clerk.field(t('c.counter.tendered')))
    drawer += 900
    await enter(clerk, clerk.button(t('c.counter.done')))
    await page.getByText(t('c.counter.notice.reissued')).waitFor()
    await keyboard.press('F9')
    await page.getByLabel(t('product.refund.asCredit')).check()
    await clerk.button(t('c.counter.confirmRefund')).click()
    code = await shownCode()
    await clerk.inspect('credit')
    await enter(clerk, clerk.button(t('c.counter.done')))
  })

  await step('refunds the card in cash', async () => {
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await find(pass)
    await keyboard.press('F9')
    await focused(clerk, clerk.button(t('c.counter.card.confirmRefund')))
    await clerk.inspect('card-refund')
    await keyboard.press('Enter')
    assert.equal(minorUnits(await shownAmount(clerk, 'hand-over')), 8_910)
    drawer -= 8_910
    await enter(clerk, clerk.button(t('c.counter.done')))
  })

  await step('shows the sales in the orders, and checks and issues vouchers', async () => {
    await clerk.goto('/orders')
    await clerk.inspect('orders')
    await clerk.goto(`/orders/${ride.orderId}`)
    await page.getByText(t('c.orders.timeline.kinds.extras_changed')).waitFor()
    assert.equal(await page.getByText(t('c.orders.reissued'), { exact: true }).count(), 2)
    await clerk.inspect('order')
    await clerk.goto('/vouchers')
    await clerk.field(t('c.vouchers.code')).fill(code)
    await clerk.button(t('c.vouchers.check')).click()
    assert.equal(await shownCode(), code)
    await clerk.field(t('c.vouchers.amount')).fill('15')
    await clerk.field(t('c.vouchers.reason')).fill('Delay')
    await clerk.button(t('c.vouchers.issue')).click()
    await page.getByText(t('c.vouchers.once')).waitFor()
    await clerk.inspect('vouchers')
  })

  await step('sells a fare that was added for the counter alone while its page was open', async () => {
    await clerk.goto('/counter')
    await clerk.button(t('c.counter.card.sell')).waitFor()
    await activateEdits(clerk.api, [{ collection: 'products', key: 'resident', value: { name_en: 'Local resident', percent: 50, channels: ['counter'] } }])
    await keyboard.press('F2')
    await chooseTrip(clerk, trip)
    await page.getByRole('radio', { name: 'Local resident' }).check()
    await choose('resident')
    await enter(clerk, name(), 'Di Xu')
    await enter(clerk, number())
    resident = await takeCash(clerk)
    const { tickets, total } = await orderOf(resident)
    assert.equal(tickets[0].product.code, 'resident')
    drawer += total.amount
  })

  await step('moves that ticket to another seat for the seat fee', async () => {
    await nextSale()
    await find(resident)
    await clerk.button(t('ticket.changeSeat')).waitFor()
    await clerk.inspect('booking')
    await clerk.button(t('ticket.changeSeat')).click()
    await page.locator('[data-seat]:not([aria-disabled=true])').last().click()
    assert.equal(minorUnits(await shownAmount(clerk, 'quote')), 250)
    await clerk.inspect('seat')
    await clerk.button(t('c.counter.confirmChange')).click()
    await enter(clerk, clerk.field(t('c.counter.tendered')))
    drawer += 250
    await enter(clerk, clerk.button(t('c.counter.done')))
  })

  await step('closes the shift with the right cash', async () => {
    const id = await closeShift(clerk, { counted: (drawer / 100).toFixed(2) })
    assert.equal((await clerk.api('GET', `/admin/shifts/${id}`)).difference.amount, 0)
  })
}
