// Staff find an order, take cash for it, read its passengers, add a note, refund it and see all that in its timeline.
import assert from 'node:assert/strict'
import { residentId } from '../people.mjs'
import { signInToApi } from './harness.mjs'

export const variants = ['en-phone', 'zh-desktop']

const passengers = [
  { name: 'Maria Müller', document_type: 'passport', document_number: 'C01X00T47', type: 'adult' },
  { name: '王小明', document_type: 'resident_id', document_number: residentId(), type: 'adult' },
]

async function sell(url) {
  const { api } = await signInToApi(url, 'demo')
  const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
  const { journeys } = await api('GET', `/journeys?from=北京南&to=上海虹桥&date=${date}`)
  const hold = (n, people) => {
    const [{ departure_id, from, to }] = journeys[n].legs
    return api('POST', '/orders', { legs: [{ departure_id, from: from.code, to: to.code, class: 'second' }], passengers: people })
  }
  const paid = await hold(0, [{ ...passengers[0], name: 'Tom Baker', document_number: 'P1234567' }])
  await api('POST', `/orders/${paid.order_id}/payments`, { method: 'sandbox' })
  return { paid, held: await hold(1, passengers) }
}

export default async function ({ open, step, t, server }) {
  const staff = await open({ username: 'staff' })
  await staff.api('PUT', '/admin/shop/pages/terms', { title: { en: 'Terms of carriage' }, text: { en: '# Animals\n\nDogs travel on a lead.' } })
  const { paid, held } = await sell(server.url)
  const { page, button, field } = staff
  const dialog = page.getByRole('dialog')
  const link = ({ reference }) => page.getByRole('link', { name: reference })
  const section = (name) => page.locator('section', { has: page.getByRole('heading', { name, exact: true }) })
  const addresses = []
  page.on('request', (request) => addresses.push(request.url()))
  page.on('framenavigated', (frame) => addresses.push(frame.url()))

  await step('the list filters by status', async () => {
    await staff.goto('/orders')
    await link(paid).waitFor()
    await staff.inspect('list')
    await field(t('c.orders.status')).selectOption('RESERVED')
    await link(paid).waitFor({ state: 'detached' })
    await link(held).waitFor()
    assert.match(page.url(), /status=RESERVED/)
  })

  await step('a search by name ignores the filters', async () => {
    await page.getByRole('searchbox').fill('tom baker')
    await page.keyboard.press('Enter')
    await link(paid).waitFor()
    assert.equal(await link(held).count(), 0)
  })

  await step('the global search finds a train, and opens a typed reference', async () => {
    await page.keyboard.press('Control+k')
    await page.keyboard.type(paid.tickets[0].service.toLowerCase())
    await dialog.getByRole('option', { name: paid.tickets[0].service }).first().waitFor()
    await dialog.getByRole('textbox').fill('demo')
    await dialog.getByRole('option', { name: held.reference }).waitFor()
    await staff.inspect('global-search')
    await dialog.getByRole('textbox').fill(held.reference.toLowerCase())
    await page.keyboard.press('Enter')
    await page.getByRole('heading', { name: held.reference }).waitFor()
    assert.deepEqual(addresses.filter((address) => new RegExp(`baker|${held.reference}`, 'i').test(address)), [])
  })

  await step('cash pays the order, and names are shown on request', async () => {
    await button(t('c.orders.cash.action')).click()
    await button(t('c.orders.cash.taken'), dialog).click()
    await section(t('c.orders.payments.heading')).getByRole('cell', { name: t('statement.methods.counter') }).waitFor()
    assert.equal(await page.getByText('Maria Müller').count(), 0)
    await button(t('c.orders.tickets.reveal')).click()
    await page.getByText('C01X00T47').waitFor()
  })

  await step('a note stays text', async () => {
    await field(t('c.orders.notes.label')).fill('<b>Wheelchair</b> 需要轮椅')
    await button(t('c.orders.notes.add')).click()
    await page.getByRole('listitem').getByText('<b>Wheelchair</b> 需要轮椅').waitFor()
  })

  await step('a refund without a fee appears in the timeline', async () => {
    await button(t('c.orders.more')).click()
    await page.getByRole('menuitem', { name: t('c.orders.waiver.action') }).click()
    await dialog.getByRole('checkbox').first().uncheck()
    await field(t('c.orders.waiver.reason'), dialog).selectOption('strike')
    await staff.inspect('waiver')
    await button(t('ticket.refundConfirm'), dialog).click()
    await section(t('c.orders.timeline.heading')).getByText(t('c.orders.waiver.reasons.strike')).waitFor()
    await staff.inspect('order')
  })

  await step('the timeline opens the terms that the buyer accepted', async () => {
    await button(t('c.orders.timeline.acceptedTerms', { version: 1 })).click()
    await dialog.getByText('Dogs travel on a lead.').waitFor()
    await staff.inspect('terms')
    await page.keyboard.press('Escape')
  })

  await step('resending says why it cannot', async () => {
    await button(t('c.orders.more')).click()
    await page.getByRole('menuitem', { name: t('c.orders.resend.action') }).click()
    await button(t('c.orders.resend.send')).click()
    await dialog.getByRole('alert').getByText(/Print the tickets|打印车票/).waitFor()
    await page.keyboard.press('Escape')
    await dialog.waitFor({ state: 'detached' })
  })

  await step('a refund under the rules ends the order', async () => {
    await button(t('c.orders.refund')).click()
    await dialog.getByRole('button', { name: t('c.counter.confirmRefund') }).click()
    await dialog.getByRole('button', { name: t('c.counter.done') }).click()
    await button(t('c.orders.refund')).waitFor({ state: 'detached' })
  })

  await step('the search opens a page by keyboard', async () => {
    await page.keyboard.press('/')
    await page.keyboard.insertText(t('c.orders.title'))
    await page.keyboard.press('Enter')
    await page.waitForURL('**/console/orders')
  })

  await step('the buyer sees the reference in the shop', async () => {
    const buyer = await open({ username: 'demo' })
    await buyer.page.goto(`${server.url}/orders`)
    await buyer.page.getByText(paid.reference).click()
    await buyer.page.waitForURL(/\/orders\/.+/)
    await buyer.page.getByText(`${t('order.reference')} ${paid.reference}`).waitFor()
    await buyer.picture('shop')
  })
}
