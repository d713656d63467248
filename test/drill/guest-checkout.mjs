// Passengers without identity documents, and buyers without an account.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'
import { Client, day, departureOn, traveller } from './client.mjs'
import { Inbox } from './guest-mail.mjs'
import { pagesOf } from './pdf-text.mjs'
import { storedBytes } from './postgres.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'
import { draw } from './tickets.mjs'

export const title = 'guest checkout and optional documents'

const alex = { name: 'Alex Smith' }
// The daily train leaves in two to three hours, China time, so that the gate is open for the next one.
const soon = () => new Date(Date.now() + (8 + 3) * 3_600_000).toISOString()
const codeOf = ({ status, body }) => body?.code ?? status

async function defaults(check, { call, hold, tokens }) {
  const { body } = await call('GET', 'settings')
  check('by default documents are required and guest checkout is off', body.documents_required && !body.guest_checkout)
  check('a name alone is refused', (await hold(tokens.ben, 3, [alex])).body.field === 'passengers[0].document_type')
  check('so is a guest', codeOf(await call('POST', 'guest-sessions', { email: 'kim@example.org' })) === 'guest_checkout_off')
  await call('PATCH', 'admin/catalog/settings', { values: { 'identity-documents': 'optional', 'guest-checkout': 'on' } }, tokens.head)
  const now = (await call('GET', 'settings')).body
  check('both change without a restart', !now.documents_required && now.guest_checkout)
}

async function withoutDocuments(check, { call, hold, buy, leg, server, tokens, nextTrain }) {
  const pair = await buy(tokens.ben, 3, [alex, { ...alex, document_type: 'passport', document_number: ' ' }])
  const again = await buy(tokens.ben, 3, [alex])
  check('namesakes get tickets in one order and on one train', new Set([...pair.tickets, ...again.tickets].map(({ seat }) => seat)).size === 3)
  check('their tickets name no document', pair.tickets.every(({ passenger }) => passenger.document_type === null && passenger.document_number === ''))
  const words = pagesOf((await call('GET', `orders/${pair.order_id}/tickets.pdf?lang=en`, undefined, tokens.ben)).bytes).flat().map(({ text }) => text).join(' ')
  check('nor does the PDF', words.includes('Alex Smith') && !words.includes('*'), words)
  const staffView = await call('GET', `admin/orders/${pair.order_id}/passengers`, undefined, tokens.head)
  check('nor the view of staff', staffView.body.passengers.every(({ document_type }) => document_type === null), staffView.text)
  const boarding = await buy(tokens.ben, nextTrain.slice(0, 10) === day(0) ? 0 : 1, [alex])
  const picture = draw((await call('GET', `orders/${boarding.order_id}/tickets/1/qr.svg`, undefined, tokens.ben)).text, join(server.data, '..', 'qr.pgm'))
  const gate = await call('POST', 'checkins', { barcode: execFileSync('ZXingReader', ['-format', 'QRCode', '-bytes', picture], { encoding: 'utf8' }) }, tokens.head)
  check('the gate takes such a ticket', gate.status < 300, gate.text)
  await buy(tokens.ben, 3, [traveller(1), { name: 'Sam Smith', type: 'child' }])
  const saved = (await call('GET', 'me/travellers', undefined, tokens.ben)).body.travellers
  check('each is saved once', saved.map(({ name, document_type }) => `${name} ${document_type}`).sort().join() === 'Alex Smith null,Sam Smith null,旅客 1 passport', JSON.stringify(saved))

  const waiting = await call('POST', 'waitlist', { wishes: [await leg(3)], passengers: [alex, alex] }, tokens.head)
  await call('POST', `orders/${waiting.body.order_id}/payments`, { method: 'sandbox' }, tokens.head)
  const changed = await call('POST', `orders/${pair.order_id}/changes`, await leg(4), tokens.ben)
  check('namesakes change trains together', changed.body.tickets?.length === 2, changed.text)
  const granted = async () => (await call('GET', `orders/${waiting.body.order_id}`, undefined, tokens.head)).body.tickets?.length === 2
  check('and two more get their seats from the waitlist', await eventually(granted), waiting.text)
  const refunded = await call('POST', `orders/${changed.body.order_id}/refunds`, { ticket_ids: [changed.body.tickets[1].ticket_id] }, tokens.ben)
  check('one of them can be refunded', refunded.body.tickets?.map(({ status }) => status).join() === 'TICKETED,REFUNDED', refunded.text)

  await buy(tokens.ben, 4, [traveller(1)])
  check('a document still gets one ticket for a train', codeOf(await hold(tokens.head, 4, [traveller(1)])) === 'ticket_exists')
  check('and must be valid', (await hold(tokens.head, 4, [{ ...traveller(2), document_number: '1' }])).body.field === 'passengers[0].document_number')
  for (const type of ['student', 'disabled']) check(`type ${type} needs one`, codeOf(await hold(tokens.head, 4, [{ ...alex, type }])) === 'document_required')
}

