// A month with taxed and invoiced sales, a late train, a reseller and a billing account, and its closing in the next month.
import { scheme } from '../../drill/account-operator.mjs'
import { branchLeg, leg, ticketIds } from '../lib/orders.mjs'
import { password } from '../lib/server.mjs'
import { waitFor } from '../lib/wait.mjs'
import { party, Shop } from './sales.mjs'

const school = {
  buyer: { name: 'Example School', address: '2 School Lane', country: 'CN', language: 'en' },
  email: 'school@example.org', credit_limit: 100_000, days_to_pay: 14,
}

const holdAtCounter = (seller, departure) => seller.call('POST', 'admin/counter/orders', { legs: [leg(departure)], passengers: party(1) })
const refundAtCounter = (seller, order) => seller.call('POST', `admin/bookings/${order.order_id}/refunds`, { ticket_ids: ticketIds(order) })

async function resell(kiosk, departure) {
  return kiosk.call('POST', `admin/orders/${(await holdAtCounter(kiosk, departure)).order_id}/payments`, { method: 'counter' })
}

async function charge(admin, account, departure) {
  return admin.call('POST', `admin/counter/orders/${(await holdAtCounter(admin, departure)).order_id}/charge`, { account })
}

// None of it is paid in the sandbox, because test sales have no postings.
export async function seedFirstMonth(context) {
  const { server, clock, tokens, secrets } = context
  const [erin, admin] = ['erin', 'admin'].map((user) => new Shop(context, user))
  const [late, later] = [await erin.departure(1, 'X4'), await erin.departure(13, 'X4')]
  await admin.call('PUT', 'admin/compensation/scheme', scheme)
  await admin.call('PUT', 'admin/accounting/chart', { accounts: [{ role: 'fares', number: '6001' }], tax_codes: [{ country: 'CN', permille: 90, code: 'V9' }] })
  await admin.call('PUT', 'admin/balances/erin', { balance: 200_000, was: 0 })

  const [claimed, unclaimed] = [await erin.buy(late, 1, 'balance'), await erin.buy(late, 1, 'balance')]
  const invoiced = await erin.pay(await erin.hold(later, party(1, { extras: [{ code: 'bag' }] })), 'balance')
  const abroad = await erin.pay(await erin.call('POST', 'orders', { legs: [await branchLeg(server, clock.date(1))], passengers: party(1) }), 'balance')
  for (const { booking_id: id } of [claimed, invoiced, abroad]) await erin.call('PUT', `bookings/${id}/invoices`, { name: 'Erin Example Ltd', address: '3 Market Street', country: 'CN' })

  await admin.call('PUT', 'admin/resellers/kiosk', { password, commission_rate: 1000, credit_limit: 100_000 })
  tokens.kiosk = await server.signIn('kiosk')
  const kiosk = new Shop(context, 'kiosk')
  await resell(kiosk, late)
  const resold = await resell(kiosk, later)

  const { number: account } = await admin.call('POST', 'admin/billing-accounts', school)
  const charged = await charge(admin, account, later)
  await charge(admin, account, later)

  await admin.call('POST', `admin/departures/${late}/delay`, { minutes: 70 })
  await admin.call('PUT', `admin/departures/${late}/cause`, { cause: 'technical' })
  const bookings = Object.entries({ claimed, unclaimed, invoiced, resold, charged }).map(([name, order]) => [name, order.booking_id])
  secrets.accounting = { month: clock.date().slice(0, 7), account, late_departure: late, bookings: Object.fromEntries(bookings) }
}

// Leaves the kiosk owing 270 yuan and the school 250.
export async function seedMonthEnd(context) {
  const { clock, secrets: { accounting } } = context
  const { month, account, bookings } = accounting
  const [erin, admin, kiosk] = ['erin', 'admin', 'kiosk'].map((user) => new Shop(context, user))
  await erin.call('PUT', `bookings/${bookings.claimed}/compensation`, { due: 10_000 })
  await erin.call('GET', `bookings/${bookings.claimed}/invoices`) // writes the credit note
  await waitFor("the kiosk's compensation", async () => (await admin.call('GET', 'admin/compensation/claims')).claims.filter(({ paid }) => paid.amount > 0).length === 2)

  const departure = await erin.departure(3, 'X4')
  await refundAtCounter(kiosk, await resell(kiosk, await erin.departure(14, 'X4')))
  await charge(admin, account, departure)
  const { invoices: [invoice] } = await admin.call('POST', 'admin/billing-invoices', {})
  accounting.monthly_invoice = invoice.number
  await admin.call('POST', `admin/billing-accounts/${account}/payments`, { date: clock.date(-1), amount: 35_000, reference: invoice.number })
  await admin.call('POST', `admin/accounting/months/${month}/closing`, {})
}

// Its number. Invoices of test sales are numbered apart.
export async function lastInvoice(context) {
  const { invoices } = await new Shop(context, 'admin').call('GET', 'admin/invoices')
  return invoices.map(({ number }) => number).filter((number) => !number.includes('TEST')).sort().at(-1)
}
