// Operations in which a realtime feed sends a full message: one departure is late or early, and some trips are added.
import { tripUpdate } from '../../drill/realtime-feed.mjs'
import { clockTime, dateOf, disguises, driversOf, extraService, feedServices, minute, services } from '../company.mjs'
import { parseRide, rideText, runOf } from '../notation.mjs'
import { until } from '../stage.mjs'
import { isHeld } from '../tally.mjs'
import { adopt, canAdd, withShift } from './catalog.mjs'
import { bookedRide, someDay, someRide } from './choices.mjs'

const callsOf = (run) => services[run.service]

const [replacement, duplicated] = [5, 6]

function tripId({ feed: { keys = 'usual', split } }, run) {
  return disguises.keys[keys](run.service) + (split && run.day >= split ? '-next' : '')
}

function updateOf(tally, run, { minutes, replaces }) {
  const stops = callsOf(run).map(({ station }) => ({ id: station, time: (tally.scheduled(run, station) + minutes * minute) / 1000 }))
  return tripUpdate({ id: tripId(tally, run), date: dateOf(run.day), stops, relationship: replaces && replacement })
}

const copyOf = (tally, run) => tripUpdate({
  id: tripId(tally, { ...run, service: extraService.copyOf }),
  relationship: duplicated,
  copy: { id: run.service, date: dateOf(run.day), start: `${clockTime(callsOf(run)[0].minutes)}:00` },
})

/** Sends a message with these updates and the added trips. It drops the last message's delay. */
async function send({ tally, stage: { realtime: source } }, updates) {
  await until('a fetch of the realtime feed', () => source.waiting)
  source.send([...updates, ...[...tally.addedByFeed].map((run) => copyOf(tally, parseRide(run)))])
  await until('the message to be applied', () => source.waiting)
  if (tally.report) drop(tally)
}

function readRuns(world, runs) {
  const isAffected = (ticket) => isHeld(ticket) && runs.some((run) => run && runOf(run) === runOf(ticket))
  return world.readAll([...world.bookings.values()].filter((booking) => booking.tickets.some(isAffected)), { isMoved: true })
}

/** Until a departure is due, it returns to what staff announced. Later, or once it is cancelled, its last times stay. */
function drop(tally) {
  const { run, beneath, stopsBeneath } = tally.report
  const isDue = tally.cuts.get(runOf(run)) === null
    || tally.scheduled(run, callsOf(run)[0].station) + Math.min(tally.delayAt(run, callsOf(run)[0].station, 'departure'), 0) * minute <= tally.now()
  if (!tally.delays.has(runOf(run)) && !isDue) tally.stopDelays.set(runOf(run), stopsBeneath)
  if (!tally.delays.has(runOf(run))) tally.delays.set(runOf(run), isDue ? tally.delay(run) : beneath)
  tally.report = undefined
}

export const realtime = {
  report: {
    weight: 0.5,
    plan: (world, random) => ({
      run: rideText(bookedRide(world, random) ?? someRide(world, random)), minutes: random.pick([-30, 0, 70, 150]), replaces: random.chance(0.3) || undefined,
    }),
    async run(world, step) {
      const [{ tally }, run, { minutes }] = [world, parseRide(step.run), step]
      const isOver = tally.scheduled(run, callsOf(run).at(-1).station) < tally.now()
      if (!(run.service in feedServices) || isOver || tally.cuts.get(runOf(run)) === null) return undefined
      const [addedDelay, dropped] = [minutes - tally.delay(run), tally.report?.run]
      await send(world, [updateOf(tally, run, step)])
      tally.report = { run, minutes, beneath: tally.delay(run), stopsBeneath: tally.stopDelays.get(runOf(run)) }
      tally.stopDelays.delete(runOf(run))
      tally.delays.delete(runOf(run))
      await readRuns(world, [run, dropped])
      return { byOperator: true, everywhere: true, disrupted: run, addedDelay }
    },
  },

  /** The trip stays in all later messages. */
  addTrip: {
    weight: 0.1,
    plan: (world, random) => ({ run: runOf({ service: extraService.number, day: someDay(world, random) }) }),
    async run(world, { run: text }) {
      const [{ tally }, run] = [world, parseRide(text)]
      if (!canAdd(tally, run)) return undefined
      const dropped = tally.report?.run
      tally.addedByFeed.add(text)
      await send(world, [])
      const { departures } = await world.call('dispatcher', 'GET', `admin/departures?date=${dateOf(run.day)}`)
      const { departure_id: id } = departures.find(({ service }) => service === run.service)
      await world.call('boss', 'PUT', `admin/departures/${id}/drivers`, { this_day: driversOf(run.service) })
      await readRuns(world, [dropped])
      return adopt(world, withShift(tally, text, 0), true)
    },
  },
}
