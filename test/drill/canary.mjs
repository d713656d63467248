// People go through everything that the service does, and then nobody finds them: not in the data folder, not in a backup,
// not in what the server says.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, day, departureOn } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'canaries: names, documents, addresses, passwords and tokens are nowhere to be read'

// All that is secret has one of these in it, so that a file is read once for each and not once for each person.
const marks = { names: 'Kanarienvogel', documents: 'KANARIE', addresses: 'kanarie@', passwords: 'geheimer-gesang', phones: '861390000', buyers: 'Voliere' }
const username = (n) => `singer-${n}`
const account = (n) => ({ username: username(n), password: `${marks.passwords}-${n}`, email: `${marks.addresses}${n}.example.org` })
const person = (n) => ({ name: `${marks.names} ${n}`, document_type: 'passport', document_number: `${marks.documents}${1_000_000 + n}`, type: 'adult' })

const files = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name))

function must(what, answer, status = 200) {
  if (answer.status !== status) throw new Error(`${what}: ${answer.status} ${answer.text}`)
  return answer.body
}

// Nobody gets a seat there any more.
async function sellOut(client, token, departure) {
  for (let n = 0; ; ++n) {
    const passengers = Array.from({ length: 5 }, (_, i) => person(5_000_000 + n * 5 + i))
    const held = await client.hold(token, { legs: [{ departure_id: departure, from: 'S0', to: 'S4', class: 'second' }], passengers })
    if (held.body?.code === 'sold_out') return
    must('payment', await client.pay(token, must('order', held, 201).order_id))
  }
}

// One person: buys, and then does one of the things that can be done with a ticket, or does it wrong.
async function live(client, gate, departures, n) {
  const { username: name, password, email } = account(n)
  const post = (path, body, token, key = `${n}${path}`) => client.call('POST', `/api/v1${path}`, { body, token, key })
  must('account', await post('/accounts', { username: name, password, email }), 201)
  await post('/sessions', { username: name, password: `${password}-wrong` })
  const { token } = must('session', await post('/sessions', { username: name, password }), 201)
  const leg = (departure) => ({ departure_id: departure, from: 'S0', to: 'S4', class: 'second' })
  const wish = { legs: [leg(departures[0])], passengers: [person(n)] }
  must('quote', await post('/order-quotes', wish, token))
  must('what nobody understands', await post('/orders', { ...wish, remark: person(n).name }, token, `${n}-wrong`), 422)
  const id = must('order', await post('/orders', wish, token), 201).order_id
  if (n % 5 === 0) {
    must('cancellation', await post(`/orders/${id}/cancel`, {}, token))
    const waits = must('waitlist', await post('/waitlist', { wishes: [leg(departures[2])], passengers: [person(n)] }, token), 201)
    must('deposit', await post(`/orders/${waits.order_id}/payments`, { method: 'sandbox' }, token))
    return token
  }
  must('payment', await post(`/orders/${id}/payments`, { method: 'sandbox' }, token))
  must('PDF', await client.call('GET', `/api/v1/orders/${id}/tickets.pdf`, { token }))
  must('calendar', await client.call('GET', `/api/v1/orders/${id}/journey.ics`, { token }))
  must('phone', await client.call('PUT', '/api/v1/me/phone', { body: { phone: `+${marks.phones}${String(n).padStart(4, '0')}` }, token }))
  must('invoice', await client.call('PUT', `/api/v1/orders/${id}/invoice`, { body: { name: `${marks.buyers} ${n}`, tax_number: `${marks.documents}${n}` }, token }))
  must('invoice to print', await client.call('GET', `/api/v1/orders/${id}/invoice.pdf`, { token }))
  must('all that is kept', await client.call('GET', '/api/v1/me/data', { token }))
  if (n % 5 === 1) must('refund', await post(`/orders/${id}/refunds`, {}, token))
  if (n % 5 === 2) must('change', await post(`/orders/${id}/changes`, leg(departures[1]), token), 201)
  if (n % 5 === 3) must('waiver', await post(`/admin/orders/${id}/refunds`, { reason: 'strike' }, gate, `waived-${n}`))
  if (n % 5 === 4) must('look', await client.call('GET', `/api/v1/admin/orders/${id}/passengers`, { token: gate }))
  return token
}

export async function drill(check, { short }) {
  const people = short ? 60 : 1_000
  const folder = newFolder('canary')
  const data = join(folder, 'data')
  importLine(folder, { seats: Math.ceil(people / 100) * 100 })
  const server = new Server(data, '--log-level', 'debug', '--open-orders-per-account', '1000')
  await server.start()
  const client = new Client(server.port, 8)
  const gate = await client.signIn('gate')
  run('staff', 'appoint', 'gate', '--data', data)
  const departures = []
  for (const ahead of [1, 2, 3]) departures.push((await departureOn(client, 'S0', 'S4', day(ahead))).id)
  await sellOut(client, gate, departures[2])
  const tokens = []
  let next = 0
  await Promise.all(Array.from({ length: 4 }, async () => {
    while (next < people) {
      const n = next++
      const home = new Client(server.port, 1, `127.1.${n >> 8}.${n & 255}`)  // many sign-ins from one address are refused
      tokens.push(await live(home, gate, departures, n))
      home.close()
    }
  }))
  const cancelled = run('departure', 'cancel', departures[0], '--data', data)
  check(`${people} people bought, cancelled, returned, changed, waited, and lost their train`, cancelled.code === 0, cancelled.err)
  const left = await client.signIn('gone-for-good')
  const erased = await client.call('POST', '/api/v1/me/erasure', { body: { username: 'gone-for-good', password: 'drill-password-1' }, token: left })
  const rotated = run('keys', 'rotate', '--data', data)
  check('somebody is erased, and the keys are exchanged', erased.status === 204 && rotated.code === 0, `${erased.text} ${rotated.err}`)
  const metrics = (await client.call('GET', '/metrics')).text
  check('a backup is made meanwhile', run('backup', join(folder, 'saved'), '--data', data).code === 0)
  const seen = [...files(data), ...files(join(folder, 'saved'))]  // with the files that only a running server has
  const texts = [['/metrics', Buffer.from(metrics)], ...seen.map((file) => [file.slice(folder.length + 1), readFileSync(file)])]
  client.close()
  await server.stop()
  texts.push(['the log', Buffer.from(server.output)], ...files(data).map((file) => [`${file.slice(folder.length + 1)}, stopped`, readFileSync(file)]))

  const where = (text) => texts.filter(([, bytes]) => bytes.includes(text)).map(([name]) => name)
  const bytes = texts.reduce((sum, [, part]) => sum + part.length, 0)
  const known = where(username(7))
  check('the search finds what it may find: user names, where accounts are kept', known.some((n) => /identity\.db/.test(n)), `${texts.length} files`)
  check('and these only there', known.every((n) => /identity\.db/.test(n)), known.join(', '))
  check('nothing of who was erased', where('gone-for-good').length === 0, where('gone-for-good').join(', '))
  for (const [what, mark] of Object.entries(marks)) {
    const found = where(mark)
    check(`no ${what} in ${texts.length} files, log and metrics (${(bytes / 1e6).toFixed(0)} MB)`, found.length === 0, found.join(', '))
  }
  const leaked = tokens.filter((_, i) => i % Math.ceil(tokens.length / 50) === 0).flatMap(where)
  check('no session token either', leaked.length === 0, leaked.join(', '))
  removeFolder(folder)
}
