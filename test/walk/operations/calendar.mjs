// Operations that skip so much time that every trip is over.
import { day, monthOf } from '../company.mjs'
import { startTime } from '../stage.mjs'

async function skipTo(world, time) {
  const { open, stage, tally, passes } = world
  await stage.restartAt(time, 'kill')
  // Its idempotency key has expired.
  world.lastRequest = undefined
  // Guests who never paid are erased by then.
  for (const { isGuest, owner } of world.bookings.values()) if (isGuest) stage.tokens.delete(owner)
  await world.readAll(open.filter((booking) => booking.unpaidOrder || booking.isWaiting || booking.live.some(world.isKept)))
  // Nobody books on a pass that may end before the trip.
  for (const [buyer, { reference, sales }] of passes) if (sales.get(reference).lastDay < tally.today + 15) passes.delete(buyer)
  return { mayCompensate: true }
}

export const calendar = {
  /** Every pass has ended too. */
  weeksLater: {
    weight: 0,
    run: (world) => skipTo(world, world.tally.now() + 40 * day),
  },

  /** To the morning of the last day of a later month, at least 20 days ahead. */
  nextMonth: {
    weight: 0,
    run(world) {
      const { today } = world.tally
      let last = today + 20
      while (monthOf(last) === monthOf(today) || monthOf(last + 1) === monthOf(last)) ++last
      return skipTo(world, startTime + last * day)
    },
  },
}
