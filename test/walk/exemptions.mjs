// Every exemption from a law. Each is either a selling `rule`, or a `fault` that is known and not yet fixed.
//
// `margin(event, world)` is the amount by which the named checks may be missed, or `true` for any. Margins add up.
import { hour, promoCodes } from './company.mjs'
import { extrasPrice, extrasPriceOf, gainOfStaying, sum } from './prices.mjs'
import { isHeld } from './tally.mjs'

const sale = 'every channel sells what was asked, at the same price'
const floor = 'a step costs no less than the difference in price and its fees'
const floorAfterDisruption = 'a disruption pays only for a way to the destination'
const rest = 'no step returns money while the rest costs less than buying it'
const ceiling = 'a step costs no more than the difference in price and its fees'
const anew = 'a change costs no more than buying anew'

export const exemptions = [
  {
    rule: 'Percentages are rounded for each ticket.',
    checks: [sale, floor, floorAfterDisruption, rest, ceiling, anew],
    margin: ({ booking, settlement }) => booking.tickets.filter(isHeld).length + (settlement?.had.length ?? 0),
  },
  {
    rule: 'A refund never costs money, and a change no more than its new tickets. The rest of a lost discount is not charged.',
    checks: [floor, floorAfterDisruption],
    margin: ({ request, settlement }) => settlement.price - (request.kind === 'refund' ? 0 : settlement.anew),
  },
  {
    rule: 'A discount that an earlier step could not take back is not given again, and is kept from money that a later step would return.',
    checks: [ceiling],
    margin: ({ settlement }) => Math.min(-settlement.surplus, Math.max(-settlement.price, settlement.gainedDiscounts)),
  },
  {
    rule: 'An extra that is given up is refunded by its own terms, even if a discount could not be taken back.',
    checks: [rest],
    margin: ({ request, settlement }) => request.kind === 'extras' && -settlement.surplus,
  },
  {
    rule: "A refunded ticket takes its share of a promo code's amount with it.",
    checks: [floor, floorAfterDisruption, ceiling],
    margin: ({ booking }) => promoCodes[booking.promo]?.amount_off,
  },
  {
    rule: 'Tickets that stay never get cheaper: a step returns at most the price of its own tickets, and what was reclaimed.',
    checks: [ceiling],
    margin: ({ booking, given, received, settlement }) => Math.max(gainOfStaying(settlement.had, booking.live), settlement.priceBefore - settlement.priceAfter
      - sum(given, (ticket) => ticket.price) + sum(received, (ticket) => extrasPrice(ticket.extras))) - settlement.reclaimed,
  },
  {
    rule: 'What tickets have paid beyond their price, because they did not get cheaper, may come back when they are refunded or changed.',
    checks: [floor],
    margin: ({ settlement }) => settlement.surplus - settlement.reclaimed,
  },
  {
    rule: 'Nothing is taken back for what a disruption, a waiver or a fee-free right caused.',
    checks: [floor, floorAfterDisruption, rest],
    margin: ({ booking, settlement }) => (booking.isDisturbed || settlement.hasRight)
      && settlement.unearnedDiscounts + sum(booking.live, (ticket) => ticket.kept) + booking.allowance + Math.max(0, settlement.surplus),
  },
  {
    rule: "An extra comes along at the price that was paid for it, which on a divided ticket is that part's share.",
    checks: [floor, floorAfterDisruption, rest],
    margin: ({ given, request }) => request.kind === 'change' && sum(given, (ticket) => extrasPrice(ticket.extras) - extrasPriceOf(ticket, ticket.extras)),
  },
  {
    rule: 'A ticket that was moved or rerouted free of charge is worth what was paid for it.',
    checks: [ceiling],
    margin: ({ booking }) => booking.allowance,
  },
  {
    rule: 'A new route to the destination is free after a disruption, and so is the room that it needs in the return.',
    checks: [floorAfterDisruption, rest],
    margin: ({ settlement }) => settlement.hasRight && (settlement.replacesJourney || settlement.replacesPart || settlement.fees),
  },
  {
    rule: 'A free new route costs what the old one did, even if it is cheaper.',
    checks: [ceiling],
    margin: ({ request, settlement }) => request.kind === 'change' && settlement.hasRight && settlement.refunded - settlement.price,
  },
  {
    rule: 'After a disruption passengers keep their fare, outside its contingent.',
    checks: ['a fare stays within its contingent'],
    margin: ({ booking, byOperator, settlement }, { tally }) => byOperator || settlement?.hasRight
      || Math.max(...booking.tickets.map((ticket) => tally.held(ticket).filter((other) => other.isOwed).length)),
  },
  {
    rule: 'A free new route uses no more rides of a pass than the old one.',
    checks: ['a pass gives no more than its rides'],
    margin: ({ booking, settlement }, world) => world.ticketsOnPass(booking.tickets.findLast((ticket) => ticket.pass).pass)
      .filter((ticket) => ticket.takesNoRide || settlement?.addedPassLegs.includes(ticket)).length,
  },
  {
    rule: 'A ticket that was compensated for its arrival stays as it is, even if its departure is cancelled afterwards.',
    checks: ['everybody arrives, or has an offer from where they stand', 'a journey that cannot be travelled has a free way out'],
    margin: ({ booking }, { tally, isKept }) => booking.live.some((ticket) => !tally.carries(ticket) && !isKept(ticket)),
  },
  {
    rule: 'A driver sells until an hour after the time at the stop.',
    checks: ['only a coach that runs and has not left is sold'],
    margin: ({ booking: { via, wish } }, { tally }) => via === 'driver' && tally.runs(wish) && tally.timeLeft(wish) > -hour,
  },
]
