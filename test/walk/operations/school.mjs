// Operations on the school's account. A clerk charges sales to it in `buy`.
import { dateOf } from '../company.mjs'
import { schoolFigures, schoolPath } from '../school.mjs'

export const school = {
  invoiceSchool: {
    weight: 0.2,
    plan: () => ({}),
    async run(world) {
      await world.call('finance', 'POST', 'admin/billing-invoices', {})
      return { figures: await schoolFigures(world) }
    },
  },

  /** It may name the latest invoice. Staff reverse a payment that they have recorded by mistake. */
  schoolPays: {
    weight: 0.3,
    plan: (world, random) => ({ amount: random.pick([1, 2500, 9999]), namesInvoice: random.chance(0.5) || undefined, isMistake: random.chance(0.2) || undefined }),
    async run(world, { amount, namesInvoice, isMistake }) {
      const { call, tally } = world
      const path = schoolPath(world)
      const reference = (namesInvoice && (await call('finance', 'GET', path)).invoices[0]?.number) || 'Trips'
      const { payments: [payment] } = await call('finance', 'POST', `${path}/payments`, { date: dateOf(tally.today), amount, reference })
      if (isMistake) await call('finance', 'POST', `${path}/payments/${payment.payment_id}/reversal`, {})
      else world.school.payments += amount
      return {}
    },
  },
}
