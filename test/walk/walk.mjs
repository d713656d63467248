// One run of the walk: takes steps on a fresh server, and checks the laws after each.
import { readAutomaticPayments } from './compensation.mjs'
import { exemptions } from './exemptions.mjs'
import { checks } from './laws.mjs'
import { recordNews } from './messages.mjs'
import { operations } from './operations/index.mjs'
import { remember, settle } from './settlement.mjs'
import { attempt, World } from './world.mjs'

function isExcused(name, breach, event, world, observer) {
  let rest = breach.by ?? Infinity
  for (const exemption of exemptions.filter((each) => each.checks.includes(name))) {
    const margin = exemption.margin(event, world)
    rest = margin === true ? 0 : rest - Math.max(0, margin || 0)
    if (rest > 0) continue
    observer?.excused(exemption)
    return true
  }
  return false
}

/** The first breach that no exemption covers. */
function judge(world, event, observer) {
  for (const { law, name, needs, check, eachBooking } of checks) {
    if (needs && event[needs] === undefined) continue
    for (const subject of eachBooking ? [...world.touched].map(([booking, before]) => ({ ...event, booking, before })) : [event]) {
      const breach = !subject.booking?.hasFailed && (eachBooking ?? check)(subject, world)
      if (!breach || isExcused(name, breach, subject, world, observer)) continue
      const context = eachBooking ? `a booking by ${subject.booking.via}` : [event.step.op, event.refusal?.code].filter(Boolean).join(', ')
      return { kind: `${law}: ${name} (${context})`, text: breach.text ?? breach, booking: breach.booking ?? subject.booking }
    }
  }
  return undefined
}

async function take(world, step, observer) {
  const booking = world.bookings.get(step.booking)
  if (step.booking && !booking) return undefined
  world.touched.clear()
  world.currentBooking = step.booking ?? step.n
  world.isCareless = step.careless
  const since = { email: world.stage.mailbox.count, text: world.stage.sms.sent.length }
  // Operations catch the refusals that they expect.
  const { answer, refusal } = await attempt(Promise.resolve(operations[step.op].run(world, step, booking)))
  const outcome = refusal ? { brokenOffer: refusal } : answer
  if (!outcome || outcome.ends) return undefined
  await world.settle(outcome.everywhere)
  const event = { step, booking, ...outcome }
  if (event.byOperator || event.mayCompensate) event.paidUnasked = await readAutomaticPayments(world)
  if (event.quote) event.settlement = settle(world, event)
  const failure = judge(world, event, observer)
  remember(world, event)
  recordNews(world, event, since)
  observer?.took(event, world)
  return failure
}

/**
 * Returns the failures, each with the `script` that led to it and a `kind` by which to know it again.
 * With `keepGoing`, the walk leaves a booking alone once it has failed.
 */
export async function walk(stage, steps, { keepGoing, observer } = {}) {
  await stage.reset()
  const world = new World(stage)
  const [script, failures] = [[], []]
  for (const step of steps(world)) {
    script.push(step)
    const failure = await take(world, step, observer).catch((error) => ({ kind: `The step completes (${step.op})`, text: `${error.stack}\n${stage.server.log.slice(-2000)}`, isFatal: true }))
    if (!failure) continue
    failures.push({ ...failure, booking: failure.booking?.id, script: [...script] })
    if (!keepGoing || failure.isFatal) break
    if (failure.booking) failure.booking.hasFailed = true
  }
  return failures
}
