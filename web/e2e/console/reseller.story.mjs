// A kiosk is set up, sells on its account, refunds, reaches its limit and reads its statement.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { chooseTrip, enter, enterPassengers, focused, shownAmount, takeCash } from './counter.steps.mjs'

const password = 'kiosk-secret-2026'
const trip = { from: 'bjn', to: 'shhq', date: '+3', service: 'G3' }
const minorUnits = (text) => Math.round(Number(text.replace(/[^\d.-]/g, '')) * 100)

export default async function ({ open, step, t }) {
  const admin = await open({ username: 'staff' })
  let kiosk, sale, price, refund

  await step('an administrator sets the kiosk up, and records its deposit', async () => {
    const { page, button, field } = admin
    await admin.goto('/resellers')
    await button(t('c.resellers.add')).click()
    const terms = { username: 'kiosk', password, company: 'Harbour Kiosk', rate: '7.5', creditLimit: '800' }
    for (const [name, text] of Object.entries(terms)) await field(t(`c.resellers.${name}`)).fill(text)
    await admin.inspect('terms')
    await button(t('c.ui.save')).click()
    await button(t('c.resellers.recordPayment')).click()
    await field(t('c.resellers.amount')).fill('200')
    await field(t('c.resellers.remark')).fill('Deposit')
    await button(t('c.ui.save')).click()
    await page.locator('[data-amount=closing]', { hasText: '200' }).waitFor()
  })

  await step('adding it again is refused at its username', async () => {
    const { page, button, field } = admin
    await admin.goto('/resellers')
    await button(t('c.resellers.add')).click()
    await field(t('c.resellers.username')).fill('kiosk')
    await button(t('c.ui.save')).click()
    await field(t('c.resellers.username')).and(page.locator('[aria-invalid=true]')).waitFor()
    await admin.inspect('namesake')
  })

  await step('the kiosk sells without a shift', async () => {
    kiosk = await open({ username: 'kiosk', password })
    await kiosk.page.addInitScript(() => Object.defineProperty(navigator, 'pdfViewerEnabled', { value: false }))
    await kiosk.goto('/')
    await kiosk.page.locator('[data-amount=available]', { hasText: '1,000' }).waitFor()
    await chooseTrip(kiosk, trip)
    await enterPassengers(kiosk, [{ name: 'Ann Lee', number: 'E1234567' }])
    price = minorUnits(await shownAmount(kiosk, 'due'))
    const printed = kiosk.page.waitForEvent('download')
    sale = await takeCash(kiosk, '')
    assert.equal((await printed).suggestedFilename(), `${sale.reference}.pdf`)
    await kiosk.page.locator('[data-amount=available]', { hasNotText: '1,000' }).waitFor()
    assert.equal(minorUnits(await shownAmount(kiosk, 'available')), 100_000 - price + Math.round(price * 0.075))
    await kiosk.inspect('sold')
    await enter(kiosk, kiosk.button(t('c.counter.nextSale')))
  })

  await step('a sale beyond the limit is refused with the amount', async () => {
    await chooseTrip(kiosk, trip)
    await enterPassengers(kiosk, [{ name: 'Bo Chen', number: 'E7654321' }])
    await enter(kiosk, kiosk.field(t('c.counter.tendered')))
    const missing = 2 * (price - Math.round(price * 0.075)) - 100_000
    await kiosk.page.getByRole('alert').filter({ hasText: String(missing / 100) }).waitFor()
    await kiosk.inspect('beyond-the-limit')
    await kiosk.page.keyboard.press('Escape')
    await kiosk.page.locator('[role=combobox]:focus').waitFor()
  })

  await step('it finds the first sale and refunds it to its account', async () => {
    await kiosk.page.keyboard.press('F3')
    await enter(kiosk, kiosk.field(t('c.counter.findLabel')), 'Ann Lee')
    await kiosk.button(t('c.counter.refund')).waitFor()
    await kiosk.inspect('booking')
    await kiosk.page.keyboard.press('F9')
    await focused(kiosk, kiosk.button(t('c.counter.confirmRefund')))
    await kiosk.page.getByText(t('order.refundTo.agency')).waitFor()
    refund = minorUnits(await shownAmount(kiosk, 'quote'))
    await kiosk.page.keyboard.press('Enter')
    await focused(kiosk, kiosk.button(t('c.counter.done')))
    assert.equal(minorUnits(await shownAmount(kiosk, 'hand-over')), refund)
    await kiosk.inspect('refunded')
    await kiosk.button(t('c.counter.done')).click()
  })

  await step('it reads and saves its statement', async () => {
    await kiosk.goto('/reseller')
    await kiosk.page.getByRole('link', { name: sale.reference }).waitFor()
    await kiosk.inspect('sales')
    await kiosk.page.getByRole('tab', { name: t('c.resellers.statement') }).click()
    const commission = Math.round((price - refund) * 0.075)
    const expected = { opening: 0, sales: -price, refunds: refund, commission, payments: 20_000, closing: 20_000 - price + refund + commission }
    for (const [name, amount] of Object.entries(expected)) assert.equal(minorUnits(await shownAmount(kiosk, name)), amount, name)
    await kiosk.inspect('statement')
    const [file] = await Promise.all([kiosk.page.waitForEvent('download'), kiosk.button('CSV').click()])
    assert.match(readFileSync(await file.path(), 'utf8'), new RegExp(`${sale.reference},${(-price / 100).toFixed(2)}`))
  })

  await step('a second kiosk finds nothing of the first', async () => {
    await admin.api('PUT', '/admin/resellers/rival', { password, commission_rate: 0, credit_limit: 0 })
    const rival = await open({ username: 'rival', password })
    await rival.goto(`/counter/orders/${sale.orderId}`)
    await rival.page.getByRole('alert').waitFor()
    assert.equal(await rival.page.getByText(sale.reference).count(), 0)
    await rival.page.keyboard.press('F3')
    await enter(rival, rival.field(t('c.counter.findLabel')), sale.reference)
    await rival.page.getByText(t('c.counter.findNone')).waitFor()
  })

  await step('the administrator sees the same statement', async () => {
    await admin.goto('/resellers')
    await admin.inspect('list')
    await admin.page.getByRole('link', { name: 'kiosk' }).click()
    assert.equal(await shownAmount(admin, 'closing'), await shownAmount(kiosk, 'closing'))
    await admin.inspect('reseller')
  })

  await step("the kiosk hands over the operator's refund, and the operator sees it", async () => {
    await admin.api('POST', `/admin/counter/orders/${sale.orderId}/fee-returns`, { reason: 'other' })
    await admin.goto('/resellers/kiosk')
    await admin.page.locator('[data-owed-refunds]').getByText(sale.reference).waitFor()
    await admin.inspect('owed')
    await kiosk.goto('/reseller')
    await kiosk.page.locator('[data-owed-refunds]').waitFor()
    await kiosk.inspect('to-hand-over')
    await kiosk.page.locator('[data-owed-refunds]').getByRole('link', { name: sale.reference }).click()
    await kiosk.button(t('c.counter.payOut')).waitFor()
    await kiosk.inspect('due')
    await kiosk.button(t('c.counter.payOut')).click()
    await kiosk.page.getByRole('dialog').getByRole('button', { name: t('c.counter.payOut') }).click()
    await kiosk.page.locator('[data-amount=handed-over]').nth(1).waitFor()
    await admin.goto(`/counter/orders/${sale.orderId}`)
    assert.equal(minorUnits(await admin.page.locator('[data-amount=handed-over]').nth(1).innerText()), price - refund)
    await admin.inspect('handed-over')
  })
}
