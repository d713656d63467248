// The laws of the design, as checks of one step.
//
// A check runs if the step's event has the field `needs`. With `eachBooking` it runs for every booking that the step has read.
// It returns what is wrong, or nothing. A breach with an amount `by` can be excused up to a margin: see exemptions.mjs.
// One that names its `booking` is shrunk faster.
import { channels } from './channels.mjs'
import { connectionMinutes, driversOf, extras, fares, feeFreeDelayMinutes, hour, minute, rateOf, services, shiftOf } from './company.mjs'
import { pnrMismatch } from './host.mjs'
import { rideText, runOf } from './notation.mjs'
import { usableTickets } from './operations/setting-up.mjs'
import { partyJobChecks } from './party-jobs.mjs'
import { directPrice, listPrice, refundPercent, share, sum, ticketsFor } from './prices.mjs'
import { isExplained } from './refusals.mjs'
import { limitOf, usedToday } from './staff.mjs'
import { translatedStop } from './stage.mjs'
import { isHeld, overlaps, stopIndex } from './tally.mjs'
import { refundsByVoucher } from './vouchers.mjs'
import { isSameRide } from './world.mjs'

const differs = (what, found, expected) => JSON.stringify(found) !== JSON.stringify(expected)
  && `${what}: ${JSON.stringify(found)}, expected ${JSON.stringify(expected)}`
const above = (what, found, limit) => found > limit && { by: found - limit, text: `${what}: ${found}, expected at most ${limit}` }
const below = (what, found, limit) => found < limit && { by: limit - found, text: `${what}: ${found}, expected at least ${limit}` }
const first = (items, check) => items.map(check).find(Boolean)
const newlyHeld = ({ booking, before }) => booking.tickets.filter((ticket) => isHeld(ticket) && !before.tickets.some(({ id }) => id === ticket.id))
const isFirstSale = ({ booking, before }) => before.tickets.length === 0 && booking.tickets.length > 0
const describe = (ticket) =>
  [ticket.who, rideText(ticket), ticket.type, ticket.lap ? 'lap' : ticket.fare, ticket.pass && 'pass', ...[...ticket.extras].sort()]
    .filter(Boolean).join(' ')
const sold = ({ id, price, fare, extras: codes, nonRefundable }) => [id, price, fare, codes, nonRefundable]

const isBefore = (ticket, stop, other) => stopIndex(ticket.service, stop) < stopIndex(ticket.service, other)
/** The tickets that a step has sold or moved, without the parts of a divided one that stay on its coach. */
const newlyPlaced = (event) => newlyHeld(event).filter((ticket) =>
  !(ticket.partOf && event.byOperator && event.before.tickets.some((old) => ticket.replaces.includes(old.id) && runOf(old) === runOf(ticket))))

