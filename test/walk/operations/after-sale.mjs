// Operations on sold tickets: refunds, changes, seats, extras, new routes and waivers. Each is quoted first.
import { channels } from '../channels.mjs'
import { stations } from '../company.mjs'
import { canBeTyped, quoteAtHost } from '../host.mjs'
import { parseRide, rideText, runOf } from '../notation.mjs'
import { withoutLaps } from '../refusals.mjs'
import { giveAway, returnedTo, someStaff } from '../staff.mjs'
import { attempt, rideOf } from '../world.mjs'
import { someFare, someJourney, someRoute, someTickets, wheelchairJourney, withFare } from './choices.mjs'

const ids = (tickets) => tickets.map((ticket) => ticket.id)
const partyOf = (tickets) => [...new Map(tickets.map((ticket) => [ticket.who, ticket])).values()]

/** The quote of a channel that takes the shop's requests. Its `take` carries the step out and pays for it, or resolves to "abandoned". */
async function quoteByRequest(world, booking, { kind, given, rides, body }, { via, abandons }) {
  const { post, isCounter } = channels[via]
  const isOneLeg = given.every((ticket) => ticket.order === given[0].order && ticket.status === 'TICKETED' && rideText(ticket) === rideText(given[0]))
  // gRPC takes the calls on an order where they are enough, so that both kinds are used.
  const isOnOrder = via === 'grpc' && isOneLeg && rides.length <= 1 && !body.quote
  const path = kind === 'extras' || isOnOrder ? `orders/${given[0].order}` : `bookings/${booking.reference}`
  const { legs, ...rest } = body
  const sent = isOnOrder ? { ...rest, ...legs?.[0] } : body
  const quote = await post(world, booking.owner, `${path}/${kind}-quotes`, { ...sent, quote: undefined })
  async function take() {
    const order = await post(world, booking.owner, `${path}/${kind === 'extras' ? kind : `${kind}s`}`, { ...sent, quote: body.quote ?? world.optional(quote.quote) })
    const method = isCounter ? (booking.billed > 0 ? 'school' : 'counter') : via === 'reseller' ? 'account' : booking.paysOnline || booking.paid.stripe || booking.isTest ? 'online' : 'balance'
    if (!order.due || (!abandons && await world.pay(booking, order, method))) return undefined
    await post(world, booking.owner, `orders/${order.order_id}/cancel`, {})
    return 'abandoned'
  }
  return { ...quote, take }
}

/**
 * Quotes a step and takes it. `kind` is "refund", "change" or "extras".
 * The event has the `quote`, its `cost`, the tickets `given` up, and those `received`.
 */
async function quoteAndTake(world, step, booking, { kind, given, rides = [], body }) {
  if (given.length === 0 || booking.unpaidOrder) return undefined
  const asked = { kind, given, rides, body }
  const via = step.via === 'host' && !canBeTyped(asked) ? 'counter' : step.via
  const request = { via, kind, rides, party: partyOf(given), given, booking, extras: step.extras }

  const { answer: quote, refusal } = await attempt((via === 'host' ? quoteAtHost : quoteByRequest)(world, booking, asked, { ...step, via }))
  // What a list of routes has offered must not be refused.
  if (refusal && body.quote) throw refusal
  if (refusal) return { request, refusal }
  const known = new Set(ids(booking.tickets))
  const outcome = await quote.take()
  booking.changing = ids(given)
  await world.read(booking)
  if (outcome === 'abandoned') return { abandoned: true }
  return { request, quote, route: quote.refunded_to, cost: quote.to_pay.amount - quote.to_return.amount, given, received: booking.live.filter((ticket) => !known.has(ticket.id)) }
}

const planning = (plan) => (world, random) => {
  const found = someJourney(world, random)
  return found && plan(world, random, found)
}

/** All rides of the journey that are still ahead, or one of them. */
function someRides(world, random, { journey }) {
  const ahead = journey.rides.filter((ride, i) => !world.tally.hasLeft(ride) || journey.legs[i].state !== 'valid')
  return ahead.length > 0 && random.chance(0.7) ? ahead : [random.pick(journey.rides)]
}

