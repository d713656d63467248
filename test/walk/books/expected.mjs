// What the accounts of revenue and tax must hold for each booking at the end of today, by the tally.
import { compensationScheme, pass } from '../company.mjs'
import { runOf } from '../notation.mjs'
import { sum } from '../prices.mjs'
import { shareOfItems } from './tax.mjs'

const credit = (role, { rate, net, tax }, sign = 1) => [{ role, rate, amount: -sign * net }, { role: 'tax', rate, amount: -sign * tax }]
const passSale = (world, id) => world.passOf(id).sales.get(id)

/** By ticket id. The timeline has the sum for a claim's tickets, and each passenger's on a journey are raised to one band of the scheme. */
function compensationByTicket({ tally }, { compensations, tickets, journeys }) {
  const paid = new Map()
  const valueOf = ({ price, pass: onPass, takesNoRide }) => price + (onPass && !takesNoRide ? pass.product.amount / pass.product.rides : 0)
  const raise = (ticket, { percent }) => [ticket.id, Math.ceil(valueOf(ticket) * percent / 100) - (paid.get(ticket.id) ?? 0)]
  const lastRunOf = (ticket) => runOf(journeys.find((each) => each.tickets.includes(ticket))?.rides.at(-1) ?? ticket)
  // A delay can be corrected after the payment, so today's only says which band to try first.
  const bandsFor = (group) => {
    const likely = compensationScheme.bands.findLast(({ minutes }) => tally.delay(group.at(-1)) >= minutes)
    return compensationScheme.bands.toSorted((a, b) => (b === likely) - (a === likely))
  }
  const partsBySum = (groups) => groups.values().reduce((found, group) => {
    const longer = [...found.values()].flatMap(([parts]) => bandsFor(group).map((band) => [...parts, ...group.map((ticket) => raise(ticket, band))]))
    return Map.groupBy(longer, (parts) => sum(parts, ([, part]) => part))
  }, new Map([[0, [[]]]]))
  for (const { amount: { amount }, ticket_ids: ids } of compensations) {
    const shown = ids.map((id) => tickets.find((each) => each.id === id))
    const split = (keyOf) => partsBySum(Map.groupBy(shown, keyOf)).get(amount)?.[0]
    // Passengers who travelled together have the same band, so that comes first.
    const parts = ids.length === 1 ? [[ids[0], amount]]
      : split(() => 'all') ?? split(lastRunOf) ?? split((ticket) => `${lastRunOf(ticket)} ${ticket.who}`)
    if (!parts) throw new Error(`no band of the scheme gives ${amount} for ${ids}`)
    for (const [id, part] of parts) paid.set(id, (paid.get(id) ?? 0) + part)
  }
  return paid
}

function ticketPostings(world, booking) {
  const compensation = compensationByTicket(world, booking)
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