// Returns the purchase and the token of its link.
async function purchase(check, { call, guest, hold, buy, inbox, tokens }) {
  const email = 'ana@example.org' // also that of an account
  const token = await guest(' ana＠example.org ')
  const key = randomUUID()
  const attempts = await Promise.all([1, 2, 3].map(() => hold(token, 5, [alex], key)))
  check('retries make one order', attempts.every(({ status, body }) => status === 201 && body.order_id === attempts[0].body.order_id), attempts[0].text)
  check('a guest has one unpaid order', codeOf(await hold(token, 6, [alex])) === 'unpaid_order_exists')
  check('also after starting again', codeOf(await hold(await guest('ANA@example.org'), 6, [alex])) === 'unpaid_order_exists')
  const { order_id, reference } = attempts[0].body

  const before = 1 // the account's request to confirm the address
  await call('POST', `orders/${order_id}/payments`, { method: 'sandbox' }, token)
  const { text, link, token: linkToken } = await inbox.email(email, before + 1)
  check('the confirmation has the link, with the token in the fragment', link?.startsWith('https://tickets.example.org/booking#token=') && text.includes(reference), text)
  const other = await buy(token, 7, [alex])
  await inbox.email(email, before + 2)
  check('the account with that address sees none of it', codeOf(await call('GET', `orders/${order_id}`, undefined, tokens.ana)) === 'unknown_order')
  const own = (await call('GET', 'orders', undefined, tokens.ben)).body.orders[0].order_id
  check("nor the guest the account's orders", codeOf(await call('GET', `orders/${own}`, undefined, token)) === 'unknown_order')
  return { email, token, linkToken, order_id, reference, other }
}

async function links(check, { call, hold, leg, inbox }, { email, linkToken, order_id, other }) {
  const opened = (await call('POST', 'guest-orders', { token: linkToken })).body
  check('the link opens its order alone', opened.orders.map((each) => each.order_id).join() === order_id)
  check('until 30 days after the arrival', Date.parse(opened.expires_at) - Date.parse(opened.orders[0].tickets[0].arrives_at) === 30 * 86_400_000)
  check("not the same guest's other order", codeOf(await call('POST', `orders/${other.order_id}/refunds`, {}, linkToken)) === 'unknown_order')
  check('and it places none', codeOf(await hold(linkToken, 6, [alex])) === 'account_required')
  const files = await Promise.all(['tickets.pdf', 'tickets/1/aztec.svg', 'journey.ics'].map((file) => call('GET', `orders/${order_id}/${file}`, undefined, linkToken)))
  check('it downloads the tickets', files.every(({ status }) => status === 200), files.map(codeOf).join())
  const tampered = linkToken.slice(0, 20) + (linkToken[20] === 'A' ? 'B' : 'A') + linkToken.slice(21)
  check('a changed link opens nothing', codeOf(await call('POST', 'guest-orders', { token: tampered })) === 'guest_link_invalid' && (await call('GET', `orders/${order_id}`, undefined, tampered)).status === 401)

  const changed = (await call('POST', `orders/${order_id}/changes`, await leg(8), linkToken)).body
  const after = (await call('POST', 'guest-orders', { token: linkToken })).body.orders
  check('it changes tickets, and opens the new order', after.map(({ status }) => status).join() === 'TICKETED,CHANGED', JSON.stringify(changed))
  const refunded = await call('POST', `orders/${changed.order_id}/refunds`, {}, linkToken)
  check('and refunds that', refunded.body.status === 'REFUNDED', refunded.text)
  check('later emails have a link too', await eventually(() => inbox.emailsTo(email).some(({ text, link }) => link && text.includes(`refund for booking ${changed.booking_reference}`))))
}

