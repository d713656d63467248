// Accounts and what belongs to them: sessions, travellers, a second factor, roles, grants, an invitation and an API client.
import { day } from '../lib/clock.mjs'
import { passenger } from '../lib/orders.mjs'
import { run } from '../lib/process.mjs'
import { password } from '../lib/server.mjs'
import { totp } from '../lib/totp.mjs'
import { waitFor } from '../lib/wait.mjs'

const users = ['admin', 'alice', 'bob', 'watcher', 'publisher', 'buyer', 'carol', 'cashier', 'dora', 'erin', 'driver']

export async function createAccounts({ server, clock }) {
  for (const username of [...users, 'guarded', 'erased', 'bounced', 'deferred', 'suspended']) {
    await server.call(undefined, 'POST', 'accounts', { username, password, email: `${username}@example.org`, language: username === 'bob' ? 'en' : 'zh' })
  }
  await run(clock, 'staff', 'appoint', 'admin', '--data', server.data)
  for (const clerk of ['publisher', 'cashier']) await run(clock, 'staff', 'appoint', clerk, '--role', 'clerk', '--data', server.data)
  await run(clock, 'staff', 'appoint', 'driver', '--role', 'driver', '--data', server.data)
}

// Sessions last half a day, so this follows every long step of the clock.
export async function signInAll({ server, tokens }) {
  for (const username of new Set([...users, ...Object.keys(tokens)])) tokens[username] = await server.signIn(username)
}

export async function seedIdentity({ server, clock, tokens, secrets }) {
  const { admin, alice } = tokens
  await server.call(alice, 'POST', 'me/travellers', passenger(900))
  await server.call(alice, 'POST', 'me/travellers', passenger(901, 'child'))
  await server.call(alice, 'PUT', 'me/phone', { phone: '13800000000' })

  const guarded = await server.signIn('guarded')
  const { secret } = await server.call(guarded, 'GET', 'me/second-factor/secret')
  const enrolled = await server.call(guarded, 'POST', 'me/second-factor', { password, secret, code: totp(secret, clock.now()) })
  secrets.second_factor = { secret, recovery_code: enrolled.recovery_codes[0] }

  await server.call(admin, 'PUT', 'admin/roles/inspector', { title: 'Inspector', permissions: ['getBoarding'] })
  await server.call(admin, 'PUT', 'admin/roles/auditor/second-factor', { required: true })
  await server.call(admin, 'PUT', 'admin/grants', { username: 'bob', role: 'inspector', until: clock.timestamp(30 * day) })
  secrets.api_client = await server.call(admin, 'PUT', 'admin/clients/gate-1', { title: 'Gate 1' })

  await server.call(await server.signIn('erased'), 'POST', 'me/erasure', { username: 'erased', password })
}

export async function confirmEmail({ server, tokens, mail }, username) {
  const linkTokens = () => mail.emailsTo(`${username}@example.org`).flatMap(({ text }) => /confirm-email#([\w-]+)/.exec(text)?.[1] ?? [])
  const earlier = linkTokens().length
  await server.call(tokens[username], 'POST', 'me/email', {})
  const token = await waitFor('the confirmation link', () => linkTokens()[earlier])
  await server.call(tokens[username], 'POST', 'email-confirmations', { token })
}

export async function seedRenewableSession({ server, secrets }) {
  const session = await server.call(undefined, 'POST', 'sessions', { username: 'alice', password, renewable: true })
  secrets.refresh_token = (await server.call(undefined, 'POST', 'sessions/refresh', { refresh_token: session.refresh_token })).refresh_token
}

export async function seedInvitation({ server, tokens, secrets }) {
  const { invitation } = await server.call(tokens.admin, 'POST', 'admin/invitations', { email: 'invited@example.org', role: 'clerk' })
  const { link } = await server.call(tokens.admin, 'POST', `admin/invitations/${invitation.invitation_id}/resend`, { as_link: true })
  secrets.invitation = /[\w-]+$/.exec(link)[0]
}
