// Operations of the company and of time: disruptions, boarding and restarts.
import { day, epoch, minute } from '../company.mjs'
import { parseRide, rideText, runOf } from '../notation.mjs'
import { until } from '../stage.mjs'
import { isHeld } from '../tally.mjs'
import { attempt } from '../world.mjs'
import { bookedRide, someRide } from './choices.mjs'

async function dispatch(world, run, action, body, record, by = 'dispatcher') {
  const path = `departures/${world.departureId(run)}`
  const { answer, refusal } = await attempt(world.call(by, 'POST', `admin/${by === 'driver' ? 'driver/' : ''}${path}/${action}`, body))
  if (refusal) return undefined
  if (!answer?.settled) await until('the passengers to be moved or refunded', async () => (await world.call('dispatcher', 'GET', `admin/${path}`)).settled)
  record(world.tally)
  const isAffected = (ticket) => isHeld(ticket) && runOf(ticket) === runOf(run)
  await world.readAll([...world.bookings.values()].filter((booking) => booking.tickets.some(isAffected)), { isMoved: true })
  return { byOperator: true, everywhere: true, disrupted: run }
}

const planDisruption = (more) => (world, random) => {
  const ride = bookedRide(world, random) ?? someRide(world, random)
  const others = world.tally.rides(ride.from, ride.to, ride.day).filter((other) => other.service !== ride.service)
  return { run: rideText(ride), ...more(random, ride, others.filter(() => random.chance(0.5)).map(runOf)) }
}

const moveTo = (world, step) => ({ move_to: (step.moveTo ?? []).map(parseRide).map(world.departureId) })

export const operator = {
  delay: {
    weight: 1.7,
    plan: planDisruption((random) => ({ minutes: random.pick([0, 15, 25, 70, 150, 240]), by: random.chance(0.2) ? 'driver' : undefined })),
    async run(world, { run: text, minutes, by }) {
      const run = parseRide(text)
      const addedDelay = minutes - world.tally.delay(run)
      const event = await dispatch(world, run, 'delay', { minutes }, (tally) => tally.delays.set(runOf(run), minutes), by)
      return event && { ...event, addedDelay, reportedByDriver: by && run }
    },
  },

  cancel: {
    weight: 0.5,
    plan: planDisruption((random, ride, others) => ({ moveTo: others })),
    run: (world, step) => dispatch(world, parseRide(step.run), 'cancel', moveTo(world, step), (tally) => tally.cuts.set(runOf(parseRide(step.run)), null)),
  },

  shorten: {
    weight: 0.5,
    plan: planDisruption((random, ride, others) => ({ moveTo: others })),
    run(world, step) {
      const run = parseRide(step.run)
      return dispatch(world, run, 'shorten', { from: run.from, to: run.to, ...moveTo(world, step) }, (tally) => tally.cuts.set(runOf(run), run))
    },
  },

  board: {
    weight: 1,
    plan(world, random) {
      const booking = random.pick(world.open)
      const ticket = random.pick(booking?.live.filter((each) => each.day === world.tally.today) ?? [])
      return ticket && { booking: booking.id, who: ticket.who, on: [rideText(ticket)] }
    },
    async run(world, step, booking) {
      const [ticket] = booking.select(step)
      if (!ticket) return undefined
      await attempt(world.call('driver', 'POST', 'admin/driver/boarding-marks', { ticket_id: ticket.id, action: 'check_in' }))
      await world.read(booking)
      return {}
    },
  },

  restart: {
    weight: 0.3,
    plan({ tally }, random) {
      // Not 30 minutes, after which a deposit is due.
      const time = tally.now() + random.pick([5, 20, 65, 125, 185, 245, 305]) * minute
      const isEvening = (time - epoch) % day > 19 * 60 * minute
      const minutes = Math.floor((time - epoch) / minute / 5) * 5 + 1 + (isEvening ? 600 : 0)
      return { day: Math.floor(minutes / 1440), at: new Date(minutes * minute).toISOString().slice(11, 16), how: random.chance(0.9) ? 'kill' : 'stop' }
    },
    async run(world, step) {
      const open = world.open
      await world.stage.restartAt(epoch + step.day * day + Date.parse(`1970-01-01T${step.at}Z`), step.how)
      const isDue = (time) => Date.parse(time) < world.tally.now()
      await until('holds and waitlist requests to expire', async () => {
        await world.readAll(open)
        return !open.some((booking) => isDue(booking.unpaidOrder?.hold_expires_at) || (booking.isWaiting && isDue(booking.view.orders[0].waits_for.ends_at)))
      })
      return { everywhere: true, keepsSales: true }
    },
  },
}