// Every operation of the contract that takes a bearer token, but for those of an order or a booking.
async function needsAccount(check, { client, call, hold, tokens }, { token }) {
  const { paths } = (await client.call('GET', '/openapi.json')).body
  const reached = []
  let tried = 0
  for (const [path, operations] of Object.entries(paths)) {
    for (const [method, { security, operationId }] of Object.entries(operations)) {
      if (!security?.[0]?.bearer || /^\/api\/v1\/(orders|bookings)\/\{/.test(path) || ['createOrder', 'quoteOrder', 'orderCard', 'checkVoucher', 'getPayment', 'openWeChatSheet', 'correctGuestEmail'].includes(operationId)) continue
      ++tried
      const response = await client.call(method.toUpperCase(), path.replace(/\{\w+\}/g, '1'), { token })
      if (!['account_required', 'not_found'].includes(response.body?.code)) reached.push(`${operationId} ${codeOf(response)}`)
    }
  }
  check('a guest can call nothing that needs an account', tried > 200 && !reached.length, `${tried}: ${reached.join()}`)

  const inHours = (hours) => new Date(Date.now() + hours * 3_600_000).toISOString().replace(/\.\d+/, '')
  await call('POST', 'admin/sales', { name: 'Holiday', first_date: day(9), last_date: day(9), doors_at: inHours(1), opens_at: inHours(2), ends_at: inHours(3) }, tokens.head)
  check('nor pass a waiting room', codeOf(await hold(token, 9, [alex])) === 'waiting_room')
}

async function lostLinks(check, { call, guest, hold, buy, inbox }) {
  const unpaid = (await hold(await guest('stranger@example.org'), 6, [alex])).body
  await call('POST', 'guest-links', { reference: unpaid.reference, email: 'stranger@example.org' })
  const email = 'kim@example.org'
  const order = await buy(await guest(email), 5, [alex])
  await inbox.email(email, 1)
  const typed = `${order.reference.slice(0, 4)} ${order.reference.slice(4)}`.toLowerCase()
  const requests = [{ reference: typed, email: 'stranger@example.org' }, { reference: '00000000', email }, ...Array(5).fill({ reference: typed, email: 'Kim@Example.org' })]
  const responses = []
  for (const body of requests) responses.push(await call('POST', 'guest-links', body))
  check('a request for a lost link does not reveal a match', responses.every(({ status, text }) => status === 204 && text === ''))
  const { token } = await inbox.email(email, 4)
  check('the new link works', (await call('GET', `orders/${order.order_id}`, undefined, token)).status === 200)
  return { email, order, token }
}

async function otherAddresses(check, { call, guest, buy, leg, inbox, tokens }) {
  const opens = async ({ reference }, { token }) => (await call('GET', `bookings/${reference}`, undefined, token)).status === 200
  const token = await guest('jo@exmaple.example')
  const order = await buy(token, 10, [alex])
  const astray = await inbox.email('jo@exmaple.example', 1)
  await call('PUT', 'guest-email', { email: 'jo@example.org' }, token)
  check('a corrected address gets the confirmation, and the only link that works', (await opens(order, await inbox.email('jo@example.org', 1))) && !(await opens(order, astray)))

  const email = 'walk-in@example.org'
  const sold = (await call('POST', 'admin/counter/orders', { legs: [await leg(10)], passengers: [alex], email }, tokens.head)).body
  await call('POST', `admin/orders/${sold.order_id}/payments`, { method: 'counter' }, tokens.head)
  const changed = (await call('POST', `orders/${sold.order_id}/changes`, await leg(11), (await inbox.email(email, 1)).token)).body
  await inbox.email(email, 2)
  await call('POST', 'guest-links', { reference: changed.reference, email })
  check('a counter buyer finds their booking by the reference of a change', await opens(sold, await inbox.email(email, 3)))
}

async function staff(check, { call, inbox, tokens }, { email, order, token }) {
  const search = async (q) => (await call('POST', 'admin/order-searches', { q }, tokens.head)).text.includes(order.order_id)
  check('staff find the order by email and reference', await eventually(async () => (await search(email)) && search(order.reference)))
  await call('POST', `admin/orders/${order.order_id}/confirmations`, undefined, tokens.head)
  const resent = await inbox.email(email, 5)
  check('only three lost links were sent; what staff resend has the link too', resent.text.includes('.pdf') && resent.link !== undefined, resent.text)
  check('an unpaid order and a wrong address send no email', inbox.emailsTo('stranger@example.org').length === 0)
  await call('POST', `orders/${order.order_id}/refunds`, {}, token)
  const [customer] = (await call('POST', 'admin/customer-searches', { q: email }, tokens.head)).body.customers
  check('staff erase a guest', (await call('DELETE', `admin/customers/${customer.account_id}`, undefined, tokens.head)).status === 204, JSON.stringify(customer))
  check('whose link then opens nothing', (await call('GET', `orders/${order.order_id}`, undefined, token)).status === 401 && codeOf(await call('POST', 'guest-orders', { token })) === 'guest_link_invalid')
}

async function retention(check, { call, guest, server, tokens }, { token, other }) {
  const idle = await guest('idle@example.org')
  await call('PATCH', 'admin/catalog/settings', { values: { 'guest-checkout': 'off' } }, tokens.head)
  check('turned off, guests order nothing new', codeOf(await call('POST', 'orders', {}, token)) === 'guest_checkout_off')
  await server.stop()
  check('the log has no token and no address', !/guest\.[\w-]{20}|ana@example/.test(server.output))
  const files = readdirSync(server.data, { recursive: true, withFileTypes: true }).filter((each) => each.isFile())
  const stored = server.database ? [storedBytes(server.database)] : files.map((each) => readFileSync(join(each.parentPath ?? each.path, each.name)))
  check('nor has the stored data', stored.every((bytes) => !bytes.includes('idle@example.org') && !bytes.includes('booking#token')))

  const makeDue = (table) => `UPDATE ${table} SET guest_review_at = 0 WHERE guest_review_at IS NOT NULL`
  if (server.database) execFileSync(join(POSTGRES_BIN, 'psql'), ['-Xq', '-c', makeDue('chepiao_identity.accounts'), server.database])
  else execFileSync('sqlite3', [join(server.data, 'identity.db'), makeDue('accounts')])
  await server.start()
  check('a guest who never ordered is erased when due', await eventually(async () => codeOf(await call('POST', 'guest-orders', { token: idle })) === 'guest_link_invalid'))
  check('one with a journey ahead is kept', (await call('GET', `orders/${other.order_id}`, undefined, token)).body.tickets?.[0].passenger.name === alex.name)
}

async function botProtection(check, { call, client, guest, server, tokens }) {
  await call('PATCH', 'admin/catalog/settings', { values: { 'guest-checkout': 'on' } }, tokens.head)
  const headers = { 'device-id': (await call('POST', 'devices')).body.device_id }
  const statuses = []
  for (let i = 0; i < 6; ++i) statuses.push((await client.call('POST', '/api/v1/guest-sessions', { body: { email: `bot${i}@example.org` }, headers })).status)
  const signUp = await client.call('POST', '/api/v1/accounts', { body: { username: 'bot', password: 'drill-password-1', email: 'bot@example.org' }, key: 'bot', headers })
  check("guests and sign-ups share a device's limit", [...statuses, signUp.status].join() === '201,201,201,201,201,429,429', statuses.join())
  const token = await guest('hasty@example.org')
  const codes = new Set()
  for (let i = 0; i < 200 && !codes.has('rate_limited') && !codes.has('challenge_required'); ++i) codes.add(codeOf(await call('POST', 'orders', {}, token)))
  check('a guest who orders like a program is stopped', codes.has('rate_limited') || codes.has('challenge_required'), [...codes].join())
  await server.stop()
  check('the journal verifies', server.verify().clean)
}

async function eventually(holds) {
  for (const until = Date.now() + 60_000; Date.now() < until; await sleep(50)) if (await holds()) return true
  return false
}

export async function drill(check) {
  const folder = newFolder('guest-checkout')
  const nextTrain = soon()
  importLine(folder, { seats: 5, rows: 1, departs: `${nextTrain.slice(11, 13)}:00:00` })
  const inbox = await new Inbox().start()
  const server = new Server(join(folder, 'data'))
  let guards = ['--unguarded']
  server.arguments = () => ['serve', '--data', server.data, '--listen', `127.0.0.1:${server.port}`, ...guards, ...inbox.flags()]
  await server.start()
  const client = new Client(server.port)
  try {
    const tokens = { head: await client.signIn('head'), ana: await client.signIn('ana'), ben: await client.signIn('ben') }
    run('staff', 'appoint', 'head', '--data', server.data)
    const call = (method, path, body, token, key = randomUUID()) => client.call(method, `/api/v1/${path}`, { body, token, key })
    const leg = async (days) => ({ departure_id: (await departureOn(client, 'S0', 'S4', day(days))).id, from: 'S0', to: 'S4', class: 'second' })
    const hold = async (token, days, passengers, key) => call('POST', 'orders', { legs: [await leg(days)], passengers }, token, key)
    const guest = async (email) => (await call('POST', 'guest-sessions', { email, language: 'en' })).body.token
    async function buy(token, days, passengers) {
      const held = await hold(token, days, passengers)
      if (held.status !== 201) throw new Error(held.text)
      return (await client.pay(token, held.body.order_id)).body
    }
    const shop = { server, client, inbox, tokens, call, leg, hold, guest, buy, nextTrain }

    await defaults(check, shop)
    await withoutDocuments(check, shop)
    const bought = await purchase(check, shop)
    await links(check, shop, bought)
    await needsAccount(check, shop, bought)
    await otherAddresses(check, shop)
    await staff(check, shop, await lostLinks(check, shop))
    guards = [] // from the restart in retention() on
    await retention(check, shop, bought)
    await botProtection(check, shop)
  } finally {
    client.close()
    await server.kill()
    removeFolder(folder)
  }
}
