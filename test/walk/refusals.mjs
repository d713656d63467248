// The refusals that a well-formed request can get, each with what the tally must show for it to be true.
import { channels } from './channels.mjs'
import { extras as extraTerms, fares, hour, minute, passDistance, presaleDays } from './company.mjs'
import { listPrice, reachesMinimum, refundPercent, ticketsFor } from './prices.mjs'

const someRide = (test) => ({ tally }, request) => request.rides.some((ride) => test(tally, ride, request))
const someGiven = (test) => ({ tally }, { given = [] }) => given.some((ticket) => test(tally, ticket))
const hasPass = (_, { party }) => party.some((person) => person.hasPass || person.pass)
// Each adult has one lap, so an infant whose tickets are changed without an adult's needs a seat.
export function withoutLaps(party) {
  let laps = party.filter((person) => !person.lap && person.type !== 'child').length
  return party.map((person) => ({ ...person, lap: person.lap && laps-- > 0 }))
}
const noSeats = someRide((tally, ride, { party, via }) => !tally.hasSeats(ride, withoutLaps(party), channels[via].isCounter))
const hasLeft = someGiven((tally, ticket) => tally.hasLeft(ticket))
// A connection that only a delay makes possible is not sold.
const isOutOfOrder = ({ tally }, { rides }) => !tally.connects(rides) || !tally.connectsAsScheduled(rides)
const isNotRun = ({ tally }, { kind, rides, given }) => (kind === 'extras' ? given : rides).some((ride) => !tally.carries(ride))
const isOfPastDay = ({ tally }, { kind, rides, given }) => (kind === 'extras' ? given : rides).some((ride) => ride.day < tally.today && (kind === 'extras' || tally.hasLeft(ride)))
const isBeyondPresale = someRide((tally, ride) => ride.day >= tally.today + presaleDays)
const isAfterSale = (_, { given }) => Boolean(given)
const mayNotConnect = (world, request) => isAfterSale(world, request) || isOutOfOrder(world, request)
const exceedsCoach = someRide((tally, ride, { via, party }) => via === 'waitlist' && party.filter((person) => !person.lap).length > tally.seatsOf(ride).length)
const leavesLapChild = (_, { booking }) => booking?.tickets.some((ticket) => ticket.lap)

/** A passenger's extras come along on every new leg. */
function lacksExtras({ tally }, { rides, party, given, kind, extras }) {
  if (kind === 'extras') return given.some((ticket) => !tally.hasExtras(ticket, [{ extras }]))
  const extrasOf = ({ who }) => ({ extras: given.filter((ticket) => ticket.who === who).flatMap((ticket) => ticket.extras) })
  return rides.some((ride) => !tally.hasExtras(ride, given ? party.map(extrasOf) : party))
}

const passOf = (world, { party, buyer }) => party.find((person) => person.pass)?.pass ?? world.passes.get(buyer).reference
const hasEndedPass = (world, request) => world.isPassEnded(passOf(world, request))
const hasTestPass = (world, request) => hasPass(world, request) && world.passOf(passOf(world, request)).isTest
const lacksRides = (world, request) => world.ticketsOnPass(passOf(world, request)).length + Math.max(1, request.rides.length) > world.ridesOf(passOf(world, request))

const ticketsOf = ({ tally }, { rides, party }) => ticketsFor(rides, party, tally.edition)

