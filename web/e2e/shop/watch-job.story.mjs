// A watch job from its creation on a sold-out train to the ticket.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { signInToApi } from '../console/harness.mjs'
import { enterPassenger, placedOrder } from './booking.steps.mjs'
import { dateIn, findLeg, refund, seeLive, sellOut } from './trips.steps.mjs'

export default async function ({ server, t, step, open }) {
  const person = await open({ username: 'demo' })
  const { page, api, goto, inspect, button, field } = person
  const { api: other } = await signInToApi(server.url, 'demo2')
  const last = await sellOut(other, await findLeg(other, { train: 'G101', days: 3, seats: 'business' }))
  const status = (name, on = page) => on.getByRole('article').getByRole('status').filter({ hasText: t(`watch.status.${name}`) })

  await step('creates a job for a sold-out train', async () => {
    await goto('/watch')
    await inspect('empty')
    await button(t('watch.add')).click()
    for (const [label, code, name] of [['search.from', 'VNP', '北京南'], ['search.to', 'AOH', '上海虹桥']]) {
      await page.getByRole('combobox', { name: t(label), exact: true }).fill(code)
      // By name, because the list shows the popular stations until the lookup returns.
      await page.getByRole('listbox').getByRole('option', { name }).click()
    }
    await page.getByRole('button', { name: t('watch.firstDay') }).click()
    await page.locator(`[data-day="${await dateIn(api, 3)}"]`).click()
    await field(t('watch.services')).fill('g101')
    await enterPassenger(person, 'Zhao Lei')
    await button(t('watch.begin')).click()
    await visible(page.getByText(t('watch.classMissing')))
    await page.locator('input[value=business]').check()
    await page.getByText(t('watch.more')).click()
    await inspect('form')
    await button(t('watch.begin')).click()
    await visible(status('WATCHING'))
    await inspect('watching')
  })

  await step('gets the seat that somebody else refunds', async () => {
    await seeLive('order of a watch job', () => refund(other, last, [last.tickets[0]]), status('RESERVED'))
    await visible(page.getByRole('article').getByText('¥1,748'))
    await inspect('to-pay')
  })

  await step('pays, and the job says so on another device too', async () => {
    const second = await open({ username: 'demo' })
    await second.goto('/watch')
    await visible(status('RESERVED', second.page))
    await page.getByRole('link', { name: t('watch.payNow') }).click()
    await page.getByRole('button', { name: t('order.pay', { amount: '¥1,748' }) }).click()
    await seeLive('payment of a watch job', () => visible(page.getByText(t('order.confirmed.TICKETED'))), status('TICKETED', second.page))
    const { tickets } = await placedOrder(person)
    assert.deepEqual(tickets.map(({ status, seat, passenger }) => [status, seat, passenger.name]), [['TICKETED', last.tickets[0].seat, 'Zhao Lei']])
    await inspect('ticket')
    assert.equal(await second.page.getByText(t('watch.payNow')).count(), 0)
    await visible(second.page.getByRole('link', { name: t('watch.toTickets') }))
    await second.inspect('paid')
  })

  await step('says after a refund that it does not book again', async () => {
    const order = await placedOrder(person)
    await refund(api, order, order.tickets)
    await goto('/watch')
    await visible(page.getByText(t('watch.lapsed')))
    await inspect('ended')
  })
}
