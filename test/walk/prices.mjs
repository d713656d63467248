// What tickets cost and which fees their terms allow, worked out from the company's data and the manual alone.
import { discounts, distance, extras, fares, hour, pass, passDistance, promoCodes, rateOf, services, shiftOf, types } from './company.mjs'
import { rideText } from './notation.mjs'
import { stopIndex } from './tally.mjs'

export const sum = (items, valueOf = (item) => item) => items.reduce((total, item) => total + valueOf(item), 0)
export const cents = (decimal) => Math.round(100 * Number(decimal))
export const share = (amount, percent) => Math.round(amount * percent / 100)
/** A percentage of a fare is rounded down, unlike a fee or a promo code. */
const fareShare = (fare, percent) => Math.floor(fare * percent / 100)
export const extrasPrice = (codes) => sum(codes, (code) => extras[code].amount)
export const termsOf = (ticket) => fares[ticket.fare] ?? pass

/** The tickets that a party needs for some rides, at the prices and times of `edition`. One that a pass pays in full has no fare. */
export const ticketsFor = (rides, party, edition) => rides.flatMap((ride) => party.map((person) => ({
  ...ride, ...person, rate: rateOf(edition, ride), shift: shiftOf(edition, ride), pass: person.hasPass && passDistance(ride) > 0,
  fare: person.hasPass && passDistance(ride) === distance(ride.from, ride.to) ? undefined : ride.fare ?? 'standard',
  extras: [...person.extras, ...(ride.seats && !person.lap ? ['seat'] : [])],
})))

const segmentsOf = ({ service, from, to }) => stopIndex(service, to) - stopIndex(service, from)
/** All segments take equally long, so a part of a divided ticket has its share by their number. */
const partShare = (ticket) => (ticket.partOf ? segmentsOf(ticket) / segmentsOf(ticket.partOf) : 1)
export const extrasPriceOf = (ticket, codes = ticket.extras) =>
  sum(codes, (code) => Math.round(extrasPrice([code]) * (ticket.partOf?.extras.includes(code) ? partShare(ticket) : 1)))

export function listPrice(ticket) {
  if (!ticket.fare || ticket.lap) return 0
  if (ticket.partOf) return Math.round(listPrice(ticket.partOf) * partShare(ticket))
  const kilometres = distance(ticket.from, ticket.to) - (ticket.pass ? passDistance(ticket) : 0)
  return fareShare(fareShare(kilometres * ticket.rate, types[ticket.type]), fares[ticket.fare].product.percent)
}

export const fullPrice = (ticket) => listPrice(ticket) + extrasPriceOf(ticket)

const earnsDiscounts = (ticket) => listPrice(ticket) > 0 && !ticket.pass && fares[ticket.fare].product.discounts !== false

const minutesAt = ({ service, day, shift }, station) => day * 1440 + shift + services[service].find((call) => call.station === station).minutes

/** Whether one passenger's tickets lead back to where they began. They turn at the longest stay, and each way must pay a fare. */
function isRoundTrip(tickets) {
  // A change may lead onto a late coach, so two legs can have the same time in the timetable.
  const legs = [...tickets].sort((a, b) => minutesAt(a, a.from) - minutesAt(b, b.from) || Number(b.to === a.from) - Number(a.to === b.from))
  const stays = legs.slice(1).map((leg, i) => minutesAt(leg, leg.from) - minutesAt(legs[i], legs[i].to))
  const turn = stays.indexOf(Math.max(...stays)) + 1
  return legs.every((leg, i) => leg.from === legs.at(i - 1).to) && [legs.slice(0, turn), legs.slice(turn)].every((way) => way.some(earnsDiscounts))
}

function discountPercent(ticket, all) {
  // The former system's price stands, whatever discounts it had.
  if (!earnsDiscounts(ticket) || ticket.isImported) return 0
  // A change can put a passenger on one ride twice.
  const group = new Set(all.filter((other) => earnsDiscounts(other) && rideText(other) === rideText(ticket)).map(({ who }) => who))
  const isReturn = isRoundTrip(all.filter((other) => other.who === ticket.who))
  return Math.max(group.size >= discounts.groupSize ? discounts.groupPercent : 0, isReturn ? discounts.returnPercent : 0)
}

const discountedFares = (tickets) => tickets.map((ticket) => fareShare(listPrice(ticket), 100 - discountPercent(ticket, tickets)))

/** The discounts that the tickets which are in both lists earn only `after`. */
export const gainOfStaying = (before, after) => sum(after, (ticket) => {
  const old = before.find(({ id }) => id === ticket.id)
  return old ? Math.max(0, share(listPrice(ticket), discountPercent(ticket, after) - discountPercent(old, before))) : 0
})

export const reachesMinimum = (tickets, promo) => sum(discountedFares(tickets)) >= (promoCodes[promo].minimum_total ?? 0)

function total(tickets, farePrices, { percent_off: percent = 0, amount_off: amount = 0 } = {}) {
  return Math.max(0, sum(farePrices) - share(sum(farePrices), percent) - amount) + sum(tickets, (ticket) => extrasPriceOf(ticket))
}

/** The price of these tickets in one purchase. */
export const directPrice = (tickets, promo) =>
  total(tickets, discountedFares(tickets), promo && reachesMinimum(tickets, promo) ? promoCodes[promo] : {})

/** Their price if they had the best discount and the promo code, earned or not. */
export function lowestPrice(tickets, promo) {
  const lowest = (ticket) => fareShare(listPrice(ticket), earnsDiscounts(ticket) ? 100 - discounts.groupPercent : 100)
  return total(tickets, tickets.map(lowest), promoCodes[promo])
}

/** Undefined if the terms allow no refund with `timeLeft` until departure. */
export const refundPercent = (ticket, timeLeft) => termsOf(ticket).refund.find(([hours]) => timeLeft >= hours * hour)?.[1]
