// What a refund, a change or other extras should cost: the price of what remains, less that of what was there, plus fees.
import { day, hour, services } from './company.mjs'
import { rideText } from './notation.mjs'
import { directPrice, extrasPriceOf, fullPrice, lowestPrice, refundPercent, share, sum, termsOf } from './prices.mjs'
import { stopIndex } from './tally.mjs'
import { isSameRide, rideOf } from './world.mjs'

const ridingTime = (tally, rides) => sum(rides, (ride) => tally.arrives(ride) - tally.departs(ride))
const stopsPassed = (rides) => rides
  .flatMap(({ service, from, to }) => services[service].slice(stopIndex(service, from) + 1, stopIndex(service, to) + 1))
  .map((call) => call.station).slice(0, -1)

/** Whether `route` is a free replacement for `booked`, as far as its stops, its length and its date go. */
function isBounded(tally, route, booked) {
  const ends = [booked[0].from, booked.at(-1).to]
  return route[0].from === ends[0] && route.at(-1).to === ends[1] && !stopsPassed(route).some((station) => ends.includes(station))
    && ridingTime(tally, route) <= 2 * ridingTime(tally, booked) + 2 * hour && Math.abs(tally.departs(route[0]) - tally.departs(booked[0])) <= 7 * day
}

/** The price of the ticket's extras that none of the passenger's new tickets has. A seat fee counts towards the new ticket instead. */
function droppedExtras(ticket, received) {
  const own = received.filter((each) => each.who === ticket.who)
  const successors = own.some((each) => isSameRide(each, ticket)) ? own.filter((each) => isSameRide(each, ticket)) : own
  return extrasPriceOf(ticket, ticket.extras.filter((code) => code !== 'seat' && !successors.some((each) => each.extras.includes(code))))
}

/** The fees for the tickets that one passenger gives up. */
function feesByTerms(tally, given, { request: { kind }, received }) {
  const keptOf = (ticket, amount) => share(amount, refundPercent(ticket, tally.timeToDeadline(ticket)) ?? 100)
  const refundFee = (ticket) => Math.min(ticket.price, Math.max(keptOf(ticket, ticket.price), ticket.nonRefundable))
  if (kind === 'refund') return sum(given, refundFee)
  const own = received.filter((ticket) => ticket.who === given[0].who)
  const moved = given.filter((ticket) => !own.some((each) => isSameRide(each, ticket)))
  // What the old fare would not have refunded moves to the new tickets, and is a fee where they are too cheap to hold it.
  const keepsFare = own.every((ticket, i) => ticket.fare === given[Math.min(i, given.length - 1)].fare)
  // A change takes its fees before it leaves a discount on the new tickets.
  const worth = (ticket) => ticket.price + (kind === 'change' ? ticket.kept : 0)
  const forfeit = sum(given, keepsFare ? (ticket) => ticket.nonRefundable : refundFee) - sum(own, worth)
  return sum(moved, (ticket) => share(ticket.price - droppedExtras(ticket, received), termsOf(ticket).change))
    + Math.max(forfeit, sum(given, (ticket) => keptOf(ticket, droppedExtras(ticket, received))))
}

/** The new legs on a pass that stand where the old route took no ride. */
function addedPassLegs(given, received) {
  const who = received.find((ticket) => ticket.pass)?.who
  const [old, legs] = [given, received].map((tickets) => tickets.filter((ticket) => ticket.who === who))
  return legs.filter((ticket, i) => ticket.pass && (!old[i]?.pass || old[i].takesNoRide))
}

