// Operations of the accountant: tax rates, account numbers, cash counts, and closing and checking the books.
import { downloadMonth } from '../books/export.mjs'
import { readBooks } from '../books/figures.mjs'
import { dateOf, firstTaxRules } from '../company.mjs'
import { openingBalance } from '../stage.mjs'
import { attempt } from '../world.mjs'

/** What a rule can be for, apart from its day: those of the first rules, and some more. */
const taxConditions = [
  ...firstTaxRules.map((rule) => ({ ...rule, from: undefined, permille: undefined })),
  { cross_border: true }, { country: 'AT', up_to_km: 70 }, { products: ['flex', 'seat'] },
]
const conditionOf = ({ from, country, up_to_km: km, cross_border: crossesBorder, products }) => String([from, country, km, crossesBorder, products])
const miscounts = [-1500, -1, 0, 250]

export const accounting = {
  /** It adds a rule, or replaces that of the same day. The day may be long past. */
  editTax: {
    weight: 0.4,
    plan: ({ tally }, random) => ({
      ...random.pick(taxConditions), permille: random.pick([0, 55, 70, 130, 160, 210]),
      from: random.pick([firstTaxRules[0].from, ...[-40, 0, 0, 1].map((days) => dateOf(tally.today + days))]),
    }),
    async run(world, { from, permille, country, up_to_km: km, cross_border: crossesBorder, products }) {
      const { tally } = world
      const rule = { from, permille, country, up_to_km: km, cross_border: crossesBorder, products }
      const rules = [...tally.taxRules.filter((each) => conditionOf(each) !== conditionOf(rule)), rule]
      await world.call('boss', 'PATCH', 'admin/catalog/settings', { values: { 'tax-rates': rules } })
      tally.taxRules = rules
      await world.readAll(world.open)
      return { everywhere: true, keepsSales: true }
    },
  },

  /** All numbers get another first digit, and one rate gets a code and accounts of its own. */
  editAccounts: {
    weight: 0.15,
    plan: (world, random) => ({ prefix: 1 + random.below(9), rate: random.pick(['DE:190', 'DE:70', 'AT:100']) }),
    async run(world, { prefix, rate }) {
      const accounts = Object.entries(world.stage.accountNumbers).map(([role, number]) => ({ role, number: `${prefix}${number}` }))
      const [country, permille] = rate.split(':')
      const taxCode = { country, permille: Number(permille), code: `V${prefix}`, tax_account: `${prefix}1776`, revenue_account: `${prefix}8400` }
      await world.call('finance', 'PUT', 'admin/accounting/chart', { accounts, tax_codes: [taxCode] })
      world.chart = { numbers: Object.fromEntries(accounts.map(({ role, number }) => [role, number])), taxCodes: { [rate]: taxCode } }
      return {}
    },
  },

  closeShift: {
    weight: 0.2,
    plan: (world, random) => ({ surplus: random.pick(miscounts) }),
    async run(world, { n, surplus }) {
      const { call, clerkShift: id } = world
      const expected = (await call('auditor', 'GET', `admin/shifts/${id}`)).expected.amount
      const { difference } = await call('clerk', 'POST', `admin/shifts/${id}/close`, { counted: expected + surplus })
      world.closedShifts.set(n, { id, expected, surplus })
      world.clerkShift = (await call('clerk', 'POST', 'admin/shifts', { opening_float: openingBalance })).shift_id
      return { figures: [[`the difference of shift ${id}`, difference.amount, surplus]] }
    },
  },

  correctCount: {
    weight: 0.2,
    plan: ({ closedShifts }, random) => closedShifts.size > 0 && { shift: random.pick([...closedShifts.keys()]), surplus: random.pick(miscounts) },
    async run(world, { shift: n, surplus }) {
      const shift = world.closedShifts.get(n)
      if (!shift || shift.surplus === surplus) return undefined
      await world.call('finance', 'POST', `admin/shifts/${shift.id}/count-corrections`, { counted: shift.expected + surplus, reason: 'Counted again' })
      shift.surplus = surplus
      return {}
    },
  },

  /** It closes and exports the months that are over, and tries the one that is running. */
  closeMonths: {
    weight: 0.1,
    plan: () => ({}),
    async run(world) {
      const { call, tally: { months }, closedMonths } = world
      const close = (month) => call('finance', 'POST', `admin/accounting/months/${month}/closing`, {})
      for (const month of months.slice(0, -1).filter((each) => !closedMonths.has(each))) {
        await close(month)
        closedMonths.set(month, { chart: world.chart, digests: (await downloadMonth(world, month)).digests })
      }
      const { refusal } = await attempt(close(months.at(-1)))
      return { figures: [['closing the running month', refusal?.code, 'month_still_running']] }
    },
  },

  checkBooks: {
    weight: 0,
    run: async (world) => ({ books: await readBooks(world) }),
  },
}