const stock = {
  'a seat is sold once': {
    eachBooking: (event, { tally }) => first(newlyHeld(event).filter((ticket) => ticket.seat && !tally.wasInOtherVehicle(ticket)), (ticket) =>
      tally.held(ticket).some((other) => other.id !== ticket.id && other.seat === ticket.seat && overlaps(other, ticket) && !tally.wasInOtherVehicle(other))
      && `${ticket.seat} on ${rideText(ticket)} is taken`),
  },
  "an extra's seat goes to its holder first, and to anybody else last": {
    eachBooking(event, { tally, touched }) {
      const [kept] = extras.wheelchair.seats
      const hadSeat = (ticket) => [...event.before.tickets, ...event.booking.formerHold ?? []].some((old) => isSameRide(old, ticket)
        || (ticket.replaces.includes(old.id) && old.who === ticket.who && old.seat === ticket.seat))
      // A disruption, or going live, frees seats party by party, and the waitlist gets them as they come.
      const given = ((event.disrupted || event.wentLive) && event.booking.via === 'waitlist' ? [...touched.values()] : [event.before]).flatMap(({ tickets }) => tickets.filter(isHeld))
      return first(newlyPlaced(event).filter((ticket) => ticket.seat && !hadSeat(ticket) && !ticket.extras.includes('seat')), (ticket) => {
        const free = tally.freeSeats(ticket).filter((seat) => !given.some((old) => old.seat === seat && overlaps(old, ticket)))
        return (ticket.extras.includes('wheelchair') ? free.includes(kept) : ticket.seat === kept && free.length > 0)
          && `${ticket.who} has ${ticket.seat} on ${rideText(ticket)}, where ${free} are free`
      })
    },
  },
  'a boarding pass boards only valid tickets, and each once': {
    needs: 'partyScan',
    check({ partyScan: { before, scans } }) {
      const boarded = scans.flatMap((scan) => scan.boarded ?? [])
      return first(boarded, (id, i) => {
        const ticket = before.find((each) => each.id === id)
        return (ticket?.status !== 'TICKETED' && `${id} is ${ticket?.status}`) || ((ticket.checkedIn || boarded.indexOf(id) < i) && `${id} boards twice`)
      })
    },
  },
  'extras stay within their capacity': {
    eachBooking: (event, { tally }) => first(newlyHeld(event), (ticket) => first(ticket.extras, (code) =>
      tally.freeExtras(ticket, code) < 0 && `more than ${extras[code].capacity} of ${code} on ${rideText(ticket)}`)),
  },
  'a fare stays within its contingent': {
    eachBooking: (event, { tally }) => first(newlyHeld(event), (ticket) =>
      ticket.fare && !ticket.lap && below(`${ticket.fare} left on ${runOf(ticket)}`, tally.freeContingent(ticket, ticket.fare), 0)),
  },
  'a pass gives no more than its rides': {
    eachBooking: (event, world) => first(newlyHeld(event), (ticket) => ticket.pass && above('rides', world.ticketsOnPass(ticket.pass).length, world.ridesOf(ticket.pass))),
  },
  'a void or reversed voucher pays for nothing, nor a test voucher in a live shop': {
    eachBooking: (event) => isFirstSale(event) && event.booking.spentDeadVoucher && 'it was taken',
  },
  'an ended pass pays for no new booking': {
    eachBooking: (event, world) => isFirstSale(event) && first(newlyHeld(event), (ticket) => ticket.pass && world.isPassEnded(ticket.pass) && 'it was taken'),
  },
  'only a coach that runs and has not left is sold': {
    eachBooking: (event, { tally }) => first(newlyPlaced(event), (ticket) => !tally.isOnSale(ticket) && `${rideText(ticket)} was sold`),
  },
  'the web sells nothing after its cut-off': {
    eachBooking(event, { tally }) {
      const via = isFirstSale(event) ? event.booking.via : event.settlement && event.booking.id === event.step.booking && event.request.via
      return via && first(newlyHeld(event), (ticket) => tally.isOnSale(ticket) && !tally.isSoldBy(ticket, via) && `${rideText(ticket)} was sold by ${via}`)
    },
  },
  'a blocked coach gives no seat to anybody new': {
    eachBooking: (event, { tally }) => first(newlyPlaced(event), (ticket) => ticket.seat && tally.blocked.has(runOf(ticket))
      && !event.before.tickets.some((old) => ticket.replaces.includes(old.id) && runOf(old) === runOf(ticket) && old.seat === ticket.seat)
      && `${ticket.seat} on ${rideText(ticket)} was sold`),
  },
}

const misListed = ({ ride: { from, to, day }, via = 'shop', listing }, { tally }) => first(tally.rides(from, to, day), (ride) => {
  const row = listing.find(({ service }) => service === ride.service)
  if (!tally.isSoldBy(ride, via)) return row?.free > 0 && `${rideText(ride)} is listed with seats`
  if (!row) return `${rideText(ride)} is not listed`
  return below(`seats of ${rideText(ride)}`, row.free, tally.certainSeats(ride)) || above(`seats of ${rideText(ride)}`, row.free, tally.freeSeats(ride).length)
    || (row.departs && differs(`time of ${rideText(ride)}`, row.departs, tally.departs(ride)))
    || (row.free > 0 && differs(`price of ${rideText(ride)}`, row.price, listPrice({ ...ride, type: 'adult', fare: 'standard', rate: rateOf(tally.edition, ride) })))
})

