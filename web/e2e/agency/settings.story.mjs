// Settings and allocation as the super admin and as an admin, and the help as a user.
import assert from 'node:assert/strict'
import { flight } from './fixture.mjs'
import { addTerminal } from './terminal.mjs'

export const variants = ['en-phone', 'zh-desktop']

export default async function ({ open, step, t, server }) {
  const valueOf = async (key, scope) =>
    (await server.staff('GET', `/admin/agency/settings?scope=${scope}`)).settings.find((setting) => setting.key === key).value
  const rowOf = ({ page }, key) => page.locator(`[data-setting="${key}"]`)

  await step('the super admin changes a setting and resets it', async () => {
    const staff = await open({ username: 'staff' })
    const row = rowOf(staff, 'tasks.deadline')
    const enter = async (text) => {
      await staff.field(t('a.settings.items.tasks.deadline.label')).fill(text)
      await staff.page.keyboard.press('Enter')
    }
    await staff.goto('/settings')
    await enter('5')
    assert.match(await row.getByRole('alert').innerText(), /10.*86,400/)
    await staff.inspect('global')
    await enter('１,２００')
    const reset = row.getByRole('button', { name: t('a.settings.reset') })
    await reset.waitFor()
    assert.equal(await valueOf('tasks.deadline', '/south'), '1200')
    await reset.click()
    await reset.waitFor({ state: 'detached' })
    assert.equal(await row.getByRole('textbox').inputValue(), '600')
    await staff.field(t('a.settings.scope')).selectOption('/south')
    await rowOf(staff, 'signing.window').getByText(t('a.settings.globalOnly')).waitFor()
  })

  await step('an admin sets the strategy of their own terminals, also for outside users', async () => {
    const admin = await open({ username: 'north-admin' })
    await admin.goto('/allocation?scope=/south')
    await admin.page.getByText(t('a.settings.partText', { scope: '/north' })).waitFor()
    await admin.page.getByRole('radio', { name: t('a.settings.choices.load_balance') }).check()
    await admin.button(t('c.ui.save')).click()
    await admin.page.getByRole('button', { name: t('a.settings.inherit') }).waitFor()
    assert.deepEqual([await valueOf('tasks.strategy', '/north'), await valueOf('tasks.strategy', '/south')], ['load_balance', 'round_robin'])

    // Round robin would give each terminal one task.
    const strong = await addTerminal(server.url, server.staff, { office: 'PEK001', pid: 'NORTH2', weight: 100, queue: 4 })
    for (const terminal of [server.north.terminal, strong]) await terminal.call('/api/get_task')
    await server.staff('PUT', '/admin/agency/offices/PEK001/users/south-user', {})
    for (let i = 0; i < 2; ++i) await server.south.api('POST', '/tasks', { type: 'query_av', params: { ...flight, office: 'PEK001' } })
    assert.equal(await server.north.terminal.call('/api/get_task'), null)
    for (let i = 0; i < 2; ++i) await strong.finish({ result: {} })
    await server.north.runTask()
    await server.south.runTask()

    await admin.goto('/allocation')
    await admin.page.getByRole('row', { name: /NORTH2 2 66\.7%/ }).waitFor()
    assert.equal(await admin.page.getByText('SOUTH1').count(), 0)
    assert.equal(await rowOf(admin, 'leases.length').getByRole('textbox').count(), 0)
    await admin.inspect('allocation')
  })

  await step('a user searches the help and finds samples for this server', async () => {
    const user = await open({ username: 'north-user' })
    await user.goto('/help?topic=terminal')
    await user.page.getByText(`--server ${server.url} --code CODE`).waitFor()
    await user.inspect('terminal')
    await user.page.getByRole('tab', { name: t('a.help.topics.signing') }).click()
    await user.page.getByText(`curl ${server.url}/api/query_av`).waitFor()
    await user.inspect('signing')
    await user.field(t('a.help.search')).fill('40101')
    await user.page.getByText(t('a.help.found', { count: 2 })).waitFor()
    await user.inspect('search')
    await user.field(t('a.help.search')).fill('<b>zebra')
    await user.page.getByText(t('a.help.notFound')).waitFor()
  })

  await step('the super admin restates the currency, and the pages follow', async () => {
    const staff = await open({ username: 'staff' })
    await staff.goto('/settings')
    await rowOf(staff, 'money.currency').getByRole('textbox').fill('eur')
    await staff.page.keyboard.press('Enter')
    const confirm = staff.button(t('a.settings.restate.action', { to: 'EUR' }))
    await confirm.waitFor()
    await staff.inspect('restate')
    await confirm.click()
    await rowOf(staff, 'money.low_balance').getByText('€100.00').waitFor()
    const user = await open({ username: 'north-user' })
    await user.goto('/billing')
    await user.page.getByRole('main').getByText('€999.50').first().waitFor()
    assert.doesNotMatch(await user.page.locator('body').innerText(), /¥|元|CNY/)
    await user.inspect('euros')
  })
}
