// The interfaces that sell, each behind the same few calls. A request is {buyer, rides, party, promo, contact}.
//
// `offer` returns {total, accept}: the price that the channel names, if it names one, and a function that takes the offer and
// returns the order. With `paysBy`, that pays for it too. `sells` lists what a channel takes beyond adults on one coach at the
// default fare.
import { randomUUID } from 'node:crypto'
import { readOrderPage, ticketText } from '../drill/wire-client.mjs'
import { dateOf, seatClass } from './company.mjs'
import { hostOffer } from './host.mjs'
import { password } from './people.mjs'
import { kioskOf } from './resellers.mjs'
import { Refusal } from './stage.mjs'

const oneCoach = ['fares', 'types', 'lap', 'extras', 'promo', 'pass']
const everything = [...oneCoach, 'journeys', 'seats']

export const orderBody = (world, { buyer, rides, party, promo }) =>
  ({ legs: rides.map(world.leg), passengers: party.map((person) => world.passenger(person, buyer)), promo_code: promo })

/** A channel whose quote is sent again with the same body. */
const quoting = (post) => async (world, request) => {
  const body = orderBody(world, request)
  const { quote, total } = await post(world, request.buyer, 'order-quotes', body)
  return { total: total.amount, accept: () => post(world, request.buyer, 'orders', { ...body, ...request.contact, quote: world.optional(quote) }) }
}

/** Keeps the last request that is not a quote, so that a later step can send it again. */
function postOnce(world, user, path, body) {
  const request = [user, 'POST', path, body, randomUUID()]
  return world.call(...request).then((answer) => {
    if (!path.endsWith('quotes')) world.lastRequest = { request, answer, booking: world.currentBooking }
    return answer.order ?? answer
  })
}

const counterPath = (path) => `admin/${path.startsWith('bookings') ? '' : 'counter/'}${path}`
const atCounter = (world, _, path, body) => postOnce(world, 'clerk', counterPath(path), body)
const atKiosk = (world, buyer, path, body) => postOnce(world, world.bookings.get(world.currentBooking)?.seller ?? kioskOf(buyer), counterPath(path), body)

