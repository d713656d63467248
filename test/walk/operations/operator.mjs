// Operations of the company and of time: disruptions, boarding and restarts.
import { day, epoch, feeFreeDelayMinutes, minute, services } from '../company.mjs'
import { findUnreachable } from '../messages.mjs'
import { parseRide, rideText, runOf } from '../notation.mjs'
import { until } from '../stage.mjs'
import { isHeld, stopIndex } from '../tally.mjs'
import { attempt } from '../world.mjs'
import { bookedRide, someRide } from './choices.mjs'

export async function dispatch(world, run, action, body, record, by = 'dispatcher') {
  const path = `departures/${world.departureId(run)}`
  const unreachable = await findUnreachable(world, run)
  const { answer, refusal } = await attempt(world.call(by, 'POST', `admin/${by === 'driver' ? 'driver/' : ''}${path}/${action}`, body))
  if (refusal) return undefined
  if (!answer?.settled) await until('the passengers to be moved or refunded', async () => (await world.call('dispatcher', 'GET', `admin/${path}`)).settled)
  await record(world.tally, answer)
  const isAffected = (ticket) => isHeld(ticket) && runOf(ticket) === runOf(run)
  await world.readAll([...world.bookings.values()].filter((booking) => booking.tickets.some(isAffected)), { isMoved: true })
  return { byOperator: true, everywhere: true, disrupted: run, unreachable }
}

export const planDisruption = (more) => (world, random) => {
  const ride = bookedRide(world, random) ?? someRide(world, random)
  const others = world.tally.rides(ride.from, ride.to, ride.day).filter((other) => other.service !== ride.service)
  return { run: rideText(ride), ...more(random, ride, others.filter(() => random.chance(0.5)).map(runOf)) }
}

export const moveTo = (world, step) => ({ move_to: step.moveTo?.map(parseRide).map(world.departureId) })
const passengers = (world, step) => ({ ...moveTo(world, step), keep_tickets: step.keeps })
const planPassengers = (random, ride, others) => ({ moveTo: others, keeps: random.chance(0.4) || undefined })

/** The stops of a departure that are still served. */
export function stopsOf(tally, run) {
  const all = services[run.service].map(({ station }) => station)
  const cut = tally.cuts.get(runOf(run))
  return cut === null ? [] : all.slice(all.indexOf(cut?.from ?? all[0]), all.indexOf(cut?.to ?? all.at(-1)) + 1)
}

/** What is left of a departure that ends at that stop. */
export const endingAt = (stops, to) => (stops.length === 0 || to === stops[0] ? null : { from: stops[0], to })

/** A cancellation ends a departure where it is, if anybody has travelled. One whose time is over never ran. */
function afterCancellation(tally, run) {
  const stops = stopsOf(tally, run)
  const reached = stops.findLast((to) => tally.arrives({ ...run, to }) <= tally.now()) ?? stops[0]
  const hasTravelled = tally.held(run).some(({ from }) => stopIndex(run.service, from) < stopIndex(run.service, reached))
  return endingAt(stops, hasTravelled && reached !== services[run.service].at(-1).station ? reached : stops[0])
}

/** The step's fields for a minute past a time at which nothing is due. */
export function clockAt(time) {
  const minutes = Math.floor((time - epoch) / minute / 5) * 5 + 1
  return { day: Math.floor(minutes / 1440), at: new Date(minutes * minute).toISOString().slice(11, 16) }
}

export const timeOf = (step) => epoch + step.day * day + Date.parse(`1970-01-01T${step.at}Z`)

export async function passTime(world, step) {
  const { open, tally } = world
  // A deposit is due after 30 minutes, which would be in the middle of a later step.
  const isNearDeadline = (time) => open.some(({ unpaidOrder }) => Math.abs(Date.parse(unpaidOrder?.hold_expires_at) - time - minute) <= minute)
  let time = timeOf(step)
  if (time <= tally.now()) return undefined
  while (isNearDeadline(time)) time += 5 * minute
  await world.stage.restartAt(time, step.how)
  await world.readAll(open)
  return { everywhere: true, keepsSales: true, byOperator: true }
}

export const operator = {
  delay: {
    weight: 1.7,
    plan: planDisruption((random) => ({ minutes: random.pick([0, 15, 25, 70, 150, 240]), by: random.chance(0.2) ? 'driver' : undefined })),
    async run(world, { run: text, minutes, by }) {
      const run = parseRide(text)
      const addedDelay = minutes - world.tally.delay(run)
      const event = await dispatch(world, run, 'delay', { minutes }, (tally) => {
        tally.delays.set(runOf(run), minutes)
        tally.stopDelays.delete(runOf(run))
      }, by)
      if (event && addedDelay >= feeFreeDelayMinutes) for (const ticket of world.tally.held(run)) ticket.isVeryLate ||= !ticket.checkedIn && world.tally.carries(ticket)
      return event && { ...event, addedDelay, reportedByDriver: by && run }
    },
  },

  cancel: {
    weight: 0.5,
    plan: planDisruption(planPassengers),
    run(world, step) {
      const run = parseRide(step.run)
      const rest = afterCancellation(world.tally, run)
      return dispatch(world, run, 'cancel', passengers(world, step), (tally) => tally.cuts.set(runOf(run), rest))
    },
  },

  shorten: {
    weight: 0.5,
    plan: planDisruption(planPassengers),
    run(world, step) {
      const run = parseRide(step.run)
      return dispatch(world, run, 'shorten', { from: run.from, to: run.to, ...passengers(world, step) }, (tally) => tally.cuts.set(runOf(run), run))
    },
  },

  board: {
    weight: 1,
    plan(world, random) {
      const booking = random.pick(world.open)
      const ticket = random.pick(booking?.live.filter((each) => each.day === world.tally.today) ?? [])
      return ticket && { booking: booking.id, who: ticket.who, on: [rideText(ticket)], isAbsent: random.chance(0.25) || undefined }
    },
    async run(world, step, booking) {
      const [ticket] = booking.select(step)
      if (!ticket) return undefined
      const { refusal } = await attempt(world.call('driver', 'POST', 'admin/driver/boarding-marks', { ticket_id: ticket.id, action: step.isAbsent ? 'no_show' : 'check_in' }))
      if (step.isAbsent && !refusal) world.noShows.add(ticket.id)
      if (!ticket.checkedIn && world.tally.arrives(ticket) < world.tally.now()) world.lateCheckIns.add(ticket.id)
      await world.read(booking)
      return { mayCompensate: true }
    },
  },

  restart: {
    weight: 0.3,
    plan({ tally }, random) {
      const time = tally.now() + random.pick([5, 20, 65, 125, 185, 245, 305]) * minute
      const isEvening = (time - epoch) % day > 19 * 60 * minute
      return { ...clockAt(time + (isEvening ? 600 * minute : 0)), how: random.chance(0.9) ? 'kill' : 'stop' }
    },
    run: passTime,
  },
}
