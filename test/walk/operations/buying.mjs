// Operations that make a booking, in any channel, and that pay for or cancel it.
import { channels, orderBody } from '../channels.mjs'
import { dateOf, pass, seatClass } from '../company.mjs'
import { channelOf } from '../messages.mjs'
import { parseParty, parseRide } from '../notation.mjs'
import { addressOf, carefulCustomers, carelessCustomer, customers, isGuest, languageOf, office } from '../people.mjs'
import { kioskOf, openAccount } from '../resellers.mjs'
import { attempt } from '../world.mjs'
import { bookedRide, someFare, someParty, somePromo, someRide, someRoute, wheelchairJourney, withFare } from './choices.mjs'

function someBuyer(world, random, via) {
  if (via === 'shop' && random.chance(0.16)) return `${random.chance(0.8) ? 'guest' : 'newcomer'}${world.stepNumber}`
  return { host: office, 12306: customers[0] }[via] ?? (random.chance(0.07) ? carelessCustomer : random.pick(carefulCustomers))
}

/** Before the company is live, most of what is bought online is a test. */
const onlineOrBalance = (world, random, buyer) => (!customers.includes(buyer) || random.chance(world.isLive ? 0.1 : 0.4) ? 'online' : 'balance')

export const planPayment = (world, random, { id, owner, seller }) =>
  ({ booking: id, pay: owner ? onlineOrBalance(world, random, owner) : seller && random.chance(0.7) ? 'account' : 'counter' })

function planPurchase(world, random, via, route) {
  if (!route) return undefined
  const { isCounter, largestParty, sells } = channels[via]
  const buyer = someBuyer(world, random, via)
  const fare = someFare(random, isCounter)
  return {
    via, buyer,
    rides: route.map((ride) => withFare(ride, sells.includes('fares') && (random.chance(0.7) ? fare : someFare(random, isCounter)))),
    party: someParty(random, sells, { hasPass: world.passes.has(buyer), largest: largestParty }),
    promo: sells.includes('promo') ? somePromo(random) : undefined,
    contact: ['counter', 'reseller'].includes(via) && random.chance(0.4) ? `visitor${world.stepNumber}` : undefined,
    byTask: (via === 'host' && random.chance(0.6)) || undefined,
    namesSeats: (sells.includes('seats') && random.chance(0.1)) || undefined,
    voucher: sells.includes('journeys') && random.chance(0.1) ? random.pick([...world.vouchers.keys()]) : undefined,
    pay: random.chance(0.05) ? undefined : via === 'counter' && random.chance(0.4) ? 'school' : isCounter ? 'counter' : via === 'reseller' ? 'account' : onlineOrBalance(world, random, buyer),
  }
}

/** Undefined if the step needs a pass that a shortened script no longer buys, an extra departure that its day does not have, or a way to reach a guest. */
function requestOf(world, step) {
  const party = parseParty(step.party)
  if (party.some((person) => person.hasPass) && !world.passes.has(step.buyer)) return undefined
  if (!step.rides.map(parseRide).every(world.tally.exists)) return undefined
  if (isGuest(step.buyer) && !channelOf(world, { address: addressOf(step.buyer) })) return undefined
  const seated = party.filter((person) => !person.lap).length
  const rides = step.rides.map(parseRide).map((ride) => {
    const free = world.tally.freeSeats(ride)
    return step.namesSeats && free.length >= seated ? { ...ride, seats: free.slice(-seated) } : ride
  })
  const contact = step.contact && { ...addressOf(step.contact), language: languageOf(step.contact) }
  return { via: step.via, buyer: step.buyer, rides, party, promo: step.promo, byTask: step.byTask, contact }
}

const bookingFields = (step, request) => ({
  id: step.n, via: step.via, promo: step.promo, request, wish: request.rides[0], isCareless: step.careless, ...(step.contact && { address: addressOf(step.contact) }),
  ...(step.via === 'reseller' ? { seller: kioskOf(step.buyer) } : { owner: channels[step.via].isCounter ? undefined : step.buyer }),
})

const ownChannel = (booking) => channels[booking.owner ? 'shop' : 'counter']

/** Returns the order with what is still due. An empty voucher is refused. */
async function redeem(world, booking, order, voucher) {
  const { answer } = await attempt((booking.seller ? channels.reseller : ownChannel(booking)).post(world, booking.owner ?? booking.request.buyer, `orders/${order.order_id}/vouchers`, { code: voucher.code }))
  if (!answer) return order
  if (!answer.due && booking.seller) openAccount(world, booking)
  booking.notePayment('voucher', order.due.amount - (answer.due?.amount ?? 0), voucher.isTest)
  Object.assign(booking, { voucher, spentDeadVoucher: voucher.isDead })
  return answer
}

async function purchase(world, step) {
  const request = requestOf(world, step)
  if (!request) return undefined
  const { answer: offer, refusal } = await attempt(channels[step.via].offer(world, request))
  if (refusal) return { request, refusal }
  // A quote does not look at the passengers' other tickets, so a pass may still be refused.
  const accepted = request.party[0].hasPass ? await attempt(offer.accept()) : { answer: await offer.accept() }
  if (accepted.refusal) return { request, refusal: accepted.refusal }
  let order = accepted.answer
  const booking = world.newBooking({ ...bookingFields(step, request), reference: order.order_id, ...order.agency })
  // A reservation at the counter that has no email address gets that of the pass's buyer.
  if (step.via === 'counter' && request.party[0].hasPass) booking.address = { ...world.passes.get(step.buyer).address, ...booking.address }
  // A request on the waitlist has no ticket yet that shows its pass.
  if (step.via === 'waitlist' && request.party[0].hasPass) booking.noteMoney(world.passes.get(step.buyer).isTest)
  if (offer.paysBy) booking.notePayment(offer.paysBy, offer.total)
  if (order.due && world.vouchers.has(step.voucher)) order = await redeem(world, booking, order, world.vouchers.get(step.voucher))
  if (order.due && step.pay) await world.pay(booking, order, step.pay)
  await world.read(booking)
  return { request, booking, offer }
}