const oneAnswer = {
  'every channel sells what was asked, at the same price': {
    eachBooking(event, { tally }) {
      if (!isFirstSale(event)) return undefined
      const { request: { rides, party, promo }, via, edition, tickets, view } = event.booking
      const wanted = ticketsFor(rides, party, via === 'waitlist' ? { ...tally.edition, rates: edition.rates } : tally.edition)
      const [total, price] = [view.orders[0].total.amount, directPrice(wanted, promo)]
      return differs('tickets', tickets.map(describe).sort(), wanted.map(describe).sort())
        || above(`total by ${via}`, total, price) || below(`total by ${via}`, total, price)
    },
  },
  'every channel lists the coaches on sale, with their times, seats and prices': {
    needs: 'listing',
    check: misListed,
  },
  'a username, a verified address and a linked phone open the same account': { needs: 'signIn', check: ({ signIn }) => differs('account', signIn.opened, signIn.expected) },
  'a PNR equals its booking': { eachBooking: ({ booking }, world) => booking.pnr && pnrMismatch(booking, world) },
  'a ticket shows the expected time': {
    eachBooking: ({ booking }, { tally }) => first(booking.live.filter((ticket) => !tally.hasLeft(ticket) && !ticket.isUnseated), (ticket) =>
      differs(rideText(ticket), new Date(ticket.expected), new Date(tally.departs(ticket)))),
  },
  'the terms of a departure give the fee of a refund': {
    needs: 'terms',
    check({ ticket, terms }, { tally }) {
      const percent = ticket.fare && refundPercent(ticket, tally.timeToDeadline(ticket))
      const period = terms.refunds.find(({ before }) => Date.parse(before) > tally.now())
      return percent !== undefined && (differs('deadline', new Date(terms.refunds.at(-1)?.before), new Date(tally.deadline(ticket)))
        || differs('fee', period?.fee?.amount, share(ticket.price, percent)))
    },
  },
  "a ticket's actions agree with its quotes": {
    needs: 'actions',
    check({ actions, refund, seat }) {
      const amounts = ({ fee, lost_discount: lost, to_return: back }) => [fee, lost, back].map((each) => each?.amount ?? 0)
      const stated = (action) => (action.allowed ? amounts(action) : action.refusal.code)
      const quoted = ({ answer, refusal }) => (answer ? amounts(answer) : refusal.code)
      return differs('refund', stated(actions.refund), quoted(refund))
        || (seat && differs('seat', actions.seat.refusal?.code ?? actions.seat.fee?.amount ?? 0, seat.refusal?.code ?? seat.answer.to_pay.amount))
    },
  },
}

const wordHolds = {
  'a refusal has a true reason': {
    needs: 'refusal',
    check: ({ request, refusal }, world) => !isExplained(world, request, refusal) && refusal.message,
  },
  'what was offered is accepted': { needs: 'brokenOffer', check: ({ brokenOffer }) => brokenOffer.message },
  'a boarding pass lists and boards everybody with a ticket': {
    needs: 'partyScan',
    check({ booking, partyScan: { before, listed, scans } }, { tally }) {
      const valid = before.filter(({ status }) => status === 'TICKETED')
      const canBoard = (ticket) => tally.isOnSale(ticket) && !ticket.isUnseated && !booking.unpaidOrder && scans.some(({ id }) => id === ticket.id)
      return (valid.some(tally.isOnSale) && differs('listed', [...listed].sort(), valid.map(({ id }) => id).sort()))
        || first(valid.filter(canBoard), ({ id }) => !booking.live.find((each) => each.id === id).checkedIn && `${id} is refused: ${scans.find((scan) => scan.id === id).code}`)
    },
  },
  'a name changes on all its tickets, when that is offered and nobody has travelled under it': {
    needs: 'renamed',
    check({ booking, renamed: { own, name, isOffered, isDone } }, { tally }) {
      const named = booking.view.orders.flatMap(({ tickets }) => tickets).filter(({ status, passenger }) => status === 'TICKETED' && passenger.name === name)
      const hasTravelled = own.some((ticket) => ticket.checkedIn || ticket.pass || (tally.hasLeft(ticket) && tally.carries(ticket)))
      return differs('changed', isDone, isOffered) || (isDone && (differs('tickets', named.map(({ ticket_id }) => ticket_id), own.map(({ id }) => id)) || (hasTravelled && 'it was used')))
    },
  },
  'an order costs its quote': {
    needs: 'offer',
    check: ({ offer, booking }) => offer.total !== undefined && differs('total', booking.view.orders[0].total.amount, offer.total),
  },
  "a search's total is what the party pays": {
    needs: 'totals',
    check: ({ totals }) => first(totals, ({ request, shown, answer, refusal }) =>
      differs(`${request.rides.map(rideText)} ${request.rides[0].fare ?? ''} (${refusal?.code ?? 'sold'})`, shown ?? null, answer?.total.amount ?? null)),
  },
  "the lowest fare is the search's lowest total": {
    needs: 'lowest',
    check: ({ lowest: { shown, inSearch } }) => inSearch.length > 0 && above('lowest total', shown ?? Infinity, Math.min(...inSearch)),
  },
  'a listed route costs what the list said': { needs: 'listedCost', check: ({ cost, listedCost }) => cost !== undefined && differs('cost', cost, listedCost) },
}

const noProfit = {
  'a step costs no less than the difference in price and its fees': {
    needs: 'settlement',
    check: ({ cost, settlement }) => !settlement.hasRight && below('cost', cost, settlement.price),
  },
  'a disruption pays only for a way to the destination': {
    needs: 'settlement',
    check: ({ cost, settlement }) => settlement.hasRight && below('cost', cost, settlement.price),
  },
  'no step returns money while the rest costs less than buying it': {
    needs: 'settlement',
    check: ({ cost, booking, settlement }) => cost < 0 && below('paid for the rest', booking.net + booking.compensation, settlement.priceAfter),
  },
}

