// An operator sets up Saver, Flex, a senior fare, bicycles and a ten-trip card without a file, and a passenger buys, uses and refunds each.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { assertNoProducts, openBooking, placedOrder } from '../shop/booking.steps.mjs'
import { euros, nextDeparture, productSteps } from '../shop/products.steps.mjs'
import { activateReviewedDraft, activateWorkingDraft, reviewWorkingDraft } from './catalog.steps.mjs'
import { activateEdits, openOnCoachLine } from './pricing.steps.mjs'

export const server = { empty: true, flags: ['--unguarded'] }

// With an evening coach too, the next one always leaves within the 24 hours in which its gate is open.
async function addEveningCoach(api) {
  const stops = [{ station: 'LIS', depart: '20:00', km: 0 }, { station: 'OPO', arrive: '23:30', km: 313 }]
  await activateEdits(api, [{ collection: 'services', key: 'C2', value: { numbers: ['C2'], formation: 'bus45', days: 'daily', stops } }])
}

export default async function ({ open, step, t, server, language }) {
  const staff = await openOnCoachLine(open, server)
  const { page, button, field, goto, inspect, api } = staff
  const p = (key, values) => t(`c.pricing.${key}`, values)
  const dialog = page.getByRole('dialog')
  const inEuros = (key) => p('inCurrency', { label: p(key), currency: 'EUR' })
  const named = (zh, en) => (language === 'zh' ? zh : en)
  const row = (name) => page.getByRole('row', { name })
  async function add(action, zh, en, values) {
    await button(p(action)).click()
    await field(p('classes.nameZh'), dialog).fill(zh)
    await field(p('classes.nameEn'), dialog).fill(en)
    for (const [label, value] of Object.entries(values)) await field(label, dialog).fill(value)
  }
  const choose = (label, value) => field(p(label), dialog).selectOption(value)
  async function saveDialog() {
    await button(t('c.ui.save'), dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }
  async function buy(number, product, more) {
    const date = new Date(Date.now() + (4 + number) * 86_400_000).toISOString().slice(0, 10)
    const [{ departure_id }] = (await api('GET', `/journeys?from=LIS&to=OPO&date=${date}`)).journeys[0].legs
    const passenger = { name: 'Ana Silva', document_type: 'passport', document_number: `P123456${number}`, ...more }
    const held = await api('POST', '/orders', { legs: [{ departure_id, from: 'LIS', to: 'OPO', class: 'seat', product }], passengers: [passenger] })
    return api('POST', `/orders/${held.order_id}/payments`, { method: 'sandbox' })
  }
  const refundFee = async ({ order_id }) => (await api('POST', `/orders/${order_id}/refund-quotes`, {})).fee.amount

  await addEveningCoach(api)
  await api('PATCH', '/admin/catalog/settings', { values: { 'passengers-per-order': 20 } })
  const account = { username: 'rita', password: 'a long password 2' }
  await api('POST', '/accounts', { ...account, email: 'rita@example.org' })
  const buyer = await open({ ...account, application: 'shop', options: { serviceWorkers: 'block' } })
  const soon = await nextDeparture(api, { from: 'LIS', to: 'OPO', classCode: 'seat' })

  await step('with one fare, the shop shows no products from the search to the refund', async () => {
    const shop = await productSteps(buyer, api)
    await buyer.goto('/')
    await assertNoProducts(buyer)
    await openBooking(buyer, soon)
    await shop.enterNames(['Rita Reis'])
    await assertNoProducts(buyer)
    await buyer.inspect('one-fare')
    const { due } = await shop.hold()
    await assertNoProducts(buyer)
    await shop.pay(due)
    await buyer.button(t('ticket.refund')).click()
    await visible(shop.dialog.getByText(t('ticket.refundSum', { amount: euros(due) })))
    await assertNoProducts(buyer)
    await shop.confirmRefund()
  })

  await step('the reports of products do not depend on what the shop sells today', async () => {
    await goto('/reports/sales')
    for (const name of ['products', 'vouchers']) await visible(page.getByRole('link', { name: t(`c.reports.names.${name}`), exact: true }))
    await inspect('reports')
  })

  await step('adds a senior fare, and removes the child fare', async () => {
    await goto('/catalog/fares?tab=passengers')
    const tab = await page.getByRole('tab', { selected: true }).boundingBox()
    assert(tab.x + tab.width <= page.viewportSize().width, 'the open tab is cut off')
    await add('types.add', '老人', 'Senior', { [p('passengerRules.pays')]: '50', [p('types.ageMin')]: '65', [p('types.proofZh')]: '身份证件', [p('types.proofEn')]: 'Identity card' })
    await inspect('passenger-type')
    await saveDialog()
    await row(t('passenger.types.child')).getByRole('button').last().click()
    await dialog.getByRole('button').last().click()
    await row(t('passenger.types.child')).waitFor({ state: 'detached' })
    await inspect('passenger-types')
  })

  await step('adds Flex as the default, with free refunds and changes', async () => {
    await goto('/catalog/products')
    await inspect('none')
    await add('products.fare.add', '灵活票', 'Flex', { [inEuros('products.surcharge')]: '2.50' })
    await dialog.getByLabel(p('products.makeDefault')).check()
    await choose('terms.title', 'own')
    await saveDialog()
  })

  await step('adds Saver, with a contingent and a fee', async () => {
    await add('products.fare.add', '特惠票', 'Saver', { [p('products.percent')]: '70', [p('products.contingent')]: '10', [p('multipliers.aheadFrom')]: '3' })
    await choose('terms.title', 'own')
    await choose('rules.refund', 'fee')
    await field(p('terms.fee.refund'), dialog).fill('50')
    await field(p('terms.hours.refund'), dialog).fill('24')
    await choose('rules.change', 'never')
    await inspect('fare')
    await saveDialog()
    await button(p('moveUpNamed', { name: named('特惠票', 'Saver') })).click()
    await page.getByRole('row').nth(1).getByText(named('特惠票', 'Saver')).waitFor()
  })

  await step('adds bicycles, after a contradiction is shown at its field', async () => {
    await add('products.extra.add', '自行车', 'Bicycle', { [inEuros('products.price')]: '9', [p('products.places')]: '5', [p('products.perTicket')]: '6' })
    await choose('products.category', 'bicycle')
    await button(t('c.ui.save'), dialog).click()
    await field(p('products.perTicket'), dialog).and(page.locator('[aria-invalid=true]')).waitFor()
    await inspect('extra')
    await field(p('products.perTicket'), dialog).fill('1')
    await saveDialog()
  })

  await step('adds a ten-trip card and discounts', async () => {
    await add('products.pass.add', '十次卡', 'Ten-trip card', { [inEuros('products.price')]: '120', [p('products.rides')]: '10', [p('products.validDays')]: '180' })
    await dialog.getByText(p('moreOptions')).click()
    await inspect('pass')
    await saveDialog()
    await button(p('discounts.edit')).click()
    await field(p('inPercent', { label: p('discounts.return') }), dialog).fill('10')
    await button(p('discounts.addGroup'), dialog).click()
    await field(p('discounts.passengers'), dialog).fill('60')
    await dialog.getByRole('link', { name: p('discounts.raiseLimit') }).waitFor()
    await inspect('discounts')
    await saveDialog()
    await page.getByText(p('discounts.group', { count: 60 })).waitFor()
    await inspect('all')
  })

  await step('tests the price of a senior on Saver', async () => {
    await goto('/catalog/fares/tester')
    await field(p('passengerType')).selectOption('senior')
    await field(p('tester.product')).selectOption('saver')
    await page.locator('[data-result=draft]').getByText(p('tester.refund', { fee: '€3.48', returned: '€3.48' })).waitFor()
    await page.locator('[data-result=in-force]').getByText(p('tester.refusal.unknown_product')).waitFor()
    await inspect('tester')
  })

  await step('reviews and activates it, and passengers can buy it all', async () => {
    assert.deepEqual((await api('GET', '/products')).products.map(({ code }) => code), ['standard'])
    await reviewWorkingDraft(staff)
    await page.getByText(t('c.catalog.difference.share', { percent: 70 })).waitFor()
    await inspect('review')
    await activateReviewedDraft(staff)
    const { products, return_percent } = await api('GET', '/products')
    const ofKind = (kind) => products.filter((each) => each.kind === kind).map(({ code, amount }) => `${code} ${amount.amount}`)
    assert.deepEqual([ofKind('fare'), ofKind('extra'), ofKind('pass'), return_percent], [['saver 0', 'flex 250'], ['bicycle 900'], ['ten-trip-card 12000'], 10])
    const saver = await buy(1, 'saver', { type: 'senior', extras: [{ code: 'bicycle' }] })
    assert.deepEqual([saver.total.amount, await refundFee(saver)], [696 + 900, 798])
    const flex = await buy(2)
    assert.deepEqual([flex.total.amount, await refundFee(flex)], [1990 + 250, 0])
  })

  await step('changes the terms of a fare on sale', async () => {
    await goto('/catalog/products')
    await button(p('editNamed', { name: named('特惠票', 'Saver') })).click()
    await field(p('terms.fee.refund'), dialog).fill('10')
    for (const key of ['terms.hours.refund', 'multipliers.aheadFrom']) await field(p(key), dialog).clear()
    await saveDialog()
    await activateWorkingDraft(staff)
    assert.equal(await refundFee(await buy(3, 'saver')), 139)
    await goto('/catalog/products')
    await button(p('editNamed', { name: named('特惠票', 'Saver') })).click()
    await dialog.getByRole('link', { name: p('terms.editor') }).click()
    assert(await page.getByRole('checkbox', { name: named('特惠票', 'Saver') }).isChecked())
    await inspect('rules')
  })

  const shop = await productSteps(buyer, api)

  // Of the two passengers, the first travels and the second is refunded.
  async function useAndRefund([first, second], expected) {
    const order = await shop.buy()
    const { product, passenger_type: type, extras = [] } = await shop.checkIn(first)
    await buyer.button(t('ticket.refund'), shop.ticketOf(second)).click()
    await shop.confirmRefund()
    const { total, refunded } = await shop.reread(order)
    assert.deepEqual({ boarded: [product.code, type, ...extras.map(({ code }) => code)], paid: total.amount, refunded: refunded.amount }, expected)
  }

  await step('a passenger buys, uses and refunds Saver', async () => {
    const names = ['Rita Reis', 'Rui Reis']
    await buyer.goto('/')
    await shop.book(soon, names, 'saver')
    await useAndRefund(names, { boarded: ['saver', 'adult'], paid: 2 * 1393, refunded: 1393 - 139 })
  })

  await step('and Flex, for seniors with bicycles', async () => {
    const names = ['Sara Sousa', 'Tiago Sousa']
    await shop.book(soon, names, 'flex')
    await shop.makeSeniorsWithBicycles(names)
    const price = 995 + 250 + 900
    await visible(shop.summary.getByText(euros({ amount: 2 * price })))
    await useAndRefund(names, { boarded: ['flex', 'senior', 'bicycle'], paid: 2 * price, refunded: price })
  })

  await step('and a ten-trip card, also after its sale has ended', async () => {
    await shop.buyCard(buyer, 'ten-trip-card', { 'passenger.name': 'Vera Vaz' })
    const pass = await placedOrder(buyer)
    const barcode = await shop.scan(buyer.page)
    await goto('/catalog/products')
    await button(p('editNamed', { name: shop.named('ten-trip-card') })).click()
    await dialog.getByText(p('moreOptions')).click()
    await dialog.getByLabel(p('products.onSale')).uncheck()
    await saveDialog()
    await activateWorkingDraft(staff)

    await buyer.goto('/')
    await openBooking(buyer, soon)
    await visible(shop.summary.getByText(t('booking.total'), { exact: true }))
    const { total, tickets } = await shop.buy()
    assert.deepEqual([total.amount, (await api('POST', '/checkins', { barcode })).ticket_id], [0, tickets[0].ticket_id])
    await buyer.page.getByRole('link', { name: t('app.cards.passes'), exact: true }).click()
    const card = buyer.page.getByRole('link', { name: shop.p('card.ridesLeft', { left: 9, count: 10 }) })
    await visible(card)
    await buyer.inspect('withdrawn-pass')
    await card.click()
    await buyer.button(shop.p('card.refund')).click()
    await shop.confirmRefund()
    // The ride counts at the default fare.
    assert.equal((await shop.reread(pass)).refunded.amount, 12000 - (1990 + 250))
    assert.equal(await buyer.page.getByText(shop.p('card.refundFree')).count(), 0)
  })
}
