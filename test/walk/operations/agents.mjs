// Operations on the agent's side. Sales, refunds and changes go through the channel `host`.
import { isDeepStrictEqual } from 'node:util'
import { until } from '../stage.mjs'
import { agentBalance, noticedTrains } from '../tasks.mjs'

/** The server keeps notices for 180 days, and a trip is booked a few days ahead. */
const noticeDays = 170

const somePnr = (isFit) => (world, random) => {
  const booking = random.pick([...world.bookings.values()].filter((each) => each.pnrView && !each.hasFailed && isFit(each, world)).slice(-4))
  return booking && { booking: booking.id }
}

export const agents = {
  agentFunds: {
    weight: 0.5,
    plan: () => ({}),
    run: async (world) => ({ figures: [await agentBalance(world)] }),
  },

  /** After the operator has moved or refunded its tickets, the last notice of a PNR has the trains that it holds. */
  agentReads: {
    weight: 1,
    plan: somePnr(({ wasLastChangedByOperator, wish }, { tally }) => wasLastChangedByOperator && tally.today < wish.day + noticeDays),
    async run(world, step, booking) {
      if (!booking.wasLastChangedByOperator) return undefined
      let trains
      await until(`the notice of ${booking.pnr}`, async () => isDeepStrictEqual(...trains = await noticedTrains(world, booking))).catch(() => undefined)
      return { noticedTrains: trains }
    },
  },

  correctName: {
    weight: 0.3,
    plan: somePnr(({ live, hasCorrectedName }, { tally }) => !hasCorrectedName && live.length > 0 && !live.some((ticket) => ticket.checkedIn || tally.hasLeft(ticket))),
    async run(world, step, booking) {
      const [ticket] = booking.live
      if (!ticket || booking.hasCorrectedName) return undefined
      await world.call('support', 'PUT', `admin/orders/${ticket.order}/passenger-name`, { ticket_id: ticket.id, name: `${ticket.who}O LEA` })
      booking.hasCorrectedName = true
      await world.read(booking)
      return {}
    },
  },
}
