// Operations on money that has been paid: reversals at the provider, voids, and refunds by staff at any time.
import { pass } from '../company.mjs'
import { rideText } from '../notation.mjs'
import { customers } from '../people.mjs'
import { sum } from '../prices.mjs'
import { giveAway, returnedTo, someStaff } from '../staff.mjs'
import { attempt } from '../world.mjs'

const paidBookings = (world) => [...world.bookings.values()].filter((booking) => !booking.unpaidOrder && !booking.isWaiting)

/** The money that the company still has for a booking, now that the provider has taken some back. */
function stillPaid({ stage }, booking) {
  const takenBack = booking.kept('stripe') - sum(stage.provider.record.filter(({ id }) => booking.payments.includes(id)), ({ brought, returned }) => brought - returned)
  // A refund as credit is blocked by what was taken back, and the walk never spends one.
  const blocked = booking.voucher ? 0 : Math.max(0, Math.min(-booking.kept('voucher'), takenBack))
  return booking.net - takenBack + blocked - (booking.voucher?.isReversed ? booking.kept('voucher') : 0)
}

export const corrections = {
  void: {
    weight: 0.2,
    plan: (world, random) => world.vouchers.size > 0 && { voucher: random.pick([...world.vouchers.keys()]) },
    async run(world, step) {
      const voucher = world.vouchers.get(step.voucher)
      if (!voucher) return undefined
      const { register_id: id, balance, state, code_start: codeStart } = await world.registered(voucher)
      if ((state === 'void' || (voucher.isTest && world.isLive)) && balance.amount === 0) return undefined
      await world.call('finance', 'POST', `admin/vouchers/${id}/void`, {})
      Object.assign(voucher, { isDead: true, voidAs: codeStart, writtenOff: voucher.writtenOff + balance.amount })
      return {}
    },
  },

  /** Its price becomes a fee, which staff can give back. */
  voidPass: {
    weight: 0.1,
    plan: (world, random) => ({ buyer: random.pick(customers) }),
    async run(world, { n, buyer }) {
      const order = await world.call(buyer, 'POST', 'card-orders', { product: pass.code, holder: { name: 'Ao Lee' } })
      const booking = world.newBooking({ id: n, via: 'shop', owner: buyer, reference: order.order_id, cardPrice: 0, fees: pass.product.amount })
      await world.pay(booking, order, 'online')
      const { register_id: id } = await world.registered({ code: order.reference })
      await world.call('finance', 'POST', `admin/vouchers/${id}/void`, {})
      await world.read(booking)
      return {}
    },
  },

  reverse: {
    weight: 0.8,
    plan(world, random) {
      const kind = random.pick(['dispute', 'refund'])
      const voucher = random.chance(0.25) && random.pick([...world.vouchers].filter(([, each]) => each.payment && !each.isTest))?.[0]
      const booking = random.pick(paidBookings(world).filter(({ payments, isTest }) => payments.length > 0 && !isTest).slice(-20))
      return voucher ? { kind, voucher } : booking && { kind, booking: booking.id }
    },
    async run(world, step, booking) {
      const voucher = world.vouchers.get(step.voucher)
      const payment = voucher?.payment ?? booking?.payments.at(-1)
      await world.sendRefunds()
      const notice = payment && world.stage.provider.reverse(payment, step.kind, world.tally.now())
      if (!notice) return undefined
      await world.notify(notice)
      Object.assign(voucher ?? booking, voucher ? { isDead: true, isReversed: true } : { isReversed: true })
      const unpaid = booking ? [booking] : [...world.bookings.values()].filter((each) => each.voucher === voucher)
      const reversal = new Map(unpaid.map((each) => [each, stillPaid(world, each)]))
      const endsPass = booking?.cardPrice > 0 && booking.sales.get(booking.reference).lastDay >= world.tally.today
      if (endsPass) booking.cardPrice = 0
      await world.readAll(new Set([...unpaid, ...world.open.filter(({ tickets }) => endsPass && tickets.some((ticket) => ticket.pass === booking.reference))]))
      return { reversal, byOperator: true, everywhere: true }
    },
  },

  adjust: {
    weight: 1.5,
    plan(world, random) {
      const candidates = paidBookings(world).filter(({ live }) => live.length > 0)
      const travelled = candidates.filter(({ live }) => live.some((ticket) => world.tally.hasLeft(ticket)))
      const booking = random.pick(travelled.length > 0 && random.chance(0.7) ? travelled : candidates)
      const ticket = booking && random.pick(booking.live)
      return ticket && {
        booking: booking.id, who: ticket.who, on: [rideText(ticket)], percent: random.pick([25, 50, 100, 101]), asCredit: random.chance(0.15) || undefined,
        ...someStaff(random, ['support']),
      }
    },
    async run(world, step, booking) {
      const given = booking.select(step).filter((ticket) => ticket.status === 'TICKETED').slice(0, 1)
      const price = sum(given, (ticket) => ticket.price)
      if (price === 0 || booking.unpaidOrder) return undefined
      const amount = Math.ceil(price * step.percent / 100)
      const path = `admin/orders/${given[0].order}/refund`
      const body = { reason: 'other', ticket_ids: [given[0].id], amount, as_credit: step.asCredit }
      const { answer: preview, refusal } = await attempt(world.call('support', 'POST', `${path}-quotes`, body))
      if (refusal) return { refusal, request: { kind: 'refund', rides: [], party: [], given, booking, amount } }
      const request = ['POST', `${path}s`, body]
      const { answer, refusal: brokenOffer, spending } = await giveAway(world, step, 'waiver', request, returnedTo(world, booking), { ridesWorth: preview.pass_fares.amount })
      if (!answer) return { spending, brokenOffer }
      booking.fees += price - amount
      return { spending, adjusted: amount, route: preview.refunded_to, byOperator: true }
    },
  },

  returnFee: {
    weight: 0.7,
    plan(world, random) {
      const booking = random.pick(paidBookings(world).filter(({ fees }) => fees > 0))
      return booking && { booking: booking.id, percent: random.pick([50, 100]), ...someStaff(random, ['support', 'finance']) }
    },
    async run(world, step, booking) {
      const { returnable_fees: [kept] } = await world.call('finance', 'GET', `admin/counter/orders/${booking.view.booking_id}/cash?scope=booking`)
      if (!kept) return undefined
      const amount = Math.ceil(kept.amount.amount * step.percent / 100)
      const request = ['POST', `admin/counter/orders/${kept.order_id}/fee-returns`, { reason: 'other', amount }]
      const { answer, refusal: brokenOffer, spending } = await giveAway(world, step, 'goodwill', request, returnedTo(world, booking))
      if (!answer) return { spending, brokenOffer }
      booking.fees -= amount
      return { spending, adjusted: amount }
    },
  },

  correctTender: {
    weight: 0.6,
    plan(world, random) {
      const booking = random.pick(paidBookings(world).filter(({ owner, paid }) => !owner && paid.counter > 0).slice(-20))
      return booking && { booking: booking.id, ...someStaff(random, ['finance']) }
    },
    async run(world, step, booking) {
      const { view: { money, orders: [first] }, paid } = booking
      // Only for a booking's first payment does the walk know what is left.
      if (booking.owner || paid.counter + (paid.voucher ?? 0) !== first.total.amount) return undefined
      const [from, to] = booking.isPaidByCard ? ['card', 'cash'] : ['cash', 'card']
      // An account is no tender, and an import brought no money.
      const held = booking.account || booking.billed > 0 || booking.via === 'import' ? 0 : paid.counter - sum((money.refunded_to ?? []).filter(({ method }) => method === 'counter'), ({ amount }) => amount.amount)
      const request = ['POST', `admin/counter/orders/${first.order_id}/tender-corrections`, { from, to, reason: 'Wrong key' }]
      const cash = booking.recordedCash ?? paid.counter
      const { answer, refusal, spending } = await giveAway(world, step, 'cash_transfer', request, (done) => (done && from === 'cash' ? cash : 0))
      if (answer) Object.assign(booking, { isPaidByCard: to === 'card', recordedCash: cash + (to === 'cash' ? held : -held) })
      await world.read(booking)
      return { spending, ...answer && { corrected: [answer.moved.amount, held] }, ...refusal && { refusal, request: { rides: [], booking, held } } }
    },
  },

  voidSale: {
    weight: 0.4,
    plan: (world, random) => ({ booking: random.pick(paidBookings(world).filter(({ via }) => via === 'counter').slice(-3))?.id }),
    async run(world, step, booking) {
      const waived = booking?.live
      const { answer } = booking ? await attempt(world.call('clerk', 'POST', `admin/counter/orders/${booking.reference}/void`, {})) : {}
      if (!answer) return undefined
      world.given.push({ by: 'clerk', kind: 'void', isInReport: !booking.isTest, amount: await returnedTo(world, booking)() })
      return { waived, byOperator: true }
    },
  },
}
