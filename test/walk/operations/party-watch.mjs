// The operation that starts a watch job for a party, of which the first may have a ticket or a hold already.
import { dateOf, feedServices, hour, seatClass } from '../company.mjs'
import { parseRide, rideText } from '../notation.mjs'
import { latestArrival, PartyJob } from '../party-jobs.mjs'
import { customers } from '../people.mjs'
import { attempt } from '../world.mjs'
import { bookedRide } from './choices.mjs'

const largestParty = 5
const canWatch = (tally, ride) => ride.service in feedServices && tally.isSoldBy(ride, 'watch')

async function bookCompanion(world, job, pay) {
  const { answer: order } = await attempt(world.call(job.owner, 'POST', 'orders', job.body(world, ['A'])))
  if (!order) return undefined
  const booking = world.newBooking({ id: job.id, via: 'shop', request: job.request('shop', ['A']), ...job.fields, reference: order.order_id })
  if (pay) await world.pay(booking, order, 'balance')
  await world.read(booking)
  return booking
}

export const partyWatch = {
  watchParty: {
    weight: 1,
    // Mostly a party for which the seats do not suffice.
    plan(world, random) {
      const free = (ride) => world.tally.certainSeats(ride)
      const [ride] = Array.from({ length: 6 }, () => bookedRide(world, random)).filter((each) => each && canWatch(world.tally, each)).sort((a, b) => free(a) - free(b))
      return ride && world.watchJobs.size < 5 && {
        buyer: random.pick(customers), ride: rideText(ride), size: Math.min(largestParty, Math.max(2, free(ride) + 1 + random.below(2))),
        fewest: random.pick([1, 1, 2, undefined]), companion: random.pick(['paid', 'paid', 'unpaid', undefined]), lateness: random.pick([20, undefined]),
      }
    },
    async run(world, step) {
      const [{ tally }, ride] = [world, parseRide(step.ride)]
      if (!canWatch(tally, ride)) return undefined
      const job = new PartyJob({
        id: step.n, owner: step.buyer, ride, people: [...'ABCDE'.slice(0, step.size)], fewest: step.fewest, arrivesBy: latestArrival(tally, ride, step.lateness),
      })
      job.companion = step.companion && await bookCompanion(world, job, step.companion === 'paid')
      const created = await world.call(step.buyer, 'POST', 'watch-jobs', {
        dates: [dateOf(ride.day)], ways: [{ from: ride.from, to: ride.to }], services: [ride.service], classes: [seatClass],
        passengers: job.passengers(job.people), fewest: step.fewest,
        arrives_by: step.lateness && new Date(job.arrivesBy + 8 * hour).toISOString().slice(11, 16),
      })
      job.watchId = created.watch_id
      world.watchJobs.add(job)
      world.partyJobs = [...world.partyJobs ?? [], job]
      return { everywhere: true }
    },
  },
}
