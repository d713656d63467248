// The operation in which a realtime feed sends a full message: one departure is late or early, and all others are dropped.
import { tripUpdate } from '../../drill/realtime-feed.mjs'
import { dateOf, disguises, feedServices, minute, services } from '../company.mjs'
import { parseRide, rideText, runOf } from '../notation.mjs'
import { until } from '../stage.mjs'
import { isHeld } from '../tally.mjs'
import { bookedRide, someRide } from './choices.mjs'

const callsOf = (run) => services[run.service]

function updateOf(tally, run, minutes) {
  const { keys = 'usual', split } = tally.feed
  const id = disguises.keys[keys](run.service) + (split && run.day >= split ? '-next' : '')
  const stops = callsOf(run).map(({ station }) => ({ id: station, time: (tally.scheduled(run, station) + minutes * minute) / 1000 }))
  return tripUpdate({ id, date: dateOf(run.day), stops })
}

/** Until a departure is due, it returns to what staff announced. Later its last times stay. */
function drop(tally) {
  const { run, beneath, stopsBeneath } = tally.report
  const isDue = tally.scheduled(run, callsOf(run)[0].station) + Math.min(tally.delayAt(run, callsOf(run)[0].station, 'departure'), 0) * minute <= tally.now()
  if (!tally.delays.has(runOf(run)) && !isDue) tally.stopDelays.set(runOf(run), stopsBeneath)
  if (!tally.delays.has(runOf(run))) tally.delays.set(runOf(run), isDue ? tally.delay(run) : beneath)
  tally.report = undefined
}

export const realtime = {
  report: {
    weight: 0.5,
    plan: (world, random) => ({ run: rideText(bookedRide(world, random) ?? someRide(world, random)), minutes: random.pick([-30, 0, 70, 150]) }),
    async run(world, { run: text, minutes }) {
      const { tally, stage: { realtime: source } } = world
      const run = parseRide(text)
      const isOver = tally.scheduled(run, callsOf(run).at(-1).station) < tally.now()
      if (!(run.service in feedServices) || isOver || tally.cuts.get(runOf(run)) === null) return undefined
      await until('a fetch of the realtime feed', () => source.waiting)
      source.send([updateOf(tally, run, minutes)])
      await until('the message to be applied', () => source.waiting)
      const addedDelay = minutes - tally.delay(run)
      const changed = [run, tally.report?.run ?? run].map(runOf)
      if (tally.report) drop(tally)
      tally.report = { run, minutes, beneath: tally.delay(run), stopsBeneath: tally.stopDelays.get(runOf(run)) }
      tally.stopDelays.delete(runOf(run))
      tally.delays.delete(runOf(run))
      const isAffected = (ticket) => isHeld(ticket) && changed.includes(runOf(ticket))
      await world.readAll([...world.bookings.values()].filter((booking) => booking.tickets.some(isAffected)), { isMoved: true })
      return { byOperator: true, everywhere: true, disrupted: run, addedDelay }
    },
  },
}
