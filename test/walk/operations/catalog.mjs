// Operations that make a catalog version: imports, the operator's own edits, and shifted and extra departures.
import { clockTime, dateOf, disguises, driversOf, epoch, day as dayLength, extraService, feedServices, minute, rateOf, seatClass, services } from '../company.mjs'
import { findUnreachable } from '../messages.mjs'
import { parseRide, runOf } from '../notation.mjs'
import { translatedStop, until } from '../stage.mjs'
import { attempt } from '../world.mjs'
import { bookedRide, someDay } from './choices.mjs'
import { listings } from './reading.mjs'

const drafts = 'admin/catalog/drafts'
const feedRates = [8, 10, 12]
const retimings = [-15, 0, 15, 45]
/** Whatever has a date begins within so many days. All later days are alike. */
const horizon = 3
/** Every service makes one of these rides. */
const probes = [['ALD', 'BIR'], ['BIR', 'ALD'], ['BIR', 'ELM'], ['ELM', 'BIR']]

const comingDay = ({ today }, random) => today + 1 + random.below(horizon)
const startOf = ({ service, day }, shift) => epoch + day * dayLength + (services[service][0].minutes + shift) * minute
const mapValues = (object, valueOf) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, valueOf(value, key)]))

/** A coach that has set out runs as it was sold, which the tally does not follow. */
function canRetime(tally, run, shift) {
  const from = services[run.service][0].station
  return Math.min(tally.scheduled(run, from), tally.departs({ ...run, from }), startOf(run, shift)) > tally.now()
}

function planRetiming(tally, random) {
  const shift = random.pick(retimings)
  const service = random.pick(Object.keys(feedServices).filter((each) => canRetime(tally, { service: each, day: tally.today }, shift)))
  return service && { service, shift }
}

/**
 * The three-way merge: what agreed with the last feed follows the next one, and the rest is the operator's.
 * A feed that has the price which the operator has scheduled changes nothing up to that day.
 */
function merged({ edition, feed: last, today }, next) {
  const shifts = mapValues(feedServices, (_, service) => {
    const [own, was, now] = [edition, last, next].map((each) => each.shifts[service] ?? 0)
    return own === was ? now : own
  })
  const { rates, sourceRates, scheduled } = edition
  const isOwn = (first) => rates[first] !== sourceRates[first] || (first > today && scheduled.includes(first))
  const isHeld = (first) => Object.keys(rates).map(Number).some((later) => later >= first && later > today && isOwn(later) && rates[later] === next.rate)
  return {
    sourceRates: mapValues(sourceRates, (rate, first) => (isHeld(Number(first)) ? rate : next.rate)),
    rates: mapValues(rates, (rate, first) => (isHeld(Number(first)) || isOwn(Number(first)) ? rate : next.rate)),
    scheduled,
    shifts: { ...edition.shifts, ...shifts },
  }
}

/** Activates a draft. Each edit is an entity's path, and the fields to set. */
async function activate({ call }, edits) {
  const draft = `${drafts}/${(await call('dispatcher', 'POST', drafts, { name: 'Own changes' })).id}`
  for (const [path, fields] of edits) {
    const old = fields && await call('dispatcher', 'GET', `${draft}/${path}`)
    await call('dispatcher', 'PUT', `${draft}/${path}`, { ...old, ...fields }, undefined, old && { 'if-match': old.etag })
  }
  await call('boss', 'POST', `${draft}/activation`, { revision: (await call('boss', 'GET', draft)).revision })
}

/** The dispatcher's list of a day: [{run, id, drivers}]. */
async function departuresOf({ call }, day) {
  let list
  await until('the list of departures', async () => (list = await call('dispatcher', 'GET', `admin/departures?date=${dateOf(day)}`)).up_to_date)
  return Promise.all(list.departures.map(async ({ service, departure_id: id }) => {
    const { answer, refusal } = await attempt(call('dispatcher', 'GET', `admin/departures/${id}/drivers`))
    return { run: { service, day }, id, drivers: refusal?.code ?? [...new Set([...answer.every_day, ...answer.this_day])].sort() }
  }))
}

/** Takes `edition` as the one in force, and reads the ids, offers and drivers of the coming days. */
export async function adopt(world, edition, byOperator) {
  const { tally } = world
  tally.edition = edition
  // Parallel requests would each sign in anew.
  await world.stage.token('dispatcher')
  const days = Array.from({ length: horizon + 2 }, (_, i) => tally.today + i)
  const rosters = (await Promise.all(days.map((day) => departuresOf(world, day)))).flat()
  for (const { run, id } of rosters) {
    world.ids.set(runOf(run), id)
    world.prefixes[run.service] = id.split('-')[0]
  }
  const rides = days.flatMap((day) => probes.map(([from, to]) => ({ from, to, day })))
  const timetable = await Promise.all(rides.map(async (ride) => ({ ride, listing: await listings.shop(world, ride) })))
  await world.readAll(world.open)
  const { stations: translated } = await world.call(null, 'GET', `stations?q=${encodeURIComponent(translatedStop.text)}`)
  return { everywhere: true, keepsSales: true, byOperator, timetable, rosters, translated }
}

export const canAdd = (tally, run) => !tally.exists(run) && run.day <= tally.today + horizon && canRetime(tally, run, 0)
export const withShift = ({ edition }, key, shift) => ({ ...edition, shifts: { ...edition.shifts, [key]: shift } })

