// A passenger's main journey: search, choose seats, pay, invoice, change and refund, then a journey with changes.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { demoPassword } from '../console/harness.mjs'
import { residentId } from '../people.mjs'
import { enterPassenger, placedOrder } from './booking.steps.mjs'
import { chooseDate, chooseStations, chooseTrain, searchFor } from './search.steps.mjs'
import { dateIn } from './trips.steps.mjs'

export const variants = ['en-phone', 'zh-desktop']

const inputs = {
  zh: { people: ['王小明'], className: '二等座', destination: '上海虹桥' },
  en: { people: ['Li Hua', 'Zhao Lei'], className: 'Second', destination: 'Shanghai Hongqiao' },
}

export default async function ({ open, step, t, language }) {
  const { people, className, destination } = inputs[language]
  const person = await open({ username: 'demo' })
  const { page, api, button, field, inspect } = person
  const date = await dateIn(api, 2)
  const dialog = page.getByRole('dialog')
  const payButton = page.getByRole('button', { name: new RegExp(`^${t('order.pay').trim()}`) })
  const barcodes = page.getByRole('img', { name: t('ticket.code').trim() })
  const seeBarcodes = (count) => visible(barcodes.nth(count - 1).locator('path, rect'))
  const seeStatus = (status) => visible(page.getByText(t(`order.status.${status}`), { exact: true }))

  await step('searches by initials and by name, and sees the stops of a train', async () => {
    await searchFor(person, { from: 'bjn', to: '上海虹桥', date })
    const first = page.getByRole('article').first()
    await first.getByRole('button', { name: t('journey.stops').trim() }).click()
    await visible(first.getByRole('listitem').filter({ hasText: destination }))
    await visible(first.getByText(t('journey.live')))
    await inspect('results')
  })

  await step('a wrong ID number is pointed out until it is corrected', async () => {
    await chooseTrain(person, { className })
    await page.waitForURL('**/book')
    for (const [index, name] of people.entries()) {
      if (index > 0) await button(t('passenger.add')).click()
      await field(t('passenger.name')).nth(index).fill(name)
      await field(t('passenger.number')).nth(index).fill('110101199001010000')
    }
    await button(t('booking.hold')).click()
    await visible(page.getByText(t('passenger.numberResident')))
    await inspect('wrong-number')
    for (const index of people.keys()) await field(t('passenger.number')).nth(index).fill(residentId())
    await page.getByText(t('passenger.numberResident')).first().waitFor({ state: 'detached' })
  })

  await step('a double click holds the chosen seats once, with a countdown', async () => {
    await page.getByLabel(t('seat.choose')).check()
    const seats = []
    while (seats.length < people.length) {
      const seat = page.locator('[data-seat][aria-pressed=false]:not([aria-disabled=true])').first()
      seats.push(await seat.getAttribute('data-seat'))
      await seat.click()
    }
    await visible(page.getByText(t('seat.picked', { picked: people.length, total: people.length })))
    await button(t('booking.hold')).dblclick()
    assert.deepEqual((await placedOrder(person)).tickets.map(({ seat }) => seat), seats)
    assert.equal((await api('GET', '/orders')).orders.length, 1)
    const timer = page.getByRole('timer')
    await visible(timer.filter({ hasNotText: (await timer.textContent()).trim() }))
    await inspect('held')
  })

  await step('pays and gets a barcode for each passenger', async () => {
    await payButton.click()
    await seeStatus('TICKETED')
    await seeBarcodes(people.length)
    assert.equal(await barcodes.count(), people.length)
    await inspect('tickets')
  })

  await step('gets an invoice', async () => {
    await button(t('invoice.heading')).click()
    await field(t('invoice.name')).fill('Smith & <Sons>')
    await inspect('invoice')
    const [file] = await Promise.all([page.waitForEvent('download'), button(t('invoice.save')).click()])
    assert.match(file.suggestedFilename(), /^\d{4}-TEST-\d{6}\.pdf$/)
    await dialog.waitFor({ state: 'detached' })
  })

  await step('finds the tickets under My trips, also after a reload', async () => {
    await page.getByRole('banner').getByRole('link', { name: t('order.list') }).click()
    await page.waitForURL('**/orders')
    await page.locator('main a[href^="/orders/"]').click()
    await seeBarcodes(people.length)
    await page.reload()
    await seeBarcodes(people.length)
  })

  await step('changes to another train', async () => {
    await button(t('ticket.change')).first().click()
    for (const name of people) await page.getByRole('checkbox', { name }).check()
    await visible(page.getByRole('article'))
    await inspect('change')
    await page.getByRole('article').nth(1).locator('[data-choice]:enabled', { hasText: className }).click()
    await visible(dialog.getByText(t('change.fee'), { exact: true }))
    await inspect('change-cost')
    await dialog.getByLabel(t('seat.choose')).check()
    assert.equal(await dialog.getByRole('grid').evaluate(({ parentElement: frame }) => frame.scrollWidth - frame.clientWidth), 0, 'the seat map is clipped')
    await person.picture('change-seats')
    await dialog.getByLabel(t('seat.choose')).uncheck()
    const mustPay = await button(t('change.confirmPay')).isVisible()
    await button(t(mustPay ? 'change.confirmPay' : 'change.confirm')).click()
    if (mustPay) await payButton.click()
    await seeStatus('TICKETED')
    await seeBarcodes(people.length)
    await visible(page.getByText(t('order.confirmed.CHANGED')))
    const [change, first] = (await api('GET', '/orders')).orders
    await person.goto(`/orders/${change.order_id}`)
    await visible(page.getByText(first.reference))
    await page.getByText(t('ticket.ended', { count: people.length })).click()
    await seeStatus('CHANGED')
    await seeBarcodes(people.length)
  })

  await step('refunds the tickets one by one', async () => {
    for (const index of people.keys()) {
      await button(t('ticket.refund')).first().click()
      await visible(dialog.getByText(t('ticket.refundSum', { amount: '|' }).split('|')[0].trim()))
      if (index === 0) await inspect('refund')
      await button(t('ticket.refundConfirm')).click()
      await dialog.waitFor({ state: 'detached' })
    }
    await seeStatus('REFUNDED')
    await visible(page.getByText(t('order.confirmed.REFUNDED')))
    await barcodes.waitFor({ state: 'detached' })
  })

  await step('has one past trip, with its credit notes', async () => {
    await person.goto('/orders?show=past')
    await page.locator('main a[href^="/orders/"]').click()
    await button(t('invoice.heading')).click()
    const note = dialog.getByRole('listitem').filter({ hasText: t('invoice.credit_note') }).first()
    for (const name of ['PDF', 'XML']) await Promise.all([page.waitForEvent('download'), note.getByRole('button', { name }).click()])
    await inspect('credit-notes')
  })

  await step('books a journey with changes as one order', async () => {
    await person.goto('/')
    await chooseStations(person, { from: '曲阜东', to: '西安北' })
    await chooseDate(person, date)
    await page.getByRole('checkbox', { name: t('search.withChanges') }).check()
    await button(t('search.submit')).click()
    await visible(page.getByRole('article').filter({ hasText: t('journey.allLegs') }))
    await inspect('changes')
    await chooseTrain(person)
    await enterPassenger(person, people[0])
    await inspect('changes-booking')
    await button(t('booking.hold')).click()
    await payButton.click()
    await seeBarcodes(2)
  })

  await step('saves a phone number, downloads all data, and cannot delete the account before the trip', async () => {
    await page.getByRole('banner').getByRole('button', { name: 'demo' }).click()
    await page.getByRole('banner').getByRole('link', { name: t('privacy.heading') }).click()
    await field(t('privacy.phone')).fill('138 0013 8000')
    await button(t('privacy.save')).click()
    await visible(page.getByRole('status').filter({ hasText: t('privacy.saved') }))
    assert.equal(await field(t('privacy.phone')).inputValue(), '+8613800138000')
    await Promise.all([page.waitForEvent('download'), button(t('privacy.export')).click()])
    await button(t('privacy.erase')).click()
    await field(t('account.username')).fill('demo')
    await field(t('account.password')).fill(demoPassword)
    const [refusal] = await Promise.all([page.waitForResponse('**/me/erasure'), button(t('privacy.eraseConfirm')).click()])
    assert.equal((await refusal.json()).code, 'journeys_ahead')
    await visible(page.getByRole('alert'))
    await inspect('my-data')
  })
}
