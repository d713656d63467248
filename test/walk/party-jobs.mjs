// Watch jobs for parties: what the walk knows of each, and the laws that hold for them.
import { minute, seatClass } from './company.mjs'
import { parseParty, rideText } from './notation.mjs'
import { isHeld } from './tally.mjs'
import { attempt } from './world.mjs'

const patienceMs = 10_000

export class PartyJob {
  /** Its own bookings, by their first order. */
  bookings = new Map()

  /** `people` are letters. `companion` is the booking that the first of them had before, if any. */
  constructor(fields) {
    Object.assign(this, fields)
  }

  passengers = (people) => people.map((who) => ({ name: `${who}o Party${this.id}` }))
  request = (via, people) => ({ via, buyer: this.owner, rides: [this.ride], party: parseParty(this.people.map(() => 'adult').join()).filter(({ who }) => people.includes(who)) })
  body = (world, people) => ({ legs: [world.leg(this.ride)], passengers: this.passengers(people) })

  get fields() {
    return { owner: this.owner, wish: this.ride }
  }

  ordersFor = (who) => [...this.bookings.values()].filter((booking) => booking.request.party.some((person) => person.who === who)).length
  /** An infant who is added to that booking may have the letter of one of the job's adults. */
  otherTickets = (who) => this.companion?.tickets.filter((ticket) => ticket.who === who && ticket.type === 'adult' && isHeld(ticket)) ?? []

  get left() {
    return this.people.filter((who) => this.ordersFor(who) === 0 && this.otherTickets(who).length === 0)
  }

  /** The account's orders are the evidence, whatever the job says of them. */
  async #readOrders(world) {
    const { orders } = await world.call(this.owner, 'GET', 'orders?limit=20')
    const isNew = ({ order_id: id, replaces, tickets }) => !replaces && id !== this.companion?.reference && !this.bookings.has(id)
      && tickets.some(({ passenger }) => passenger.name.endsWith(` Party${this.id}`))
    for (const { order_id: reference, tickets } of orders.filter(isNew).reverse()) {
      const people = tickets.map(({ passenger }) => passenger.name[0])
      const twice = people.find((who) => this.ordersFor(who) > 0 || this.otherTickets(who).some(world.tally.carries))
      if (twice) this.secondTicket = `${twice} has a second ticket on ${rideText(this.ride)}`
      if (world.tally.arrives(this.ride) > this.arrivesBy) this.misled = `${rideText(this.ride)} was ordered, though it arrives too late`
      const booking = world.newBooking({ id: this.id + (this.bookings.size + 1) / 10, via: 'watch', request: this.request('watch', people), ...this.fields, reference })
      this.bookings.set(reference, booking)
      await world.read(booking)
    }
  }

  async #hasSeats(world) {
    const { tally } = world
    if (this.left.length === 0 || !tally.isSoldBy(this.ride, 'watch') || tally.arrives(this.ride) > this.arrivesBy) return false
    const { refusal } = await attempt(world.call(this.owner, 'POST', 'order-quotes', this.body(world, this.left.slice(0, this.fewest))))
    // The reason for the refusal may be an order that is not listed yet.
    const { from, to } = this.ride
    const map = refusal && await world.call(null, 'GET', `departures/${world.departureId(this.ride)}/seats?from=${from}&to=${to}&class=${seatClass}`)
    return map?.free !== tally.freeSeats(this.ride).length
  }

  async #whoIsForgotten(world, shown) {
    const waiting = this.people.filter((_, i) => shown.party[i].status === 'WAITING')
    const reason = shown.news.at(-1).why?.code
    const unnamed = this.left.filter((who) => !waiting.includes(who))
    const hasNoTrain = shown.status === 'STOPPED' && (reason === 'watched_trains_removed' || !world.tally.runs(this.ride))
    if (hasNoTrain || world.tally.salesEnd(this.ride, 'watch') < world.tally.now()) return undefined
    if (unnamed.length > 0) return `the job is ${shown.status}, and does not name ${unnamed} as left`
    if (this.people.some((who, i) => (shown.party[i].status === 'ORDERED') !== (this.ordersFor(who) > 0))) return `the job and its orders differ: ${JSON.stringify(shown.party)}`
    if (shown.status !== 'WATCHING') return this.left.length > 0 && `the job is ${shown.status}, and ${this.left} have no ticket`
    return await this.#hasSeats(world) && `${this.left} have no ticket, and ${rideText(this.ride)} has seats`
  }

  #whatIsUnsaid({ tally }, shown) {
    if (shown.status !== 'WATCHING' || tally.salesEnd(this.ride, 'watch') < tally.now()) return undefined
    if (!tally.runs(this.ride)) return `the job still watches ${rideText(this.ride)}, which is cancelled`
    const delay = Math.max(...[[this.ride.from, 'departure'], [this.ride.to, 'arrival']].map(([stop, event]) => tally.delayAt(this.ride, stop, event)))
    const said = shown.disruptions?.[0].delay_minutes ?? 0
    return said !== (delay >= 5 ? delay : 0) && `${rideText(this.ride)} is ${delay} minutes late, and the job says ${said}`
  }

  /** A job follows a step by a moment, so what is still wrong after the wait is for the laws to report. */
  async isAtRest(world) {
    const shown = (await world.call(this.owner, 'GET', 'watch-jobs')).watch_jobs.find((each) => each.watch_id === this.watchId)
    await this.#readOrders(world)
    this.forgotten = await this.#whoIsForgotten(world, shown)
    this.unsaid = this.#whatIsUnsaid(world, shown)
    const isWrong = Boolean(this.forgotten || this.unsaid)
    this.wrongSince = isWrong ? this.wrongSince ?? performance.now() : undefined
    if (isWrong && performance.now() < this.wrongSince + patienceMs) return false
    // A job whose passengers are all served ends a moment later. The next step must not take a ticket away before that is seen.
    if (shown.status === 'WATCHING' && this.people.every((who) => this.ordersFor(who) > 0 || this.otherTickets(who).some(({ status }) => status === 'TICKETED'))) {
      this.servedSince ??= performance.now()
      if (performance.now() < this.servedSince + patienceMs) return false
    }
    if (isWrong || shown.status !== 'WATCHING') world.watchJobs.delete(this)
    return true
  }
}

/** A job's latest arrival, if its train may be so late. */
export const latestArrival = (tally, ride, minutes) => (minutes ? tally.scheduled(ride, ride.to) + minutes * minute : Infinity)

/** Reports each finding once. */
const anyJob = (...findings) => (_, { partyJobs = [] }) => {
  for (const job of partyJobs) {
    const finding = findings.find((name) => job[name])
    if (!finding) continue
    const text = `job ${job.id}: ${job[finding]}`
    job[finding] = undefined
    return text
  }
  return undefined
}

export const partyJobChecks = [
  { law: 'Stock', name: 'nobody gets two tickets from one watch job', check: anyJob('secondTicket') },
  { law: 'Nobody is stranded', name: 'a watch job forgets nobody', check: anyJob('forgotten') },
  { law: 'The last message is true', name: 'a watch job goes by delays and cancellations, and says so', check: anyJob('unsaid', 'misled') },
]
