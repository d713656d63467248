// The books beside the ledger, the tax report and the tally. A figure is [what, found, expected].
import { join } from 'node:path'
import { dateOf, monthOf } from '../company.mjs'
import { sum } from '../prices.mjs'
import { readReport } from '../reports.mjs'
import { schoolCost, schoolPath } from '../school.mjs'
import { agentFunds } from '../tasks.mjs'
import { expectedPostings, openingLines } from './expected.mjs'
import { downloadMonth } from './export.mjs'
import { balancesByMonth } from './hledger.mjs'

const revenueRoles = ['fares', 'extras', 'passes', 'fees', 'compensation', 'deferred_fares', 'deferred_passes']
const taxedRoles = [...revenueRoles, 'tax']

/** The ledger's accounts, and the roles that hold the same money. */
const ledgerEquations = [
  [['revenue', 'fees'], taxedRoles],
  [['counter'], ['cash', 'cash_differences']],
  [['agency_funds'], ['receivables', 'bank', 'commission', 'service_fees', 'adjustments']],
  ...Object.entries({
    customer_funds: 'prepayments', counter_tenders: 'card_terminal', stripe: 'stripe', balances: 'customer_balances', payouts: 'refunds_due',
    reversals: 'chargebacks', vouchers: 'vouchers', goodwill: 'goodwill', opening_balances: 'opening_balances', sandbox: 'test_money',
  }).map(([account, role]) => [[account], [role]]),
]

const ofRoles = (roles, postings) => postings.filter(({ role }) => roles.includes(role))
const totalOf = (postings) => sum(postings, ({ amount }) => amount)
const negated = (postings) => postings.map((each) => ({ ...each, amount: -each.amount }))

/** One figure for each key that either side has. */
function figuresBy(keyOf, found, expected) {
  const sums = new Map()
  for (const [side, postings] of [found, expected].entries()) {
    for (const posting of postings) {
      const key = keyOf(posting)
      if (!sums.has(key)) sums.set(key, [key, 0, 0])
      sums.get(key)[side + 1] += posting.amount
    }
  }
  return [...sums.values()]
}

const importedLines = ({ bookings }, isInMonth) =>
  [...bookings.values()].filter(({ importedOn }) => importedOn !== undefined && isInMonth(monthOf(importedOn))).flatMap(openingLines)

/** The ledger counts a credit as positive. Its revenue includes the tax of imports, which the books leave in the opening balances. */
function ledgerFigures(world, month, balances, closedDays) {
  const books = closedDays.find(({ day }) => day.slice(0, 7) <= month).books
  const importedTax = sum(importedLines(world, (each) => each <= month), ({ tax }) => tax)
  const adjustments = { revenue: importedTax, opening_balances: -importedTax }
  return ledgerEquations.map(([accounts, roles]) => [
    `${roles.join(' + ')} against the ledger at the end of ${month}`, totalOf(ofRoles(roles, balances)),
    (adjustments[accounts[0]] ?? 0) - sum(books.filter(({ account }) => accounts.includes(account)), ({ balance }) => balance.amount),
  ])
}

/** `changes` are those of hledger's balances in the month. An import is revenue that no tax report has. */
function taxFigures(world, { month, tax: summary }, changes, report) {
  const asPostings = (lines) => lines.flatMap(({ rate, net, tax }) => [{ role: 'net', rate, amount: -net }, { role: 'tax', rate, amount: -tax }])
  const reported = report.rows.filter(({ from }) => from.startsWith(month))
    .map((row) => ({ rate: `${row.tax_country}:${row.tax_permille}`, net: row.net.amount, tax: row.tax.amount }))
  const imported = importedLines(world, (each) => each === month).map((line) => ({ ...line, tax: 0 }))
  const keyIn = (source) => ({ role, rate }) => `${role === 'tax' ? role : 'net'} at ${rate} in ${month} against ${source}`
  return [
    ...figuresBy(keyIn('the tax report'), ofRoles(taxedRoles, changes), asPostings([...reported, ...imported])),
    ...figuresBy(keyIn('the tax summary'), asPostings(reported), asPostings(summary)),
  ]
}

