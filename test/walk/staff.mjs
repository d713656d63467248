// Requests with which an employee gives money away, and their approval by a second person.
import { randomUUID } from 'node:crypto'
import { dailyLimits, roles } from './company.mjs'
import { sum } from './prices.mjs'
import { Refusal } from './stage.mjs'
import { attempt } from './world.mjs'

export const limitOf = (employee, kind) => (employee === 'boss' ? Infinity : dailyLimits[employee]?.[kind] ?? 0)

export const usedToday = ({ given, tally }, employee, kind) =>
  sum(given.filter((each) => each.chargedTo === employee && each.kind === kind && each.day === tally.today), ({ amount, rides }) => amount + rides)

/** The fields of a step: mostly one of the `permitted` employees asks, and somebody who may approve decides. */
export const someStaff = (random, permitted) => ({
  by: random.pick(random.chance(0.85) ? permitted : ['boss', ...roles]),
  approver: random.pick(random.chance(0.85) ? ['boss', 'finance'] : roles),
})

/** For `giveAway`: what a booking has got back in this step. */
export const returnedTo = (world, booking) => async () => {
  await world.read(booking)
  return world.touched.get(booking).net - booking.net
}

/** Returns the approved request. If the approver may not approve it, the boss declines. */
async function decide({ call }, { approval_id: id }, approver) {
  const { answer } = await attempt(call(approver, 'POST', `admin/approvals/${id}/approve`))
  if (!answer) await call('boss', 'POST', `admin/approvals/${id}/decline`)
  return answer
}

/**
 * Sends [method, path, body] as the step's employee, and again once it is decided. `moved()` measures the money that has moved,
 * and `ridesWorth` is what goes back to a pass beside it. The staff report has only what goes to customers, in real money.
 * Returns the `answer`, or a `refusal` that is not about the employee, with the `spending` for the laws.
 */
export async function giveAway(world, { by, approver, booking }, kind, request, moved, { ridesWorth = 0, isForCustomer = true } = {}) {
  const key = randomUUID()
  const send = () => attempt(world.call(by, ...request, key))
  const spending = { by, kind, usedBefore: usedToday(world, by, kind) }
  let result = await send()
  if (result.refusal?.code === 'approval_required') {
    const { approvals: [waiting] } = await world.call('boss', 'GET', 'admin/approvals?status=open')
    Object.assign(spending, { asked: waiting.unlimited ? Infinity : waiting.amount.amount, movedEarly: await moved() })
    const { status, failure } = await decide(world, waiting, approver) ?? {}
    if (status === 'done') spending.approver = approver
    result = failure ? { refusal: new Refusal(failure.code, `after its approval: ${failure.detail}`) } : await send()
  }
  Object.assign(spending, { isRefused: !result.answer, amount: await moved(result.answer), rides: result.answer ? ridesWorth : 0 })
  const isInReport = isForCustomer && !world.bookings.get(booking)?.isTest
  world.given.push({ by, chargedTo: spending.approver ?? by, kind, day: world.tally.today, amount: spending.amount, rides: spending.rides, isInReport })
  return { ...(['not_allowed', 'approval_declined'].includes(result.refusal?.code) ? {} : result), spending }
}

/** The event of a request that has no reason to be refused but its employee. */
export async function spend(...request) {
  const { refusal, spending } = await giveAway(...request)
  if (refusal) throw refusal
  return { spending }
}
