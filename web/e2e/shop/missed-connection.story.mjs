// A guest family's return trip stays one booking through a missed connection, a change of plans and a cancelled train.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { signInToApi } from '../console/harness.mjs'
import { enterPassengers } from './booking.steps.mjs'
import { startGtfsServer } from './gtfs-server.mjs'
import { chooseDate, chooseParty, chooseStations, chooseTrain } from './search.steps.mjs'
import { dateIn } from './trips.steps.mjs'

export const variants = ['en-phone', 'zh-desktop']

export const startServer = () =>
  startGtfsServer({
    101: { HAR: '09:00', MOO: '09:40' },
    201: { MOO: '10:20', CLI: '11:00' },
    203: { MOO: '12:20', CLI: '13:00' },
    202: { CLI: '14:00', MOO: '14:40' },
    102: { MOO: '15:20', HAR: '16:00' },
    204: { CLI: '17:00', MOO: '17:40' },
    104: { MOO: '18:20', HAR: '19:00' },
  })

const family = ['Maya Evans', 'Tom Evans', 'Ivy Evans']
const email = 'maya@example.org'
const linkIn = ({ token }) => `/booking#token=${token}`

export default async function ({ open, step, t, server }) {
  const { api: staff } = await signInToApi(server.url, 'owner')
  await staff('PATCH', '/admin/catalog/settings', { values: { 'identity-documents': 'optional', 'guest-checkout': 'on' } })
  await staff('POST', '/admin/promo-codes', { code: 'FAMILY', percent_off: 20 })
  const buyer = await open()
  const { page, field, button, inspect } = buyer
  const dialog = page.getByRole('dialog')
  const see = (key, values) => visible(page.getByText(t(key, values)))
  const pay = () => page.getByRole('button', { name: /£/ }).click()
  const ticket = (train, name = family[0]) => page.getByRole('article', { name: `${train} ${name}` })
  const takeRoute = (trains) => button(t('remedy.take'), page.getByRole('article', { name: trains }).first()).click()
  let first, confirmation

  async function correctEmail(address) {
    await button(t('guest.correct')).click()
    await field(t('guest.email')).fill(address)
    await button(t('guest.correctSave')).click()
  }

  async function dispatch(train, action, body) {
    const { journeys } = await staff('GET', `/admin/bookings/${first.order_id}`)
    const { departure_id } = journeys.flatMap(({ legs }) => legs).find(({ service }) => service === train)
    await staff('POST', `/admin/departures/${departure_id}/${action}`, body)
  }

  async function seeTickets({ page }, trains) {
    const valid = page.getByRole('article').filter({ has: page.getByRole('img').locator('path') })
    const expected = trains.flatMap((train) => family.map((name) => `${train} ${name}`))
    await visible(valid.nth(expected.length - 1))
    assert.deepEqual(await valid.evaluateAll((all) => all.map((card) => card.ariaLabel)), expected)
    await visible(page.getByText(first.reference))
  }

  await step('an adult, a child and a lap infant book a return trip with a change of trains', async () => {
    await buyer.goto('/')
    await chooseStations(buyer, { from: 'Harbour', to: 'Cliff End' })
    await page.getByRole('radio', { name: t('search.tripTypes.return'), exact: true }).check()
    await chooseDate(buyer, await dateIn(buyer.api, 3), 'search.when.outward.date')
    await chooseDate(buyer, await dateIn(buyer.api, 5), 'search.when.inbound.date')
    await field(t('search.withChanges')).check()
    await chooseParty(buyer, { childAges: [8], infants: 1 })
    await button(t('search.submit')).click()
    await chooseTrain(buyer, { train: '101 · 201' })
    await chooseTrain(buyer, { train: '202 · 102' })
    await enterPassengers(buyer, family)
    await field(t('guest.email')).fill('maya@example.or')
    await button(t('promo.add')).click()
    await field(t('promo.label')).fill('FAMILY')
    await page.keyboard.press('Enter')
    await see('promo.discount', { code: 'FAMILY' })
    await button(t('booking.hold')).click()
    await visible(ticket('101', family[1]).getByText(t('passenger.types.child')))
    await visible(ticket('101', family[2]).getByText(t('passenger.types.infant')))
  })

  await step('corrects the email address before paying, and again afterwards', async () => {
    await correctEmail('maya')
    await see('guest.emailInvalid')
    await inspect('correct-email')
    await page.keyboard.press('Escape')
    await correctEmail('myaa@example.org')
    await see('guest.willEmail', { email: 'myaa@example.org' })
    await pay()
    await buyer.goto(linkIn(await server.inbox.email('myaa@example.org', 1)))
    await correctEmail(email)
    await see('guest.emailed', { email })
    confirmation = await server.inbox.email(email, 1)
    first = (await buyer.api('POST', '/guest-orders', { token: confirmation.token })).orders[0]
    await seeTickets(buyer, ['101', '201', '202', '102'])
  })

  await step('misses the connection, and takes the new route for nothing', async () => {
    await dispatch('101', 'delay', { minutes: 60 })
    await see('remedy.causes.missed', { arrives: '10:40', service: '201', from: 'Moorside', departs: '10:20' })
    await visible(button(t('remedy.refundWithReturn')))
    await inspect('missed')
    await takeRoute('101 · 203')
    await visible(dialog.getByText(t('change.free')))
    await button(t('change.confirm')).click()
    await see('order.confirmed.CHANGED')
    await seeTickets(buyer, ['101', '203', '202', '102'])
  })

  await step('a later first train home would not connect, so the whole return changes, with chosen seats', async () => {
    await page.getByRole('link', { name: t('change.journey') }).last().click()
    await page.getByRole('radio', { name: /^202/ }).check()
    await chooseTrain(buyer, { train: '204' })
    await button(t('change.wholeInstead')).click()
    await inspect('change')
    await chooseTrain(buyer, { train: '204 · 104' })
    await field(t('seat.choose')).check()
    await visible(dialog.getByText(t('seat.picked', { picked: 0, total: 2 })).nth(1))
    const free = dialog.locator('[data-seat][aria-pressed=false]:not([aria-disabled=true])').nth(7)
    const seat = await free.getAttribute('data-seat')
    await free.click()
    await see('seat.incomplete')
    await free.click()
    await visible(dialog.getByText('FAMILY'))
    await inspect('change-seats')
    await button(t('change.confirm')).click()
    await see('order.confirmed.CHANGED')
    await visible(ticket('204').getByText(seat))
  })

  await step('that train is cancelled and refunded, and they pay for the earlier one', async () => {
    await dispatch('204', 'cancel', {})
    await see('remedy.causes.lost', { service: '204', from: 'Cliff End', to: 'Moorside' })
    await takeRoute('202 · 102')
    await button(t('change.confirmPay')).click()
    await see('change.unpaid')
    await inspect('unpaid-change')
    await pay()
    await see('order.confirmed.CHANGED')
  })

  await step('on another device, the first link has everything under the first reference', async () => {
    const other = await open()
    await other.goto(linkIn(confirmation))
    await seeTickets(other, ['101', '203', '202', '102'])
    await visible(other.page.getByText(t('order.netTotal')).locator('..').getByText(`£${first.total.amount / 100}`))
    for (const [label, type] of [['order.pdf', 'pdf'], ['order.calendar', 'ics']]) {
      const [file] = await Promise.all([other.page.waitForEvent('download'), other.button(t(label)).click()])
      assert.equal(file.suggestedFilename(), `${first.reference}.${type}`)
    }
    await other.picture('booking')
    await other.page.getByRole('link', { name: t('order.find') }).first().click()
    const cards = other.page.locator('main a[href^="/orders/"]')
    await visible(cards.getByText(first.reference))
    assert.equal(await cards.count(), 1)
    await other.inspect('one-card')
  })

  await step('changes to another day and destination, and gives up the return when that train is cancelled', async () => {
    await page.getByRole('link', { name: t('change.journey') }).first().click()
    await page.locator(`[data-date="${await dateIn(buyer.api, 4)}"]`).click()
    await field(t('change.elsewhere')).check()
    await page.getByRole('combobox', { name: t('change.destination') }).fill('Moor')
    await page.getByRole('option', { name: 'Moorside' }).click()
    await chooseTrain(buyer, { train: '101' })
    await button(t('change.confirm')).click()
    await seeTickets(buyer, ['101', '202', '102'])
    await dispatch('101', 'cancel', {})
    await button(t('remedy.refundReturn')).click()
    await see('ticket.refundFee', { amount: '£0' })
    await button(t('ticket.refundConfirm')).click()
    await visible(page.getByText(t('order.netTotal')).locator('..').getByText('£0', { exact: true }))
    await buyer.picture('refunded')
  })
}