/** [{booking, postings, figures}]. Revenue is earned in one entry for each day, so a booking's own postings have only its sum. */
function bookingFigures({ bookings }, postings, expected) {
  const keyOf = ({ role, rate }) => `${['tax', 'fees', 'compensation'].includes(role) ? role : 'sales'} at ${rate}`
  return [...bookings.values()].map((booking) => {
    const [own, due] = [postings, expected].map((all) => all.filter(({ reference }) => reference === booking.view.reference))
    return { booking, postings: own, figures: figuresBy(keyOf, ofRoles(taxedRoles, own), due) }
  })
}

function paymentFigures(world, postings, balances) {
  const { kioskAccounts, school, closedShifts, stage } = world
  const miscounts = [...closedShifts.values()].map(({ id, surplus }) => ({ reference: `shift-${id}`, amount: surplus }))
  const differences = ofRoles(['cash'], postings).filter(({ event }) => event === 'cash_difference')
  return [
    ['the bank', totalOf(ofRoles(['bank'], balances)), agentFunds + sum(Object.values(kioskAccounts), ({ payments }) => payments) + school.payments],
    ['Stripe', totalOf(ofRoles(['stripe'], balances)), sum(stage.provider.record.filter(({ isTest }) => !isTest), ({ brought, returned }) => brought - returned)],
    ['the postings of test money', ofRoles(['test_money'], postings), []],
    ["the school's debt", totalOf(postings.filter(({ party }) => party === stage.schoolNumber)), schoolCost(world) - school.payments],
    ...figuresBy(({ reference }) => `the cash difference of ${reference}`, differences, miscounts),
  ]
}

/** The number that the chart of its month gives a posting. */
function chartFigure({ chart: current, closedMonths }, { month, postings }) {
  const { numbers, taxCodes } = closedMonths.get(month)?.chart ?? current
  const numberOf = ({ role, rate }) => (role === 'tax' ? taxCodes[rate]?.tax_account : ['fares', 'extras', 'passes'].includes(role) && taxCodes[rate]?.revenue_account) || numbers[role]
  const codeOf = ({ rate }) => rate && (taxCodes[rate]?.code ?? rate.replace(/:(\d+)/, (_, permille) => permille / 10))
  return [`a posting of ${month} that is not by its chart`, postings.find((each) => each.account !== numberOf(each) || each.tax_code !== codeOf(each)), undefined]
}

/** Exports every month, and returns the figures for each law on the books. */
export async function readBooks(world) {
  const { call, stage, tally, closedMonths } = world
  // Reading a statement credits the refunds that are due, which the server otherwise does once a minute.
  await call('auditor', 'GET', `${schoolPath(world)}/statement`)
  await world.sendRefunds()
  const exports = []
  for (const month of tally.months) exports.push(await downloadMonth(world, month))
  const postings = exports.flatMap((each) => each.postings)
  const [balances, report, { days }] = await Promise.all([
    balancesByMonth(postings, tally.months, join(stage.folder, 'books.journal')),
    readReport(world, 'tax', '&period=month&limit=1000'),
    call('auditor', 'GET', `admin/closed-days?agency_funds=true&limit=366&cursor=${dateOf(tally.today)}`),
  ])
  const now = balances.get(tally.months.at(-1))
  const expected = expectedPostings(world)
  return {
    closedExports: exports.flatMap(({ month, digests }) => Object.entries(closedMonths.get(month)?.digests ?? {}).map(([name, digest]) => [`${name} of ${month}`, digests[name], digest])),
    suspense: [['the postings to suspense', ofRoles(['suspense'], postings), []]],
    ledger: tally.months.slice(0, -1).flatMap((month) => ledgerFigures(world, month, balances.get(month), days)),
    taxReport: exports.flatMap((each, i) => taxFigures(world, each, [...balances.get(each.month), ...negated(balances.get(tally.months[i - 1]) ?? [])], report)),
    bookings: bookingFigures(world, postings, expected),
    revenue: figuresBy(({ role, rate }) => `${role} at ${rate}`, ofRoles(taxedRoles, now), expected),
    payments: paymentFigures(world, postings, now),
    chart: exports.map((each) => chartFigure(world, each)),
  }
}
