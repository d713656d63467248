// Operations with which staff move money that no booking has: vouchers, balances, promo codes, credit limits and the cash in a drawer.
import { pass } from '../company.mjs'
import { customers } from '../people.mjs'
import { schoolPath, schoolTerms } from '../school.mjs'
import { someStaff, spend } from '../staff.mjs'
import { attempt } from '../world.mjs'

export const goodwill = {
  voucher: {
    weight: 0.9,
    plan: (world, random) => ({ amount: random.pick([700, 3000, 9000]), ...someStaff(random, ['support', 'finance']) }),
    run: (world, step) => spend(world, step, 'goodwill', ['POST', 'admin/vouchers', { amount: step.amount, reason: 'goodwill' }], async (issued) => {
      if (!issued) return 0
      world.vouchers.set(step.n, { code: issued.code, amount: step.amount, writtenOff: 0, issuer: step.by })
      return (await world.registered(issued)).balance.amount
    }),
  },

  spendOwn: {
    weight: 0.15,
    plan: (world, random) => ({ voucher: random.pick([...world.vouchers].filter(([, { issuer }]) => issuer))?.[0] }),
    async run({ call, vouchers }, step) {
      const { issuer, code } = vouchers.get(step.voucher) ?? {}
      if (!issuer) return undefined
      const { order_id: id } = await call(issuer, 'POST', 'card-orders', { product: pass.code, holder: { name: 'Ao Lee' } })
      const { answer } = await attempt(call(issuer, 'POST', `orders/${id}/vouchers`, { code }))
      if (!answer) await call(issuer, 'POST', `orders/${id}/cancel`, {})
      return { spentOwnVoucher: Boolean(answer) }
    },
  },

  balance: {
    weight: 0.4,
    plan: (world, random) => ({ account: random.pick(customers), amount: random.pick([-2000, -500, 500, 4000]), ...someStaff(random, ['finance']) }),
    async run(world, step) {
      const { account, amount } = step
      const current = async () => (await world.call(account, 'GET', 'balance')).balance.amount
      const was = await current()
      const request = ['PUT', `admin/balances/${account}`, { was, balance: was + amount }]
      const event = await spend(world, step, amount > 0 ? 'goodwill' : 'cash_transfer', request, async () => Math.abs(await current() - was))
      if (!event.spending.isRefused) world.topUps[account] = (world.topUps[account] ?? 0) + amount
      return event
    },
  },

  /** Nobody uses the code. One without `uses` can cost any amount. */
  promoCode: {
    weight: 0.2,
    plan: (world, random) => ({ amount: random.pick([300, 2000]), uses: random.pick([2, 10, undefined]), ...someStaff(random, ['finance']) }),
    run: (world, step) => spend(world, step, 'goodwill', ['POST', 'admin/promo-codes', { code: `STEP${step.n}`, amount_off: step.amount, max_uses: step.uses }], async () => {
      const code = (await world.call('boss', 'GET', 'admin/promo-codes')).promo_codes.find((each) => each.code === `STEP${step.n}`)
      return code ? step.amount * (code.max_uses || Infinity) : 0
    }, { isForCustomer: false }),
  },

  raiseCredit: {
    weight: 0.1,
    plan: (world, random) => ({ amount: random.pick([2500, 20_000]), ...someStaff(random, ['finance']) }),
    async run(world, step) {
      const limit = async () => (await world.call('auditor', 'GET', schoolPath(world))).account.credit_limit.amount
      const was = await limit()
      const request = ['PUT', schoolPath(world), { ...schoolTerms, credit_limit: was + step.amount }]
      return spend(world, step, 'goodwill', request, async () => await limit() - was, { isForCustomer: false })
    },
  },

  cashOut: {
    weight: 0.3,
    plan: (world, random) => ({ amount: random.pick([500, 1200, 2500]), ...someStaff(random, ['clerk']), by: 'clerk' }),
    async run(world, step) {
      const shift = `admin/shifts/${world.clerkShift}`
      const inDrawer = async () => (await world.call('auditor', 'GET', shift)).expected.amount
      const was = await inDrawer()
      return spend(world, step, 'cash_transfer', ['POST', `${shift}/transfers`, { direction: 'out', amount: step.amount }], async () => was - await inDrawer())
    },
  },
}