function someTrip(world, random) {
  const out = someRoute(world, random)
  if (!out || random.chance(0.7)) return out
  const back = someRoute(world, random, out.at(-1).to, out[0].from, out[0].day + random.below(2))
  return back && world.tally.connects([...out, ...back]) ? [...out, ...back] : out
}

/** A ride with few seats left, if there is one. */
function busyRide(world, random) {
  const rides = Array.from({ length: 4 }, () => bookedRide(world, random)).filter(Boolean)
  return rides.sort((a, b) => world.tally.freeSeats(a).length - world.tally.freeSeats(b).length)[0]
}

const oneRide = (world, random) => [(random.chance(0.5) && bookedRide(world, random)) || someRide(world, random)]
const someUnpaid = (world, random) => random.pick(world.open.filter((booking) => booking.unpaidOrder))

export const buying = {
  buy: {
    weight: 26,
    plan(world, random) {
      const via = random.pick(['shop', 'shop', 'shop', 'shop', 'shop', 'counter', 'counter', 'reseller', 'reseller', 'grpc', 'grpc', 'driver', 'host', 'host', '12306'])
      const route = channels[via].sells.includes('journeys') ? someTrip(world, random) : oneRide(world, random)
      return planPurchase(world, random, via, via === 'driver' && random.chance(0.9) ? [{ ...route[0], day: world.tally.today }] : route)
    },
    run: purchase,
  },

  // Fills the best route of another wheelchair user, whom a search must then offer a slower one. Chance alone hardly gets there.
  crowd: {
    weight: 1,
    plan(world, random) {
      const { journey } = (random.chance(0.7) && wheelchairJourney(world, random)) || {}
      const routes = world.tally.routes('ALD', 'ELM', journey?.rides[0].day ?? world.tally.today + random.pick([1, 2, 3]))
      const step = planPurchase(world, random, 'shop', journey ? routes.at(-1)?.slice(0, 1) : routes[0])
      return step && { ...step, party: 'adult.wheelchair' }
    },
    run: purchase,
  },

  wait: {
    weight: 4,
    plan(world, random) {
      const ride = busyRide(world, random)
      const step = ride && planPurchase(world, random, 'waitlist', [ride])
      return step && !world.tally.hasSeats(ride, parseParty(step.party)) ? step : undefined
    },
    run: purchase,
  },

  watch: {
    weight: 1.5,
    plan: (world, random) => world.watchJobs.size < 3 && planPurchase(world, random, 'watch', [busyRide(world, random) ?? someRide(world, random)]),
    async run(world, step) {
      const request = requestOf(world, step)
      if (!request) return undefined
      const [ride] = request.rides
      // A job leaves out those who have a ticket, so it is for new people, or for the holder of a pass alone.
      if (request.party[0].hasPass) request.party.length = 1
      const order = orderBody(world, request)
      for (const person of order.passengers) if (!person.pass_id) person.name += step.n
      const { answer, refusal } = await attempt(world.call(step.buyer, 'POST', 'watch-jobs', {
        dates: [dateOf(ride.day)], ways: [{ from: ride.from, to: ride.to }], services: [ride.service], classes: [seatClass],
        product: ride.fare, promo_code: step.promo, passengers: order.passengers,
      }))
      if (refusal) return { request, refusal }
      world.watchJobs.add({ order, watchId: answer.watch_id, fields: bookingFields(step, request) })
      return { request, everywhere: true }
    },
  },

  pay: {
    weight: 3,
    plan(world, random) {
      const booking = someUnpaid(world, random)
      return booking && planPayment(world, random, booking)
    },
    async run(world, step, booking) {
      if (!booking.unpaidOrder) return undefined
      await world.pay(booking, booking.unpaidOrder, step.pay)
      await world.read(booking)
      return {}
    },
  },

  withdraw: {
    weight: 0.7,
    plan(world, random) {
      const booking = random.pick(world.open.filter((each) => each.unpaidOrder || each.isWaiting))
      return booking && { booking: booking.id }
    },
    async run(world, step, booking) {
      if (!booking.unpaidOrder && !booking.isWaiting) return undefined
      await ownChannel(booking).post(world, booking.owner, `orders/${booking.reference}/cancel`, {})
      await world.read(booking)
      return {}
    },
  },

  pass: {
    weight: 0.6,
    plan: (world, random) => ({ buyer: random.pick(customers), pay: random.pick(['balance', 'online']) }),
    async run(world, { n, buyer, pay }) {
      const order = await world.call(buyer, 'POST', 'card-orders', { product: pass.code, holder: { name: 'Ao Lee' } })
      const booking = world.newBooking({ id: n, via: 'shop', owner: buyer, reference: order.order_id, cardPrice: pass.product.amount })
      await world.pay(booking, order, pay)
      await world.read(booking)
      world.passes.set(buyer, booking)
      return {}
    },
  },

  repeat: {
    weight: 1,
    plan: () => ({}),
    async run(world) {
      if (!world.bookings.has(world.lastRequest?.booking)) return undefined
      const { request, answer, booking } = world.lastRequest
      const again = await world.call(...request)
      await world.read(world.bookings.get(booking))
      return { repeated: [answer, again].map((each) => (each.order ?? each).order_id), changesNothing: true }
    },
  },
}
