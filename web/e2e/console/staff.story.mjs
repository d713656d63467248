// Colleagues are invited by email and by a link, and the audit log tells of it.
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { newFolder, removeFolder } from '../../../test/drill/server.mjs'
import { startSmtpServer } from '../../../test/support/smtp_server.mjs'
import { visible } from '../browser.mjs'
import { verificationCode } from '../verification-code.mjs'
import { demoPassword, signInToApi } from './harness.mjs'
import { startServer as startProgram } from './server.mjs'
import { acceptInvitation, invitationPath, inviteColleague } from './staff.steps.mjs'

export async function startServer() {
  const smtp = await startSmtpServer()
  const folder = newFolder('staff')
  for (const name of ['password', 'certificate']) writeFileSync(join(folder, name), smtp[name], { mode: 0o600 })
  const server = await startProgram({
    flags: ['--mail-server', smtp.url, '--mail-from', 'tickets@example.org', '--mail-user', smtp.user,
      '--mail-password-file', join(folder, 'password'), '--trusted-certificates', join(folder, 'certificate')],
  })
  async function stop() {
    await server.stop()
    smtp.stop()
    removeFolder(folder)
  }
  return { ...server, smtp, stop }
}

export default async function ({ open, step, t, server, language }) {
  const staff = await open({ username: 'staff' })
  const { page } = staff

  await step('a clerk follows the email to the counter, and the link works once', async () => {
    await staff.goto('/staff')
    await inviteColleague(staff, { email: 'carl@example.org', role: 'clerk' })
    const { text } = await server.smtp.emailTo('carl@example.org')
    assert.match(text, language === 'zh' ? /staff 邀请您加入.*售票员/ : /staff has invited you to join .*Counter clerk/)
    const carl = await open()
    await acceptInvitation(carl, text)
    await carl.page.waitForURL(/\/console\/counter$/)
    assert.equal((await (await signInToApi(server.url, 'carl')).api('GET', '/me')).email_confirmed, true)
    await carl.goto(invitationPath(text))
    await visible(carl.page.getByRole('alert'))
    await carl.inspect('used')
  })

  await step('an existing account gets a link by hand, and needs its second factor', async () => {
    const { api } = await signInToApi(server.url, 'demo')
    const password = 'quiet harbour lantern 47' // a staff account's must be hard to guess
    await api('POST', '/me/password', { old_password: demoPassword, password })
    const { secret } = await api('GET', '/me/second-factor/secret')
    await api('POST', '/me/second-factor', { password, secret, code: verificationCode(secret) })
    const { email } = await api('GET', '/me')
    await inviteColleague(staff, { email, role: 'driver' })
    await staff.button(`${t('c.ui.actions')}: ${email}`).click()
    await page.getByRole('menuitem', { name: t('c.access.invitations.newLink') }).click()
    const link = await page.locator('code').innerText()
    await staff.inspect('pending')
    const driver = await open()
    await driver.page.goto(link)
    await driver.field(t('account.username')).fill('demo')
    await driver.field(t('account.password')).fill(password)
    await driver.button(t('account.signIn')).click()
    await driver.field(t('factor.code')).fill(verificationCode(secret, 1))
    await driver.inspect('existing')
    await driver.button(t('account.signIn')).click()
    await driver.page.waitForURL(/\/console\/driver$/)
  })

  await step('the audit log has one sentence for what the clerk did', async () => {
    await staff.goto('/audit-log')
    await staff.inspect('audit-log')
    await staff.field(t('c.system.audit.user')).fill('carl')
    await visible(page.locator('tbody tr:only-child').filter({ hasText: language === 'zh' ? 'carl 接受 staff 的邀请' : 'carl accepted an invitation from staff' }))
  })
}