const noTrap = {
  'nobody pays for a seat after its sales have ended': {
    eachBooking: ({ booking, before }, { tally }) => first(booking.live, (ticket) =>
      before.tickets.some(({ id, status }) => id === ticket.id && status === 'RESERVED') && tally.timeLeft(ticket) < ticket.cutOff
      && `${rideText(ticket)} was paid after ${tally.hasLeft(ticket) ? 'its departure' : 'the cut-off'}`),
  },
  'a step costs its quote': {
    needs: 'settlement',
    check: ({ cost, booking }, { touched }) => differs('cost', booking.net - touched.get(booking).net, cost),
  },
  'another seat costs only the seat fee': {
    needs: 'settlement',
    check: ({ step, cost, received }) => step.op === 'seat' && above('cost', cost, received.length * extras.seat.amount),
  },
  'an infant is added for nothing, and everybody keeps their seat': {
    needs: 'infant',
    check({ booking, infant: { who, rides } }, { touched }) {
      const before = touched.get(booking)
      const places = (tickets) => tickets.filter((ticket) => ticket.status === 'TICKETED' && ticket.who !== who).map((ticket) => `${describe(ticket)} ${ticket.seat} ${ticket.price}`).sort()
      return differs('cost', booking.net - before.net, 0) || differs('tickets', places(booking.tickets), places(before.tickets))
        || differs('rides', booking.live.filter((ticket) => ticket.who === who && ticket.lap).map(rideText).sort(), [...rides].sort())
    },
  },
  'each ticket pays the fee of its own terms': {
    needs: 'settlement',
    check: ({ quote, settlement }) => above('fee', quote.fee.amount - (quote.lost_discount?.amount ?? 0), settlement.fees),
  },
  'a change keeps a fare that its channel sells': {
    needs: 'settlement',
    check({ request: { rides, via, party }, given, received }, { tally }) {
      const { fare } = given[0]
      const isOffered = fare && (channels[via].isCounter || !fares[fare].product.channels)
      const fits = (ride) => !ride.fare && tally.freeContingent(ride, fare) >= party.length
      return isOffered && given.every((ticket) => ticket.fare === fare) && rides.every(fits)
        && first(received, (ticket) => ticket.fare && differs('fare', ticket.fare, fare))
    },
  },
  'a change costs no more than buying anew': {
    needs: 'settlement',
    check: ({ request, cost, settlement }) => above('cost', cost, request.kind === 'refund' ? 0 : settlement.anew),
  },
  'a step costs no more than the difference in price and its fees': {
    needs: 'settlement',
    check: ({ cost, settlement }) => above('cost', cost, settlement.price),
  },
  'an extra is not added to a part of a journey in silence': {
    needs: 'settlement',
    check({ step, given, received, settlement: { had, journey } }, { tally }) {
      const others = had.filter((ticket) => ticket.who === step.who && !given.includes(ticket) && !tally.hasLeft(ticket) && tally.carries(ticket)
        && journey.legs.some((leg) => leg.ticket_ids.includes(ticket.id)))
      const added = received.flatMap((ticket) => ticket.extras.filter((code) => !given.find((old) => isSameRide(old, ticket))?.extras.includes(code)))
      return step.op === 'extras' && !step.partOfJourney
        && first(added, (code) => first(others, (ticket) => !ticket.extras.includes(code) && `no ${code} on ${rideText(ticket)}`))
    },
  },
}

const unusedTickets = ({ tally, compensated }, tickets) =>
  tickets.filter((ticket) => ticket.status === 'TICKETED' && !ticket.checkedIn && !compensated.has(ticket.id) && !tally.hasLeft(ticket))

