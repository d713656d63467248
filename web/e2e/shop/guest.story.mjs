// A guest buys on a GTFS feed with names alone, then opens the link from the email on other devices.
import assert from 'node:assert/strict'
import { readBarcode } from '../barcode.mjs'
import { startGtfsServer } from './gtfs-server.mjs'
import { chooseTrain, searchFor } from './search.steps.mjs'
import { dateIn } from './trips.steps.mjs'

export const variants = ['en-phone', 'zh-desktop']

const email = 'alex.smith@example.org'

export const startServer = () => startGtfsServer({ 101: { HAR: '09:00', MOO: '09:20', CLI: '09:40' }, 103: { HAR: '15:00', MOO: '15:20', CLI: '15:40' } })

const barcodes = ({ page, t }) => page.getByRole('img', { name: t('ticket.code', { name: 'Alex Smith' }) })

async function scanFirstTicket(person) {
  await barcodes(person).first().click()
  const enlarged = person.page.getByRole('dialog').getByRole('img').first()
  await enlarged.locator('path').first().waitFor()
  const text = await readBarcode(enlarged)
  await person.page.keyboard.press('Escape')
  return text
}

export default async function ({ open, step, t, server }) {
  const owner = await open({ username: 'owner' })
  const buyer = await open()
  const { page, field, button, inspect } = buyer
  const addresses = []
  let link
  let barcode

  await step('the operator allows guests and names alone in the console', async () => {
    await owner.page.goto(`${server.url}/console/settings`)
    await owner.page.locator('[data-setting=identity-documents] select').selectOption('optional')
    await owner.page.locator('[data-setting=guest-checkout] select').selectOption('on')
    await owner.button(t('c.settings.save')).click()
    await owner.page.getByText(t('c.settings.saved')).waitFor()
  })

  await step('a guest books for two people of the same name', async () => {
    await searchFor(buyer, { from: 'Harbour', to: 'Cliff End', date: await dateIn(buyer.api, 3) })
    await chooseTrain(buyer)
    await field(t('passenger.name')).fill('Alex Smith')
    await page.getByRole('button', { name: t('passenger.add') }).first().click()
    await page.keyboard.type('Alex Smith')
    await field(t('passenger.type')).last().selectOption('student')
    await field(t('guest.email')).fill('alex.smith')
    await button(t('booking.hold')).click()
    await page.getByText(t('passenger.numberMissing')).waitFor()
    await page.getByText(t('guest.emailInvalid')).waitFor()
    await inspect('errors')
    await field(t('passenger.type')).last().selectOption('adult')
    await field(t('guest.email')).fill(email)
    await field(t('guest.email')).blur()
    await page.getByText(t('booking.total'), { exact: true }).waitFor()
    await inspect('booking')
    await button(t('booking.hold')).click()
    await page.getByText(t('guest.willEmail', { email })).waitFor()
    await inspect('unpaid')
  })

  await step('pays and stays with the tickets, also after a reload', async () => {
    await page.getByRole('button', { name: /£25/ }).click()
    await page.getByText(t('guest.emailed', { email })).waitFor()
    await page.reload()
    await barcodes(buyer).nth(1).waitFor()
    barcode = await scanFirstTicket(buyer)
    await inspect('tickets')
    const sent = new URL((await server.inbox.email(email, 1)).link)
    link = sent.pathname + sent.hash
  })

  await step('the link opens the same tickets in a fresh browser, and no address carries its token', async () => {
    const other = await open()
    other.page.on('request', (request) => addresses.push(request.url()))
    await other.goto(link)
    assert.equal(await scanFirstTicket(other), barcode)
    assert.deepEqual([other.page.url(), ...addresses].filter((address) => address.includes(link.slice(-20))), [])
    await other.inspect('from-link')

    await other.goto('/orders')
    await other.page.getByText('Alex Smith').waitFor()
    await other.inspect('on-this-device')
    await other.button(t('guest.forget')).click()
    await other.page.getByText(t('guest.forgotten')).waitFor()
    await other.page.goto(page.url())
    await other.page.waitForURL(/\/sign-in\?/)
  })

  await step('a damaged link offers a new one', async () => {
    const { reference } = (await buyer.api('POST', '/guest-orders', { token: link.split('=')[1] })).orders[0]
    await owner.goto(link.slice(0, -5))
    await owner.page.getByRole('heading', { name: t('guest.invalidHeading') }).waitFor()
    await owner.field(t('guest.reference')).fill(reference.toLowerCase())
    await owner.field(t('guest.email')).fill(email)
    await owner.button(t('guest.send')).click()
    await owner.page.getByText(t('guest.sent')).waitFor()
    await owner.inspect('damaged-link')
    const sent = new URL((await server.inbox.email(email, 2)).link)
    await owner.goto(sent.pathname + sent.hash)
    await barcodes(owner).first().waitFor()
  })

  await step('a signed-in user refunds by the link and stays signed in', async () => {
    await owner.button(t('ticket.refundAll')).click()
    await owner.button(t('ticket.refundConfirm')).click()
    await owner.page.getByText(t('order.status.REFUNDED'), { exact: true }).first().waitFor()
    await owner.goto('/account')
    await owner.page.getByText('owner@example.org').first().waitFor()
  })
}
