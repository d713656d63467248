// Names, document numbers, phone numbers and email addresses as people type them, at every entrance.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { Caller } from './agency-caller.mjs'
import { Agency, agencySettings, stationCodes, Terminal } from './agency-office.mjs'
import { Callbacks } from './callbacks.mjs'
import { Client, day, departureOn } from './client.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'
import { WireClient } from './wire-client.mjs'

export const title = 'personal-fields: taken as typed, or refused with the reason'

const residentId = '11010519491231002X'
const wide = (text) => text.replace(/[!-~]/g, (c) => String.fromCharCode(c.charCodeAt(0) + 0xfee0))
const person = (name, number, type = 'passport') => ({ name, document_type: type, document_number: number })
const route = { from: stationCodes(0), to: stationCodes(4) }
const show = (value) => JSON.stringify(value)

const hasReason = ({ status, body }, field, english, chinese) =>
  status === 422 && body.code === 'invalid_field' && body.field === field && english.test(body.detail) && chinese.test(body.detail_zh)

async function checkAccounts(check, { client, call }) {
  let n = 0
  const signUp = async (fields) => {
    const body = { username: `user${++n}`, password: 'drill-password-1', email: 'a@example.org', ...fields }
    return { ...(await call('POST', 'accounts', body)), username: body.username }
  }
  const refusals = [
    ['email', 'lina@example,org', /comma/, /逗号/],
    ['email', 'lina@example', /domain/, /域名/],
    ['email', `${'a'.repeat(300)}@example.org`, /254/, /254/],
    ['username', 'li na', /3 to 64/, /3 至 64/],
    ['password', '密'.repeat(129), /128/, /128/],
  ]
  for (const [field, typed, english, chinese] of refusals) {
    const answer = await signUp({ [field]: typed })
    check(`${field} ${typed.slice(0, 20)} is refused with the reason`, hasReason(answer, field, english, chinese), answer.text)
  }
  check('three Chinese characters are too short a password', (await signUp({ password: '口令短' })).body.code === 'weak_password')

  const password = '密'.repeat(128)
  const { username } = await signUp({ password, email: ` ${wide('lina@example')}。org ` })
  const session = await call('POST', 'sessions', { username, password })
  check('a password of 128 Chinese characters signs in', session.status === 201, session.text)
  const me = await client.call('GET', '/api/v1/me', { token: session.body.token })
  check('a full-width email address is stored in ASCII', me.body.email === 'lina@example.org', me.text)
  const changed = await call('POST', 'me/email', { email: 'a..b@example.org', password: 'drill-password-1' })
  check('a new address is checked too', hasReason(changed, 'email', /dot/, /句点/), changed.text)

  const phone = await call('PUT', 'me/phone', { phone: wide('(+44) (0)20-7946-0958') })
  check('a full-width phone number with a trunk prefix becomes E.164', phone.body.phone === '+442079460958', phone.text)
  const short = await call('PUT', 'me/phone', { phone: '+86 138 0013 800' })
  check('a phone number that lacks a digit is refused', hasReason(short, 'phone', /digits/, /数字/), short.text)
  const endless = await call('PUT', 'me/phone', { phone: `+${'2'.repeat(60_000)}` })
  check('and so are 60,000 digits, unparsed', hasReason(endless, 'phone', /too many/, /过多/), endless.text)
}

async function checkTravellers(check, { client, call }) {
  const forms = [residentId, wide(residentId), '110105 19491231 002x', '110105-19491231-002Ⅹ']
  const saved = []
  for (const number of forms) saved.push((await call('POST', 'me/travellers', person('王示例', number, 'resident_id'))).body)
  check('a document typed four ways is one traveller',
    saved.every((each) => each.traveller_id === saved[0].traveller_id && each.document_number === residentId), show(saved))

  const { id } = await departureOn(client, route.from, route.to, day(3))
  const leg = { departure_id: id, ...route, class: 'second' }
  const twice = await call('POST', 'orders', { legs: [leg], passengers: [person('Ann', 'E7654321'), person('Bo', 'ｅ 765-4321')] })
  check('and one passenger in an order', twice.body.code === 'duplicate_passenger', twice.text)

  const permit = (number) => person('陈大文', number, 'hk_macau_permit')
  const both = await call('POST', 'orders', { legs: [leg], passengers: [permit('H12345678'), permit('H1234567801')] })
  check('a permit with and without its issue count is one passenger', both.body.code === 'duplicate_passenger', both.text)

  const entrances = {
    orders: { legs: [leg] },
    'order-quotes': { legs: [leg] },
    waitlist: { wishes: [leg] },
    'watch-jobs': { dates: [day(3)], ways: [route], classes: ['second'] },
  }
  const wrong = [
    [person('\u200b\u3164', 'E1234567'), 'name', /invisible/, /不可见/],
    [person('名'.repeat(200), 'E1234567'), 'name', /64/, /64/],
    [person('Ann', '110105 19491231 0021', 'resident_id'), 'document_number', /check digit/, /校验码/],
  ]
  for (const [path, body] of Object.entries(entrances)) {
    for (const [passenger, field, english, chinese] of wrong) {
      const answer = await call('POST', path, { ...body, passengers: [passenger] })
      check(`${path}: the reason says ${english.source}`, hasReason(answer, `passengers[0].${field}`, english, chinese), answer.text)
    }
  }

  const name = 'علی\u200cرضا'
  const held = await call('POST', 'orders', { legs: [leg], passengers: [person(`${name}\u200f\u00a0`, 'P 1234 567')] })
  check('a Persian name keeps its non-joiner', held.body.tickets?.[0].passenger.name === name, held.text)
  await call('POST', `orders/${held.body.order_id}/payments`, { method: 'sandbox' })
  const invoice = (body) => call('PUT', `orders/${held.body.order_id}/invoice`, body)
  const made = await invoice({ name: '司'.repeat(200), tax_number: wide('de 123 456 789'), country: 'de' })
  check('an invoice takes 200 Chinese characters and a tax number as typed', made.body.invoices?.[0].tax_number === 'DE123456789', made.text)
  const invisible = await invoice({ name: '\u200b' })
  check('but no invisible buyer', hasReason(invisible, 'name', /invisible/, /不可见/), invisible.text)

  const first = await call('POST', 'orders', { legs: [leg], passengers: [permit('H1234567801')] })
  check("a permit's ticket shows the number as typed", first.body.tickets?.[0].passenger.document_number === 'H1*******01', first.text)
  await call('POST', `orders/${first.body.order_id}/payments`, { method: 'sandbox' })
  const second = await call('POST', 'orders', { legs: [leg], passengers: [permit('H12345678')] })
  check('and its other form gets no second ticket', second.body.code === 'ticket_exists', second.text)
}

