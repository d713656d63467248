// Operations with which the company leaves its defaults: it connects a mail server and SMS, and goes live. Plans take each once.
import { carefulCustomers, emailOf } from '../people.mjs'
import { until } from '../stage.mjs'

const save = (world, section, values) => world.call('boss', 'PUT', `admin/connections/${section}`, { values })

const connecting = (section, valuesOf) => ({
  weight: 0,
  async run(world) {
    await save(world, section, valuesOf(world.stage))
    world.connected.add(section)
    return {}
  },
})

export const settingUp = {
  connectMail: connecting('mail', ({ mailbox }) => mailbox.settings),
  connectSms: connecting('sms', ({ sms }) => ({ ...sms.settings('twilio'), countries: 'DE' })),

  goLive: {
    weight: 0,
    async run(world) {
      await save(world, 'stripe', world.stage.provider.settings)
      world.isLive = true
      return {}
    },
  },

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
}
