// Operations that only ask: searches in every channel, totals for a party, terms, actions, the driver's list and the books.
import { grpc, orderBody, wireRows } from '../channels.mjs'
import { dateOf, roles } from '../company.mjs'
import { hostLines } from '../host.mjs'
import { parseParty, parseRide, rideText, runOf } from '../notation.mjs'
import { customers, office } from '../people.mjs'
import { sum } from '../prices.mjs'
import { readReport } from '../reports.mjs'
import { kioskFigures, kiosks } from '../resellers.mjs'
import { openingBalance } from '../stage.mjs'
import { agentBalance } from '../tasks.mjs'
import { voucherFigures } from '../vouchers.mjs'
import { attempt, rideOf } from '../world.mjs'
import { bookedRide, someFare, someJourney, someParty, somePromo, someRide, someRoute, someTickets, withFare } from './choices.mjs'

const fromSearch = ({ journeys = [] }) => journeys.map(({ legs: [leg], classes: [offer] = [] }) => ({
  service: leg.service, departs: Date.parse(leg.expected_departs_at), free: offer?.available ?? 0, price: offer?.price?.amount,
}))

/** What each channel lists between two stops on a day: [{service, free, price, departs}]. */
export const listings = {
  shop: async (world, { from, to, day }) => fromSearch(await world.call(null, 'GET', `journeys?from=${from}&to=${to}&date=${dateOf(day)}&changes=0`)),
  grpc: async (world, { from, to, day }) => fromSearch(await grpc(world, null, 'Inventory.Availability', { from, to, date: dateOf(day) })),
  host: async (world, ride) => (await hostLines(world, ride)).map(({ train, classes: [offer], ...line }) => ({
    service: train, departs: Date.parse(line.expected_departs_at ?? line.departs_at), free: offer?.free ?? 0, price: offer && Math.round(100 * offer.fare),
  })),
  12306: async (world, ride) => (await wireRows(world, ride)).map((row) => ({
    service: row[3], free: Number(row[30]) || 0, price: row[39] ? 10 * Number(row[39].slice(1, 6)) : undefined,
  })),
}

const planTicket = (world, random) => {
  const found = someJourney(world, random)
  return found && { ...someTickets(random, found, [random.pick(found.journey.rides)]), via: undefined, who: random.pick(found.journey.tickets).who }
}

async function partyText(world, step, party) {
  if (!step.promo && !party[0].hasPass) return step.party
  const passengers = party.map((person) => ({ ...world.passenger(person, step.buyer), name: undefined, age: person.age }))
  return (await world.call(step.buyer, 'POST', 'parties', { passengers, promo_code: step.promo })).party
}

/** The boss is left out, because the opening balances count as goodwill. */
const staffFigures = ({ given }, { rows }) => roles.flatMap((name) =>
  Object.entries({ goodwill: 'goodwill_given', waiver: 'waived', void: 'voided' }).map(([kind, field]) => [
    `${field} of ${name}`, rows.find(({ employee }) => employee.name === name)?.[field].amount ?? 0,
    sum(given.filter((each) => each.by === name && each.kind === kind && each.isInReport), ({ amount }) => amount),
  ]))