/** Protocol Buffers' JSON with the names and numbers of the HTTP API. */
function fromProto(value, key) {
  if (Array.isArray(value)) return value.map((each) => fromProto(each))
  if (key === 'method') return value.replace('PAYMENT_METHOD_', '').toLowerCase()
  if (typeof value !== 'object') return key === 'amount' ? Number(value) : value
  const fields = Object.entries(value).map(([name, each]) => [name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`), fromProto(each, name)])
  return { ...('currency' in value && { amount: 0 }), ...Object.fromEntries(fields) }
}

export async function grpc(world, user, method, body) {
  const response = await world.stage.callGrpc(method, body, { token: user && await world.stage.token(user), key: randomUUID() })
  if (response.status === 'OK') return fromProto(response.body)
  throw response.problem ? new Refusal(response.problem.code, `${method}: ${response.text}`) : new Error(`${method}: ${response.text}`)
}

const grpcMethods = {
  'order-quotes': 'QuoteOrder', orders: 'CreateOrder', 'refund-quotes': 'QuoteRefund', refunds: 'RefundTickets',
  'change-quotes': 'QuoteChange', changes: 'ChangeTickets', 'extras-quotes': 'QuoteExtras', extras: 'ChangeExtras',
}
const bookingMethods = { 'refund-quotes': 'QuoteBookingRefund', refunds: 'RefundBooking', 'change-quotes': 'QuoteBookingChange', changes: 'ChangeBooking' }

function overGrpc(world, user, path, body) {
  const [resource, id, action = path] = path.split('/')
  if (action === 'cancel') return grpc(world, user, 'Orders.CancelOrder', { order_id: id })
  if (resource === 'bookings') return grpc(world, user, `Bookings.${bookingMethods[action]}`, { ...body, reference: id })
  const passengers = body.passengers?.map(({ type, ...person }) => ({ ...person, type_code: type }))
  return grpc(world, user, `Orders.${grpcMethods[action]}`, { ...body, passengers, order_id: id })
}

export const wireRows = async (world, { from, to, day }) => (await world.stage.wire.tickets(dateOf(day), from, to)).rows

async function wireOffer(world, { buyer, rides: [ride] }) {
  const { wire } = world.stage
  const row = (await wireRows(world, ride)).find((each) => each[3] === ride.service)
  if (row?.[11] !== 'Y') throw new Refusal(undefined, 'the 12306 interface does not offer the coach')
  const post = async (path, fields) => (await wire.post(`/otn/${path}`, fields)).json.data
  async function accept() {
    if (!wire.passenger) {
      await post('login/loginAysnSuggest', { 'loginUserDTO.user_name': buyer, 'userDTO.password': password })
      await post('passengers/add', { passenger_name: 'Ao Lee', passenger_id_type_code: 'B', passenger_id_no: 'E12345678', passenger_type: '1' })
      wire.passenger = (await post('confirmPassenger/getPassengerDTOs')).normal_passengers.find((each) => each.passenger_id_type_code === 'B')
    }
    const train = { secretStr: decodeURIComponent(row[0]), train_date: dateOf(ride.day) }
    await post('leftTicket/submitOrderRequest', { ...train, tour_flag: 'dc', purpose_codes: 'ADULT' })
    const { token, form } = readOrderPage((await wire.post('/otn/confirmPassenger/initDc')).text)
    const confirmed = await post('confirmPassenger/confirmSingleForQueue', {
      passengerTicketStr: ticketText('O', wire.passenger), key_check_isChange: form.key_check_isChange, REPEAT_SUBMIT_TOKEN: token,
      leftTicketStr: form.leftTicketStr, train_location: form.train_location,
    })
    if (!confirmed.submitStatus) throw new Refusal(undefined, `12306: ${confirmed.errMsg}`)
    return world.call(buyer, 'GET', `orders/${(await post('confirmPassenger/queryOrderWaitTime')).orderId}`)
  }
  return { accept }
}

async function driverOffer(world, { buyer, rides: [ride], party, promo }) {
  const path = `admin/driver/departures/${world.departureId(ride)}`
  const passengers = party.map(({ type, extras, lap, hasPass }) =>
    ({ type, extras, on_lap: lap || undefined, pass: hasPass ? world.passes.get(buyer).view.reference : undefined }))
  const body = { from: ride.from, to: ride.to, class: seatClass, product: ride.fare, promo_code: promo, passengers }
  const total = (await world.call('driver', 'POST', `${path}/quotes`, body)).total.amount
  return { total, paysBy: 'counter', accept: () => postOnce(world, 'driver', `${path}/sales`, { ride: body, total, tender: 'cash' }) }
}

async function waitlistOffer(world, request) {
  const { legs: [{ product, ...wish }], ...rest } = orderBody(world, request)
  const order = await postOnce(world, request.buyer, 'waitlist', { wishes: [wish], product, cut_off: world.optional('20min'), ...rest })
  return { accept: async () => order }
}

/** `post` takes the shop's paths, for the channels that also refund and change. */
export const channels = {
  shop: { sells: everything, offer: quoting(postOnce), post: postOnce },
  counter: { sells: everything, offer: quoting(atCounter), post: atCounter, isCounter: true },
  reseller: { sells: everything.filter((each) => each !== 'pass'), offer: quoting(atKiosk), post: atKiosk },
  grpc: { sells: everything, offer: quoting(overGrpc), post: overGrpc },
  waitlist: { sells: oneCoach, offer: waitlistOffer },
  watch: { sells: oneCoach },
  driver: { sells: oneCoach, offer: driverOffer, isCounter: true },
  host: { sells: [...oneCoach.filter((each) => each !== 'pass'), 'journeys'], offer: hostOffer },
  12306: { sells: [], offer: wireOffer, largestParty: 1 },
}
