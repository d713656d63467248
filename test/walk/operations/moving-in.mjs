// Operations that import bookings, passes and vouchers from the company's former system.
import { dateOf, pass } from '../company.mjs'
import { parseParty, parseRide } from '../notation.mjs'
import { addressOf, customers, emailOf } from '../people.mjs'
import { fullPrice, sum, ticketsFor } from '../prices.mjs'
import { Refusal } from '../stage.mjs'
import { someRoute, withFare } from './choices.mjs'

const decimal = (amount) => (amount / 100).toFixed(2)

function send({ call }, { kind, rows }) {
  const text = [Object.keys(rows[0]), ...rows.map(Object.values)].map((cells) => `${cells}\n`).join('')
  return call('boss', 'POST', `admin/imports/${kind}?notify=true`, text, undefined, { 'content-type': 'application/octet-stream' })
}

/** Imports a file with one booking, pass or voucher. Returns the `figures` of the answer, or the `refusal` of a row. */
async function importFile(world, n, file, value) {
  const { problems: [problem], imported, added, existing, value: shown } = await send(world, file)
  if (problem) return { refusal: new Refusal(problem.code, `line ${problem.line}, ${problem.column}: ${problem.code} ${problem.detail}`) }
  world.importedFiles.set(n, file)
  return { figures: [[`the import of ${file.kind}`, [imported, added, existing, shown.amount], [true, 1, 0, value]]] }
}

/** Staff find it by its former reference. It joins the buyer's account only if that has verified its address. */
async function readImported(world, formerReference, value, { buyer, ...fields }) {
  const { orders: [order] } = await world.call('clerk', 'POST', 'admin/order-searches', { q: formerReference })
  const booking = world.newBooking({
    ...fields, via: 'import', reference: order.order_id, importedOn: world.tally.today, importedValue: value,
    owner: world.verified.has(buyer) ? buyer : undefined, address: buyer && addressOf(buyer),
  })
  booking.notePayment('counter', value)
  await world.read(booking)
  return booking
}

export const movingIn = {
  /** At today's prices, and without a discount, so that the laws on changes apply. */
  importBooking: {
    weight: 1.5,
    plan(world, random) {
      const fare = random.pick([undefined, 'flex', 'resident'])
      const rides = someRoute(world, random)?.map((ride) => withFare(ride, fare))
      return rides && { buyer: random.pick([undefined, ...customers]), rides, party: random.pick(['adult', 'adult,adult', 'adult,child:7']) }
    },
    async run(world, { n, buyer, rides: texts, party: partyText }) {
      const [rides, party] = [texts.map(parseRide), parseParty(partyText)]
      if (!rides.every(world.tally.exists)) return undefined
      const request = { via: 'counter', buyer, rides, party }
      const tickets = ticketsFor(rides, party, world.tally.edition)
      const reference = `OLD-B${n}`
      const rows = tickets.map((ticket) => ({
        reference, date: dateOf(ticket.day), service: ticket.service, from: ticket.from, to: ticket.to, fare: ticket.fare,
        name: `${ticket.who}o Lee`, passenger_type: ticket.type, price: decimal(fullPrice(ticket)), email: buyer ? emailOf(buyer) : '',
      }))
      const value = sum(tickets, fullPrice)
      const event = await importFile(world, n, { kind: 'bookings', rows }, value)
      return { ...event, request, booking: event.figures && await readImported(world, reference, value, { id: n, buyer, request, wish: rides[0] }) }
    },
  },

  importPass: {
    weight: 0.2,
    plan: (world, random) => ({ buyer: random.pick(customers), ridesLeft: 1 + random.below(pass.product.rides) }),
    async run(world, { n, buyer, ridesLeft: rides }) {
      const reference = `OLD-P${n}`
      const row = {
        reference, product: pass.code, name: 'Ao Lee', price: decimal(pass.product.amount), first_day: dateOf(world.tally.today), rides_left: rides, email: emailOf(buyer),
      }
      const value = pass.product.amount * rides / pass.product.rides
      const { figures, refusal } = await importFile(world, n, { kind: 'passes', rows: [row] }, value)
      if (refusal) throw refusal
      const booking = await readImported(world, reference, value, { id: n, buyer, cardPrice: value, passRides: rides })
      if (booking.owner) world.passes.set(buyer, booking)
      return { figures }
    },
  },

  importVoucher: {
    weight: 0.2,
    plan: (world, random) => ({ amount: random.pick([650, 4321]) }),
    async run(world, { n, amount }) {
      const code = `OLD-VOUCHER-${n}`
      const { figures, refusal } = await importFile(world, n, { kind: 'vouchers', rows: [{ code, balance: decimal(amount) }] }, amount)
      if (refusal) throw refusal
      world.vouchers.set(n, { code, amount, writtenOff: 0 })
      return { figures }
    },
  },

  importAgain: {
    weight: 0.4,
    plan: (world, random) => world.importedFiles.size > 0 && { file: random.pick([...world.importedFiles.keys()]) },
    async run(world, { file }) {
      if (!world.importedFiles.has(file)) return undefined
      const { added, existing, problems } = await send(world, world.importedFiles.get(file))
      if (world.bookings.has(file)) await world.read(world.bookings.get(file))
      return { importedAgain: { added, existing, problems } }
    },
  },
}
