// Operations with which the company leaves its defaults: it connects a mail server, SMS and Stripe, and goes live. A plan takes each once.
import { sum } from '../prices.mjs'

const save = (world, section, values) => world.call('boss', 'PUT', `admin/connections/${section}`, { values })

async function connect(world, section, values) {
  await save(world, section, values)
  world.connected.add(section)
  return {}
}

/** Its tickets that can still be used. A compensated one has been travelled. */
export const usableTickets = ({ tally, compensated }, tickets) =>
  tickets.filter((ticket) => ticket.status === 'TICKETED' && !tally.isClosed(ticket) && !compensated.has(ticket.id))

export const settingUp = {
  connectMail: { weight: 0, run: (world) => connect(world, 'mail', world.stage.mailbox.settings) },
  connectSms: { weight: 0, run: (world) => connect(world, 'sms', { ...world.stage.sms.settings('twilio'), countries: 'DE' }) },

  /** They take the sandbox's place. */
  connectTestKeys: {
    weight: 0,
    plan: (world, random) => !world.isLive && random.chance(0.5) && {},
    run: (world) => !world.isLive && connect(world, 'stripe', world.stage.provider.settings('test')),
  },

  /** Turning the sandbox off is enough. The live keys follow when its effects have been read. */
  goLive: {
    weight: 0,
    plan: (world, random) => ({ closesSandbox: random.chance(0.5) || undefined }),
    async run(world, { closesSandbox }) {
      const bookings = [...world.bookings.values()]
      const connectLiveKeys = () => connect(world, 'stripe', world.stage.provider.settings('live'))
      const isSandboxFirst = closesSandbox && !world.connected.has('stripe')
      const testTickets = sum(bookings.filter(({ isTest }) => isTest), ({ tickets }) => usableTickets(world, tickets).length)
      const shown = await world.call('boss', 'GET', 'admin/test-sales')
      await (isSandboxFirst ? save(world, 'sandbox', { enabled: 'false' }) : connectLiveKeys())
      world.isLive = true
      for (const voucher of world.vouchers.values()) voucher.isDead ||= voucher.isTest
      for (const booking of bookings) if (booking.isTest && booking.cardPrice && !(booking.sales.get(booking.reference).lastDay < world.tally.today)) booking.cardPrice = 0
      await world.readAll(bookings)
      const { test_mode: isTestMode = false } = await world.call(null, 'GET', 'settings')
      if (isSandboxFirst) await connectLiveKeys()
      return { wentLive: { shown: shown.tickets, testTickets, isTestMode }, byOperator: true, everywhere: true }
    },
  },
}
