// The operation in which somebody tries the sandbox, from the server's own machine or from outside, before or after the company is live.
import { readReport } from '../reports.mjs'
import { attempt } from '../world.mjs'

/** What a proxy adds to a visitor's request. */
const fromOutside = { 'x-forwarded-for': '203.0.113.7' }

async function dashboardSales(world) {
  await readReport(world, 'sales')
  const { tickets, orders, revenue } = (await world.call('boss', 'GET', 'admin/dashboard')).sales.today
  return [tickets, orders, revenue.amount]
}

const isPayable = ({ owner, unpaidOrder, hasRealMoney }) => owner && unpaidOrder?.due.amount > 0 && !hasRealMoney

export const testPayment = {
  tryTestMoney: {
    weight: 0.5,
    plan(world, random) {
      const booking = random.pick(world.open.filter(isPayable))
      return booking && { booking: booking.id, caller: random.pick(['stranger', 'preview', 'local']) }
    },
    async run(world, { caller }, booking) {
      if (!isPayable(booking)) return undefined
      const { order_id: id, due } = booking.unpaidOrder
      const link = caller === 'preview' && await attempt(world.call('boss', 'POST', 'admin/preview-links'))
      const before = await dashboardSales(world)
      const body = { method: 'sandbox', preview: link.answer?.token }
      const { answer } = await attempt(world.call(booking.owner, 'POST', `orders/${id}/payments`, body, undefined, caller === 'local' ? {} : fromOutside))
      if (answer) booking.notePayment('sandbox', due.amount, true)
      await world.read(booking)
      return {
        testPayment: [Boolean(answer), !world.isLive && !world.connected.has('stripe') && caller !== 'stranger'],
        figures: [["the dashboard's sales after a test payment", await dashboardSales(world), before]],
      }
    },
  },
}
