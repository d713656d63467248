// Operations on a customer's account: verifying its address, linking a phone, and signing in with either.
import { minute } from '../company.mjs'
import { channelOf } from '../messages.mjs'
import { addressOf, carefulCustomers, customers, emailOf, mobileOf, password } from '../people.mjs'
import { until } from '../stage.mjs'
import { attempt } from '../world.mjs'

/** A number gets five codes an hour and ten a day. */
const codeInterval = 150 * minute

const mayGetCode = ({ connected, lastCodes, tally }, account) => connected.has('sms') && tally.now() - (lastCodes.get(account) ?? 0) > codeInterval

async function textedCode({ call, lastCodes, stage: { sms }, tally }, account) {
  const [phone, since] = [mobileOf(account), sms.sent.length]
  lastCodes.set(account, tally.now())
  await call(null, 'POST', 'sms-codes', { phone, language: 'en' })
  const code = () => sms.sent.slice(since).filter(({ to }) => to === phone).map(({ text }) => /^(\d{6}) /.exec(text)?.[1]).find(Boolean)
  await until('the code', code)
  return { phone, sms_code: code() }
}

export const accounts = {
  verifyEmail: {
    weight: 1,
    plan(world, random) {
      const account = world.connected.has('mail') && random.pick(carefulCustomers.filter((name) => !world.verified.has(name)))
      return account && { account }
    },
    async run({ call, connected, stage: { mailbox }, verified }, { account }) {
      if (!connected.has('mail')) return undefined
      const since = mailbox.count
      await call(account, 'POST', 'me/email')
      const email = () => mailbox.to(emailOf(account)).find(({ number, subject }) => number >= since && subject.startsWith('Verify'))
      await until('the link that verifies the address', email)
      await call(null, 'POST', 'email-confirmations', { token: /#(\S+)/.exec(email().text)[1] })
      verified.add(account)
      return {}
    },
  },

  linkPhone: {
    weight: 0.3,
    plan(world, random) {
      const account = random.pick(carefulCustomers.filter((name) => !world.linked.has(name) && mayGetCode(world, name)))
      return account && { account }
    },
    async run(world, { account }) {
      if (!mayGetCode(world, account)) return undefined
      await world.call(account, 'PUT', 'me/sign-in-phone', { ...await textedCode(world, account), password })
      world.linked.add(account)
      // The account's other sessions have ended, and the 12306 client may have had one.
      world.stage.wire.passenger = undefined
      return {}
    },
  },

  signIn: {
    weight: 0.25,
    plan(world, random) {
      const account = random.pick(customers)
      return { account, by: mayGetCode(world, account) && random.chance(0.6) ? 'phone' : 'email' }
    },
    async run(world, { account, by }) {
      if (by === 'phone' && !mayGetCode(world, account)) return undefined
      const request = by === 'phone' ? ['phone-sign-ins', { ...await textedCode(world, account), new_account: false }] : ['sessions', { username: emailOf(account), password }]
      const { answer } = await attempt(world.call(null, 'POST', ...request))
      const opened = answer && (await world.stage.http.call('GET', '/api/v1/me', { token: answer.token })).body.username
      const { reached_by: reachedBy } = await world.call(account, 'GET', 'me')
      return {
        signIn: { opened, expected: world[by === 'phone' ? 'linked' : 'verified'].has(account) ? account : undefined },
        reachedBy: [reachedBy, channelOf(world, { owner: account, address: addressOf(account) })],
      }
    },
  },
}