export const catalog = {
  import: {
    weight: 0.6,
    plan({ tally }, random) {
      const { feed, edition } = tally
      const retiming = planRetiming(tally, random)
      const ownShifts = mapValues(feedServices, (_, service) => edition.shifts[service] ?? 0)
      const change = random.pick([
        {},
        { rate: random.pick(feedRates) },
        retiming && { shifts: { ...feed.shifts, [retiming.service]: retiming.shift } },
        { rate: rateOf(edition, { day: Infinity }), shifts: ownShifts },
      ])
      const labels = mapValues(disguises, (kinds) => random.pick(Object.keys(kinds)))
      return { ...feed, ...change, ...(random.chance(0.7) && { ...labels, split: random.pick([undefined, comingDay(tally, random)]) }) }
    },
    async run(world, { rate, shifts, keys, routes, split }) {
      const { tally } = world
      const feed = { rate, shifts, keys, routes, split }
      const edition = merged(tally, feed)
      const retimed = Object.keys(feedServices).filter((service) => edition.shifts[service] !== (tally.edition.shifts[service] ?? 0))
      if (!retimed.every((service) => canRetime(tally, { service, day: tally.today }, edition.shifts[service]))) return undefined
      await world.stage.import(feed)
      tally.feed = feed
      return adopt(world, edition, retimed.length > 0)
    },
  },

  editTimes: {
    weight: 0.15,
    plan: ({ tally }, random) => planRetiming(tally, random),
    async run(world, { service, shift }) {
      const { tally } = world
      if (shift === (tally.edition.shifts[service] ?? 0) || !canRetime(tally, { service, day: tally.today }, shift)) return undefined
      const { items } = await world.call('dispatcher', 'GET', `${drafts}/in-force/services?where=numbers:${service}`)
      const timed = (stop, i) => ({ ...stop, arrive: clockTime(services[service][i].minutes + shift), depart: clockTime(services[service][i].minutes + shift) })
      await activate(world, items.map(({ key, stops }) => [`services/${key}`, { stops: stops.map(timed) }]))
      return adopt(world, withShift(tally, service, shift), true)
    },
  },

  editRate: {
    weight: 0.2,
    plan: ({ tally }, random) => ({ rate: random.pick(feedRates), from: random.pick([undefined, comingDay(tally, random)]) }),
    async run(world, { rate, from }) {
      const { edition, today } = world.tally
      const latest = rateOf(edition, { day: Infinity })
      // A change of prices can be scheduled only after the last one.
      if (rate === latest || from <= Math.max(today, ...Object.keys(edition.rates))) return undefined
      await activate(world, [...(from ? [[`fare-periods/${dateOf(from)}`]] : []), [`rates/${seatClass}`, { minor_per_1000_km: rate * 1000 }]])
      const { rates, sourceRates, scheduled } = edition
      if (from) {
        const source = Object.values(sourceRates).at(-1)
        return adopt(world, { ...edition, rates: { ...rates, [from]: rate }, sourceRates: { ...sourceRates, [from]: source }, scheduled: [...scheduled, from] })
      }
      // Without a date, it changes the latest prices and the earlier ones that were the same.
      return adopt(world, { ...edition, rates: mapValues(rates, (old) => (old === latest ? rate : old)), scheduled: scheduled.filter((first) => rates[first] !== latest) })
    },
  },

  /** Only times to which the clock never moves. */
  editCutOff: {
    weight: 0.15,
    plan: (world, random) => ({ minutes: random.pick([0, 10, 45]) }),
    async run(world, { minutes }) {
      if (minutes === world.tally.webCutOff) return undefined
      await world.call('boss', 'PATCH', 'admin/catalog/settings', { values: { 'web-sales-end-minutes': minutes } })
      world.tally.webCutOff = minutes
      await world.readAll(world.open)
      return { everywhere: true, keepsSales: true }
    },
  },

  shift: {
    weight: 0.1,
    plan(world, random) {
      const ride = bookedRide(world, random)
      // No service has these times, so the day stays an exception.
      return ride && { run: runOf(ride), shift: random.pick([-20, 25, 50]) }
    },
    async run(world, { run: text, shift }) {
      const [{ tally }, run] = [world, parseRide(text)]
      if (!tally.exists(run) || run.day > tally.today + horizon || tally.cuts.get(text) === null || !canRetime(tally, run, shift)) return undefined
      const unreachable = await findUnreachable(world, run)
      await world.call('dispatcher', 'POST', `admin/departures/${world.departureId(run)}/shift`, { departs_at: new Date(startOf(run, shift)).toISOString() })
      return { ...await adopt(world, withShift(tally, text, shift), true), unreachable }
    },
  },

  addDeparture: {
    weight: 0.1,
    plan: (world, random) => ({ run: runOf({ service: extraService.number, day: someDay(world, random) }) }),
    async run(world, { run: text }) {
      const [{ tally }, run] = [world, parseRide(text)]
      if (!canAdd(tally, run)) return undefined
      const original = world.departureId({ ...run, service: extraService.copyOf })
      const body = { departs_at: new Date(startOf(run, 0)).toISOString(), number: run.service }
      const { departure_id: id } = await world.call('dispatcher', 'POST', `admin/departures/${original}/copy`, body)
      await world.call('boss', 'PUT', `admin/departures/${id}/drivers`, { this_day: driversOf(run.service) })
      return adopt(world, withShift(tally, text, 0))
    },
  },
}