const money = {
  'a reversal ends the unused tickets if it leaves less than half of their price paid, and otherwise none': {
    needs: 'reversal',
    eachBooking({ booking, before, reversal }, world) {
      const [had, has] = [before, booking].map(({ tickets }) => unusedTickets(world, tickets))
      const [paid, price] = [reversal.get(booking), sum(had, (ticket) => ticket.price)]
      const kept = had.filter((ticket) => !(2 * Math.max(0, paid) < price) && !(ticket.pass && world.isPassEnded(ticket.pass) && reversal.has(world.passOf(ticket.pass))))
      return (had.length > 0 && differs(`tickets for ${price}, with ${paid} paid`, has.map(describe), kept.map(describe)))
        || (paid <= 0 && !booking.isSold && before.net > 0 && 'it is still open')
    },
  },
  'no refund of a ticket goes to a void voucher': {
    eachBooking: ({ booking: { voucher, view }, before }) => voucher?.voidAs && !voucher.isReversed && before.tickets.some(({ status }) => status === 'TICKETED')
      && differs('refunded to it', refundsByVoucher(view).get(voucher.voidAs), refundsByVoucher(before.view).get(voucher.voidAs)),
  },
  'a booking shows what was paid for it': {
    eachBooking: ({ booking }) => differs('paid', booking.view.money.paid.amount, sum(Object.values(booking.paid))),
  },
  "a booking's money is its tickets and its fees": {
    eachBooking: ({ booking }) => !booking.unpaidOrder && !booking.isWaiting
      && differs('paid less refunds and fees', booking.net + booking.compensation - booking.view.money.fees.amount, booking.cardPrice ?? sum(booking.live, (ticket) => ticket.price)),
  },
  'a payment returns at most what it brought': {
    eachBooking: ({ booking: { view, paid } }) => first(view.money.refunded_to ?? [], ({ method }) =>
      above(method, sum(view.money.refunded_to.filter((each) => each.method === method), (each) => each.amount.amount), paid[method] ?? 0)),
  },
  'a refund goes where its quote said': {
    needs: 'route',
    check({ booking, route }, { touched }) {
      const source = ({ method, tender, voucher }) => [method, tender?.code, voucher].join()
      const amountIn = (shares, of) => sum((shares ?? []).filter((each) => source(each) === source(of)), (each) => each.amount.amount)
      const [before, after] = [touched.get(booking).view, booking.view].map((view) => view.money.refunded_to)
      return first([...route, ...after ?? []], (each) => differs(source(each), amountIn(after, each) - amountIn(before, each), amountIn(route, each)))
    },
  },
  'staff give back the amount that they chose': {
    needs: 'adjusted',
    check: ({ booking, adjusted }, { touched }) => differs('returned', touched.get(booking).net - booking.net, adjusted),
  },
  'no ride is both refunded and compensated': {
    eachBooking: ({ booking }, { compensated }) => first(booking.tickets, (ticket) =>
      compensated.has(ticket.id) && ticket.status !== 'TICKETED' && `${ticket.who} on ${rideText(ticket)} is ${ticket.status}`),
  },
  'a claim pays what was shown, which is what the scheme gives': {
    needs: 'claim',
    check: ({ booking, claim: { expected, before, due, isPaid } }, { touched }) => differs('returned', touched.get(booking).net - booking.net, isPaid ? due : 0)
      || (expected !== undefined && (before === 0 ? differs('due', due, expected) : above('due', due, expected) || below('due', due, expected - before))),
  },
  'compensation comes unasked to those who have travelled, and only where it is automatic': {
    needs: 'paidUnasked',
    check: ({ paidUnasked }) => first(paidUnasked, ({ booking: { id, compensation }, least, most }) =>
      below(`booking ${id}`, compensation, least) || above(`booking ${id}`, compensation, most)),
  },
  'a corrected tender moves what is left of the payment': { needs: 'corrected', check: ({ corrected }) => differs('moved', ...corrected) },
  'a waiver returns the whole price': {
    needs: 'waived',
    check: ({ booking, waived }, { touched }) => below('returned', touched.get(booking).net - booking.net, sum(waived, (ticket) => ticket.price)),
  },
  'balances, vouchers, statements, the provider and the reports agree with the bookings': {
    needs: 'figures',
    check: ({ figures }, { stage }) => first(figures, (figure) => differs(...figure))
      || first(stage.provider.record, ({ brought, returned }) => above('returned by the provider', returned, brought)),
  },
}

const ofBooks = (name) => ({ needs: 'books', check: ({ books }) => first(books[name], (figure) => differs(...figure)) })

const accounts = {
  'the account suspense is never used': ofBooks('suspense'),
  'each sale has the tax of its day, and what goes back reverses it': {
    needs: 'books',
    check: ({ books }) => first(books.bookings, ({ booking, postings, figures }) => {
      const wrong = !booking.hasFailed && first(figures, (figure) => differs(...figure))
      const rows = postings.map(({ entry, event, role, rate, amount }) => `${entry} ${event} ${role} ${rate} ${amount}`)
      return wrong && { booking, text: [`booking ${booking.id}, ${wrong}`, ...rows].join('\n') }
    }),
  },
  'revenue is deferred until it is travelled': ofBooks('revenue'),
  "hledger's balances equal the ledger": ofBooks('ledger'),
  "hledger's balances equal the tax report": ofBooks('taxReport'),
  "the books have the bank payments, the school's debt and the cash differences": ofBooks('payments'),
}

