// Staff read the reports of a few sales, export one, and schedule it by email.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { MailServer } from '../../../test/compat/lib/mail-server.mjs'
import { signInToApi } from './harness.mjs'
import { readReportRows, readSalesTotals } from './reports.steps.mjs'

export const server = { flags: (await new MailServer(() => 250).start()).flags() }
export const variants = ['en-phone', 'zh-desktop']

// Six tickets in three orders, of which one is refunded. Returns the revenue.
async function sell(url) {
  const { api } = await signInToApi(url, 'demo')
  const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
  const orders = []
  for (const [n, [from, to]] of [['北京南', '上海虹桥'], ['北京南', '南京南'], ['南京南', '上海虹桥']].entries()) {
    const [leg] = (await api('GET', `/journeys?from=${from}&to=${to}&date=${date}`)).journeys[0].legs
    const passengers = Array.from({ length: 3 - n }, (_, i) => ({ name: 'Tom Baker', document_type: 'passport', document_number: `P12345${n}${i}`, type: 'adult' }))
    const { order_id } = await api('POST', '/orders', { legs: [{ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: 'second' }], passengers })
    orders.push(await api('POST', `/orders/${order_id}/payments`, { method: 'sandbox' }))
  }
  const [refunded] = orders[1].tickets
  await api('POST', `/orders/${orders[1].order_id}/refunds`, { ticket_ids: [refunded.ticket_id] })
  return orders.reduce((sum, { total }) => sum + total.amount, 0) - refunded.price.amount
}

export default async function ({ open, step, t, server: { url } }) {
  const revenue = await sell(url)
  const staff = await open({ username: 'staff' })
  const { page, button, field } = staff
  const dialog = page.getByRole('dialog')
  const responseTo = (text, act) => Promise.all([page.waitForResponse((response) => response.url().includes(text)), act()])
  const openTab = (name) => responseTo(`/api/v1/admin/reports/${name}`, () => page.getByRole('link', { name: t(`c.reports.names.${name}`), exact: true }).last().click())
  const chartIsDrawn = () => page.locator('[role=img] canvas').waitFor()

  await step('the sales report has the money', async () => {
    assert.equal((await readSalesTotals(staff)).tickets, '5')
    assert.equal(await page.locator('[data-total=revenue]').getAttribute('data-amount'), String(revenue))
    await chartIsDrawn()
    await staff.inspect('sales')
  })

  await step('a range without sales is empty, and the range goes along to the next report', async () => {
    await field(t('c.reports.daysOfSale')).selectOption('lastMonth')
    await page.locator('[data-state=empty]').waitFor()
    await responseTo('/reports/sales', () => field(t('c.reports.daysOfSale')).selectOption('last7'))
    await openTab('origin-destination')
    assert.equal(await field(t('c.reports.daysOfSale')).inputValue(), 'last7')
    assert.deepEqual((await readReportRows(staff)).map((row) => row[2]), ['3', '1', '1'])
    await chartIsDrawn()
    await staff.inspect('pairs')
  })

  await step('an export has the filter of the page', async () => {
    await field(t('c.reports.fields.origin')).fill('nanjingnan')
    await responseTo('origin=', () => page.keyboard.press('Enter'))
    await button(t('c.ui.export')).click()
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name: 'CSV' }).click()])
    assert.match(file.suggestedFilename(), /^origin-destination_[\d-]+_[\d-]+\.csv$/)
    assert.equal(readFileSync(await file.path(), 'utf8').trim().split('\n').length, 3)
  })

  await step('load leads from a departure to its segments', async () => {
    await openTab('segment-load')
    await chartIsDrawn()
    await staff.inspect('load')
    await responseTo('departure=', () => page.locator('main tbody a').first().click())
    await page.getByRole('columnheader', { name: t('c.reports.fields.passengers') }).waitFor()
    await staff.inspect('segments')
    await responseTo('class=second', () => field(t('c.reports.fields.class')).selectOption('second'))
  })

  await step('a schedule is created, sent and deleted', async () => {
    await page.getByRole('link', { name: t('c.reports.schedules.title') }).click()
    await button(t('c.reports.schedules.add')).click()
    await field(t('c.reports.schedules.name'), dialog).fill('Morning 早报')
    await field(t('c.reports.schedules.recipients'), dialog).fill('Li Na <lina@example.org>；wei@example')
    await button(t('c.ui.save'), dialog).click()
    await dialog.locator('textarea[aria-invalid=true]').waitFor()
    await staff.inspect('schedule')
    await field(t('c.reports.schedules.recipients'), dialog).fill('Li Na <lina@example.org>；wei@example.org')
    await button(t('c.ui.save'), dialog).click()
    const choose = async (key) => {
      await button(t('c.reports.schedules.actionsOf', { name: 'Morning 早报' })).click()
      await page.getByRole('menuitem', { name: t(key) }).click()
    }
    const [sent] = await responseTo('/send', () => choose('c.reports.schedules.sendNow'))
    assert.equal(sent.status(), 202)
    assert.equal((await readReportRows(staff))[0][1], 'lina@example.orgwei@example.org')
    await staff.inspect('schedules')
    await choose('c.ui.delete')
    await button(t('c.ui.delete'), dialog).click()
    await page.locator('[data-state=empty]').waitFor()
  })
}
