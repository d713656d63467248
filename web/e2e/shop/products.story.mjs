// A passenger of the coach demo buys, uses and refunds fares, a senior fare, a bicycle and a pass, and pays with vouchers.
import assert from 'node:assert/strict'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Inbox } from '../../../test/drill/guest-mail.mjs'
import { newFolder, removeFolder } from '../../../test/drill/server.mjs'
import { visible } from '../browser.mjs'
import { signInToApi } from '../console/harness.mjs'
import { startServer as startDemoServer } from '../console/server.mjs'
import { openBooking, placedOrder } from './booking.steps.mjs'
import { departuresIn, euros, nextDeparture, productSteps } from './products.steps.mjs'
import { allTrainsListed, chooseDate, chooseParty, chooseStations, chooseTrain } from './search.steps.mjs'
import { readSaved, until } from './trips.steps.mjs'

export const variants = ['en-phone', 'zh-desktop']

// A gate opens 24 hours before departure, so the Saver has to be on sale until then.
export async function startServer() {
  const feed = newFolder('coach')
  cpSync(new URL('../../../demo/coach', import.meta.url), feed, { recursive: true })
  const products = join(feed, 'products.toml')
  writeFileSync(products, readFileSync(products, 'utf8').replace(/^days_ahead_min.*$/m, ''))
  return startDemoServer({ feed, flags: (await new Inbox().start()).flags() }).finally(() => removeFolder(feed))
}

const route = { from: 'MUC', to: 'SZG', classCode: 'seat' }