const staff = {
  'nobody gives away more than their limit without a second person': {
    needs: 'spending',
    check: ({ spending: { by, approver, kind } }, world) => (approver === by && `${by} approved their own request`)
      || above(`${kind} of ${approver ?? by} today`, usedToday(world, approver ?? by, kind), limitOf(approver ?? by, kind)),
  },
  'only a request above the limit waits, and it moves what was approved': {
    needs: 'spending',
    check: ({ spending: { by, approver, kind, asked, usedBefore, amount, rides } }) => asked !== undefined
      && (below(`${kind} of ${by} today`, usedBefore + asked, limitOf(by, kind) + 1) || (approver && differs('moved', amount + rides, asked))),
  },
  'a waiting or refused request moves no money': {
    needs: 'spending',
    check: ({ spending: { movedEarly = 0, isRefused, amount } }) => differs('moved', movedEarly, 0) || (isRefused && differs('moved', amount, 0)),
  },
  'nobody spends their own goodwill': { needs: 'spentOwnVoucher', check: ({ spentOwnVoucher }) => spentOwnVoucher && 'it was taken' },
  "only its seller reads a gift card's code, and only to hand it over": { needs: 'readCode', check: ({ readCode }) => differs('shown', ...readCode) },
  'a driver reports a delay only around the run': {
    needs: 'reportedByDriver',
    check: ({ reportedByDriver: run }, { tally }) => above('time until the start', tally.scheduled(run, services[run.service][0].station) - tally.now(), 3 * hour),
  },
}

// A late coach may make up time, so a later start by the timetable counts too.
const leavesNoEarlier = (tally, a, b) => tally.departs(a) >= tally.departs(b) || tally.scheduled(a, a.from) >= tally.scheduled(b, b.from)

// A buyer who names the legs may choose a tighter change than a search offers.
const connectsAsSold = (tally, rides, tickets) => tickets.every((ticket) => ticket.shift === shiftOf(tally.edition, ticket)) && rides.slice(1).every((ride, i) => {
  const sold = tally.scheduled(ride, ride.from) - tally.scheduled(rides[i], rides[i].to)
  return sold >= 0 && tally.departs(ride) - tally.arrives(rides[i]) >= Math.min(sold, connectionMinutes * minute)
})

