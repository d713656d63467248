// Operations on the school's account. A clerk charges sales to it in `buy`.
import { dateOf } from '../company.mjs'
import { schoolFigures, schoolPath } from '../school.mjs'
import { someStaff, spend } from '../staff.mjs'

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
    plan: (world, random) => ({
      amount: random.pick([1, 2500, 9999]), namesInvoice: random.chance(0.5) || undefined, isMistake: random.chance(0.2) || undefined, ...someStaff(random, ['finance']),
    }),
    async run(world, step) {
      const { call, tally } = world
      const path = schoolPath(world)
      const { invoices, payments: earlier } = await call('finance', 'GET', path)
      const request = ['POST', `${path}/payments`, { date: dateOf(tally.today), amount: step.amount, reference: (step.namesInvoice && invoices[0]?.number) || 'Trips' }]
      let payment
      const event = await spend(world, step, 'cash_transfer', request, async () => {
        payment = (await call('finance', 'GET', path)).payments.find(({ payment_id: id }) => !earlier.some((each) => each.payment_id === id))
        return payment?.amount.amount ?? 0
      }, { isForCustomer: false })
      if (payment && step.isMistake) await call('finance', 'POST', `${path}/payments/${payment.payment_id}/reversal`, {})
      else if (payment) world.school.payments += step.amount
      return event
    },
  },
}
