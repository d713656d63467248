// The company's two kiosks, and what their accounts must show for the bookings that they have sold.
import { cents, sum } from './prices.mjs'

export const kiosks = ['kiosk1', 'kiosk2']
export const firstTerms = { commission_rate: 750, credit_limit: 100_000_000 }

/** The kiosk at which a customer buys. */
export const kioskOf = (buyer) => kiosks[buyer === 'ann' ? 0 : 1]

export const accountOf = (world, kiosk) => (world.kioskAccounts[kiosk] ??= { rate: firstTerms.commission_rate, payments: 0, pastMonths: new Map() })

export async function setRate(world, kiosk, rate) {
  await world.call('boss', 'PUT', `admin/resellers/${kiosk}`, { ...firstTerms, commission_rate: rate })
  accountOf(world, kiosk).rate = rate
}

/** The booking keeps the rate of its first sale. */
export const openAccount = (world, booking) => (booking.account ??= { charged: 0, rate: accountOf(world, booking.seller).rate })

export async function payOnAccount(world, booking, order) {
  await world.call(booking.seller, 'POST', `admin/orders/${order.order_id}/payments`, { method: 'counter' })
  openAccount(world, booking).charged += order.due.amount
  booking.notePayment('counter', order.due.amount)
}

export const refundedToAgency = ({ view }) => sum((view.money.refunded_to ?? []).filter(({ tender }) => tender?.code === 'agency.funds'), ({ amount }) => amount.amount)
const commissionOf = (booking) => Math.round((booking.account.charged - refundedToAgency(booking)) * booking.account.rate / 10_000)

/** Its statements from the first month to this one. */
async function statementsOf({ call, tally }, kiosk) {
  const statements = []
  for (const month of tally.months) statements.push(await call(kiosk, 'GET', `admin/counter/account/statement?month=${month}`))
  return statements
}

/** [[what, found, expected]] */
export async function kioskFigures(world, kiosk) {
  const { payments, pastMonths } = accountOf(world, kiosk)
  const sold = [...world.bookings.values()].filter(({ seller, account }) => seller === kiosk && account)
  const statements = await statementsOf(world, kiosk)
  const total = (item) => sum(statements, (statement) => statement[item].amount)
  const { balance } = await world.call('finance', 'GET', `admin/agency/members/${kiosk}`)
  const { refunds_owed: owed } = await world.call(kiosk, 'GET', 'admin/counter/account')
  let handedOver = 0
  for (const { reference } of sold.filter((each) => refundedToAgency(each) > 0)) {
    handedOver += sum((await world.call('auditor', 'GET', `admin/counter/orders/${reference}/cash`)).reseller.hand_overs, ({ amount }) => amount.amount)
  }
  const { sales } = await world.call(kiosk, 'GET', 'admin/counter/account/sales')
  for (const statement of statements) if (statement.final && !pastMonths.has(statement.month)) pastMonths.set(statement.month, statement)
  const figures = [
    ['sales', 0 - total('sales'), sum(sold, ({ account }) => account.charged)],
    ['refunds', total('refunds'), sum(sold, refundedToAgency)],
    ['refunds owed and handed over', owed.amount + handedOver, sum(sold, refundedToAgency)],
    ['commission', total('commission'), sum(sold, commissionOf)],
    ['payments', total('payments'), payments],
    ['closing balance', statements.at(-1).closing.amount, cents(balance)],
    ...statements.flatMap((statement, i) => [
      [`opening balance of ${statement.month}`, statement.opening.amount, statements[i - 1]?.closing.amount ?? 0],
      [`statement of ${statement.month}`, statement, pastMonths.get(statement.month) ?? statement],
    ]),
    ...sales.map(({ booking_id: id, commission }) => {
      const booking = sold.find(({ view }) => view.booking_id === id)
      return [`commission on ${id}`, commission.amount, booking && commissionOf(booking)]
    }),
  ]
  return figures.map(([what, ...amounts]) => [`the ${what} of ${kiosk}`, ...amounts])
}