const nobodyStranded = {
  'a journey that cannot be travelled has a free way out': {
    eachBooking: ({ booking }, { tally }) => first(booking.journeys, ({ rides, tickets, remedies }) => {
      const isAhead = tickets.every((ticket) => ticket.status === 'TICKETED' && !ticket.checkedIn) && !tally.hasLeft(rides.at(-1))
      return isAhead && !remedies && !(rides.every((ride) => tally.runs(ride)) && (tally.connects(rides) || connectsAsSold(tally, rides, tickets)))
        && `${rides.map(rideText)} has no remedies`
    }),
  },
  'everybody arrives, or has an offer from where they stand': {
    eachBooking: ({ booking }, { tally }) => !booking.unpaidOrder && first(booking.journeys, ({ rides, legs, tickets, remedies }) => {
      const broken = rides.findIndex((ride, i) => !tally.carries(ride) || legs[i].state === 'lost')
      const wentOn = (leg) => tickets.some((ticket) => ticket.checkedIn && leg.ticket_ids.includes(ticket.id))
      // Whoever has checked in further on has found a way, and the rest may be over by now.
      if (broken < 0 || legs.slice(broken + 1).some(wentOn) || rides.slice(broken).some(tally.isClosed)) return undefined
      const travelled = rides.slice(0, broken).filter((ride, i) => tally.hasLeft(ride) && legs[i].state === 'valid' && tally.connects(rides.slice(0, i + 1))).length
      return !remedies ? `${rides.map(rideText)} has no remedies`
        : (remedies.first_open_leg > broken + 1 || (remedies.first_open_leg <= travelled && !legs[remedies.first_open_leg - 1].schedule_change))
          && `${rides.map(rideText)} is offered from leg ${remedies.first_open_leg}`
    }),
  },
  'a disruption leaves alone what is travelled': {
    needs: 'disrupted',
    eachBooking: ({ booking, before, disrupted, swappedAt }, { tally }) => first(before.tickets, (old) => {
      const cut = tally.cuts.get(runOf(disrupted))
      const end = swappedAt ?? cut?.to
      if (old.status !== 'TICKETED' || runOf(old) !== runOf(disrupted) || !end || (cut && isBefore(old, old.from, cut.from))) return undefined
      const own = booking.live.filter((ticket) => ticket.id === old.id || (ticket.who === old.who && ticket.replaces.includes(old.id)))
      const isAboard = isBefore(old, old.from, end) && !old.isUnseated && (old.checkedIn || tally.hasLeft(old))
      const stays = own.some((ticket) => runOf(ticket) === runOf(old) && ticket.from === old.from && ticket.checkedIn === old.checkedIn)
      return isAboard && !(stays && own.some(({ to }) => to === old.to)) && `${old.who} on ${rideText(old)} has ${own.map(rideText)}`
    }),
  },
  'a ticket that a long delay has left unused can be given up until its departure closes': {
    eachBooking: ({ booking }, { tally, compensated }) => !booking.unpaidOrder && first(booking.journeys, ({ rides, tickets, remedies }) =>
      tickets.some((ticket) => ticket.isVeryLate && ticket.status === 'TICKETED') && !tickets.some(({ id, checkedIn }) => checkedIn || compensated.has(id))
      && !rides.some(tally.isClosed) && !remedies && `${rides.map(rideText)} has no remedies`),
  },
  'a long delay makes a ticket free to give up': {
    needs: 'addedDelay',
    eachBooking: ({ booking, disrupted, addedDelay }, { tally, compensated }) => first(booking.live, (ticket) => runOf(ticket) === runOf(disrupted)
      && !ticket.checkedIn && !compensated.has(ticket.id) && addedDelay >= feeFreeDelayMinutes && !tally.hasLeft(ticket) && !ticket.feeFree && `${rideText(ticket)} has a fee`),
  },
  'a new route after a disruption is free': {
    needs: 'settlement',
    check: ({ request, cost, given, received, settlement }) => settlement.isFree && settlement.replacesPart && settlement.replacesJourney
      && !received.some((ticket) => !ticket.lap && given.some((old) => old.lap && old.who === ticket.who))
      && !request.rides.some((ride) => ride.fare || ride.seats)
      && above('cost', cost, settlement.refunded + settlement.refundedLegs),
  },
  'the new routes include each one with room, or a better one': {
    needs: 'search',
    check: ({ search: { routes, possible } }, { tally }) => routes.length < 12 && first(possible, (route) =>
      !routes.some((offer) => leavesNoEarlier(tally, offer[0], route[0]) && tally.arrives(offer.at(-1)) <= tally.arrives(route.at(-1)))
      && `${route.map(rideText)} is not offered`),
  },
  'the waitlist gets seats that are free': {
    eachBooking: ({ booking: { isWaiting, wish, request } }, { tally }) => isWaiting && tally.isOnSale(wish) && tally.timeLeft(wish) > hour
      && tally.hasSeats(wish, request.party) && tally.hasExtras(wish, request.party) && !request.party[0].hasPass && `${rideText(wish)} has room`,
  },
}

const lastMessage = {
  'every buyer has the tickets and the news, and the last message has the right times and seats': {
    needs: 'misbeliefs',
    eachBooking: ({ booking, misbeliefs }) => misbeliefs.get(booking),
  },
  "a PNR's last notice has its trains": { needs: 'noticedTrains', check: ({ noticedTrains }) => differs('trains', ...noticedTrains) },
  'the lists of driver and gate have everybody with a ticket': {
    needs: 'manifest',
    check: ({ manifest: { run, tickets } }, { tally }) => differs('passengers', tickets.map((ticket) => `${ticket.ticket_id} ${ticket.seat}`).sort(),
      tally.held(run).filter((ticket) => ticket.status === 'TICKETED' && tally.carries(ticket)).map((ticket) => `${ticket.id} ${ticket.seat}`).sort()),
  },
  'the barcode of a divided ticket stands for its parts': {
    needs: 'manifest',
    check: ({ manifest: { run, tickets } }, { tally }) => first(tally.held(run).filter((ticket) => ticket.isContinuation), (ticket) => {
      const listed = tickets.find(({ ticket_id: id }) => id === ticket.id)
      return listed && !listed.moved_from?.some((id) => ticket.replaces.includes(id)) && `${ticket.id} stands for ${listed.moved_from}`
    }),
  },
  'a journey that runs as booked shows how far it has come': {
    eachBooking: ({ booking }, { tally }) => !booking.unpaidOrder && first(booking.journeys, ({ rides, legs, tickets, progress }) => {
      if (legs.some(({ state }) => state !== 'valid') || tickets.some(({ checkedIn }) => checkedIn) || rides.some(tally.isClosed)) return undefined
      const ride = rides.findLast(tally.hasLeft)
      return differs(`progress of ${rides.map(rideText)}`, progress,
        !ride ? 'not_begun' : tally.arrives(ride) > tally.now() ? 'aboard' : ride === rides.at(-1) ? 'arrived' : 'set_down')
    }),
  },
}