export function settle({ tally, touched, bookings }, event) {
  const { booking, given, received, request } = event
  const before = touched.get(booking)
  const had = before.tickets.filter((ticket) => ticket.status === 'TICKETED')
  const journey = before.view.journeys.find(({ legs }) => legs.some((leg) => leg.ticket_ids.includes(given[0].id)))
  const isFree = (ticket) => ticket.feeFree || ticket.status !== 'TICKETED'
  const charged = given.filter((ticket) => !isFree(ticket))
  // Extras are settled for each ticket, and the rest for each passenger.
  const fees = request.kind === 'extras'
    ? sum(charged, (ticket) => feesByTerms(tally, [ticket], { request, received: received.filter((each) => isSameRide(each, ticket)) }))
    : sum([...new Set(charged.map(({ who }) => who))], (who) => feesByTerms(tally, charged.filter((ticket) => ticket.who === who), event))
  const [priceBefore, priceAfter] = [had, booking.live].map((tickets) => directPrice(tickets, booking.promo))

  const isGiven = (leg) => given.some((ticket) => leg.ticket_ids.includes(ticket.id))
  const [first, last] = [journey.legs.findIndex(isGiven), journey.legs.findLastIndex(isGiven)]
  const booked = journey.legs.map(rideOf)
  const isChange = request.kind === 'change'
  const isOnEndedPass = ({ pass }) => [...bookings.values()].some(({ reference, cardPrice }) => reference === pass && cardPrice === 0)
  const hasRight = given.some(isFree) || before.view.journeys.some(({ remedies }) => remedies)
  const replacesPart = isChange && isBounded(tally, request.rides, booked.slice(first, last + 1))
  const replacesJourney = isChange && isBounded(tally, [...booked.slice(0, first), ...request.rides, ...booked.slice(last + 1)], booked)
  return {
    had, journey, fees, priceBefore, priceAfter, hasRight, replacesPart, replacesJourney,
    addedPassLegs: hasRight && (!isChange || replacesPart || replacesJourney) ? addedPassLegs(given, received) : [],
    price: priceAfter - priceBefore + fees,
    /** What was paid towards the tickets beyond their price; negative if a discount was left to them. */
    surplus: before.net - booking.fees - priceBefore,
    /** What a disruption has already returned for the tickets given up. A ride went back to its pass, whose money may have gone back since. */
    refunded: sum(given.filter((ticket) => ticket.status !== 'TICKETED'), (ticket) => (isOnEndedPass(ticket) ? fullPrice(ticket) : ticket.price)),
    /** What their passengers have got back for other legs of the journey, which a new route for all of it sells again. */
    refundedLegs: sum(before.tickets.filter((ticket) => ticket.status === 'REFUNDED' && booked.some((ride) => rideText(ride) === rideText(ticket))
      && given.some(({ who }) => who === ticket.who) && !given.some((each) => each.who === ticket.who && rideText(each) === rideText(ticket))), fullPrice),
    /** What earlier steps have kept for lost discounts. */
    reclaimed: Math.max(0, before.view.money.fees.amount - booking.fees),
    /** By how much its discounts have grown. */
    gainedDiscounts: sum(booking.live, fullPrice) - priceAfter - (sum(had, fullPrice) - priceBefore),
    anew: directPrice(received),
    unearnedDiscounts: priceAfter - lowestPrice(booking.live, booking.promo),
    isFree: given.every(isFree),
  }
}

/** Carries over to the next step what the laws need to know of this one. */
export function remember({ touched, closedDays }, { booking: own, settlement, quote, byOperator, closedDays: shown = [] }) {
  for (const { day: date, books } of shown) closedDays.set(date, books)
  for (const ticket of settlement?.addedPassLegs ?? []) ticket.takesNoRide = true
  if (settlement) own.fees += Math.min(settlement.fees, quote.fee.amount)
  for (const [booking, before] of touched) {
    if (booking.tickets.length > 0 && !booking.view.orders[0].promo_code) booking.promo = undefined
    const hasLostTickets = before.tickets.some((old) => old.status === 'TICKETED' && !booking.live.some(({ id }) => id === old.id))
    if (hasLostTickets || booking.tickets.length > before.tickets.length) booking.wasLastChangedByOperator = Boolean(byOperator) && hasLostTickets
    if (!(byOperator && hasLostTickets) && !(booking === own && settlement?.hasRight)) continue
    booking.isDisturbed = true
    for (const ticket of booking.live) ticket.isOwed ||= !before.tickets.some(({ id }) => id === ticket.id)
    booking.allowance = Math.max(booking.allowance, directPrice(booking.live, booking.promo) - booking.net + booking.fees)
  }
}
