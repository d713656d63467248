// An administrator adds an air office and manages its grants; a user sees only their own offices.
import assert from 'node:assert/strict'
import { inDays } from './fixture.mjs'

export const variants = ['en-phone', 'zh-desktop']

export default async function ({ open, step, t, server }) {
  const admin = await open({ username: 'north-admin' })
  const { page, button, field } = admin
  const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog'))
  const rowOf = (text) => page.getByRole('row').filter({ hasText: text })
  const choose = async (menu, item) => {
    await button(menu).click()
    await page.getByRole('menuitem', { name: item }).click()
  }
  const save = async () => {
    await button(t('c.ui.save'), dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }
  const grants = async () => (await admin.api('GET', '/admin/agency/offices/PEK099/users')).grants

  await step('add an office', async () => {
    await admin.goto('/offices?add=1')
    await field(t('a.offices.form.number')).fill('pek001')
    await field(t('a.offices.name'), dialog).fill('国贸 <营业部>')
    await field(t('a.offices.kind'), dialog).selectOption('air')
    await button(t('c.ui.save'), dialog).click()
    await dialog.getByText(t('a.offices.form.numberTaken')).waitFor()
    await admin.inspect('add')
    await field(t('a.offices.form.number')).fill('ｐｅｋ 099')
    await save()
    await page.getByRole('heading', { name: 'PEK099', exact: true }).waitFor()
    await page.getByText('/north', { exact: true }).waitFor()
  })

  await step('grant it to two users until a day', async () => {
    await button(t('a.offices.grants.add')).click()
    await field('north-admin', dialog).check()
    await field('north-user', dialog).check()
    assert.equal(await dialog.getByText('south-user').count(), 0)
    await field(t('a.offices.grants.lastDay')).fill(inDays(3))
    await field(t('a.offices.grants.remark'), dialog).fill('春运')
    await admin.inspect('grant')
    await save()
    await rowOf('north-user').getByText(t('a.offices.grants.states.ending')).waitFor()
  })

  await step('extend both, suspend one, revoke the other', async () => {
    await field('north-admin').check()
    await field('north-user').check()
    await choose(t('a.offices.grants.chosen', { count: 2 }), t('a.offices.grants.extend'))
    await field(t('a.offices.grants.lastDay')).fill(inDays(60))
    await save()
    await choose(t('a.offices.grants.actionsFor', { user: 'north-user' }), t('a.offices.grants.suspend'))
    await rowOf('north-user').getByText(t('a.offices.grants.states.suspended')).waitFor()
    await admin.inspect('office')
    await choose(t('a.offices.grants.actionsFor', { user: 'north-admin' }), t('a.offices.grants.revoke'))
    await button(t('a.offices.grants.revoke'), dialog).click()
    await dialog.waitFor({ state: 'detached' })
    const left = (await grants()).map(({ user, until, suspended, remark }) => [user, until.slice(0, 10), suspended, remark])
    assert.deepEqual(left, [['north-user', inDays(60), true, '春运']])
  })

  await step('close it and find it in the register', async () => {
    await button(t('a.offices.close.action')).click()
    await button(t('a.offices.close.action'), dialog).click()
    await button(t('a.offices.reopen.action')).waitFor()
    await page.getByRole('main').getByRole('link', { name: t('a.offices.title') }).click()
    await rowOf('PEK001').waitFor()
    assert.equal(await rowOf('CAN001').count(), 0)
    await admin.inspect('register')
    await field(t('a.ui.status')).selectOption('closed')
    await rowOf('PEK001').waitFor({ state: 'detached' })
    await rowOf('国贸 <营业部>').waitFor()
    await page.waitForURL(/status=closed/)
  })

  await step('a user sees their own office and its terminals', async () => {
    const user = await open({ username: 'north-user' })
    await user.goto('/offices')
    await user.page.getByRole('link', { name: 'PEK001' }).waitFor()
    assert.equal(await user.page.getByText(/PEK099|CAN001/).count(), 0)
    await user.page.getByRole('link', { name: 'PEK001' }).click()
    await user.page.getByText('NORTH1').waitFor()
    assert.equal(await user.button(t('c.ui.edit')).count(), 0)
    await user.inspect('own')
    await user.goto('/offices/CAN001')
    await user.page.getByText(t('a.offices.notFound')).waitFor()
  })

  await step("pass on the head office's Office", async () => {
    await server.staff('PUT', '/admin/agency/offices/PEK000', { name: '总部', kind: 'air' })
    await server.staff('PUT', '/admin/agency/offices/PEK000/users/north-admin', { until: `${inDays(30)}T04:00:00Z` })
    await admin.goto('/offices')
    await page.getByRole('link', { name: 'PEK000 总部' }).waitFor()
    await admin.inspect('lent')
    await page.getByRole('link', { name: 'PEK000 总部' }).click()
    await button(t('a.offices.grants.add')).click()
    await field('north-user', dialog).check()
    await field(t('a.offices.grants.lastDay')).fill(inDays(60))
    await button(t('c.ui.save'), dialog).click()
    await dialog.getByText(/after your own access|晚于您自己的授权期限/).waitFor()
    await field(t('a.offices.grants.lastDay')).fill('')
    await save()
    await rowOf('north-user').getByText(t('a.offices.grants.states.active')).waitFor()
    await admin.inspect('passed-on')
    assert.equal((await server.north.api('GET', '/offices')).offices.find(({ office }) => office === 'PEK000').until.slice(0, 10), inDays(30))
  })
}
