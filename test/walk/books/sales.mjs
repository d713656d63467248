// The tally's record of each sale's tax, made when its order is first read and never changed.
import { dayOf, pass } from '../company.mjs'
import { rateFor, taxOfPass, taxOfTickets } from './tax.mjs'

/** Tickets that the operator moves whole keep their tax, without that of an extra which is refunded. */
function movedSale(booking, tickets) {
  const replaced = booking.tickets.filter(({ id }) => tickets[0].replaces.includes(id))
  const originals = tickets.map((ticket) => {
    const index = replaced.findIndex(({ who, from, to }) => who === ticket.who && from === ticket.from && to === ticket.to)
    return index < 0 ? undefined : replaced.splice(index, 1)[0]
  })
  if (tickets.some((ticket, i) => !originals[i] && ticket.price > 0)) return undefined
  const itemsOf = (old, { extras }) => (old ? booking.sales.get(old.order).items.get(old.id).filter(({ extra }) => !extra || extras.includes(extra)) : [])
  const lastReplaced = booking.tickets.find(({ id }) => id === tickets[0].replaces.at(-1))
  return { feeRate: booking.sales.get(lastReplaced.order).feeRate, items: new Map(tickets.map((ticket, i) => [ticket.id, itemsOf(originals[i], ticket)])) }
}

function newSale(sale, tickets) {
  const items = taxOfTickets(sale, tickets)
  return { feeRate: rateFor(sale), items: new Map(tickets.map(({ id }, i) => [id, items[i]])) }
}

/** Adds to `booking.sales`, by order: its `feeRate`, and the `items` of each ticket or the `lines` and `lastDay` of a pass. */
export function recordSales({ tally }, booking, isMoved) {
  for (const order of booking.view.orders.filter(({ order_id: id }) => !booking.sales.has(id))) {
    const tickets = booking.tickets.filter((ticket) => ticket.order === order.order_id)
    // The waitlist sells when it grants the seats.
    const sale = { rules: tally.taxRules, day: order.waits_for ? tally.today : dayOf(Date.parse(order.created_at)) }
    if (order.card) {
      const lines = taxOfPass(sale, order.total.amount)
      booking.sales.set(order.order_id, { feeRate: lines[0].rate, lines, lastDay: sale.day + pass.product.valid_days - 1 })
    } else if (tickets.length > 0) {
      booking.sales.set(order.order_id, (isMoved && order.replaces && movedSale(booking, tickets)) || newSale(sale, tickets))
    }
  }
}
