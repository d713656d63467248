// Operations that sell gift cards, and in which staff look for the code of one that is sold.
import { giftCard, minute } from '../company.mjs'
import { customers } from '../people.mjs'
import { attempt } from '../world.mjs'

const handOverTime = 15 * minute
const codePath = (order) => `admin/counter/orders/${order}/voucher`

export const giftCards = {
  gift: {
    weight: 0.4,
    plan: (world, random) => ({ buyer: random.pick(customers) }),
    async run(world, { n, buyer }) {
      const order = await world.call(buyer, 'POST', 'card-orders', { product: giftCard.code })
      const payment = await world.payOnline(buyer, order)
      const { code } = await world.call(buyer, 'GET', `orders/${order.order_id}/voucher`)
      world.vouchers.set(n, { code, amount: giftCard.amount, writtenOff: 0, payment, isTest: !world.isLive })
      return {}
    },
  },

  sellGift: {
    weight: 0.2,
    plan: () => ({}),
    async run({ call, tally, vouchers }, { n }) {
      const { order_id: order } = await call('clerk', 'POST', 'admin/counter/card-orders', { card: { product: giftCard.code } })
      await call('clerk', 'POST', `admin/orders/${order}/payments`, { method: 'counter' })
      const { code } = await call('clerk', 'GET', codePath(order))
      vouchers.set(n, { code, amount: giftCard.amount, writtenOff: 0, issuer: 'clerk', sale: { order, at: tally.now() } })
      return {}
    },
  },

  readCode: {
    weight: 0.4,
    plan(world, random) {
      const [card] = random.pick([...world.vouchers].filter(([, { sale }]) => sale)) ?? []
      return card && { card, by: random.pick(['clerk', 'clerk', 'support', 'finance', 'boss']) }
    },
    async run({ call, tally, vouchers }, { card, by }) {
      const { sale } = vouchers.get(card) ?? {}
      // The clock can stop within seconds of the deadline.
      if (!sale || Math.abs(tally.now() - sale.at - handOverTime) < 2 * minute) return undefined
      const { answer } = await attempt(call(by, 'GET', codePath(sale.order)))
      return { readCode: [Boolean(answer?.code), by === 'clerk' && tally.now() < sale.at + handOverTime] }
    },
  },
}
