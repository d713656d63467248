// Staff list, find, disable, export and erase customers.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { Caller } from './agency-caller.mjs'
import { Agency, agencySettings, stationCodes } from './agency-office.mjs'
import { day, departureOn, traveller } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'
import { unzip } from './zip-reader.mjs'

export const title = 'customers: list, search, disable, export and erase'

const password = 'drill-password-1'
const maria = { name: '=María Núñez', document_type: 'passport', document_number: 'PAB123456', type: 'adult' }
const names = ({ body }) => body.customers.map(({ username }) => username).join()

async function lists(check, { call, tokens, idOf }) {
  const walk = async (sort) => {
    const all = []
    for (let cursor = ''; cursor !== null;) {
      const { body } = await call('GET', `admin/customers?limit=2&sort=${sort}${cursor && `&cursor=${cursor}`}`)
      all.push(...body.customers.map(({ username }) => username))
      cursor = body.next_cursor
    }
    return all.join()
  }
  const joined = ['head', 'publisher', 'buyer', 'maria', 'helper', 'watcher']
  check('pages follow each other by date', (await walk('created_at')) === joined.join() && (await walk('-created_at')) === [...joined].reverse().join())
  check('and by name', (await walk('username')) === [...joined].sort().join())
  check('dates filter', names(await call('GET', `admin/customers?until=${day(-2)}`)) === '' && names(await call('GET', `admin/customers?from=${day(-1)}&until=${day(0)}&limit=1`)) === 'watcher')
  for (const query of ['kind=x', 'status=x', 'sort=email', 'cursor=x', 'from=soon', 'limit=0']) {
    check(`${query} names its field`, (await call('GET', `admin/customers?${query}`)).body.field === query.split('=')[0])
  }
  for (const [q, field] of Object.entries({ 'NUNEZ, =maria': 'name', 'ｐａｂ 123-456': 'document', ' Maria@Example.org': 'email', '030 901820': 'phone', MARIA: 'username' })) {
    const found = await call('POST', 'admin/customer-searches', { q }, tokens.helper)
    check(`"${q}" finds her by ${field}`, names(found) === 'maria' && found.body.customers[0].matched === field, found.text)
  }
  const detail = await call('GET', `admin/customers/${idOf('maria')}`)
  check('her page masks the document', detail.body.travellers[0].document_number === 'PA*****56' && detail.body.phone === '+4930901820', detail.text)
}

async function exports(check, { call, tokens, idOf }) {
  const [own, staffs] = [await call('GET', 'me/data', undefined, tokens.maria), await call('GET', `admin/customers/${idOf('maria')}/data`)]
  check('staff export what the customer would', own.status === 200 && own.text === staffs.text)
  const csv = (await call('GET', 'admin/customer-export?format=csv&lang=en')).text
  check('the CSV has everybody, and a name is no formula', csv.trim().split('\n').length === 7 && csv.includes("'=María Núñez"), csv)
  const sheet = Object.values(unzip((await call('GET', 'admin/customer-export?format=xlsx')).bytes)).join()
  check('likewise the workbook', sheet.includes('María Núñez') && !sheet.includes('<f>'))
}

async function disabling(check, { call, tokens, idOf, agency, server }) {
  const set = async (name, status, as) => call('PUT', `admin/customers/${idOf(name)}/status`, { status }, as)
  const signIn = async (username, secret = password) => call('POST', 'sessions', { username, password: secret, renewable: true }, null)
  check('nobody disables themselves', (await set('head', 'disabled')).body.code === 'own_account')
  check('nor the last administrator', (await set('head', 'disabled', tokens.helper)).body.code === 'last_administrator')
  check('nor somebody with more permissions', (await set('publisher', 'disabled', tokens.helper)).body.code === 'more_privileged_account')

  const { refresh_token } = (await signIn('maria')).body
  check('support disables a customer', (await set('maria', 'disabled', tokens.helper)).status === 204)
  check('her sessions end', (await call('GET', 'me', undefined, tokens.maria)).status === 401 && (await call('POST', 'sessions/refresh', { refresh_token }, null)).status === 401)
  check('only her password learns why', (await signIn('maria')).body.code === 'account_disabled' && (await signIn('maria', 'wrong password')).body.code === 'wrong_credentials')
  check('the list filters by status', names(await call('GET', 'admin/customers?status=disabled&sort=username')) === 'maria')
  await set('maria', 'active')
  check('enabled, she signs in again', (await signIn('maria')).status === 201)

  const caller = new Caller(server.port, 'publisher', await agency.newKey('raw'), 'http://127.0.0.1:8443/unused')
  const codeOfKey = async () => (await caller.ask('task_status', { task_id: 'T1' })).code
  const before = await codeOfKey()
  await set('publisher', 'disabled')
  check("a disabled account's agency key is refused", before !== 40101 && (await codeOfKey()) === 40101, `${before} ${await codeOfKey()}`)
  await set('publisher', 'active')
  check('until it is enabled', (await codeOfKey()) === before)
  caller.close()
}

