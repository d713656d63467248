// What pass holders do beyond a single reservation: board without one, and reserve several days at once.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { dateOf, minute, pass, seatClass } from '../company.mjs'
import { parseParty, parseRide, rideText, runOf } from '../notation.mjs'
import { isExplained } from '../refusals.mjs'
import { attempt } from '../world.mjs'
import { buying } from './buying.mjs'
import { someRide } from './choices.mjs'

const holder = 'adult.pass'
const isCovered = ({ service, from, to }) => service.startsWith('1') && [from, to].every((stop) => pass.product.stations.includes(stop))

function planRide(world, random, fits, day) {
  const buyer = random.pick([...world.passes.keys()])
  const ride = Array.from({ length: 12 }, () => ({ ...someRide(world, random), day })).find((each) => isCovered(each) && fits(each))
  return buyer && ride && { buyer, ride: rideText(ride) }
}

export const passes = {
  // The phone sends the ride some minutes later, sometimes twice, and perhaps under an id that an import has replaced.
  passRide: {
    weight: 2,
    plan(world, random) {
      const step = planRide(world, random, (ride) => world.tally.timeLeft(ride) > -50 * minute, world.tally.today)
      return step && { ...step, minutesAgo: random.pick([0, 10]), isSentTwice: random.chance(0.3) || undefined, usesFirstId: random.chance(0.5) || undefined }
    },
    async run(world, { n, buyer, ride: text, minutesAgo, isSentTwice, usesFirstId }) {
      const [ride, card] = [parseRide(text), world.passes.get(buyer)]
      if (!card || world.tally.timeLeft(ride) <= -50 * minute) return undefined
      // A pass that has ended shows no barcode, but its holder may have kept it.
      if (!world.isPassEnded(card.reference)) card.passBarcode ??= (await world.call(buyer, 'GET', `orders/${card.reference}/pass`)).barcode
      if (!card.passBarcode) return undefined
      const reserved = world.ticketsOnPass(card.reference).filter((ticket) => runOf(ticket) === runOf(ride) && ticket.status === 'TICKETED')
      const request = { via: 'driver', buyer, rides: [ride], party: parseParty(holder), given: reserved }
      const body = { barcode: card.passBarcode, from: ride.from, to: ride.to, class: seatClass, seen_at: new Date(world.tally.now() - minutesAgo * minute).toISOString() }
      const id = usesFirstId ? `${world.stage.prefixes[ride.service]}-${dateOf(ride.day).replaceAll('-', '')}` : world.departureId(ride)
      const call = ['driver', 'POST', `admin/driver/departures/${id}/pass-rides`, body, randomUUID()]
      const { answer, refusal } = await attempt(world.call(...call))
      if (refusal) return { request, refusal }
      if (isSentTwice) assert.deepEqual(await world.call(...call), answer)
      const known = [...world.bookings.values()].find(({ tickets }) => tickets.some(({ id }) => id === answer.ticket_id))
      const booking = known ?? world.newBooking({ id: n, via: 'driver', request, wish: ride, reference: answer.ticket_id.split('-')[0] })
      await world.read(booking)
      return { booking }
    },
  },

  // As the shop does it: an order for each day, and a refused day leaves the others.
  commute: {
    weight: 0.6,
    plan(world, random) {
      const step = planRide(world, random, () => true, world.tally.today + 1)
      return step && { ...step, days: 2 + random.below(3) }
    },
    async run(world, { n, buyer, ride: text, days }) {
      const first = parseRide(text)
      for (let later = 0; later < days; ++later) {
        const rides = [rideText({ ...first, day: first.day + later })]
        world.currentBooking = n + later / 10
        const event = await buying.buy.run(world, { n: world.currentBooking, via: 'shop', buyer, rides, party: holder, pay: 'balance' })
        if (!event || (event.refusal && !isExplained(world, event.request, event.refusal))) return event
      }
      return {}
    },
  },
}
