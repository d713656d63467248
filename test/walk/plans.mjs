// The order of a run's steps. A plan is a generator that takes the world, and each step is planned when the one before it has run.
import { Backlog, withTraits } from './carelessness.mjs'
import { operations } from './operations/index.mjs'

const weighted = Object.entries(operations).flatMap(([name, { weight }]) => Array(Math.round(weight * 20)).fill(name))
/** How often careless people run out of time. Each deadline costs a restart. */
const lastMomentsPerStep = 0.003
const lateAdjustments = ['adjust', 'adjust', 'adjust', 'returnFee', 'reverse', 'correctTender', 'correctCount', 'schoolPays', 'claim', 'claim', 'refundCompensated']

/** Mulberry32. */
function seeded(seed) {
  let state = Math.imul(seed, 0x9e3779b1)
  const next = () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
  const below = (limit) => Math.floor(next() * limit)
  return { below, chance: (probability) => next() < probability, pick: (items) => items[below(items.length)] }
}

class Planner {
  #next = 1

  /** The company connects its services early in a run of `count` steps, and goes live in its first half. */
  constructor(world, seed, count) {
    this.world = world
    this.random = seeded(seed)
    this.backlog = new Backlog(world)
    const within = (from, to) => count * from + this.random.below(count * (to - from))
    const milestones = { connectMail: within(0, 0.25), connectSms: within(0, 0.25), connectTestKeys: within(0, 0.25), goLive: within(0.1, 0.5) }
    this.milestones = Object.entries(milestones).sort(([, a], [, b]) => a - b)
  }

  #numbered = (fields) => JSON.parse(JSON.stringify({ n: fields.n ?? this.#next++, ...fields }))

  /** Nothing if the operation has nothing to do. */
  #plan(op) {
    this.world.stepNumber = this.#next
    const fields = operations[op].plan ? operations[op].plan(this.world, this.random) : {}
    return fields && this.#numbered({ op, ...fields })
  }

  /** Those of the operations that have something to do. */
  * steps(...names) {
    for (const op of names) {
      const step = this.#plan(op)
      if (step) yield step
    }
  }

  * randomSteps(count) {
    const { world, random, backlog, milestones } = this
    for (const end = this.#next + count; this.#next < end;) {
      // A message that is still to be written would take the channel that is connected next.
      if (milestones[0]?.[1] <= this.#next) yield* this.steps('readMail', milestones.shift()[0])
      if (random.chance(lastMomentsPerStep)) for (const step of backlog.clear(random)) yield this.#numbered(step)
      const planned = this.#plan(random.pick(weighted))
      const step = planned && this.#numbered(withTraits(world, random, planned))
      if (step && !backlog.takes(step)) yield step
    }
  }

  * lateAdjustments(count) {
    for (let i = 0; i < count; ++i) yield* this.steps(this.random.pick(lateAdjustments))
  }

  * movingIn() {
    yield* this.steps('importBooking', 'importPass', 'importVoucher', 'importAgain')
  }

  /** Every trip and pass ends, and what staff do afterwards must leave the closed months alone. */
  * ending(adjustments) {
    yield* this.steps('audit', 'readMail', 'wrongClock', 'closeShift', 'checkBooks', 'weeksLater', 'invoiceSchool', 'closeMonths', 'editTax', 'editAccounts', 'correctCount', 'schoolPays')
    yield* this.lateAdjustments(adjustments)
    yield* this.steps('audit', 'nextMonth', 'invoiceSchool', 'closeMonths', 'rebuild', 'checkBooks', 'verify')
  }
}

export const randomSteps = (seed, count) => function* (world) {
  const planner = new Planner(world, seed, count)
  yield* planner.movingIn()
  yield* planner.randomSteps(count)
  yield* planner.ending(count / 25)
}

/** The company works at the end of each of twelve months, so that it sells trips of the next. */
export const yearOfSteps = (seed, count) => function* (world) {
  const planner = new Planner(world, seed, count)
  yield* planner.movingIn()
  for (let month = 0; month < 12; ++month) {
    if (month > 0) {
      yield* planner.steps('checkBooks', 'nextMonth', 'invoiceSchool', 'closeMonths', 'editTax', month % 3 === 0 ? 'editAccounts' : 'closeShift')
      yield* planner.lateAdjustments(count / 100)
    }
    yield* planner.randomSteps(count / 12)
  }
  yield* planner.ending(count / 25)
}

export const scriptedSteps = (script) => () => script
