// Operations on the kiosks' accounts. They sell, refund and change through the channel `reseller`.
import { pass } from '../company.mjs'
import { sum } from '../prices.mjs'
import { accountOf, kioskFigures, kiosks, setRate } from '../resellers.mjs'
import { returnedTo, someStaff, spend } from '../staff.mjs'
import { attempt } from '../world.mjs'

export const resellers = {
  statement: {
    weight: 1,
    plan: (world, random) => ({ kiosk: random.pick(kiosks) }),
    run: async (world, { kiosk }) => ({ figures: await kioskFigures(world, kiosk) }),
  },

  commissionRate: {
    weight: 0.3,
    plan: (world, random) => ({ kiosk: random.pick(kiosks), rate: random.pick([0, 333, 750, 1250]) }),
    run: (world, { kiosk, rate }) => setRate(world, kiosk, rate).then(() => ({})),
  },

  kioskPays: {
    weight: 0.2,
    plan: (world, random) => ({ kiosk: random.pick(kiosks), amount: random.pick([1, 5000, 12345]), ...someStaff(random, ['finance']) }),
    async run(world, step) {
      const { kiosk, amount } = step
      const paid = async () => (await world.call(kiosk, 'GET', 'admin/counter/account/statement')).payments.amount
      const was = await paid()
      const request = ['POST', `admin/agency/members/${kiosk}/funds`, { kind: 'recharge', amount: (amount / 100).toFixed(2), remark: 'Bank' }]
      const event = await spend(world, step, 'goodwill', request, async () => await paid() - was, { isForCustomer: false })
      if (!event.spending.isRefused) accountOf(world, kiosk).payments += amount
      return event
    },
  },

  kioskVoids: {
    weight: 0.4,
    plan: (world, random) => ({ booking: random.pick([...world.bookings.values()].filter(({ account, unpaidOrder }) => account && !unpaidOrder).slice(-2))?.id }),
    async run(world, step, booking) {
      const waived = booking?.live
      const { answer } = booking?.seller ? await attempt(world.call(booking.seller, 'POST', `admin/counter/orders/${booking.reference}/void`, {})) : {}
      if (!answer) return undefined
      if (booking.cardPrice) booking.cardPrice = 0
      await returnedTo(world, booking)()
      return { waived, byOperator: true }
    },
  },

  kioskHandsOver: {
    weight: 0.5,
    plan: (world, random) => ({ kiosk: random.pick(kiosks) }),
    async run(world, { kiosk }) {
      const { owed_refunds: owed } = await world.call(kiosk, 'GET', 'admin/counter/account')
      if (owed.length === 0) return undefined
      const id = owed[0].booking_id
      const payOut = async () => (await world.call(kiosk, 'POST', `admin/counter/orders/${id}/payouts`, {})).cash_paid_out.amount
      const due = sum(owed.filter(({ booking_id: of }) => of === id), ({ amount }) => amount.amount)
      return { figures: [[`what ${kiosk} hands over`, [await payOut(), await payOut()], [due, 0]]] }
    },
  },

  /** The walk's customers ride only on the passes that they buy in the shop. */
  kioskSellsPass: {
    weight: 0.3,
    plan: (world, random) => ({ kiosk: random.pick(kiosks), isRefunded: random.chance(0.5) }),
    async run(world, { n, kiosk, isRefunded }) {
      const order = await world.call(kiosk, 'POST', 'admin/counter/card-orders', { card: { product: pass.code, holder: { name: 'Zo Lee' } } })
      const booking = world.newBooking({ id: n, via: 'reseller', seller: kiosk, reference: order.order_id, cardPrice: isRefunded ? 0 : pass.product.amount })
      await world.pay(booking, order, 'account')
      if (isRefunded) await world.call(kiosk, 'POST', `admin/counter/orders/${order.order_id}/refunds`, {})
      await world.read(booking)
      return {}
    },
  },

  /** A kiosk asks for a booking of the other kiosk, or of any other channel. */
  kioskPries: {
    weight: 0.5,
    plan: (world, random) => ({ booking: random.pick([...world.bookings.keys()]) }),
    async run(world, step, booking) {
      if (!booking) return undefined
      const kiosk = kiosks.find((each) => each !== booking.seller)
      const { refusal } = await attempt(world.call(kiosk, 'GET', `admin/bookings/${booking.view.reference}`))
      const { orders } = await world.call(kiosk, 'POST', 'admin/order-searches', { q: booking.view.reference })
      return { figures: [[`what ${kiosk} finds`, [refusal?.code, orders.length], ['unknown_order', 0]]] }
    },
  },
}
