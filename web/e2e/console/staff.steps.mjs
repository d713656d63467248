// Steps that invite a colleague, and accept the invitation.
import { visible } from '../browser.mjs'
import { demoPassword } from './harness.mjs'

/** @typedef {Awaited<ReturnType<import('./harness.mjs').openPerson>>} Person */

/** On the page Staff. `role` is an id, such as `clerk`. @param {Person} person @param {{ email: string, role: string }} colleague */
export async function inviteColleague({ page, button, field, inspect, t }, { email, role }) {
  const dialog = page.getByRole('dialog')
  await button(t('c.access.invitations.invite')).click()
  await field(t('c.access.invitations.email'), dialog).fill(email)
  await field(t('c.access.staff.role'), dialog).selectOption(role)
  await inspect(`invite-${role}`)
  await dialog.locator('[type=submit]').click()
  await visible(page.getByRole('row').filter({ hasText: email }))
}

/** @param {string} text an email's decoded text, or a link @returns {string} the link's path below /console */
export const invitationPath = (text) => text.match(/\/invitation#token=[\w-]{43}/)[0]

/** Ends signed in, on the role's page. @param {Person} person @param {string} text as for invitationPath @param {string} [password] */
export async function acceptInvitation({ page, goto, button, field, inspect, t }, text, password = demoPassword) {
  await goto(invitationPath(text))
  await field(t('account.password')).fill(password)
  await field(t('c.setup.administrator.repeat')).fill(password)
  await inspect('invitation')
  await button(t('c.access.accept.title')).click()
  await page.waitForURL(({ pathname }) => !pathname.endsWith('/invitation'))
}
