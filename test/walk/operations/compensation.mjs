// Operations on late journeys: claims of compensation, and the causes of delays.
import { grpc } from '../channels.mjs'
import { compensationScheme, minute } from '../company.mjs'
import { earned, hasArrived, readCompensatedTickets } from '../compensation.mjs'
import { parseRide, rideText, runOf } from '../notation.mjs'
import { attempt } from '../world.mjs'
import { corrections } from './corrections.mjs'
import { operator } from './operator.mjs'

export const compensation = {
  claim: {
    weight: 4,
    plan(world, random) {
      const travelled = [...world.bookings.values()].filter((booking) => !booking.hasFailed && booking.live.some((ticket) => hasArrived(world, ticket)))
      const wasLate = (ticket) => hasArrived(world, ticket) && (world.tally.delay(ticket) > 0 || !world.tally.runs(ticket))
      const disturbed = travelled.filter(({ tickets, compensation: paid }) => tickets.some(wasLate) && (paid === 0 || random.chance(0.3)))
      const booking = random.pick(random.chance(0.85) ? disturbed : travelled)
      return booking && { booking: booking.id, via: random.pick(['shop', 'shop', 'counter', 'grpc']) }
    },
    async run(world, step, booking) {
      if (booking.unpaidOrder) return undefined
      const isOwn = booking.owner && step.via !== 'counter' && (!booking.isGuest || world.stage.hasSession(booking.owner))
      const [user, path] = isOwn ? [booking.owner, 'bookings'] : ['clerk', 'admin/bookings']
      const request = (method, body) => (step.via === 'grpc' && isOwn && !booking.isGuest
        ? grpc(world, user, body ? 'Bookings.ClaimCompensation' : 'Bookings.GetCompensation', { reference: booking.reference, ...body })
        : world.call(user, method, `${path}/${booking.reference}/compensation`, body))
      await world.read(booking)
      const [expected, shown] = [earned(world, booking), await request('GET')]
      const { answer, refusal } = await attempt(request('PUT', { due: shown.due.amount || undefined }))
      await world.read(booking)
      // What a reversal has taken cannot go back again.
      const isTakenBack = booking.isReversed && ['payment_not_refundable', 'credit_not_available'].includes(refusal?.code)
      if (refusal && shown.due.amount > 0 && !isTakenBack) return { brokenOffer: refusal }
      const claim = { expected, before: booking.compensation, due: shown.due.amount, isPaid: Boolean(answer) }
      if (answer) {
        booking.compensation += shown.due.amount
        await readCompensatedTickets(world, booking)
      }
      return { claim }
    },
  },

  payUnasked: {
    weight: 0.1,
    plan: (world) => !world.beforeAutomatic && {},
    async run(world) {
      await world.call('finance', 'PUT', 'admin/compensation/scheme', { ...compensationScheme, automatic: true })
      world.beforeAutomatic ??= new Set(world.bookings.values())
      return {}
    },
  },

  /** The dispatcher enters or corrects a delay when the ride is over. */
  lateDelay: {
    weight: 0.8,
    plan(world, random) {
      const minutes = random.pick([15, 25, 70, 150, 240])
      const isOver = (ticket) => world.tally.runs(ticket) && world.tally.scheduled(ticket, ticket.to) + minutes * minute < world.tally.now()
      const ticket = random.pick(world.open.flatMap(({ live }) => live).filter((each) => hasArrived(world, each) && isOver(each)))
      return ticket && { run: rideText(ticket), minutes }
    },
    run: operator.delay.run,
  },

  refundCompensated: {
    weight: 0.3,
    plan(world, random) {
      const booking = random.pick([...world.bookings.values()].filter((each) => each.compensation > 0))
      const ticket = random.pick(booking?.live.filter(({ id }) => world.compensated.has(id)) ?? [])
      return ticket && { booking: booking.id, who: ticket.who, on: [rideText(ticket)], percent: 100, by: 'boss' }
    },
    run: corrections.adjust.run,
  },

  cause: {
    weight: 0.3,
    plan(world, random) {
      const ticket = random.pick(world.open.flatMap(({ live }) => live).filter((each) => world.tally.delay(each) > 0))
      return ticket && { run: rideText(ticket), cause: random.pick(['weather', 'technical']) }
    },
    async run(world, { run: text, cause }) {
      const run = parseRide(text)
      await world.call('dispatcher', 'PUT', `admin/departures/${world.departureId(run)}/cause`, { cause })
      world.causes.set(runOf(run), cause)
      return { mayCompensate: true }
    },
  },
}
