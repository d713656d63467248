// A coach company's counter beyond cash: changes, seats, no names, a split payment, a void, goodwill and the closing count.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { chooseTrip, closeShift, enter, enterPassengers, finishedSale, focused, openShift, shownAmount, takeCard, voidSale } from './counter.steps.mjs'

export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)) }
export const variants = ['en-desktop']

export default async function ({ open, step, t, language }) {
  const clerk = await open({ username: 'staff' })
  const { page } = clerk
  const { keyboard } = page
  const dialog = page.getByRole('dialog')
  const orderOf = ({ orderId }) => clerk.api('GET', `/admin/orders/${orderId}`)
  const card = language === 'zh' ? '银行卡' : 'Card'
  let sale

  async function chooseTripAndFare(trip) {
    await chooseTrip(clerk, { date: '+5', ...trip })
    await enter(clerk, page.locator('[type=radio][value]'))
  }

  await step('names a tender', async () => {
    await clerk.goto('/shifts')
    await clerk.button(t('c.counter.tender.edit')).click()
    await clerk.button(t('c.counter.tender.add')).click()
    await clerk.inspect('tenders')
    await enter(clerk, clerk.field(t('c.counter.tender.name')), 'Warrant')
    await dialog.waitFor({ state: 'detached' })
  })

  await step('sells a nameless journey with a change on chosen seats, for cash and card', async () => {
    await openShift(clerk, { float: '50' })
    await chooseTripAndFare({ from: 'NUE', to: 'VIE' })
    await keyboard.press('F1')
    const seats = []
    for (const map of [0, 1]) {
      await dialog.getByRole('grid').nth(1).waitFor()
      await focused(clerk, dialog.getByRole('grid').nth(map).locator('[data-seat]'))
      await keyboard.press('ArrowRight')
      seats.push(await page.locator(':focus').getAttribute('data-seat'))
      await keyboard.press('Enter')
    }
    await clerk.inspect('seats')
    await enter(clerk, clerk.button(t('c.counter.done')))
    await clerk.inspect('form')
    await enterPassengers(clerk, [{}])
    await page.getByRole('radio', { name: 'Warrant' }).waitFor()
    await clerk.inspect('payment')
    sale = await takeCard(clerk, { cash: '10' })
    assert.deepEqual((await orderOf(sale)).tickets.map(({ seat, passenger }) => [seat, passenger.name]), seats.map((seat) => [seat, '']))
    await keyboard.press('Enter')
  })

  // The requests are answered only after `type` has finished.
  async function typeAhead(pattern, type) {
    let answer
    const typed = new Promise((resolve) => (answer = resolve))
    await page.route(pattern, (route) => typed.then(() => route.fallback()))
    await type()
    answer()
  }

  await step('voids a card sale that was typed ahead, with an input method', async () => {
    const inputMethod = await page.context().newCDPSession(page)
    await typeAhead('**/journeys?*', async () => {
      await enter(clerk, page.getByRole('combobox', { name: t('c.counter.to'), exact: true }), 'MUC')
      await keyboard.type('+5\n\n\n')
      await inputMethod.send('Input.imeSetComposition', { text: 'lilei', selectionStart: 5, selectionEnd: 5 })
    })
    await page.getByRole('radiogroup', { name: t('c.counter.trainAndClass') }).waitFor()
    await keyboard.insertText('李雷')
    await typeAhead('**/counter/orders', async () => {
      assert.equal(await clerk.field(t('passenger.name')).inputValue(), '李雷')
      assert.equal(await clerk.field(t('c.counter.date')).inputValue(), '+5')
      await keyboard.type('\nE1234567')
      for (const key of ['F4', 'Enter', 'ArrowDown', 'Enter']) await keyboard.press(key)
    })
    await enter(clerk, clerk.field(t('c.counter.tender.amount', { tender: card })))
    const mistake = await finishedSale(clerk)
    await voidSale(clerk)
    assert.deepEqual((await orderOf(mistake)).tickets.map(({ status }) => status), ['REFUNDED', 'REFUNDED'])
  })

  await step('brings cash from the safe, and invoices the first sale', async () => {
    await clerk.goto('/counter')
    await clerk.button(t('c.counter.transfer.title')).click()
    await clerk.inspect('transfer')
    await enter(clerk, clerk.field(t('c.counter.shift.amount')), '25')
    await dialog.waitFor({ state: 'detached' })
    await clerk.goto(`/orders/${sale.orderId}`)
    await clerk.button(t('invoice.invoice')).click()
    await clerk.field(t('invoice.name')).fill('Quill GmbH')
    await clerk.inspect('invoice')
    await Promise.all([page.waitForEvent('download'), clerk.button(t('invoice.save')).click()])
    await clerk.goto('/invoices')
    await page.getByText('Quill GmbH').waitFor()
    await clerk.inspect('invoices')
  })

  await step('refunds the first sale to its tenders, and then its fee', async () => {
    await clerk.goto(`/counter/orders/${sale.orderId}`)
    await clerk.button(t('c.counter.refund')).click()
    await dialog.getByText(t('order.refundTo.card')).waitFor()
    await clerk.inspect('refund')
    await enter(clerk, clerk.button(t('c.counter.confirmRefund')))
    assert.match(await shownAmount(clerk, 'back-card'), /[1-9]/)
    await enter(clerk, clerk.button(t('c.counter.done')))
    await clerk.button(t('c.counter.goodwill.action')).click()
    await dialog.getByRole('combobox').selectOption('medical_condition')
    await clerk.inspect('goodwill')
    await dialog.locator('[type=submit]').click()
    await clerk.button(t('c.counter.payOut')).click()
    await clerk.button(t('c.counter.payOut'), dialog).click()
    await dialog.waitFor({ state: 'detached' })
    const { total, refunded } = await orderOf(sale)
    assert.deepEqual(refunded, total)
  })

  await step("is warned on the shift's page when a count that was typed ahead is dropped", async () => {
    await clerk.goto('/counter')
    await page.locator('[data-amount=drawer]').click()
    await page.locator('[data-amount=drawer]').waitFor({ state: 'detached' })
    await clerk.loaded()
    let fail
    const failure = new Promise((resolve) => (fail = resolve))
    await page.route(/\/admin\/shifts\/\d+$/, (route) => failure.then(() => route.fulfill({ status: 500, body: '' })))
    await page.getByRole('button', { name: t('c.counter.shift.close') }).click()
    await focused(clerk, clerk.field(t('c.counter.shift.counted')))
    await keyboard.type('75\n12')
    fail()
    await page.getByText(t('c.counter.droppedKeys.text')).waitFor()
    await page.unrouteAll()
  })

  await step('counts each tender, and finds the card short', async () => {
    const id = await closeShift(clerk, { counted: '75', tenders: { [card]: '-1' } })
    const { difference, tenders, voids } = await clerk.api('GET', `/admin/shifts/${id}`)
    assert.deepEqual([difference.amount, tenders[0].difference.amount, voids], [0, -100, 1])
    await clerk.inspect('shift')
    await clerk.goto('/shifts?tab=reconciliation')
    await page.getByText(t('c.counter.reconciliation.tenderOff')).waitFor()
    await clerk.inspect('reconciliation')
    await clerk.goto('/reports/tenders')
    await page.getByRole('cell', { name: card }).first().waitFor()
    await clerk.inspect('report')
  })
}
