// The school that pays later, and what its account and monthly invoices must show.
import { dateOf } from './company.mjs'
import { sum } from './prices.mjs'

export const schoolTerms = {
  buyer: { name: 'Birch School', address: 'Schulweg 2, 94032 Passau', country: 'DE', language: 'en' },
  email: 'school@example.org', credit_limit: 100_000_000, days_to_pay: 14,
}

export const schoolPath = ({ stage }) => `admin/billing-accounts/${stage.schoolNumber}`

export async function chargeSchool(world, booking, order) {
  await world.call('clerk', 'POST', `admin/counter/orders/${order.order_id}/charge`, { account: world.stage.schoolNumber })
  booking.billed += order.due.amount
  booking.notePayment('counter', order.due.amount)
}

const refundedToSchool = ({ view }) => sum((view.money.refunded_to ?? []).filter(({ tender }) => tender?.code === 'billing.account'), ({ amount }) => amount.amount)

/** Its charges less its refunds. */
export const schoolCost = ({ bookings }) => sum([...bookings.values()], (booking) => booking.billed - refundedToSchool(booking))

/** [[what, found, expected]], after the months that are over have been invoiced. */
export async function schoolFigures(world) {
  const { call, tally, school } = world
  const costs = new Map()
  for (const month of tally.months) {
    const { sales, refunds } = await call('auditor', 'GET', `${schoolPath(world)}/statement?month=${month}`)
    costs.set(month, 0 - sales.amount - refunds.amount)
  }
  const { account, invoices } = await call('auditor', 'GET', schoolPath(world))
  const cost = schoolCost(world)
  const overdue = invoices.filter(({ date }) => date < dateOf(tally.today - schoolTerms.days_to_pay))
  const totalOf = (some) => sum(some, ({ total }) => total.amount)
  return [
    ['statements', sum([...costs.values()]), cost],
    ['balance', account.balance.amount, school.payments - cost],
    ['open amount', account.open.amount, Math.max(0, totalOf(invoices) - school.payments)],
    ['overdue amount', account.overdue.amount, sum(overdue, ({ open }) => open.amount)],
    ...[...costs].slice(0, -1).map(([month, amount]) => [`invoice for ${month}`, totalOf(invoices.filter((each) => each.month === month)), amount]),
    ['invoiced months', invoices.map(({ month }) => month), [...new Set(invoices.map(({ month }) => month))].filter((month) => month < tally.months.at(-1))],
  ].map(([what, ...amounts]) => [`the school's ${what}`, ...amounts])
}
