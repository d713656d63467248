// An admin creates, approves, resets, disables and deletes users; an applicant registers and reads their profile.
import assert from 'node:assert/strict'
import { demoPassword, signInToApi } from '../console/harness.mjs'
import { flight } from './fixture.mjs'

export const variants = ['en-phone', 'zh-desktop']

export default async function ({ open, step, t, server }) {
  const [admin, guest] = await Promise.all([open({ username: 'north-admin' }), open()])
  const { page, button, field } = admin
  const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog'))
  const press = async (text) => {
    await button(text, dialog).click()
    await dialog.getByRole('button', { name: text, exact: true }).waitFor({ state: 'detached' })
  }
  const act = async (kind) => {
    await button(t('a.users.more')).click()
    await page.getByRole('menuitem', { name: t(`a.users.${kind}.action`) }).click()
    await press(t(`a.users.${kind}.action`))
  }
  const shownLink = async () => {
    const link = await dialog.locator('code').innerText()
    await press(t('a.users.done'))
    return link
  }

  await step('creates a user who can work at once', async () => {
    await admin.goto('/users?add=1')
    await field(t('account.username'), dialog).fill('north-user')
    await field(t('a.users.firstPassword')).fill(demoPassword)
    await field(t('a.ui.types.issue_ticket')).uncheck()
    await dialog.getByLabel(/PEK001/).check()
    await button(t('a.users.create')).click()
    await dialog.locator('[aria-invalid=true]').waitFor()
    assert.equal(await dialog.getByLabel(/CAN001/).count(), 0)
    await admin.inspect('add')
    await field(t('account.username'), dialog).fill('ｌｉ.ｎａ ')
    await press(t('a.users.create'))
    // Changing tickets goes with issuing them.
    const switchedOff = page.getByRole('listitem').filter({ hasText: t('a.users.reasons.notSelected') })
    for (const type of ['issue_ticket', 'change_ticket']) await switchedOff.filter({ hasText: t(`a.ui.types.${type}`) }).waitFor()
    assert.equal(await switchedOff.count(), 2)
    await button(t('a.users.limits')).click()
    await field(t('a.users.credit')).fill('￥1,000')
    await button(t('c.ui.save'), dialog).click()
    await dialog.locator('[aria-invalid=true]').waitFor() // only the operator grants credit
    await field(t('a.users.credit')).fill('0')
    await field(t('a.users.lowBalance')).fill('￥1,000')
    await press(t('c.ui.save'))
    await (await signInToApi(server.url, 'staff')).api('PUT', '/admin/agency/members/li.na', { credit: '1000' })
    const { api } = await signInToApi(server.url, 'li.na')
    const { task_id: id } = await api('POST', '/tasks', { type: 'query_av', params: flight })
    await api('POST', `/tasks/${id}/cancel`)
    await page.getByRole('cell', { name: t('a.ui.states.CANCELLED') }).waitFor()
    await admin.inspect('user')
  })
  await step('resets the password with a link', async () => {
    await act('reset')
    await guest.page.goto(await shownLink())
    await guest.field(t('profile.newPassword')).fill('a new password')
    await guest.inspect('recover')
    await guest.button(t('recovery.set')).click()
    await guest.page.getByText(t('recovery.done')).waitFor()
    await signInToApi(server.url, 'li.na', 'a new password')
  })
  await step('disables and deletes the user', async () => {
    await act('disable')
    await assert.rejects(signInToApi(server.url, 'li.na', 'a new password'), /account_disabled/)
    await page.getByText(t('a.users.statuses.disabled'), { exact: true }).first().waitFor()
    await act('delete')
    await page.getByRole('link', { name: 'north-user' }).waitFor()
    assert.equal(await page.getByRole('link', { name: /li\.na|south-/ }).count(), 0)
  })
  await step('an applicant registers and waits', async () => {
    await button(t('a.users.invite')).click()
    await guest.page.goto(await shownLink())
    for (const [label, text] of Object.entries({ username: 'wang', password: demoPassword, email: 'wang@example.org' })) await guest.field(t(`account.${label}`)).fill(text)
    await guest.inspect('register')
    await guest.button(t('a.profile.apply.send')).click()
    await guest.page.getByText(t('a.profile.notices.waiting')).waitFor()
    await guest.goto('/profile')
    await guest.page.getByText(t('a.profile.notices.waiting')).waitFor()
    await guest.inspect('profile')
  })
  await step('the admin approves', async () => {
    await admin.goto('/users')
    await page.getByText(t('a.users.waiting', { count: 1 })).waitFor()
    await admin.inspect('list')
    await page.getByRole('link', { name: 'wang' }).click()
    await button(t('a.users.approve')).click()
    await dialog.getByLabel(/PEK001/).check()
    await press(t('a.users.approve'))
    const { api } = await signInToApi(server.url, 'wang')
    await api('POST', '/task-quotes', { type: 'query_av', params: flight })
  })
  await step('grants a role and revokes it', async () => {
    await page.getByText(t('a.roles.noRole')).waitFor()
    await button(t('c.access.staff.grant')).click()
    await press(t('c.access.staff.grant'))
    await button(t('c.access.staff.revoke')).click()
    await press(t('c.access.staff.revoke'))
    await page.getByText(t('a.roles.noRole')).waitFor()
  })
  await step('a super admin becomes a user with one click', async () => {
    const chief = await open({ username: 'staff' })
    await chief.goto('/profile')
    await chief.button(t('a.profile.apply.join')).click()
    await chief.page.getByText(t('a.users.reasons.granted')).first().waitFor()
  })
}