export const reading = {
  search: {
    weight: 4,
    plan: (world, random) => ({
      via: random.pick(Object.keys(listings)),
      ride: rideText((random.chance(0.7) && bookedRide(world, random)) || someRide(world, random)),
    }),
    async run(world, step) {
      const ride = parseRide(step.ride)
      return ride.day >= world.tally.today && { ride, via: step.via, listing: await listings[step.via](world, ride) }
    },
  },

  totals: {
    weight: 3,
    plan(world, random) {
      const [route, buyer] = [someRoute(world, random), random.pick(customers)]
      const party = someParty(random, ['types', 'lap', 'extras', 'pass'], { hasPass: world.passes.has(buyer) })
      if (!route) return undefined
      const [from, to, { day }] = [route[0].from, route.at(-1).to, route[0]]
      const fare = someFare(random, false)
      const way = random.chance(0.4) ? { outward: route.map((ride) => withFare(ride, fare)), from: to, to: from, day: day + random.below(2) } : { from, to, day }
      return { buyer, ...way, party, promo: somePromo(random) }
    },
    async run(world, step) {
      const party = parseParty(step.party)
      if ((party[0].hasPass && !world.passes.has(step.buyer)) || step.day < world.tally.today) return undefined
      const { answer: text, refusal } = await attempt(partyText(world, step, party))
      if (refusal) return { refusal, request: { via: 'shop', buyer: step.buyer, rides: [], party, promo: step.promo } }
      const query = new URLSearchParams({ from: step.from, to: step.to, date: dateOf(step.day), changes: 1, party: text })
      const outward = step.outward?.map(parseRide) ?? []
      const outwardRequest = { ...step, via: 'shop', party, rides: outward }
      if (step.outward) query.set('outward', JSON.stringify(orderBody(world, outwardRequest).legs))
      const found = await attempt(world.call(null, 'GET', `journeys?${query}`))
      if (found.refusal) return { refusal: found.refusal, request: outwardRequest }
      const { journeys } = found.answer
      // A search does not look at the outward journey's seats, since the party may stand.
      const hasRoom = outward.every((ride) => world.tally.hasSeats(ride, party))
      const totals = []
      for (const { legs, classes } of journeys.slice(0, hasRoom ? 2 : 0)) {
        for (const { code, total } of classes.flatMap((offer) => [{ total: offer.total }, ...offer.products ?? []])) {
          const request = { ...step, party, rides: [...outward, ...legs.map((leg) => ({ ...rideOf(leg), fare: code }))] }
          const quote = (promo) => attempt(world.call(step.buyer, 'POST', 'order-quotes', orderBody(world, { ...request, promo })))
          const withCode = await quote(step.promo)
          totals.push({ request, shown: total?.amount, ...(withCode.refusal?.code.startsWith('promo_code') ? await quote() : withCode) })
        }
      }
      const all = journeys.flatMap(({ classes, cheapest }) => [cheapest, ...classes, ...classes.flatMap((offer) => offer.products ?? [])])
      const { days: [lowest] } = await world.call(null, 'GET', `lowest-fares?${query}&days=1`)
      return { totals, lowest: { shown: lowest.total?.amount, inSearch: all.flatMap((offer) => offer?.total?.amount ?? []) } }
    },
  },

  terms: {
    weight: 3,
    plan: planTicket,
    async run(world, step, booking) {
      const [ticket] = booking.select(step)
      if (ticket?.status !== 'TICKETED' || booking.unpaidOrder) return undefined
      const [user, path] = booking.owner ? [booking.owner, 'bookings'] : ['clerk', 'admin/bookings']
      await world.read(booking)
      const quote = (kind, body) => attempt(world.call(user, 'POST', `${path}/${booking.reference}/${kind}-quotes`, body))
      const refund = await quote('refund', { ticket_ids: [ticket.id] })
      const query = new URLSearchParams({ from: ticket.from, to: ticket.to, prices: ticket.price, product: ticket.fare ?? 'standard' })
      const { answer: terms } = await attempt(world.call(null, 'GET', `departures/${world.departureId(ticket)}/terms?${query}`))
      const actions = booking.view.actions.find((each) => each.ticket_id === ticket.id)
      const seat = world.tally.freeSeats(ticket).at(-1)
      const reseat = { ticket_ids: [ticket.id], legs: [world.leg({ ...ticket, fare: undefined, seats: [seat] })] }
      const canReseat = actions && seat && !ticket.lap && !ticket.isUnseated && world.tally.certainSeats(ticket) > 0
      return { ticket, refund, terms, actions, seat: canReseat && await quote('change', reseat) }
    },
  },

  manifest: {
    weight: 1,
    plan(world, random) {
      const ride = bookedRide(world, random)
      return ride && { run: runOf(ride), by: random.pick(['driver', 'gate']) }
    },
    async run(world, step) {
      const run = parseRide(step.run)
      const id = world.departureId(run)
      const { answer } = await attempt(world.call(step.by, 'GET', step.by === 'gate' ? `admin/departures/${id}/boarding` : `admin/driver/departures/${id}`))
      return answer && { manifest: { run, tickets: answer.tickets ?? answer.passengers.map(({ ticket }) => ticket) } }
    },
  },

  audit: {
    weight: 0.1,
    plan: () => ({}),
    async run(world) {
      const { call, stage } = world
      const bookings = [...world.bookings.values()]
      const kept = (method, some = bookings) => sum(some, (booking) => booking.kept(method))
      const figures = []
      for (const name of [office, ...customers]) {
        const spent = openingBalance + (world.topUps[name] ?? 0) - (await call(name, 'GET', 'balance')).balance.amount
        figures.push([`the balance of ${name}`, spent, kept('balance', bookings.filter(({ owner }) => owner === name))])
      }
      figures.push(...await voucherFigures(world))
      await world.sendRefunds()
      // A reversal takes money that the booking still shows as paid, and live keys cannot refund a test payment.
      const whole = bookings.filter(({ isReversed, isTest }) => !isReversed && !(isTest && world.isLive))
      const payments = stage.provider.record.filter(({ id }) => whole.some((booking) => booking.payments.includes(id)))
      figures.push(['the provider', sum(payments, ({ brought, returned }) => brought - returned), kept('stripe', whole)])
      const { totals: { income } } = await readReport(world, 'revenue')
      const sold = bookings.filter(({ isSold, isTest }) => isSold && !isTest)
      figures.push(['the revenue report', income.amount, sum(sold, ({ net, importedValue = 0 }) => net - importedValue)])
      for (const kiosk of kiosks) figures.push(...await kioskFigures(world, kiosk))
      figures.push(await agentBalance(world))
      figures.push(...staffFigures(world, await readReport(world, 'staff')))
      for (const { code, uses } of (await call('boss', 'GET', 'admin/promo-codes')).promo_codes) {
        const buyers = bookings.filter(({ view }) => view.orders[0].promo_code === code)
        // A ride that has run keeps the use, even if staff refund it weeks later.
        const hasRun = (ticket) => ticket.status === 'REFUNDED' && world.tally.carries(ticket) && world.tally.isClosed(ticket)
        const isLost = ({ view: { journeys }, tickets }) => journeys.length > 0 && journeys.every(({ status }) => status === 'cancelled') && !tickets.some(hasRun)
        const [least, most] = [buyers.filter(({ live }) => live.length > 0), buyers.filter((each) => !isLost(each))]
        figures.push([`the uses of ${code}`, uses, Math.min(Math.max(uses, least.length), most.length)])
      }
      const { days } = await call('auditor', 'GET', 'admin/closed-days')
      return { figures, closedDays: days.filter(({ day }) => day < dateOf(world.tally.today)) }
    },
  },

  verify: {
    weight: 0,
    async run({ stage }) {
      await stage.stop('kill')
      await stage.command('verify')
      return { ends: true }
    },
  },
}