function newRoute(world, random, rides) {
  const [{ from, day }, { to }] = [rides[0], rides.at(-1)]
  const { today } = world.tally
  const newDay = day > today + 5 ? today + 1 : Math.max(today, day + random.pick([-1, 0, 0, 0, 1, 1, 1, 9]))
  if (random.chance(0.15)) return random.pick(stations.flatMap((via) => world.tally.routesVia(from, via, to, newDay)))
  return someRoute(world, random, from, random.chance(0.15) ? random.pick(stations) : to, newDay)
}

function change(world, step, booking, given, rides) {
  const body = { ticket_ids: ids(given), legs: rides.map(world.leg), without_extras: step.without && [step.without] }
  return quoteAndTake(world, step, booking, { kind: 'change', given, rides, body })
}

const liveTickets = (booking, step) => booking.select(step).filter((ticket) => ticket.status === 'TICKETED')

/** The routes of the journey's day that have room for its party and to which it can be changed as a whole. */
async function possibleRoutes({ tally, call, leg }, journey, path, user) {
  // Changes can turn a journey into a loop, for which there is no route to search.
  if (journey.from.code === journey.to.code) return []
  const party = partyOf(journey.tickets)
  const isUsable = (ride) => tally.isOnSale(ride) && tally.hasSeats(ride, party) && tally.hasExtras(ride, party)
    && !journey.rides.some((booked) => runOf(booked) === runOf(ride))
  const possible = []
  // A search proposes no connection that only an early or late coach makes possible.
  for (const route of tally.routes(journey.from.code, journey.to.code, journey.rides[0].day).filter((each) => each.every(isUsable) && tally.connectsAsScheduled(each))) {
    const { answer } = await attempt(call(user, 'POST', `${path}/change-quotes`, { ticket_ids: ids(journey.tickets), legs: route.map(leg) }))
    if (answer) possible.push(route)
  }
  return possible
}

