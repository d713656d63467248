// Carelessness as a trait of any step: it has no optional field, and if it has a deadline, it is put off until the last moment.
import { minute, stations } from './company.mjs'
import { parseRide, rideText } from './notation.mjs'
import { planPayment } from './operations/buying.mjs'
import { canPayLate } from './operations/late-payment.mjs'
import { clockAt, timeOf } from './operations/operator.mjs'
import { isCareless } from './people.mjs'

/** The fields of steps that stand for an optional part of a request. */
export const optionalFields = [
  'promo', 'voucher', 'namesSeats', 'contact', 'asCredit', 'without', 'partOfJourney', 'fewest', 'lateness', 'namesInvoice', 'moveTo', 'keeps', 'keys', 'routes', 'split',
]
/** A later deadline would have the clock skip most of a day's coaches. */
const longestWait = 65 * minute

const withoutFares = (rides) => rides?.map((text) => rideText(parseRide(text)))

/** One who buys on the spur of the moment takes a coach that is about to leave, if there is one. */
function comingRide({ tally }, random) {
  const rides = stations.flatMap((from) => stations.flatMap((to) => tally.rides(from, to, tally.today)))
  return random.pick(rides.filter((ride) => tally.isOnSale(ride) && tally.timeLeft(ride) < longestWait))
}

/** Some people are always careless, and everybody is now and then. */
export function withTraits(world, random, step) {
  if (!isCareless(step.buyer ?? world.bookings.get(step.booking)?.owner) && !random.chance(0.05)) return step
  const ride = step.op === 'buy' && random.chance(0.3) && comingRide(world, random)
  return {
    ...step, ...Object.fromEntries(optionalFields.map((field) => [field, undefined])),
    ...(step.rides && { rides: ride ? [rideText(ride)] : withoutFares(step.rides), pay: undefined }),
    ...(Array.isArray(step.to) && { to: withoutFares(step.to) }),
    party: step.party?.replace(/[^,]+/g, 'adult'),
    careless: true,
  }
}

/** The steps that careless people have put off, and the payments of their holds. */
export class Backlog {
  #steps = []
  #triedOrders = new Set()

  constructor(world) {
    this.world = world
  }

  /** A hold has the deadline that the server has stated. */
  #deadline(step) {
    const { bookings, tally } = this.world
    if (['pay', 'payLate'].includes(step.op)) return Date.parse(bookings.get(step.booking).unpaidOrder?.hold_expires_at)
    const [ride] = (step.rides ?? step.on ?? []).map(parseRide)
    return ride && tally.exists(ride) ? tally.salesEnd(ride, step.via) : NaN
  }

  #lastMoment = (step) => clockAt(this.#deadline(step) - 2 * minute)

  /** A late payment lets its deadline pass, so it follows the others of that moment. */
  #rank = (step) => timeOf(this.#lastMoment(step)) + Number(step.op === 'payLate')

  /** Returns whether the step is put off. */
  takes(step) {
    const timeLeft = this.#deadline(step) - this.world.tally.now()
    if (!step.careless || !(timeLeft > 0 && timeLeft < longestWait)) return false
    if (step.op !== 'pay') this.#steps.push(step)
    return true
  }

  /** Yields every step by its deadline, and before it one that moves the clock. A step without `n` has no number yet. */
  * clear(random) {
    const { world } = this
    for (;;) {
      for (const booking of world.open.filter((each) => each.isCareless && each.unpaidOrder && !this.#triedOrders.has(each.unpaidOrder.order_id))) {
        this.#triedOrders.add(booking.unpaidOrder.order_id)
        const isLate = canPayLate(world, booking) && random.chance(0.25)
        this.#steps.push({ ...(isLate ? { op: 'payLate', booking: booking.id } : { op: 'pay', ...planPayment(world, random, booking) }), careless: true })
      }
      this.#steps = this.#steps.filter((step) => this.#deadline(step) > world.tally.now()).sort((a, b) => this.#rank(a) - this.#rank(b))
      const step = this.#steps.shift()
      if (!step) return
      if (step.op !== 'payLate' && timeOf(this.#lastMoment(step)) > world.tally.now()) yield { op: 'restart', ...this.#lastMoment(step), how: 'kill' }
      yield step
    }
  }
}