// Jobs are served in order of creation, so the later one gets the seat only if the earlier one is paused.
async function watchJobs(check, { call, tokens, idOf, buy, agency }) {
  const sold = await buy(tokens.buyer, 6, [1, 2, 3, 4, 5].map(traveller))
  const watch = (token, n) => call('POST', 'watch-jobs', { dates: [day(6)], ways: [{ from: 'AAA', to: 'EEE' }], classes: ['second'], passengers: [traveller(n)] }, token)
  await watch(tokens.watcher, 6)
  await watch(tokens.helper, 7)
  await call('PUT', `admin/customers/${idOf('watcher')}/status`, { status: 'disabled' })
  await agency.told('POST', `/api/v1/orders/${sold.order_id}/refunds`, { ticket_ids: [sold.tickets[0].ticket_id] }, tokens.buyer)
  const statusOf = async (name) => (await call('GET', `admin/customers/${idOf(name)}/data`)).body.watch_jobs[0].status
  let statuses = []
  for (const until = Date.now() + 30_000; !statuses.includes('ORDERED') && Date.now() < until;) statuses = [await statusOf('watcher'), await statusOf('helper')]
  check("a disabled account's watch job lets the next one buy", statuses.join() === 'WATCHING,ORDERED', statuses.join())
}

async function erasure(check, { call, idOf, order, client }) {
  const path = `admin/customers/${idOf('maria')}`
  check('staff are not erased', (await call('DELETE', `admin/customers/${idOf('helper')}`)).body.code === 'account_has_role')
  const notes = `admin/orders/${order.order_id}/notes`
  await call('POST', notes, { text: 'Needs a ramp' })
  check('nor is a customer with a trip ahead', (await call('DELETE', path)).body.code === 'journeys_ahead' && (await call('GET', notes)).text.includes('Needs a ramp'))
  await call('POST', `orders/${order.order_id}/refunds`, {}, await client.signIn('maria'))
  check('after a refund she is', (await call('DELETE', path)).status === 204 && (await call('GET', path)).status === 404)
  const found = await Promise.all([maria.name, maria.document_number, 'maria@example.org', '+4930901820'].map((q) => call('POST', 'admin/customer-searches', { q })))
  check('no search finds her', found.every((each) => names(each) === ''))
  const left = await call('GET', notes)
  check('her order stays, without its notes', left.status === 200 && !left.text.includes('ramp'), left.text)

  const log = (await call('GET', 'admin/logbook?limit=100')).text
  check('the audit log names her by id alone', log.includes(`DELETE /api/v1/${path}`) && log.includes('customer-searches') && !/mar[ií]a|PAB123456|901820|ramp/i.test(log))
}

export async function drill(check) {
  const folder = newFolder('customers')
  importLine(folder, { seats: 5, rows: 1, code: stationCodes })
  const server = new Server(join(folder, 'data'), ...agencySettings)
  await server.start()
  const agency = new Agency(server)
  const { client } = agency
  try {
    await agency.open()
    const tokens = { buyer: agency.buyer }
    for (const name of ['maria', 'helper', 'watcher']) tokens[name] = await client.signIn(name)
    run('staff', 'appoint', 'helper', '--role', 'support', '--data', server.data)
    const call = (method, path, body, token = agency.staff) => client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
    const ids = Object.fromEntries((await call('GET', 'admin/customers')).body.customers.map((each) => [each.username, each.account_id]))
    const buy = async (token, days, passengers) => {
      const { id } = await departureOn(client, 'AAA', 'EEE', day(days))
      const held = await client.hold(token, { legs: [{ departure_id: id, from: 'AAA', to: 'EEE', class: 'second' }], passengers })
      return (await client.pay(token, held.body.order_id)).body
    }
    await call('PUT', 'me/phone', { phone: '+49 30 901820' }, tokens.maria)
    const world = { call, tokens, idOf: (name) => ids[name], buy, agency, server, client, order: await buy(tokens.maria, 5, [maria]) }
    for (const part of [lists, exports, disabling, watchJobs, erasure]) await part(check, world)
  } finally {
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}
