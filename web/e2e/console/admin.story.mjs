// An administrator's round: the live dashboard, a refund that is due, a job, a waiting room, staff and the audit log.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { residentId } from '../people.mjs'
import { signInToApi } from './harness.mjs'
import { followSidebar } from './sidebar.steps.mjs'

const beijingTime = (hoursAhead) => new Date(Date.now() + (8 + hoursAhead) * 3_600_000).toISOString().slice(0, 16)
const date = beijingTime(48).slice(0, 10)

export default async function ({ open, step, t, server }) {
  const staff = await open({ username: 'staff' })
  const buyer = await signInToApi(server.url, 'demo')
  const { page, button, field } = staff
  const dialog = page.getByRole('dialog')
  const main = page.getByRole('main')
  const row = (text) => main.getByRole('row').filter({ hasText: text })
  const openTab = (title) => main.getByRole('link', { name: t(title), exact: true }).click()
  async function confirm(action) {
    await button(action, dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }

  const [leg] = (await buyer.api('GET', `/journeys?from=北京南&to=上海虹桥&date=${date}`)).journeys[0].legs
  const legs = [{ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: 'second' }]
  const hold = () => buyer.api('POST', '/orders', { legs, passengers: [{ name: '王芳', document_type: 'resident_id', document_number: residentId() }] })

  await step("the shop's menu leads to the dashboard, which follows sales by itself", async () => {
    await page.goto(server.url)
    await page.getByRole('banner').getByRole('button', { name: 'staff' }).click()
    await page.getByRole('link', { name: t('account.console') }).click()
    const tickets = main.getByRole('link', { name: t('c.dashboard.sales.tickets') })
    await visible(tickets.getByText('0', { exact: true }))
    await buyer.api('POST', `/orders/${(await hold()).order_id}/payments`, { method: 'sandbox' })
    const { order_id: id } = await hold()
    await staff.api('POST', `/admin/orders/${id}/payments`, { method: 'counter' })
    await buyer.api('POST', `/orders/${id}/refunds`, {})
    await visible(main.getByRole('link', { name: t('c.dashboard.sales.refunded_tickets') }).getByText('1', { exact: true }))
    await visible(main.locator('canvas'))
    await staff.inspect('dashboard')
    assert.match(await tickets.getAttribute('href'), /^\/console\/reports\/sales\?from=/)
  })

  await step('a figure leads to its list, where a cash refund is recorded', async () => {
    await main.getByRole('link', { name: `${t('c.dashboard.attention.refundsDue')} 1` }).click()
    await visible(row(t('c.finance.payouts.cash')))
    await staff.inspect('refunds-due')
    await button(t('c.finance.payouts.settle')).click()
    await field(t('c.finance.payouts.reference')).fill('R-17')
    await confirm(t('c.ui.confirm'))
    await visible(main.getByText(t('c.finance.payouts.empty')))
    for (const name of ['disputes', 'failed', 'providers']) {
      await openTab(`c.finance.${name}.title`)
      await visible(main.getByText(t(`c.finance.${name}.empty`)))
      await staff.inspect(name)
    }
  })

  await step('a job is paused and run, and the audit log shows who did it', async () => {
    await followSidebar(staff, '/console/jobs')
    await button(t('c.system.jobs.pause'), row('checkpoint')).click()
    await visible(button(t('c.system.jobs.resume'), row('checkpoint')))
    await Promise.all([page.waitForResponse(/checkpoint\/run/), button(t('c.system.jobs.run'), row('checkpoint')).click()])
    await visible(row('checkpoint').getByText(t('c.system.jobs.outcomes.done'), { exact: true }))
    await staff.inspect('jobs')
    await followSidebar(staff, '/console/audit-log')
    await button(t('c.system.audit.checkpoint')).click()
    await visible(main.locator('code'))
    await row(/staff (started the daily job|运行每日任务)/).getByRole('button').click()
    await staff.inspect('audit-entry')
    await page.keyboard.press('Escape')
  })

  await step('a sale gets a waiting room, another rate, and ends', async () => {
    const w = (key) => t(`c.waitingRooms.${key}`)
    await followSidebar(staff, '/console/waiting-rooms')
    await button(w('create')).click()
    const typed = { name: '春运 <b>', first_date: date, last_date: date, services: 'Q999', doors_at: beijingTime(1), opens_at: beijingTime(2), ends_at: beijingTime(3) }
    for (const [name, value] of Object.entries(typed)) await field(w(name), dialog).fill(value)
    await button(w('create'), dialog).click()
    await visible(field(w('services'), dialog).and(page.locator('[aria-invalid=true]')))
    await staff.inspect('new-sale')
    await field(w('services'), dialog).fill(leg.service)
    await confirm(w('create'))
    const act = async (action) => {
      await row(typed.name).getByRole('button').click()
      await page.getByRole('menuitem', { name: w(action) }).click()
    }
    await act('changeRate')
    await field(w('per_minute'), dialog).fill('１２０')
    await confirm(t('c.ui.save'))
    const [sale] = (await staff.api('GET', '/sales')).sales
    assert.deepEqual([sale.per_minute, sale.opens_at.slice(0, 16)], [120, typed.opens_at])
    await staff.inspect('waiting-rooms')
    await act('end')
    await confirm(w('end'))
    await visible(row(w('phases.over')))
  })

  await step('a new role is granted to a new API client, and revoked', async () => {
    await followSidebar(staff, '/console/staff')
    await openTab('c.access.roles.title')
    await button(t('c.access.roles.add')).click()
    await field(t('c.access.roles.name'), dialog).fill('Turnstile')
    await field(t('c.access.roles.id'), dialog).fill('turnstile')
    await field(t('c.access.roles.filter'), dialog).fill('checkIn')
    await dialog.locator('[value=checkIn]').check()
    await staff.inspect('new-role')
    await confirm(t('c.ui.save'))
    await visible(row('Turnstile'))

    await openTab('c.access.clients.title')
    await button(t('c.access.clients.add')).click()
    await field(t('c.access.clients.id'), dialog).fill('gate-3')
    await field(t('c.access.clients.name'), dialog).fill('Platform 3')
    await confirm(t('c.access.clients.createSecret'))
    await visible(row('gate-3'))
    await staff.inspect('api-clients')

    await openTab('c.access.staff.title')
    await button(t('c.access.staff.grant')).click()
    await field(t('c.access.staff.user'), dialog).fill('gate-3')
    await field(t('c.access.staff.role'), dialog).selectOption('turnstile')
    await confirm(t('c.access.staff.grant'))
    await visible(row('Turnstile'))
    await staff.inspect('staff')
    await row('Turnstile').getByRole('button').click()
    await confirm(t('c.access.staff.revoke'))
    await row('Turnstile').waitFor({ state: 'detached' })
  })
}