export default async function ({ open, step, server, t }) {
  const gate = (await signInToApi(server.url, 'staff')).api
  // It reads single tickets, which a boarding pass folds away. The story `family` has that layout.
  await gate('PATCH', '/admin/catalog/settings', { values: { 'boarding-passes': 'off' } })
  const buyer = await open({ username: 'demo', options: { serviceWorkers: 'block' } })
  const { page, api, button, field, inspect } = buyer
  const { p, named, dialog, summary, ticketOf, reread, enterNames, book, makeSeniorsWithBicycles, hold, pay, buy, scan, checkIn, confirmRefund, buyCard } = await productSteps(buyer, gate)
  const soon = await nextDeparture(api, route)
  const [later] = await departuresIn(api, route, 9)

  await step('the results show the lowest fare, which the form preselects; a Saver is used, and not refunded', async () => {
    const query = `/journeys?from=${route.from}&to=${route.to}&date=${soon.date}`
    const offer = (await api('GET', query)).journeys.find(({ legs }) => legs[0].service === soon.service).classes[0]
    const saver = offer.products.find(({ code }) => code === 'saver')
    await buyer.goto(query)
    await visible(page.getByRole('article', { name: soon.service }).getByText(t('journey.fromPrice', { price: euros(saver.price) })))
    await inspect('results')
    await openBooking(buyer, soon)
    await visible(page.getByRole('radio', { name: named('saver'), checked: true }))
    await visible(page.getByText(t('terms.noRefund')))
    await enterNames(['Anna Berg', 'Ben Berg'])
    const order = await buy()
    assert.deepEqual(order.tickets.map(({ product, price }) => [product.code, price]), [['saver', saver.price], ['saver', saver.price]])
    assert.equal((await checkIn('Anna Berg')).product.code, 'saver')
    const { refusal } = (await api('GET', `/bookings/${order.order_id}`)).actions.find(({ ticket_id }) => ticket_id === order.tickets[1].ticket_id).refund
    await visible(ticketOf('Ben Berg').getByText(buyer.language === 'zh' ? refusal.detail_zh : refusal.detail))
    assert.equal(await button(t('ticket.refund')).count(), 0)
    await inspect('saver-refund')
  })

  let creditCode
  await step('a Flex is used, and another is refunded in full as a voucher', async () => {
    await book(soon, ['Cara Dahl', 'Dan Dahl'], 'flex')
    const order = await buy()
    assert.equal((await checkIn('Cara Dahl')).product.code, 'flex')
    await button(t('ticket.refund'), ticketOf('Dan Dahl')).click()
    await dialog.getByRole('checkbox', { name: p('refund.asCredit') }).check()
    await visible(dialog.getByText(p('refund.credit', { amount: euros(order.tickets[1].price) })))
    await inspect('refund-as-credit')
    await confirmRefund()
    creditCode = await page.locator('[data-voucher-code]').innerText()
    assert.deepEqual((await api('POST', '/voucher-checks', { code: creditCode })).balance, order.tickets[1].price)
    await inspect('credit')
  })

  await step('two seniors with bicycles pay with that voucher and another method; one travels, one is refunded', async () => {
    await book(soon, ['Eva Falk', 'Fritz Falk'], 'standard')
    await makeSeniorsWithBicycles(['Eva Falk', 'Fritz Falk'])
    await visible(page.getByText(p('type.agesFrom', { min: 65 })))
    await visible(page.getByText(p('seatFee', { amount: '€2.50' })))
    await visible(summary.getByText(t('booking.total'), { exact: true }))
    await visible(summary.getByText(`2 × ${named('bicycle')}`))
    await inspect('form')
    const held = await hold()
    await button(p('voucher.add')).click()
    await field(p('voucher.code')).fill('AAAA-BBBB')
    await button(p('voucher.apply')).click()
    await visible(page.locator('input[aria-invalid=true]'))
    await field(p('voucher.code')).fill(creditCode.toLowerCase())
    await button(p('voucher.apply')).click()
    await visible(button(p('voucher.add')))
    const { paid_by_voucher: paid, due } = await reread(held)
    assert(paid.amount > 0 && due.amount > 0 && paid.amount + due.amount === held.total.amount)
    await visible(page.getByText(p('voucher.paidPart', { paid: euros(paid), due: euros(due) })))
    await inspect('voucher')
    await pay(due)
    const boarded = await checkIn('Eva Falk')
    assert.deepEqual([boarded.passenger_type, boarded.extras.map(({ code }) => code)], ['senior', ['bicycle']])
    await button(t('ticket.refund'), ticketOf('Fritz Falk')).click()
    await visible(dialog.getByText(p('refund.toVoucher')))
    await confirmRefund()
    assert((await reread(held)).refunded.amount > 0)
    await visible(page.locator('[data-refund-shares]'))
    await visible(page.locator('[data-voucher-code]'))
    const { extras } = await api('GET', `/departures/${soon.leg.departure_id}/extras?from=${route.from}&to=${route.to}&class=seat`)
    assert.equal(extras.find(({ code }) => code === 'bicycle').available, 4)
    await inspect('seniors')
  })

  await step('a bicycle is added later and removed again, and a change takes another fare', async () => {
    await book(later, ['Gus Holm'], 'standard')
    const order = await buy()
    const bicycle = dialog.getByRole('checkbox', { name: named('bicycle') })
    await button(p('extras.change')).click()
    await bicycle.check()
    await visible(dialog.getByText(t('change.pay', { amount: '€9' })))
    await inspect('extras')
    await button(t('change.confirmPay'), dialog).click()
    await visible(page.getByRole('heading', { name: p('extras.unpaid') }))
    await pay({ amount: 900 }, p('extras.confirmed'))
    await visible(ticketOf('Gus Holm').getByText(named('bicycle')))
    assert.equal(await page.getByText(t('ticket.ended', { count: 1 })).count(), 0)
    await inspect('extras-added')
    await button(p('extras.change')).click()
    await bicycle.uncheck()
    await button(p('extras.confirm'), dialog).click()
    await ticketOf('Gus Holm').getByText(named('bicycle')).waitFor({ state: 'detached' })

    await button(t('ticket.change')).click()
    await allTrainsListed(buyer)
    await page.locator('[data-choice]:enabled').last().click()
    await visible(dialog.getByRole('radio', { name: named('standard'), checked: true }))
    await dialog.getByRole('radio', { name: named('flex') }).check()
    await visible(button(t('change.confirmPay'), dialog))
    await inspect('change')
    await button(t('change.confirmPay'), dialog).click()
    await visible(page.getByRole('timer'))
    await pay((await api('GET', `/bookings/${order.order_id}`)).orders.at(-1).due, t('order.confirmed.CHANGED'))
    await visible(ticketOf('Gus Holm').getByText(named('flex')))
  })

  await step('a seat that is chosen later costs the seat fee', async () => {
    await book(later, ['Gerd Holm'], 'saver')
    await buy()
    await button(t('ticket.chooseSeat')).click()
    const seat = dialog.locator('[data-seat]:not([aria-disabled=true])').last()
    const label = await seat.getAttribute('data-seat')
    await seat.click()
    await visible(dialog.getByText(t('change.pay', { amount: '€2.50' })))
    await inspect('seat')
    await button(t('change.confirmPay'), dialog).click()
    await pay({ amount: 250 }, t('order.confirmed.CHANGED'))
    await visible(ticketOf('Gerd Holm').getByText(label, { exact: false }))
    await visible(button(t('ticket.changeSeat')))
  })

  async function startSearch(from, to, party) {
    await buyer.goto('/')
    await chooseStations(buyer, { from, to })
    await chooseDate(buyer, later.date)
    await chooseParty(buyer, party)
  }

  // Returns the text of the first result that can be chosen.
  async function chooseFirstResult(picture) {
    await button(t('search.submit')).click()
    await allTrainsListed(buyer)
    await inspect(picture)
    const text = await page.locator('[data-choice]:enabled').first().innerText()
    await chooseTrain(buyer)
    return text
  }

  await step('a party is refused before anybody types a name, and then pays the total of its search', async () => {
    await gate('POST', '/admin/promo-codes', { code: 'FAMILY', percent_off: 20 })
    await startSearch('Nuremberg', 'Vienna', { childAges: [8] })
    await field(t('search.withChanges')).check()
    await page.getByRole('group', { name: t('party.otherTypes') }).getByLabel(buyer.language === 'zh' ? '长者' : 'Senior').selectOption('1')
    await field(named('bicycle')).selectOption('1')
    await button(t('promo.add')).click()
    await field(t('promo.label')).fill('FAMLY')
    await page.keyboard.press('Enter')
    await button(t('search.submit')).click()
    await visible(field(t('promo.label')).and(page.locator('[aria-invalid=true]:focus')))
    await inspect('party-refused')
    await field(t('promo.label')).fill('FAMILY')
    await page.keyboard.press('Enter')
    const result = await chooseFirstResult('party-results')
    for (const [index, name] of ['Ina Jung', 'Jo Jung', 'Kim Jung'].entries()) await field(t('passenger.name')).nth(index).fill(name)
    await visible(summary.getByText(t('booking.total'), { exact: true }))
    await inspect('party-form')
    const { total, tickets, promo_code: code } = await buy()
    assert(result.includes(t('journey.fromPrice', { price: euros(total) })), `${result} is not ${euros(total)}`)
    const firstLeg = tickets.filter(({ leg }) => leg === 1).map(({ passenger, extras = [] }) => [passenger.type, ...extras.map((extra) => extra.code)])
    assert.deepEqual([code, firstLeg], ['FAMILY', [['adult', 'bicycle'], ['senior'], ['child']]])
  })

  await step('a pet is added to both legs of that journey', async () => {
    await button(p('extras.change'), ticketOf('Jo Jung')).click()
    await dialog.getByRole('checkbox', { name: named('pet') }).check()
    await visible(dialog.getByRole('checkbox', { name: p('extras.wholeJourney'), checked: true }))
    await visible(button(t('change.confirmPay'), dialog))
    await inspect('journey-extras')
    await button(t('change.confirmPay'), dialog).click()
    await visible(page.getByRole('heading', { name: p('extras.unpaid') }))
    const { due, tickets } = (await api('GET', `/bookings/${(await placedOrder(buyer)).order_id}`)).orders.at(-1)
    assert.deepEqual(tickets.map(({ extras }) => extras[0].code), ['pet', 'pet'])
    await pay(due, p('extras.confirmed'))
  })

  await step('refunds from two orders of a booking show as one voucher', async () => {
    await book(later, ['Hal Iser', 'Hanna Iser'], 'flex')
    const { total } = await buy()
    await button(p('extras.change'), ticketOf('Hal Iser')).click()
    await dialog.getByRole('checkbox', { name: named('wheelchair') }).check()
    await button(p('extras.confirm'), dialog).click()
    await visible(page.getByText(p('extras.confirmed')))
    for (const [name, amount] of [['Hanna Iser', total.amount / 2], ['Hal Iser', total.amount]]) {
      await button(t('ticket.refund'), ticketOf(name)).click()
      await dialog.getByRole('checkbox', { name: p('refund.asCredit') }).check()
      await confirmRefund()
      await visible(page.getByText(p('card.balance', { amount: euros({ amount }) })))
    }
    assert.equal(await page.locator('[data-voucher-code]').count(), 1)
  })

  await step('a group is entered as a list and gets its discount, which a refund takes back', async () => {
    await openBooking(buyer, later)
    await page.getByRole('radio', { name: named('flex') }).check()
    await button(p('group.paste')).click()
    await field(p('group.names')).fill(['Ida', 'Jon', 'Kai', 'Lea', 'Max', 'Nia'].map((name) => `${name} Roth`).join('\n'))
    await button(p('group.add')).click()
    await visible(summary.getByText(p('discounts.group')))
    await visible(summary.getByText(p('discountsDepend')))
    await inspect('group')
    await buy()
    await button(t('ticket.refund'), ticketOf('Ida Roth')).click()
    await visible(dialog.getByText(p('refund.lostDiscountReason')))
    await inspect('lost-discount')
    await button(t('common.back'), dialog).click()
  })

  await step('a ten-trip card is bought, reserves a seat, opens the gate and is refunded', async () => {
    await buyCard(buyer, 'ten-trips', { 'passenger.name': 'Olga Prinz' })
    const pass = await placedOrder(buyer)
    const barcode = await scan(page)
    await inspect('pass')
    await startSearch('Munich', 'Vienna', {})
    await field(t('party.pass')).selectOption(pass.order_id)
    const beyond = await chooseFirstResult('pass-results')
    await visible(summary.getByText(named('ten-trips')))
    const rest = (await summary.locator('p', { has: page.getByText(t('booking.total'), { exact: true }) }).innerText()).split(/\s/).at(-1)
    assert(rest !== '€0' && beyond.includes(rest), `${beyond} is not ${rest}`)
    await openBooking(buyer, soon)
    await visible(page.getByRole('checkbox', { name: p('pass.use', { name: named('ten-trips'), holder: 'Olga Prinz' }), checked: true }))
    await visible(summary.getByText(t('booking.total'), { exact: true }))
    await inspect('reservation')
    const reservation = await buy()
    assert.deepEqual([reservation.total.amount, reservation.tickets[0].pass.pass_id], [0, pass.order_id])
    assert.equal((await gate('POST', '/checkins', { barcode })).ticket_id, reservation.tickets[0].ticket_id)

    await buyer.goto('/orders')
    await visible(page.getByRole('link', { name: named('ten-trips') }))
    await inspect('trips')
    await until(page, 'the saved pass', async () => (await readSaved(page))?.barcodes[pass.order_id])
    await page.route('**/api/**', (request) => request.abort())
    await buyer.goto(`/orders/${pass.order_id}`)
    assert.equal(await scan(page), barcode)
    await page.unrouteAll()
    await buyer.goto('/passes')
    await inspect('passes')
    await page.getByRole('link', { name: p('card.ridesLeft', { left: 9, count: 10 }) }).click()
    await button(p('card.refund')).click()
    await visible(dialog.getByText(p('card.used', { amount: '' })))
    await inspect('pass-refund')
    await confirmRefund()
    const { status, refunded, total } = await reread(pass)
    assert(status === 'REFUNDED' && refunded.amount > 0 && refunded.amount < total.amount)
    await buyer.goto('/statement')
    await inspect('statement')
  })

  await step('the waitlist keeps a bicycle, and a watch job books one', async () => {
    const [full] = await departuresIn(api, route, 10)
    await openBooking(buyer, full)
    await enterNames(['Pia Quandt'])
    await page.getByRole('checkbox', { name: named('bicycle') }).check()
    const { api: other } = await signInToApi(server.url, 'demo2')
    const legs = [{ departure_id: full.leg.departure_id, from: route.from, to: route.to, class: route.classCode }]
    const group = await other('POST', '/orders', { legs, passengers: Array.from({ length: full.seats }, (_, n) => ({ name: `Singer ${'a'.repeat(n + 1)}` })) })
    await visible(button(t('waitlist.submit')))
    await visible(summary.getByText(named('bicycle')))
    await inspect('waitlist')
    await button(t('watch.offer')).click()
    await visible(page.getByRole('checkbox', { name: named('bicycle'), checked: true }))
    await field(p('fare.heading')).selectOption('flex')
    await inspect('watch-form')
    await button(t('watch.begin')).click()
    await visible(page.getByRole('article').getByText(`${named('flex')} · ${named('bicycle')}`))
    await inspect('watch-job')
    await other('POST', `/orders/${group.order_id}/cancel`, {})
    await page.getByRole('link', { name: t('watch.payNow') }).click()
    const [{ product, extras }] = (await placedOrder(buyer)).tickets
    assert.deepEqual([product.code, extras[0].code], ['flex', 'bicycle'])
  })

  await step('a guest buys a gift card, checks its balance and refunds it', async () => {
    const guest = await open({ options: { serviceWorkers: 'block' } })
    await buyCard(guest, 'gift-25', { 'guest.email': 'gift@example.org' })
    const code = await guest.page.locator('[data-voucher-code]').innerText()
    await guest.inspect('gift-card')
    await guest.goto('/passes')
    await guest.field(p('voucher.code')).fill(code)
    await guest.button(p('voucher.check')).click()
    await visible(guest.page.getByText(p('card.balance', { amount: '€25' })))
    await guest.goto('/find-booking')
    await guest.page.getByRole('link', { name: named('gift-25') }).click()
    await guest.button(p('card.refund')).click()
    await guest.button(t('ticket.refundConfirm')).click()
    await visible(guest.page.getByText(t('order.confirmed.REFUNDED')))
  })
}
