// What the accounts of revenue and tax must hold for each booking at the end of today, by the tally.
import { compensationScheme, pass } from '../company.mjs'
import { sum } from '../prices.mjs'
import { shareOfItems } from './tax.mjs'

const credit = (role, { rate, net, tax }, sign = 1) => [{ role, rate, amount: -sign * net }, { role: 'tax', rate, amount: -sign * tax }]
const passSale = (world, id) => world.passOf(id).sales.get(id)

/** By ticket id. The timeline has the sum for a journey's tickets, and each passenger's are raised to one band of the scheme. */
function compensationByTicket({ compensations, tickets }) {
  const paid = new Map()
  for (const { amount: { amount }, ticket_ids: ids } of compensations) {
    const valueOf = ({ price, pass: onPass }) => price + (onPass ? pass.product.amount / pass.product.rides : 0)
    const shown = ids.map((id) => tickets.find((each) => each.id === id))
    const upTo = (bandOf) => shown.map((ticket) => Math.ceil(valueOf(ticket) * bandOf[ticket.who].percent / 100) - (paid.get(ticket.id) ?? 0))
    const choices = [...new Set(shown.map(({ who }) => who))].reduce((all, who) => all.flatMap((each) => compensationScheme.bands.map((band) => ({ ...each, [who]: band }))), [{}])
    // Passengers who travelled together have the same band, so those choices come first.
    const variety = (bandOf) => new Set(Object.values(bandOf)).size
    const parts = ids.length === 1 ? [amount] : choices.sort((a, b) => variety(a) - variety(b)).map(upTo).find((each) => sum(each) === amount)
    if (!parts) throw new Error(`no band of the scheme gives ${amount} for ${ids}`)
    ids.forEach((id, i) => paid.set(id, (paid.get(id) ?? 0) + parts[i]))
  }
  return paid
}

function ticketPostings(world, booking) {
  const compensation = compensationByTicket(booking)
  return booking.live.flatMap((ticket) => {
    const { items, feeRate } = booking.sales.get(ticket.order)
    const roleOf = (extra) => (ticket.day > world.tally.today ? 'deferred_fares' : extra ? 'extras' : 'fares')
    const returned = shareOfItems(items.get(ticket.id), compensation.get(ticket.id) ?? 0, ticket.pass ? passSale(world, ticket.pass).feeRate : feeRate)
    return [
      ...items.get(ticket.id).flatMap(({ extra, lines }) => lines.flatMap((line) => credit(roleOf(extra), line))),
      ...returned.flatMap((line) => credit('compensation', line, -1)),
    ]
  })
}

/** A pass is earned with each ride, and the rest on its last day. */
function passPostings(world, { reference, cardPrice, sales }) {
  if (!cardPrice) return []
  const { lines, lastDay } = sales.get(reference)
  const rides = world.ticketsOnPass(reference).filter(({ status, takesNoRide }) => status === 'TICKETED' && !takesNoRide)
  const isAhead = (day) => day > world.tally.today
  return lines.flatMap((line) => {
    const ofRide = Math.floor(line.net / world.ridesOf(reference))
    const deferred = ofRide * rides.filter(({ day }) => isAhead(day)).length + (isAhead(lastDay) ? line.net - ofRide * rides.length : 0)
    return [...credit('passes', { ...line, net: line.net - deferred }), { role: 'deferred_passes', rate: line.rate, amount: -deferred }]
  })
}

/** An order's fees are rounded once. Those of a pass have its rates. */
const feePostings = ({ sales, view }) => [...sales].flatMap(([id, { feeRate, lines }]) => {
  const fees = sum(view.money.history.filter(({ what, order_id: order }) => what === 'fee' && order === id), ({ total }) => total.amount)
  return shareOfItems(lines ? [{ lines }] : [], fees, feeRate).flatMap((line) => credit('fees', line))
})

/** The lines of what an import brought. The former system has declared their tax. */
export function openingLines({ importedOn, reference, sales }) {
  if (importedOn === undefined) return []
  const sale = sales.get(reference)
  return sale.lines ?? [...sale.items.values()].flat().flatMap(({ lines }) => lines)
}

/** [{reference, role, rate, amount}], where a credit is negative. */
export const expectedPostings = (world) => [...world.bookings.values()].filter(({ isTest }) => !isTest).flatMap((booking) => [
  ...ticketPostings(world, booking), ...passPostings(world, booking), ...feePostings(booking),
  ...openingLines(booking).map(({ rate, tax }) => ({ role: 'tax', rate, amount: tax })),
].map((posting) => ({ ...posting, reference: booking.view.reference })))