const pastStays = {
  'a restart or an import leaves sold tickets as they are': {
    needs: 'keepsSales',
    // A ticket that cannot be travelled is refunded when its departure closes.
    eachBooking: ({ booking, before }, { tally }) => first(before.tickets.filter((ticket) => ticket.status === 'TICKETED' && (tally.carries(ticket) || !tally.isClosed(ticket))), (ticket) =>
      differs('ticket', booking.live.filter(({ id }) => id === ticket.id).map(sold), [sold(ticket)])),
  },
  'a closed day keeps its figures': {
    needs: 'closedDays',
    check: ({ closedDays }, world) => first(closedDays, ({ day, books }) => differs(day, books, world.closedDays.get(day) ?? books)),
  },
  'a closed month keeps its export': ofBooks('closedExports'),
  'a month has the account numbers and tax codes of its closing': ofBooks('chart'),
}

const isChanged = ({ booking, before }) => differs('tickets and money', [booking.tickets.map(sold), booking.net], [before.tickets.map(sold), before.net])

const decisionsStay = {
  "a catalog version has each coach once, with the operator's times, prices and cancellations": {
    needs: 'timetable',
    check: ({ timetable }, world) => first(timetable, ({ ride, listing }) => misListed({ ride, listing }, world) || first(listing, ({ service, free }) =>
      (listing.filter((row) => row.service === service).length > 1 || (free > 0 && !world.tally.exists({ ...ride, service })))
      && `${rideText({ ...ride, service })} is listed once too often`)),
  },
  "the dispatcher's list has each departure once, with its drivers": {
    needs: 'rosters',
    check: ({ rosters }) => first(rosters, ({ run, drivers }) => differs(`rows of ${runOf(run)}`, rosters.filter((row) => runOf(row.run) === runOf(run)).length, 1)
      || differs(`drivers of ${runOf(run)}`, drivers, driversOf(run.service))),
  },
  'a translation outlasts a catalog version': { needs: 'translated', check: ({ translated }) => differs('found', translated[0]?.code, translatedStop.code) },
  'a repeated request changes nothing': { needs: 'repeated', eachBooking: (event) => differs('order', ...event.repeated) || isChanged(event) },
  'a repeated import adds nothing': {
    needs: 'importedAgain',
    check: ({ importedAgain }) => differs('result', importedAgain, { added: 0, existing: 1, problems: [] }),
  },
  'a repeated import changes no booking': { needs: 'importedAgain', eachBooking: isChanged },
}

const safeDefaults = {
  'a booking has test money or real money, never both': { eachBooking: ({ booking }) => booking.isTest && booking.hasRealMoney && `it has ${JSON.stringify(booking.paid)}` },
  'the sandbox is only for those who test, and only until the company is live': { needs: 'testPayment', check: ({ testPayment }) => differs('accepted', ...testPayment) },
  'going live ends test mode': { needs: 'wentLive', check: ({ wentLive }) => wentLive.isTestMode && 'it is still on' },
  'going live ends every test booking, and no other': {
    needs: 'wentLive',
    eachBooking: (event, world) => (event.booking.isTest
      ? differs('tickets', usableTickets(world, event.booking.tickets).map(describe), []) || (!event.booking.isSold && 'it is still open')
      : event.before.tickets.length > 0 && isChanged(event)),
  },
}

const noSurprise = {
  'going live shows the test tickets that it ends': { needs: 'wentLive', check: ({ wentLive }) => differs('tickets', wentLive.shown, wentLive.testTickets) },
  'staff see who gets no email or text, with their phone numbers': {
    needs: 'unreachable',
    check: ({ unreachable }) => first(unreachable, ({ booking, shown, expected }) => !booking.hasFailed && shown !== expected
      && { booking, text: differs(`the number of booking ${booking.id} by ${booking.via}`, shown, expected) }),
  },
  'an account says how it is reached': { needs: 'reachedBy', check: ({ reachedBy }) => differs('channel', ...reachedBy) },
}

const byLaw = {
  Stock: stock, 'One answer': oneAnswer, 'The word holds': wordHolds, 'No profit': noProfit, 'No trap': noTrap, 'Money is conserved': { ...money, ...accounts, ...staff },
  'Nobody is stranded': nobodyStranded, 'The last message is true': lastMessage, 'The past stays': pastStays, 'Decisions stay': decisionsStay,
  'Defaults are safe': safeDefaults, 'No surprise': noSurprise,
}

export const checks = Object.entries(byLaw).flatMap(([law, named]) => Object.entries(named).map(([name, check]) => ({ law, name, ...check })))
  .concat(partyJobChecks)
