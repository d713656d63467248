// What the company's scheme gives for delays, and what bookings have got of it.
import { compensationScheme, day, minute, pass, shiftOf } from './company.mjs'
import { runOf } from './notation.mjs'
import { sum } from './prices.mjs'
import { until } from './stage.mjs'
import { attempt } from './world.mjs'

export const hasArrived = ({ tally }, ticket) => tally.arrives(ticket) < tally.now()

/** What a booking has earned in all, if it was never changed or retimed and each of its journeys is whole. `counts` selects passengers' journeys. */
export function earned(world, booking, counts = () => true) {
  const { tally, causes, noShows } = world
  const isAsSold = (ticket) => ticket.status === 'TICKETED' && ticket.shift === shiftOf(tally.edition, ticket)
  const isWhole = ({ legs }) => legs.every(({ state }) => state === 'valid')
  if (booking.view.orders.length > 1 || !booking.tickets.every(isAsSold) || !booking.journeys.every(isWhole)) return undefined
  return sum(booking.journeys, ({ rides, tickets }) => {
    const last = rides.at(-1)
    const late = (tally.arrives(last) - tally.scheduled(last, last.to)) / minute
    const known = rides.flatMap((ride) => causes.get(runOf(ride)) ?? [])
    const isExcused = known.length > 0 && known.every((cause) => compensationScheme.excused_causes.includes(cause))
    const isTooLate = tally.now() > tally.arrives(last) + compensationScheme.claim_days * day
    if (!hasArrived(world, last) || isExcused || isTooLate) return 0
    const percent = compensationScheme.bands.findLast(({ minutes }) => late >= minutes)?.percent ?? 0
    return sum(tickets, (ticket) => {
      const own = tickets.filter(({ who }) => who === ticket.who)
      if (!counts(own) || (noShows.has(own[0].id) && !own.some(({ checkedIn }) => checkedIn))) return 0
      return Math.ceil((ticket.price + (ticket.pass ? pass.product.amount / pass.product.rides : 0)) * percent / 100)
    })
  })
}

export async function readCompensatedTickets(world, booking) {
  const { entries } = await world.call('support', 'GET', `admin/orders/${booking.view.booking_id}/timeline?scope=booking`)
  booking.compensations = entries.filter(({ kind }) => kind === 'compensated')
  for (const id of booking.compensations.flatMap((entry) => entry.ticket_ids)) world.compensated.add(id)
}

async function runReview({ call }) {
  await until('the review of delays to start', async () => (await attempt(call('technician', 'POST', 'admin/jobs/compensation/run'))).answer)
  await until('the review of delays to end', async () => !(await call('technician', 'GET', 'admin/jobs')).jobs.find(({ name }) => name === 'compensation').running)
}

/**
 * Follows each step that can make a payment due, so that the server's own review, once a minute, finds nothing left.
 * Returns what each booking has got so far, with the `least` and the `most` that can be right.
 */
export async function readAutomaticPayments(world) {
  const { tally, beforeAutomatic } = world
  // Agents and kiosks need not claim. Credit for a pass is issued unasked if the booking has no address.
  const isOfAgency = (booking) => Boolean(booking.pnr ?? booking.seller)
  const mayBeUnasked = (booking) => beforeAutomatic || isOfAgency(booking) || (!booking.address && booking.live.some((ticket) => ticket.pass))
  const mayBeLate = (ticket) => tally.delayAt(ticket, ticket.to, 'arrival') > 0 || ticket.replaces.length > 0 || ticket.shift !== shiftOf(tally.edition, ticket)
  const late = [...world.bookings.values()].filter((booking) => mayBeUnasked(booking) && booking.live.some((ticket) => hasArrived(world, ticket) && mayBeLate(ticket)))
  if (late.length > 0) await runReview(world)
  const payments = []
  for (const booking of late) {
    const before = booking.compensation
    booking.compensation = (await world.call('clerk', 'GET', `admin/bookings/${booking.reference}/compensation`)).paid.amount
    if (booking.compensation !== before) await Promise.all([readCompensatedTickets(world, booking), world.read(booking)])
    const isUnasked = (own) => beforeAutomatic?.has(booking) === false || isOfAgency(booking) || (!booking.address && own.every((ticket) => ticket.pass))
    const isOver = (own) => isUnasked(own) && tally.arrives(own.at(-1)) + 30 * minute <= tally.now()
    // A check-in after the review waits for the departure to close, which may be just after this review.
    const [least, most] = [({ id, checkedIn }) => checkedIn && !world.lateCheckIns.has(id), (ticket) => ticket.checkedIn || tally.isClosed(ticket)]
      .map((isPaid) => earned(world, booking, (own) => isOver(own) && own.every(isPaid)))
    if (least !== undefined && !booking.hasFailed) payments.push({ booking, least: booking.isReversed ? 0 : least, most: before + most })
  }
  return payments
}