export const afterSale = {
  refund: {
    weight: 20,
    plan: planning((world, random, found) => ({
      ...someTickets(random, found, random.chance(0.2) ? found.booking.live : someRides(world, random, found)),
      asCredit: random.chance(0.05) || undefined,
    })),
    run(world, step, booking) {
      const given = liveTickets(booking, step)
      return quoteAndTake(world, step, booking, { kind: 'refund', given, body: { ticket_ids: ids(given), as_credit: step.asCredit } })
    },
  },

  change: {
    weight: 20,
    plan: planning((world, random, found) => {
      const rides = someRides(world, random, found)
      const route = newRoute(world, random, rides)
      const tickets = someTickets(random, found, rides)
      const fare = random.chance(0.25) ? someFare(random, tickets.via === 'counter') : undefined
      const keepsRide = route?.some((ride) => rides.some((old) => rideText(old) === rideText(ride)))
      const isOtherFare = fare && rides.length === 1 && route?.length === 1 && found.journey.tickets.every((ticket) => ticket.fare !== fare && !ticket.pass)
      return route && (!keepsRide || isOtherFare) && {
        ...tickets, to: route.map((ride) => withFare(ride, fare)),
        without: random.chance(0.2) ? random.pick(found.journey.tickets.flatMap((ticket) => ticket.extras).filter((code) => code !== 'seat')) : undefined,
        abandons: (tickets.via === 'shop' && random.chance(0.05)) || undefined,
      }
    }),
    // Without its fare, a change to the same ride asks for nothing.
    run: (world, step, booking) => !step.to.some((text) => step.on.includes(text)) && change(world, step, booking, booking.select(step), step.to.map(parseRide)),
  },

  seat: {
    weight: 3,
    plan: planning((world, random, found) => someTickets(random, found, [random.pick(found.journey.rides)])),
    run(world, step, booking) {
      // An infant goes along only with an adult.
      const given = liveTickets(booking, step).filter((ticket, _, all) => !ticket.lap || all.some(({ type }) => type !== 'child'))
      const seated = withoutLaps(given).filter((ticket) => !ticket.lap).length
      if (seated === 0 || world.tally.freeSeats(given[0]).length < seated) return undefined
      return change(world, step, booking, given, [{ ...parseRide(rideText(given[0])), seats: world.tally.freeSeats(given[0]).slice(-seated) }])
    },
  },

  extras: {
    weight: 4,
    plan: planning((world, random, found) => ({
      ...someTickets(random, found, someRides(world, random, found)),
      who: random.pick(found.journey.tickets.filter((ticket) => !ticket.lap))?.who ?? 'A',
      extras: random.pick([['bicycle'], ['bicycle'], ['wheelchair'], ['bicycle', 'wheelchair'], []]),
      partOfJourney: random.chance(0.3) || undefined,
    })),
    run(world, step, booking) {
      const given = liveTickets(booking, step).filter((ticket, _, [first]) => ticket.order === first.order)
      const tickets = given.map(({ id }) => ({ ticket_id: id, extras: step.extras.map((code) => ({ code })) }))
      return quoteAndTake(world, step, booking, { kind: 'extras', given, body: { tickets, part_of_journey: step.partOfJourney } })
    },
  },

  reroute: {
    weight: 4,
    plan: planning((world, random, anyJourney) => {
      const found = (random.chance(0.25) && wheelchairJourney(world, random)) || anyJourney
      const { booking, via, on } = someTickets(random, found, found.journey.rides)
      return { booking, via, who: found.journey.tickets[0].who, on, takes: random.below(3) }
    }),
    async run(world, step, booking) {
      const [ticket] = booking.select(step)
      if (!ticket) return undefined
      const journey = booking.journeys.find(({ tickets }) => tickets.includes(ticket))
      const [user, prefix] = step.via === 'counter' ? ['clerk', 'admin/'] : step.via === 'reseller' ? [booking.seller, 'admin/'] : [booking.owner, '']
      const { answer } = await attempt(world.call(user, 'GET', `${prefix}bookings/${booking.reference}/journeys/${journey.journey_id}/alternatives`))
      const routes = (answer?.alternatives ?? []).map(({ legs }) => legs.map(rideOf))
      if (journey.legs.every(({ state }) => state === 'valid')) routes.push(journey.rides)
      const search = { routes, possible: await possibleRoutes(world, journey, `${prefix}bookings/${booking.reference}`, user) }
      const chosen = answer?.alternatives[step.takes]
      if (!chosen) return { search }
      const given = chosen.change.ticket_ids.map((id) => booking.tickets.find((each) => each.id === id))
      const rides = chosen.legs.filter((leg) => leg.ticket_ids.length === 0).map(rideOf)
      const taken = await quoteAndTake(world, step, booking, { kind: 'change', given, rides, body: chosen.change })
      return { ...taken, search, listedCost: chosen.to_pay.amount - chosen.to_return.amount }
    },
  },

  waive: {
    weight: 5,
    plan(world, random) {
      // The oldest bookings make room, whatever their terms.
      const oldest = world.open.find((booking) => booking.live.some((ticket) => !world.tally.hasLeft(ticket)) && !booking.unpaidOrder)
      const found = random.chance(0.7) ? oldest && { booking: oldest, journey: { tickets: oldest.live } } : someJourney(world, random)
      return found && { ...someTickets(random, found, found.journey.tickets), via: undefined, ...someStaff(random, ['support']) }
    },
    async run(world, step, booking) {
      const waived = liveTickets(booking, step).filter((ticket, _, [first]) => ticket.order === first.order)
      if (waived.length === 0) return undefined
      const [path, body] = [`admin/orders/${waived[0].order}/refund`, { reason: 'other', ticket_ids: ids(waived) }]
      const { answer: preview } = await attempt(world.call('support', 'POST', `${path}-quotes`, body))
      const { answer, refusal, spending } = await giveAway(world, step, 'waiver', ['POST', `${path}s`, body], returnedTo(world, booking), { ridesWorth: preview?.pass_fares.amount })
      if (refusal) return { spending, refusal, request: { kind: 'refund', rides: [], party: [], given: waived, booking } }
      return answer ? { spending, waived, byOperator: true } : { spending }
    },
  },
}
