// The operation in which a buyer pays by card in time, and the server hears of it only when the hold has ended.
import { minute } from '../company.mjs'
import { until } from '../stage.mjs'
import { clockAt, passTime } from './operator.mjs'

export const canPayLate = ({ isLive }, { owner, isTest, paid, unpaidOrder, view }) =>
  isLive && owner && !isTest && !paid.voucher && unpaidOrder === view.orders[0] && unpaidOrder.due.amount > 0 && unpaidOrder.tickets.length > 0

export const latePayment = {
  /** The money buys the same seats again, as a new booking, or goes back. */
  payLate: {
    weight: 0,
    async run(world, { n }, booking) {
      if (!canPayLate(world, booking)) return undefined
      const { call, stage: { provider }, tally } = world
      const { owner, via, promo, request, wish, tickets, unpaidOrder: { order_id: order, due, hold_expires_at: deadline } } = booking
      const { payment_id: id } = await call(owner, 'POST', `orders/${order}/payments`, { method: 'stripe' })
      provider.pay(id, tally.now())
      const event = await passTime(world, { ...clockAt(Date.parse(deadline) + 4 * minute), how: 'kill' })
      // A notice is signed with the time at which it is sent.
      await world.notify(provider.pay(id, tally.now()))
      let payment
      await until('the payment to end', async () => (payment = await call(owner, 'GET', `payments/${id}`)).status !== 'open')
      if (payment.status === 'paid') {
        const again = world.newBooking({ id: n, owner, via, promo, request, wish, reference: payment.order_id, payments: [id], formerHold: tickets })
        again.notePayment('stripe', due.amount)
        await world.read(again)
      }
      await world.sendRefunds()
      const { returned } = provider.record.find((each) => each.id === id)
      return { ...event, figures: [['the refund of a late payment', returned, payment.status === 'paid' ? 0 : due.amount]] }
    },
  },
}
