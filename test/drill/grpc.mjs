// `serve --grpc`, used by independent clients and compared with the HTTP API.
import { execFileSync, spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { dirname, join } from 'node:path'
import { writeSelfSigned } from '../support/self_signed.mjs'
import { reservePorts } from '../cluster/ports.mjs'
import { startTrialCluster } from '../cluster/trial-cluster.mjs'
import { until } from '../cluster/wait.mjs'
import { freeze } from '../support/freeze.mjs'
import { Client, day, order } from './client.mjs'
import { checkBookings } from './grpc-bookings.mjs'
import { compileProtos, failed, GrpcClient, grpcPortOf, hold, lost, openSilentCalls, passenger, rawCall, sandbox, shown } from './grpc-client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'gRPC'

const password = 'drill-password-1'

async function checkDiscovery(check, grpc) {
  const services = ['Inventory', 'Bookings', 'Orders', 'SeatAllocator', 'Sessions'].map((name) => `chepiao.v1.${name}`)
  for (const version of ['v1', 'v1alpha']) {
    const reflect = (request) => grpc.call(`grpc.reflection.${version}.ServerReflection.ServerReflectionInfo`, request)
    const listed = (await reflect({ list_services: '' })).body.listServicesResponse.service.map((each) => each.name)
    check(`reflection ${version} lists the services`, [...services, 'grpc.health.v1.Health'].every((name) => listed.includes(name)), shown(listed))
    const { files } = await reflect({ file_containing_symbol: 'chepiao.v1.Inventory.TryHold' })
    check('and gives a file with its imports and comments', files.length === 3 && JSON.stringify(files[0]).includes('Gives the held seats back'), shown(files.map((each) => each.name)))
    check('and NOT_FOUND for an unknown symbol', (await reflect({ file_containing_symbol: 'no.Such' })).body.errorResponse.errorCode === 5)
  }
  const health = (service) => grpc.call('grpc.health.v1.Health.Check', { service })
  for (const service of ['', services[0]]) check(`health of "${service}" is SERVING`, (await health(service)).body?.status === 'SERVING')
  check('health of an unknown service is NOT_FOUND', (await health('no.Such')).status === 'NOT_FOUND')
}

async function checkSales(check, { grpc, http, token, call, departureOn }) {
  const same = async (what, found, method, path, body) => {
    const expected = await http.call(method, `/api/v1/${path}`, { token, body })
    const paths = lost(expected.body, found.body).filter((each) => !['/quote', '/valid_until'].includes(each))
    check(`${what} has all that HTTP has`, expected.status === 200 && found.status === 'OK' && paths.length === 0, `${paths} ${shown(found)}`)
  }
  const search = { from_station: 'S0', to_station: 'S2', date: day(5) }
  const free = async () => (await call('Inventory.Availability', search)).body.journeys[0].classes[0].available
  const departure = await departureOn(5)
  await same('Availability', await call('Inventory.Availability', { ...search, changes: 1, only_available: true, sort: 'JOURNEY_SORT_PRICE' }),
    'GET', `journeys?from=S0&to=S2&date=${day(5)}&changes=1&only_available=true&sort=price`)

  const held = await call('Inventory.TryHold', hold(departure, 1), { key: 'first' })
  check('TryHold takes a seat', held.body?.status === 'ORDER_STATUS_RESERVED' && (await free()) === 99, shown(held))
  const id = held.body.orderId
  const again = await call('Orders.CreateOrder', hold(departure, 1), { key: 'first' })
  check('its key gets the same order again', again.body?.orderId === id && again.metadata['idempotency-replayed'] === 'true', shown(again))
  const overHttp = await http.hold(token, order(departure, 'S0', 'S2', 1), 'first')
  check('also over HTTP', overHttp.body.order_id === id && (await free()) === 99, overHttp.text)
  check('but not for another request', failed(await call('Inventory.TryHold', hold(departure, 2), { key: 'first' }), 'INVALID_ARGUMENT', 'idempotency_key_reused'))
  const released = await call('Inventory.Release', { order_id: id })
  check('Release gives the seat back', released.body?.status === 'ORDER_STATUS_CANCELLED' && (await free()) === 100, shown(released))

  const allocated = await call('SeatAllocator.Allocate', hold(departure, 3, { seat_preference: 'window' }))
  const [seat] = allocated.body.tickets
  const map = await call('SeatAllocator.GetSeatMap', { departure_id: departure, from_station: 'S0', to_station: 'S2', seat_class: 'second' })
  const taken = map.body.coaches[0].seats.filter((each) => each.status === 'SEAT_STATUS_TAKEN')
  check('Allocate holds the window seat that it names', taken.length === 1 && taken[0].label === seat.seat && taken[0].position === 'SEAT_POSITION_WINDOW', shown([seat, taken]))
  await same('GetSeatMap', map, 'GET', `departures/${departure}/seats?from=S0&to=S2&class=second`)
  const rival = await call('Inventory.TryHold', hold(departure, 4, { seats: [{ coach: seat.coach, seat: seat.seat }] }))
  check('a taken seat is FAILED_PRECONDITION, with the code and both texts', failed(rival, 'FAILED_PRECONDITION', 'seat_taken') && rival.number === 9
    && rival.text === `seat_taken: ${rival.problem.detail}` && /\p{Script=Han}/u.test(rival.problem.detailZh) && rival.metadata['chepiao-code'] === 'seat_taken', shown(rival))

  const bought = allocated.body.orderId
  const paid = await call('Inventory.Confirm', sandbox(bought))
  check('its ticket and leg have the mode', [paid.body?.order?.tickets[0].mode, paid.body?.order?.legs[0].mode].every((mode) => mode === 'TRANSPORT_MODE_RAIL'), shown(paid))
  check('Confirm issues the ticket', paid.body?.order?.tickets[0].status === 'ORDER_STATUS_TICKETED', shown(paid))
  await same('GetOrder', await call('Orders.GetOrder', { order_id: bought }), 'GET', `orders/${bought}`)
  await same('QuoteOrder', await call('Orders.QuoteOrder', hold(departure, 5)), 'POST', 'order-quotes', order(departure, 'S0', 'S2', 5))

  const later = { departure_id: await departureOn(6), from: 'S0', to: 'S4', class: 'second' }
  const quoted = await call('Orders.QuoteChange', { order_id: bought, ...later })
  await same('QuoteChange', quoted, 'POST', `orders/${bought}/change-quotes`, later)
  const changed = (await call('Orders.ChangeTickets', { order_id: bought, ...later, quote: quoted.body.quote })).body
  check('ChangeTickets costs what was quoted', changed?.replaces.orderId === bought && changed.due.amount === quoted.body.toPay.amount, shown(changed))
  check('PayOrder pays the difference', (await call('Orders.PayOrder', sandbox(changed.orderId))).body?.order?.status === 'ORDER_STATUS_TICKETED')
  const refund = { order_id: changed.orderId, ticket_ids: [changed.tickets[0].ticketId] }
  const { quote, toReturn } = (await call('Orders.QuoteRefund', refund)).body
  const refunded = await call('Orders.RefundTickets', { ...refund, quote })
  check('RefundTickets returns what was quoted', refunded.body?.status === 'ORDER_STATUS_REFUNDED' && refunded.body.refunded.amount === toReturn.amount, shown(refunded))

  const last = (await call('Orders.CreateOrder', hold(departure, 6))).body.orderId
  check('CancelOrder cancels', (await call('Orders.CancelOrder', { order_id: last })).body?.status === 'ORDER_STATUS_CANCELLED')
  const page = await call('Orders.ListOrders', { limit: 2 })
  await same('ListOrders', page, 'GET', 'orders?limit=2')
  const rest = await call('Orders.ListOrders', { cursor: page.body.nextCursor })
  check('its cursor leads to the rest', rest.body?.orders.map((each) => each.orderId).join() === `${bought},${id}`, shown(rest))

  const stranger = await http.signIn('stranger')
  check('a token from HTTP works, and sees no order of another account', failed(await grpc.call('Orders.GetOrder', { order_id: bought }, { token: stranger }), 'NOT_FOUND', 'unknown_order'))
}

async function checkRefusals(check, { grpc, token, call, departureOn }, port) {
  const good = hold(await departureOn(5), 7)
  const held = (await call('Inventory.TryHold', good)).body.orderId
  const cases = [
    ['no token', () => grpc.call('Inventory.TryHold', good, { key: 'k' }), 'UNAUTHENTICATED', 'unauthenticated'],
    ['no key', () => grpc.call('Inventory.TryHold', good, { token }), 'INVALID_ARGUMENT', 'missing_idempotency_key'],
    ['two keys', () => call('Inventory.TryHold', good, { metadata: [['idempotency-key', 'k']] }), 'INVALID_ARGUMENT', 'bad_framing', 'idempotency-key'],
    ['the payment method of staff', () => call('Inventory.Confirm', { order_id: held, method: 'PAYMENT_METHOD_COUNTER' }), 'INVALID_ARGUMENT', 'unsupported_payment_method'],
    ['an unknown payment', () => call('Orders.GetPayment', { payment_id: '1' }), 'NOT_FOUND', 'unknown_payment'],
    ['no order id', () => call('Orders.GetOrder', {}), 'INVALID_ARGUMENT', 'invalid_field', 'order_id'],
    ['an id with a slash', () => call('Orders.GetOrder', { order_id: `${held}/journey.ics` }), 'INVALID_ARGUMENT', 'invalid_field', 'order_id'],
    ['a control character', () => call('Inventory.Availability', { from: 'S\u0000', to: 'S2', date: day(5) }), 'INVALID_ARGUMENT', 'invalid_field', 'from'],
    ['an unknown enum number', () => call('Inventory.TryHold', { ...good, passengers: [{ ...passenger(8), type: 99 }] }), 'INVALID_ARGUMENT', 'invalid_field', 'passengers[0].type'],
    ['more JSON than the route takes', () => call('Orders.RefundTickets', { order_id: held, quote: '"'.repeat(40_000) }), 'RESOURCE_EXHAUSTED', 'body_too_large'],
  ]
  for (const [what, make, status, code, field] of cases) {
    const outcome = await make()
    check(`${what}: ${status}, ${code}`, failed(outcome, status, code) && (!field || outcome.problem.field === field), shown(outcome))
  }
  const misspelt = await call('Inventory.Availability', { from: 'Statoin S0', to: 'S2', date: day(5) })
  check('an unknown station comes with suggestions', failed(misspelt, 'NOT_FOUND', 'unknown_station') && misspelt.problem.suggestions?.[0].code === 'S0', shown(misspelt))

  const signIn = '/chepiao.v1.Sessions/SignIn'
  for (const [what, path, bytes, expected] of [
    ['a truncated message', signIn, Buffer.from([0x0a, 0x20, 0x41]), '3 bad_framing'],
    ['a string that is not UTF-8', signIn, Buffer.from([0x0a, 0x01, 0xff]), '3 bad_framing'],
    ['an unknown method', '/chepiao.v1.Orders/Nothing', Buffer.alloc(0), '12 not_found'],
    ['a message over 64 KiB', signIn, Buffer.alloc(70_000), '8 undefined'],
  ]) {
    const outcome = await rawCall(port, path, bytes)
    check(`${what}: ${expected}`, outcome === expected, outcome)
  }
}

async function checkPermissions(check, { grpc, http }, server) {
  const chief = await http.signIn('chief')
  run('staff', 'appoint', 'chief', '--data', server.data)
  const { client_secret: secret } = (await http.call('PUT', '/api/v1/admin/clients/kiosk', { token: chief, body: { title: 'Ticket machine' } })).body
  const form = { body: `grant_type=client_credentials&client_id=kiosk&client_secret=${secret}`, headers: { 'content-type': 'application/x-www-form-urlencoded' } }
  const token = (await http.call('POST', '/api/v1/tokens', form)).body.access_token
  const before = await grpc.call('Orders.ListOrders', {}, { token })
  run('staff', 'appoint', 'kiosk', '--role', 'customer', '--data', server.data)
  const after = await grpc.call('Orders.ListOrders', {}, { token })
  check('an API client is PERMISSION_DENIED until it has a role', failed(before, 'PERMISSION_DENIED', 'not_allowed') && after.status === 'OK', shown([before, after]))
}

async function checkLimits(check, { call }, port, short) {
  const path = '/chepiao.v1.Orders/ListOrders'
  const sockets = Array.from({ length: 16 }, () => openSilentCalls(port, path, 250))
  const refused = await until('a refusal', async () => {
    const outcome = await call('Orders.ListOrders')
    // Between two probes, because a probe takes a place too.
    sockets.push(openSilentCalls(port, path, 250))
    return outcome.status !== 'OK' && outcome
  }).finally(() => sockets.forEach((each) => each.destroy()))
  check('calls beyond the limit are refused, with a wait', failed(refused, 'UNAVAILABLE', 'overloaded') && refused.problem.retryAfterSeconds > 0, shown(refused))
  check('closed connections free their places', await until('a free place', async () => (await call('Orders.ListOrders')).status === 'OK'))
  if (short) return
  const outcome = await rawCall(port, path)
  check('a call without a message times out', outcome === '4 request_timeout', outcome)
}

async function checkDeadline(check, { call, departureOn }, server) {
  const request = hold(await departureOn(8), 9)
  await freeze(server.process)
  const late = await call('Inventory.TryHold', request, { key: 'late', timeout: 0.2 })
  server.process.kill('SIGCONT')
  const retried = await call('Inventory.TryHold', request, { key: 'late' })
  const { classes } = (await call('Inventory.Availability', { from: 'S0', to: 'S2', date: day(8) })).body.journeys[0]
  check('a retry after a missed deadline holds one seat', late.status === 'DEADLINE_EXCEEDED' && retried.status === 'OK' && classes[0].available === 99, shown([late, retried.status, classes]))
}

async function checkSessions(check, grpc) {
  const signIn = (secret) => grpc.call('Sessions.SignIn', { username: 'buyer', password: secret, renewable: true })
  const first = await signIn(password)
  const { token } = (await grpc.call('Sessions.Refresh', { refresh_token: first.body.refreshToken })).body
  const statuses = []
  for (const method of ['Orders.ListOrders', 'Sessions.SignOut', 'Orders.ListOrders']) statuses.push((await grpc.call(method, {}, { token })).status)
  check('a refreshed token works until SignOut', statuses.join() === 'OK,OK,UNAUTHENTICATED', statuses.join())
  let guess
  for (let n = 0; n < 30 && guess?.status !== 'RESOURCE_EXHAUSTED'; ++n) guess = await signIn('a-wrong-guess')
  check('password guesses are limited, with the wait', guess.problem?.retryAfterSeconds > 0 && guess.metadata['retry-after'] === String(guess.problem.retryAfterSeconds), shown(guess))
}

function checkGrpcurl(check, skip, port, departure) {
  if (spawnSync('grpcurl', ['-version']).error) return skip('grpcurl buys a ticket', 'grpcurl is not on PATH')
  const grpcurl = (method, request, ...headers) => JSON.parse(execFileSync('grpcurl',
    ['-plaintext', ...headers.flatMap((each) => ['-H', each]), '-d', JSON.stringify(request), `127.0.0.1:${port}`, `chepiao.v1.${method}`], { encoding: 'utf8' }))
  const bearer = `authorization: Bearer ${grpcurl('Sessions/SignIn', { username: 'buyer', password }).token}`
  const { orderId } = grpcurl('Inventory/TryHold', hold(departure, 10), bearer, 'idempotency-key: grpcurl-hold')
  const paid = grpcurl('Inventory/Confirm', sandbox(orderId), bearer, 'idempotency-key: grpcurl-pay')
  check('grpcurl buys a ticket, by reflection alone', paid.order.status === 'ORDER_STATUS_TICKETED', shown(paid))
}

async function checkPlain(check, server, descriptors, { short, skip }) {
  await server.start()
  const port = grpcPortOf(server)
  const grpc = new GrpcClient(descriptors, `127.0.0.1:${port}`)
  const http = new Client(server.port)
  try {
    await http.signIn('buyer')
    const { token } = (await grpc.call('Sessions.SignIn', { username: 'buyer', password })).body
    const call = (method, request, options) => grpc.call(method, request, { token, key: randomUUID(), ...options })
    const departureOn = async (days) => (await grpc.call('Inventory.Availability', { from: 'S0', to: 'S2', date: day(days) })).body.journeys[0].legs[0].departureId
    const shop = { grpc, http, token, call, departureOn }
    await checkDiscovery(check, grpc)
    await checkSales(check, shop)
    await checkProducts(check, shop)
    await checkBookings(check, shop, server)
    await checkRefusals(check, shop, port)
    await checkPermissions(check, shop, server)
    await checkDeadline(check, shop, server)
    await checkLimits(check, shop, port, short)
    checkGrpcurl(check, skip, port, await departureOn(7))
    await checkSessions(check, grpc)
    const second = run('serve', '--data', `${server.data}-second`, '--listen', '127.0.0.1:0', '--grpc', `127.0.0.1:${port}`)
    check('a second server cannot share the port', second.code === 1 && /gRPC cannot listen on .*in use/.test(second.err), second.err)
    check('the server stops cleanly with a client connected', (await server.stop()).code === 0, server.output)
    check('its log has no secret, name or error', ![token, password, '旅客', ' error ', 'libprotobuf'].some((each) => server.output.includes(each)), server.output)
    check('the journal verifies', server.verify().clean)
  } finally {
    grpc.close()
    http.close()
  }
}

const products = `product = [
  { code = "saver", percent = 50, capacity = 2 },
  { code = "bike", kind = "extra", category = "bicycle", amount = 300, capacity = 1 },
  { code = "week", kind = "pass", amount = 7000, valid_days = 7 },
  { code = "gift", kind = "gift_card", amount = 1000 },
]`

async function checkProducts(check, { grpc, http, token, call, departureOn }) {
  const mirrors = async (path, answer) => {
    const missing = lost((await http.call('GET', `/api/v1${path}`, { token })).body, answer.body)
    check(`gRPC has all of ${path.replace(/\b[0-9a-f]{32}\b/, 'ID')}`, answer.status === 'OK' && missing.length === 0, shown(missing.length ? missing : answer))
  }
  const departure = await departureOn(3)
  await mirrors('/products', await grpc.call('Inventory.ListProducts'))
  await mirrors(`/departures/${departure}/extras?from=S0&to=S2&class=second`, await grpc.call('Inventory.ListExtras', { departure_id: departure, from: 'S0', to: 'S2', class: 'second' }))
  const types = await grpc.call('Inventory.ListPassengerTypes')
  check("the operator's passenger types are listed", types.body?.passengerTypes.at(-1).code === 'senior', shown(types))

  const gift = await call('Orders.OrderCard', { product: 'gift', price: 1000 })
  await call('Orders.PayOrder', sandbox(gift.body.orderId))
  const { code } = (await call('Orders.GetOrderVoucher', { order_id: gift.body.orderId })).body
  const senior = { ...passenger(900), type_code: 'senior', extras: [{ code: 'bike', legs: [0] }] }
  const held = await call('Orders.CreateOrder', { ...hold(departure, 900, { product: 'saver' }), passengers: [senior] })
  const [ticket] = held.body.tickets
  check("a senior's saver ticket with a bicycle costs 3800", held.body.total.amount === '3800' && ticket.passenger.typeCode === 'senior' && ticket.product.code === 'saver', shown(held))
  const order_id = held.body.orderId
  const redeemed = await call('Orders.RedeemVoucher', { order_id, code })
  check('a gift card pays a part', redeemed.body?.due.amount === '2800' && redeemed.body.paidByVoucher.amount === '1000', shown(redeemed))
  check('and is spent', (await call('Orders.CheckVoucher', { code })).body?.balance.amount === undefined)
  await call('Orders.PayOrder', sandbox(order_id))
  const without = { order_id, tickets: [{ ticket_id: ticket.ticketId }] }
  const { quote } = (await call('Orders.QuoteExtras', without)).body
  const reissued = await call('Orders.ChangeExtras', { ...without, quote })
  check('an empty list removes the extras', reissued.body?.replaces.extrasOnly && reissued.body.total.amount === '3500', shown(reissued))

  const pass = await call('Orders.OrderCard', { product: 'week', holder: passenger(901) })
  await call('Orders.PayOrder', sandbox(pass.body.orderId))
  await mirrors('/passes', await call('Orders.ListPasses', {}))
  const ride = await call('Orders.CreateOrder', { ...hold(departure, 901), passengers: [{ ...passenger(901), pass_id: pass.body.orderId }] })
  await mirrors(`/orders/${ride.body?.orderId}`, ride)
}

async function checkTls(check, server, descriptors, { certificate }) {
  await server.start()
  const address = `127.0.0.1:${grpcPortOf(server)}`
  const clients = [new GrpcClient(descriptors, address, certificate), new GrpcClient(descriptors, address)]
  try {
    const [secure, plain] = await Promise.all(clients.map((each) => each.call('Inventory.Availability', { from: 'S0', to: 'S2', date: day(5) })))
    check('with a certificate, TLS works and plain text does not', secure.body?.journeys.length === 1 && plain.status === 'UNAVAILABLE', shown([secure, plain]))
    clients.push(new GrpcClient(descriptors, address, writeSelfSigned(dirname(certificate)).certificate))
    const renewed = await clients.at(-1).call('grpc.health.v1.Health.Check')
    check('a renewed certificate is served without a restart', renewed.body?.status === 'SERVING', shown(renewed))
  } finally {
    for (const each of clients) each.close()
  }
  await server.stop()
  const unusable = run('serve', '--data', server.data, '--listen', '127.0.0.1:0', '--grpc', '127.0.0.1:0', '--grpc-certificate', certificate, '--grpc-key', certificate)
  check('a wrong key stops the start', unusable.code === 1 && unusable.err.includes('not a valid PEM pair'), unusable.err)
}

async function checkCluster(check, data, descriptors) {
  const cluster = await startTrialCluster()
  const port = (await reservePorts())()
  const grpc = new GrpcClient(descriptors, `127.0.0.1:${port}`)
  try {
    const migrated = run('migrate', '--data', data, '--to', cluster.url)
    if (migrated.code !== 0) throw new Error(migrated.err)
    const node = (name, ...flags) => cluster.node(name, join(data, 'identity.key'), '--allow-no-standby', ...flags)
    const [leader, follower] = [node('leader'), node('follower', '--grpc', `127.0.0.1:${port}`)]
    await leader.start()
    await follower.start()
    await until('the follower is healthy', async () => (await grpc.call('grpc.health.v1.Health.Check')).body?.status === 'SERVING')
    const { token } = (await grpc.call('Sessions.SignIn', { username: 'stranger', password })).body
    const search = async (metadata) => (await grpc.call('Inventory.Availability', { from: 'S0', to: 'S2', date: day(9) }, { metadata })).body.journeys[0]
    const held = await grpc.call('Inventory.TryHold', hold((await search()).legs[0].departureId, 11), { token, key: 'forwarded' })
    const { classes } = await search([['journal-position', held.metadata['journal-position']]])
    check('a follower forwards a hold, and counts it for who sends its position', classes[0].available === 99, shown([held.metadata, classes]))
    await leader.stop()
    let paid
    await until('the new leader answers', async () => {
      paid = await grpc.call('Inventory.Confirm', sandbox(held.body.orderId), { token, key: 'handed-over' })
      return !['UNAVAILABLE', 'CANCELLED'].includes(paid.status)
    })
    check('after a hand-over the same client pays it on the same port', paid.body?.order.status === 'ORDER_STATUS_TICKETED', shown(paid))
    check('and the node stops cleanly', (await follower.stop()).code === 0, follower.output)
  } finally {
    grpc.close()
    await cluster.stop()
  }
}

export async function drill(check, { short, skip }) {
  const folder = newFolder('grpc')
  const data = join(folder, 'data')
  const tls = writeSelfSigned(folder)
  const plain = new Server(data, '--grpc', '127.0.0.1:0', '--unpaid-orders-per-account', '10')
  const secure = new Server(data, '--grpc', '127.0.0.1:0', '--grpc-certificate', tls.certificate, '--grpc-key', tls.key)
  try {
    importLine(folder, { seats: 100, files: { 'products.toml': products, 'passengers.csv': 'type,percent\nadult,100\nsenior,70\n' } })
    const descriptors = compileProtos(folder)
    await checkPlain(check, plain, descriptors, { short, skip })
    await checkTls(check, secure, descriptors, tls)
    await checkCluster(check, data, descriptors)
    const bad = run('serve', '--data', data, '--grpc', '50051')
    check('--grpc without a host is a usage error', bad.code === 2 && bad.err.includes('--grpc: expected HOST:PORT'), bad.err)
  } finally {
    for (const each of [plain, secure]) each.process?.kill('SIGKILL')
    removeFolder(folder)
  }
}
