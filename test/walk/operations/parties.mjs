// Operations of a party: boarding with one barcode, and names or an infant that come later.
import { readBarcode } from '../../compat/seed/barcode.mjs'
import { rideText, runOf } from '../notation.mjs'
import { attempt } from '../world.mjs'
import { someJourney, someTickets } from './choices.mjs'

const isOwnBooking = ({ owner, via, isGuest }, { stage }) => owner && via !== 'host' && (!isGuest || stage.hasSession(owner))

/** It is kept from its first reading, as a printed one is. */
async function boardingPass({ stage }, booking) {
  if (!booking.barcode && booking.view.boarding_pass && isOwnBooking(booking, { stage })) {
    const { text } = await stage.http.call('GET', `/api/v1/bookings/${booking.reference}/boarding-pass.svg`, { token: await stage.token(booking.owner) })
    booking.barcode = readBarcode(text, stage.folder)
  }
  return booking.barcode
}

function planForBuyer(world, random) {
  const found = someJourney(world, random)
  if (!found || !isOwnBooking(found.booking, world)) return undefined
  return { ...someTickets(random, found, found.journey.rides), via: undefined, who: random.pick(found.journey.tickets).who }
}

export const parties = {
  /** The pass is tried for the tickets that the booking has ever had on the coach, whatever has become of them. */
  boardParty: {
    weight: 1.5,
    plan(world, random) {
      const isToday = (ticket) => ticket.day === world.tally.today
      const booking = random.pick(world.open.filter((each) => (each.barcode || each.view.boarding_pass) && each.tickets.some(isToday)))
      const everybody = [...new Set(booking?.tickets.map(({ who }) => who))]
      return booking && { booking: booking.id, run: runOf(random.pick(booking.tickets.filter(isToday))), who: everybody.filter(() => random.chance(0.7)).join(''), by: random.pick(['gate', 'driver']) }
    },
    async run(world, step, booking) {
      const barcode = await boardingPass(world, booking)
      const onRun = booking.tickets.filter((ticket) => runOf(ticket) === step.run)
      if (!barcode || onRun.length === 0) return undefined
      await world.read(booking)
      const before = booking.tickets.filter((ticket) => runOf(ticket) === step.run)
      const departure_id = world.departureId(onRun[0])
      const { answer: found } = await attempt(world.call('gate', 'POST', 'party-scans', { barcode, departure_id }))
      const scans = []
      for (const { id } of [...onRun, ...onRun].filter(({ who }) => step.who.includes(who))) {
        const [path, body] = step.by === 'gate' ? ['checkins', { departure_id }] : [`admin/driver/departures/${departure_id}/checkins`, {}]
        const { answer, refusal } = await attempt(world.call(step.by, 'POST', path, { barcode, ticket_id: id, ...body }))
        scans.push({ id, boarded: answer?.ticket_id, code: refusal?.code })
      }
      await world.read(booking)
      for (const ticket of booking.tickets.filter(({ id }) => scans.some(({ boarded }) => boarded === id))) {
        if (world.tally.arrives(ticket) < world.tally.now()) world.lateCheckIns.add(ticket.id)
      }
      return { partyScan: { before, listed: found?.tickets.map(({ ticket_id }) => ticket_id) ?? [], scans }, mayCompensate: true }
    },
  },

  /** The first letter stays, by which the walk knows a passenger. */
  rename: {
    weight: 0.5,
    plan: planForBuyer,
    async run(world, step, booking) {
      const [ticket] = booking.select(step).filter(({ status }) => status === 'TICKETED')
      if (!ticket || !isOwnBooking(booking, world)) return undefined
      await world.read(booking)
      const name = `${ticket.who}o Lee-${String.fromCharCode(65 + (step.n % 26))}`
      const own = booking.live.filter(({ who }) => who === ticket.who)
      const isOffered = own.some(({ id }) => booking.view.name_deadlines?.some(({ ticket_id }) => ticket_id === id))
      const { refusal } = await attempt(world.call(booking.owner, 'PUT', `bookings/${booking.reference}/names`, { passengers: [{ ticket_id: ticket.id, name }] }))
      await world.read(booking)
      return { renamed: { own, name, isOffered, isDone: !refusal } }
    },
  },

  addInfant: {
    weight: 1,
    plan(world, random) {
      const found = someJourney(world, random)
      const tickets = found && someTickets(random, found, random.chance(0.3) ? found.booking.live : found.journey.rides)
      return found && !found.booking.pnr && { ...tickets, via: tickets.via === 'grpc' ? 'shop' : tickets.via, who: random.pick(found.journey.tickets).who }
    },
    async run(world, step, booking) {
      const given = booking.select(step).filter(({ status, type }) => status === 'TICKETED' && type !== 'child').filter((ticket, _, [first]) => ticket.order === first.order)
      if (given.length === 0 || booking.unpaidOrder || (step.via === 'shop' && !isOwnBooking(booking, world))) return undefined
      const who = String.fromCharCode(Math.max(...booking.tickets.map((ticket) => ticket.who.charCodeAt(0))) + 1)
      const body = { ticket_ids: given.map(({ id }) => id), passenger: { name: `${who}o Lee`, type: 'child' } }
      const [user, prefix] = step.via === 'shop' ? [booking.owner, ''] : [step.via === 'reseller' ? booking.seller : 'clerk', 'admin/counter/']
      const { refusal } = await attempt(world.call(user, 'POST', `${prefix}orders/${given[0].order}/infants`, body))
      if (refusal) return { refusal, request: { kind: 'extras', via: step.via, rides: [], party: [], given, booking, extras: [], addsInfant: true } }
      await world.read(booking)
      return { infant: { who, rides: given.map(rideText) } }
    },
  },
}