const reasons = {
  sold_out: noSeats,
  not_admitted: noSeats,
  seats_available: someRide((tally, ride, { party }) => tally.freeSeats(ride).length >= party.filter((person) => !person.lap).length),
  extra_sold_out: lacksExtras,
  product_sold_out: someRide((tally, ride, { party }) => ride.fare && tally.freeContingent(ride, ride.fare) < party.length),
  product_not_offered: someRide((_, { fare }, { via }) => via === 'waitlist' && fares[fare]?.product.capacity),
  departed: (world, request) => someRide((tally, ride) => tally.hasLeft(ride))(world, request) || hasLeft(world, request),
  sales_closed: ({ tally }, { rides, given = [], via }) => [...rides, ...given].some((ride) => tally.salesEnd(ride, via) < tally.now()),
  departure_cancelled: isNotRun,
  past_date: isOfPastDay,
  // An import may have given its service another key since.
  unknown_departure: isOfPastDay,
  too_many_passengers: (world, request) => (request.addsInfant ? new Set(request.booking.live.map(({ who }) => who)).size >= 8 : exceedsCoach(world, request)),
  not_served: (world, request) => isNotRun(world, request) || (request.via === 'watch' && request.rides.some(world.tally.hasLeft)),
  not_assigned: someRide((tally, ride) => tally.hasLeft(ride) || ride.day >= tally.today + 7),
  not_on_sale: isBeyondPresale,
  not_on_sale_yet: isBeyondPresale,
  waitlist_closed: ({ tally, isCareless }, { rides }) => tally.timeLeft(rides[0]) < (isCareless ? 6 * hour : 20 * minute),
  on_board_sale_too_early: someRide((tally, ride) => tally.timeLeft(ride) > 24 * hour),
  too_many_waiting: (world, { buyer }) => world.open.filter(({ via, owner }) => via === 'waitlist' && owner === buyer).length >= 6,
  promo_code_below_minimum: (world, request) => !reachesMinimum(ticketsOf(world, request), request.promo),
  promo_code_not_applicable: (world, request) => ticketsOf(world, request).every((ticket) => listPrice(ticket) === 0),
  pass_not_valid: (world, request) => hasPass(world, request) && (!request.rides.some(passDistance) || hasEndedPass(world, request)),
  unknown_pass: hasEndedPass,
  test_purchase: (world, request) => world.isLive && hasTestPass(world, request),
  pass_used_up: lacksRides,
  pass_blocked: hasEndedPass,
  test_and_real_money: (world, request) => hasTestPass(world, request) || (world.isLive && request.booking?.isTest),
  journey_conflict: hasPass,
  ticket_exists: hasPass,
  connection_broken: mayNotConnect,
  overlapping_legs: isOutOfOrder,
  booking_rows_differ: isOutOfOrder,
  return_before_outward: mayNotConnect,
  seat_kept_for_extra: someRide((_, { seats }) => seats?.includes(extraTerms.wheelchair.seats[0])),
  not_refundable: someGiven((tally, ticket) => refundPercent(ticket, tally.timeToDeadline(ticket)) === undefined && (!ticket.feeFree || tally.hasLeft(ticket))),
  already_refunded: someGiven((tally, ticket) => ticket.status === 'REFUNDED' && tally.isClosed(ticket)),
  change_too_late: hasLeft,
  // The host deletes a PNR 30 days after its last ride.
  no_pnr: ({ tally }, { booking }) => booking.live.every(({ day }) => day + 30 <= tally.today),
  already_checked_in: someGiven((_, ticket) => ticket.checkedIn),
  ticket_compensated: ({ compensated }, { given = [] }) => given.some(({ id }) => compensated.has(id)),
  child_alone: leavesLapChild,
  too_many_lap_children: leavesLapChild,
  refund_exceeds_payment: (_, { given, amount }) => amount > given[0].price,
  tender_not_held: (_, { held }) => held === 0,
  refund_due: (_, { booking }) => booking.view.money.due_at_counter.amount > 0,
  credit_not_available: isAfterSale,
  extras_unchanged: (_, { given, extras }) => given.some((ticket) => String(ticket.extras.filter((code) => code !== 'seat')) === String(extras)),
  extra_for_part_of_journey: (_, { booking, given }) => booking.journeys.some(({ tickets }) =>
    tickets.includes(given[0]) && tickets.some((ticket) => ticket.who === given[0].who && !given.includes(ticket))),
}

/** A channel without codes only has to have one of the reasons that concern seats and times. */
export function isExplained(world, request, { code }) {
  // An infant joins whole journeys, so any of their legs can be the reason.
  if (request.addsInfant) {
    const journeys = request.booking.journeys.filter(({ tickets }) => tickets.some((ticket) => request.given.includes(ticket)))
    request = { ...request, given: journeys.flatMap(({ tickets }) => tickets.filter(({ who }) => who === request.given[0].who)) }
  }
  const codes = code ? [code] : ['sold_out', 'departed', 'sales_closed', 'departure_cancelled']
  return codes.some((each) => reasons[each]?.(world, request))
}
