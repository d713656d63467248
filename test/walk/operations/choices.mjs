// The random choices that several operations share.
import { fares, feedServices, promoCodes, services, stations } from '../company.mjs'
import { rideText } from '../notation.mjs'

/** Few days, so that coaches fill up. */
export const someDay = ({ tally }, random) => tally.today + random.pick([0, 0, 1, 1, 2])

export function someRoute(world, random, from = random.pick(stations), to = random.pick(stations), day = someDay(world, random)) {
  const routes = from === to ? [] : world.tally.routes(from, to, day)
  // Sometimes one that has left or does not run.
  return random.pick(random.chance(0.9) ? routes.filter((route) => route.every(world.tally.isOnSale)) : routes)
}

export function someRide(world, random) {
  const service = random.pick(Object.keys(feedServices))
  const first = random.below(services[service].length - 1)
  const last = first + 1 + random.below(services[service].length - 1 - first)
  return { service, day: someDay(world, random), from: services[service][first].station, to: services[service][last].station }
}

/** A ride that somebody has a ticket for, and that has not ended. */
export const bookedRide = (world, random) =>
  random.pick(world.open.flatMap((booking) => booking.live).filter((ticket) => world.tally.arrives(ticket) > world.tally.now()))

export const someFare = (random, atCounter) =>
  random.pick(['flex', undefined, ...Object.keys(fares).filter((code) => atCounter || !fares[code].product.channels)])
export const withFare = (ride, fare) => (fare ? `${rideText(ride)} ${fare}` : rideText(ride))
export const somePromo = (random) => (random.chance(0.35) ? random.pick(Object.keys(promoCodes)) : undefined)

export function someParty(random, sells, { hasPass = false, largest = 5 } = {}) {
  const may = (feature, probability) => sells.includes(feature) && random.chance(probability)
  const party = Array.from({ length: Math.min(largest, random.pick([1, 1, 1, 2, 2, 3, 3, 4, 5])) }, (_, i) => [
    i > 0 && may('types', 0.3) ? random.pick(['child:7', 'companion']) : 'adult',
    i === 0 && hasPass && may('pass', 0.3) && 'pass',
    may('extras', 0.15) && random.pick(['bicycle', 'wheelchair']),
  ].filter(Boolean).join('.'))
  return [...party, ...(may('lap', 0.1) ? ['child:1:lap'] : [])].join()
}

/** A journey of a recent booking that has not begun, or has broken. */
export function someJourney(world, random) {
  const isAhead = (journey) => journey.remedies
    || journey.tickets.some((ticket) => ticket.status === 'TICKETED' && !ticket.checkedIn && !world.tally.hasLeft(ticket))
  const bookings = [...world.bookings.values()].filter((booking) => !booking.hasFailed && booking.view.journeys.length > 0 && !booking.unpaidOrder)
  const booking = random.pick(random.chance(0.3) ? bookings.filter((each) => each.view.journeys.some((journey) => journey.remedies)) : bookings.slice(-15))
  const journey = booking && random.pick(booking.journeys.filter(isAhead))
  return journey && { booking, journey }
}

/** A journey with a change that a wheelchair user has not begun. */
export const wheelchairJourney = (world, random) => random.pick(world.open.filter((booking) => !booking.hasFailed && !booking.unpaidOrder)
  .flatMap((booking) => booking.journeys.map((journey) => ({ booking, journey })))
  .filter(({ journey: { rides, tickets } }) => rides.length > 1 && !world.tally.hasLeft(rides[0]) && tickets.some(({ extras }) => extras.includes('wheelchair'))))

/** The fields by which a step names some or all passengers of a journey on `rides`, and a channel that serves them. */
export function someTickets(random, { booking, journey }, rides) {
  const everybody = [...new Set(journey.tickets.map((ticket) => ticket.who))]
  const some = everybody.filter(() => random.chance(0.5))
  const servedByShop = booking.owner && booking.via !== 'host'
  return {
    booking: booking.id,
    via: servedByShop ? random.pick(['shop', 'shop', 'shop', 'counter', 'grpc']) : booking.pnr && random.chance(0.7) ? 'host'
      : booking.account && random.chance(0.7) ? 'reseller' : 'counter',
    who: (some.length > 0 && random.chance(0.5) ? some : everybody).join(''),
    on: [...new Set(rides.map(rideText))],
  }
}