async function check12306(check, { server }) {
  const port = Number(/12306\s+https:\/\/127\.0\.0\.1:(\d+)/.exec(server.output)[1])
  const wire = new WireClient(port, join(server.data, 'wire12306.pem'))
  await wire.post('/otn/login/loginAysnSuggest', { 'loginUserDTO.user_name': 'typist', 'userDTO.password': 'drill-password-1' })
  const add = async (number) =>
    (await wire.post('/otn/passengers/add', { passenger_name: '李四', passenger_id_type_code: 'B', passenger_id_no: number, passenger_type: '1' })).json
  const added = await add(wide('e 5555 0001'))
  check('12306: a passenger is added as typed', added.data?.flag === true, show(added))
  const refused = await add('E12')
  check('12306: a refusal has the reason', /5 至 17/.test(refused.messages[0]), show(refused))
}

async function checkAgency(check, { server, folder }) {
  const agency = new Agency(server)
  const callbacks = new Callbacks()
  let agent, caller
  try {
    await agency.open()
    await callbacks.open()
    const key = await agency.newKey('hmac')
    caller = new Caller(server.port, 'publisher', key, callbacks.urlFor('typed', key))
    agent = new Terminal(folder, await agency.newTerminal('A1'), server.port)
    agent.start()
    await agent.works()
    const book = async (...passengers) => {
      const answer = await caller.ask('book_pnr', { ...route, date: day(4), train: 'X1', class: 'O', contact: wide('13800138000'), passengers })
      return answer.code === 0 ? callbacks.of(answer.taskId) : answer
    }
    const booked = await book({ name: '张三', idNo: wide('110105 19491231 002x') })
    check('agencies: a task books with numbers as typed', booked.code === 0, show(booked))
    const twice = await book({ name: '李四', idNo: 'E7000001', idType: 'PP' }, { name: '王五', idNo: 'e 700-0001', idType: 'PP' })
    check('agencies: two spellings are one passenger', twice.code === 42207, show(twice))
    const mistyped = await book({ name: '赵六', idNo: '110105194912310021' })
    check('agencies: a wrong number keeps its code and has the reason', mistyped.code === 42205 && /校验码/.test(mistyped.msg), show(mistyped))
    const invisible = await book({ name: '\u200b', idNo: residentId })
    check('agencies: an invisible name is refused at receipt', invisible.code === 40001 && /不可见/.test(invisible.msg), show(invisible))
  } finally {
    await agent?.stop('SIGKILL')
    if (callbacks.server) callbacks.close()
    caller?.close()
    agency.close()
  }
}

class RealNameServer extends Server {
  arguments() {
    return super.arguments().map((word) => (word === 'any' ? 'one-journey' : word))
  }
}

export async function drill(check) {
  const folder = newFolder('personal-fields')
  importLine(folder, { seats: 100, code: stationCodes })
  const server = new RealNameServer(join(folder, 'data'), ...agencySettings, '--wire12306', '127.0.0.1:0')
  await server.start()
  const client = new Client(server.port)
  try {
    const token = await client.signIn('typist')
    const call = (method, path, body) => client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
    for (const part of [checkAccounts, checkTravellers, check12306, checkAgency]) {
      await part(check, { server, folder, client, call }).catch((error) => check(`${part.name} ran to its end`, false, error.stack))
    }
  } finally {
    client.close()
    await server.kill() // a graceful stop would wait for the terminal's long poll
    removeFolder(folder)
  }
}
