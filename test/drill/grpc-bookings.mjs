// The service Bookings, compared with /api/v1/bookings. A part of the gRPC drill.
import { day } from './client.mjs'
import { failed, hold, lost, passenger, sandbox, shown } from './grpc-client.mjs'
import { run } from './server.mjs'

export async function checkBookings(check, { grpc, http, call: callAs, departureOn }, server) {
  const token = await http.signIn('family')
  const call = (method, request, options) => callAs(method, request, { token, ...options })
  const same = async (what, found, path, body) => {
    const expected = await http.call(body ? 'POST' : 'GET', `/api/v1/bookings${path}`, { token, body })
    const paths = lost(expected.body, found.body).filter((each) => !/\/(quote|valid_until)$/.test(each))
    check(`${what} has all that HTTP has`, expected.status === 200 && found.status === 'OK' && paths.length === 0, `${paths} ${shown(found)}`)
  }
  const held = await call('Orders.CreateOrder', { ...hold(await departureOn(10), 0), passengers: [passenger(801), passenger(802)] })
  const { orderId, reference, tickets } = (await call('Orders.PayOrder', sandbox(held.body.orderId))).body.order
  const read = (request = { reference }) => call('Bookings.GetBooking', request)
  const [journey] = (await read()).body.journeys
  check('GetBooking shows one journey for two', journey.status === 'JOURNEY_STATUS_CONFIRMED' && journey.passengers.length === 2 && journey.legs[0].state === 'LEG_STATE_VALID', shown(journey))

  const change = { ticket_ids: [tickets[0].ticketId], legs: [{ departure_id: await departureOn(11), from: 'S0', to: 'S4', class: 'second' }] }
  const quoted = await call('Bookings.QuoteBookingChange', { reference, ...change })
  await same('QuoteBookingChange', quoted, `/${reference}/change-quotes`, change)
  const request = { reference, ...change, quote: quoted.body.quote }
  const changed = (await call('Bookings.ChangeBooking', request, { key: 'booking-change' })).body
  check('ChangeBooking costs what was quoted', changed?.bookingId === orderId && changed.due.amount === quoted.body.toPay.amount, shown(changed))
  const again = await call('Bookings.ChangeBooking', request, { key: 'booking-change' })
  check('its key gets the same order again', again.body?.orderId === changed.orderId && again.metadata['idempotency-replayed'] === 'true', shown(again))
  await call('Orders.PayOrder', sandbox(changed.orderId))
  const byChange = await read({ reference: changed.orderId })
  check("the change's id finds the booking", byChange.body?.reference === reference && byChange.body.journeys.length === 2, shown(byChange))
  await same('GetBooking', byChange, `/${reference}`)
  await same('ListBookings', await call('Bookings.ListBookings', { period: 'BOOKING_PERIOD_UPCOMING', limit: 5 }), '?when=upcoming&limit=5')
  const past = await call('Bookings.ListBookings', { period: 'BOOKING_PERIOD_PAST' })
  check('no booking is past', past.status === 'OK' && !past.body.bookings, shown(past))

  const journeyId = tickets[1].ticketId
  const staff = await http.signIn('dispatcher')
  run('staff', 'appoint', 'dispatcher', '--data', server.data)
  const delayed = await http.call('POST', `/api/v1/admin/departures/${tickets[1].departureId}/delay`, { token: staff, key: 'late-train', body: { minutes: 240 } })
  const disrupted = await read()
  check('a delayed journey has remedies', disrupted.body?.journeys[0].remedies?.refund.ticketIds.join() === journeyId, shown([delayed.text, disrupted.body?.journeys[0]]))
  await same('a disrupted booking', disrupted, `/${reference}`)
  const routes = await call('Bookings.ListAlternatives', { reference, journey_id: journeyId, date: day(12) })
  await same('ListAlternatives', routes, `/${reference}/journeys/${journeyId}/alternatives?date=${day(12)}`)
  const moved = await call('Bookings.ChangeBooking', { ...routes.body.alternatives[0].change, reference })
  check("an alternative's change is accepted as it is", moved.body?.status === 'ORDER_STATUS_TICKETED' && moved.body.legs[0].departureId === (await departureOn(12)), shown(moved))

  const refund = { ticket_ids: [changed, moved.body].map((order) => order.tickets[0].ticketId) }
  const offer = await call('Bookings.QuoteBookingRefund', { reference, ...refund })
  await same('QuoteBookingRefund', offer, `/${reference}/refund-quotes`, refund)
  const refunded = await call('Bookings.RefundBooking', { reference, ...refund, quote: offer.body.quote })
  const ended = await read()
  check('RefundBooking returns what was quoted for two orders', refunded.status === 'OK' && !ended.body.journeys && ended.body.money.refunded.amount === offer.body.toReturn.amount, shown([refunded.problem, ended.body?.money]))
  await same('a refunded booking', ended, `/${reference}`)

  const alternatives = (request) => call('Bookings.ListAlternatives', { reference, journey_id: journeyId, ...request })
  for (const [what, outcome, status, code, field] of [
    ["another account's booking", await callAs('Bookings.GetBooking', { reference }), 'NOT_FOUND', 'unknown_order'],
    ['a refund without a key', await grpc.call('Bookings.RefundBooking', { reference, ...refund }, { token }), 'INVALID_ARGUMENT', 'missing_idempotency_key'],
    ['a refund without tickets', await call('Bookings.RefundBooking', { reference }), 'INVALID_ARGUMENT', 'invalid_field', 'ticket_ids'],
    ['no journey id', await alternatives({ journey_id: '' }), 'INVALID_ARGUMENT', 'invalid_field', 'journey_id'],
    ['a journey id with a slash', await alternatives({ journey_id: 'a/b' }), 'INVALID_ARGUMENT', 'invalid_field', 'journey_id'],
    ['a reference of two dots', await alternatives({ reference: '..' }), 'INVALID_ARGUMENT', 'invalid_field', 'reference'],
    ['a reference that looks like a placeholder', await alternatives({ reference: '{id}' }), 'NOT_FOUND', 'unknown_order'],
  ]) {
    check(`${what}: ${status}, ${code}`, failed(outcome, status, code) && (!field || outcome.problem.field === field), shown(outcome))
  }
}
