// The order of a run's steps. A plan is a generator that takes the world, and each step is planned when the one before it has run.
import { operations } from './operations/index.mjs'

const weighted = Object.entries(operations).flatMap(([name, { weight }]) => Array(Math.round(weight * 20)).fill(name))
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

  constructor(world, seed) {
    this.world = world
    this.random = seeded(seed)
  }

  /** Those of the operations that have something to do. */
  * steps(...names) {
    for (const op of names) {
      const n = this.world.stepNumber = this.#next
      const fields = operations[op].plan ? operations[op].plan(this.world, this.random) : {}
      if (!fields) continue
      ++this.#next
      yield JSON.parse(JSON.stringify({ n, op, ...fields }))
    }
  }

  * randomSteps(count) {
    const end = this.#next + count
    while (this.#next < end) yield* this.steps(this.random.pick(weighted))
  }

  * lateAdjustments(count) {
    for (let i = 0; i < count; ++i) yield* this.steps(this.random.pick(lateAdjustments))
  }

  * movingIn() {
    yield* this.steps('importBooking', 'importPass', 'importVoucher', 'importAgain')
  }

  /** Every trip and pass ends, and what staff do afterwards must leave the closed months alone. */
  * ending(adjustments) {
    yield* this.steps('audit', 'readMail', 'closeShift', 'checkBooks', 'weeksLater', 'invoiceSchool', 'closeMonths', 'editTax', 'editAccounts', 'correctCount', 'schoolPays')
    yield* this.lateAdjustments(adjustments)
    yield* this.steps('audit', 'nextMonth', 'invoiceSchool', 'closeMonths', 'rebuild', 'checkBooks', 'verify')
  }
}

export const randomSteps = (seed, count) => function* (world) {
  const planner = new Planner(world, seed)
  yield* planner.movingIn()
  yield* planner.randomSteps(count)
  yield* planner.ending(count / 25)
}

/** The company works at the end of each of twelve months, so that it sells trips of the next. */
export const yearOfSteps = (seed, count) => function* (world) {
  const planner = new Planner(world, seed)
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
