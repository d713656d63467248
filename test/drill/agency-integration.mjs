// Test callbacks, default callbacks, announcements, notification preferences and the logs, each within its scope.
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import http from 'node:http'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { MailServer } from '../compat/lib/mail-server.mjs'
import { Caller, signedHeaders } from './agency-caller.mjs'
import { Agency, stationCodes } from './agency-office.mjs'
import { Callbacks } from './callbacks.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'agency integration: test callbacks, announcements, preferences and logs'

const password = 'drill-password-1'
const staffApi = 'admin/agency'
const task = { type: 'extract_pnr', params: { pnr: 'KQ7F3M' } }

async function eventually(look) {
  for (const end = Date.now() + 20_000; Date.now() < end; await sleep(20)) {
    const found = await look()
    if (found) return found
  }
  throw new Error(`it never happened: ${look}`)
}

// A receiver that answers with the status in the path.
async function statusServer(address) {
  const listener = http.createServer((request, response) => {
    ++listener.requests
    response.writeHead(Number(request.url.slice(1))).end('private answer')
  })
  listener.requests = 0
  await once(listener.listen(0, address), 'listening')
  listener.url = `http://${address}:${listener.address().port}`
  return listener
}

async function testCallbacks(check, { as, receiver, allowed, forbidden }) {
  const url = receiver.urlFor('default')
  const key = (await as.li('POST', 'agency/keys', { name: 'site', callback_url: ` ${url}\n` })).body
  receiver.urlFor('default', key)
  check('a key takes a pasted default address', key.callback_url === url && key.requests_per_minute > 0, JSON.stringify(key.callback_url))
  const test = (body, who = as.li, root = 'agency') => who('POST', `${root}/keys/${key.key_id}/test-callback`, body)

  const { body: good } = await test({})
  const [heard] = receiver.heard
  check('a test is delivered, signed and marked', good.delivered && good.status === 204 && heard.isSigned && heard.said.test === true && heard.id === good.callback_id)
  const rejected = await test({ url: `${allowed.url}/401` })
  check('a rejection has its status and not the response', rejected.body.failure.name === 'rejected' && rejected.body.status === 401 && !rejected.text.includes('private'))
  check('a redirect is not followed', (await test({ url: `${allowed.url}/302` })).body.failure.name === 'redirected')
  const { body: blocked } = await test({ url: `${forbidden.url}/200` })
  const flags = `--callback-network 127.0.0.1 --callback-port ${forbidden.address().port}`
  check('a forbidden address is not called, and the flags are named', blocked.failure.name === 'address_not_allowed' && blocked.server_flags === flags && forbidden.requests === 0, JSON.stringify(blocked))
  check('nor can it be a default', (await as.li('PUT', `agency/keys/${key.key_id}`, { callback_url: forbidden.url })).body.code === 'address_not_allowed')
  for (const bad of ['not a URL', 'file:///tmp/x', 7]) check(`${bad} is no address`, (await test({ url: bad })).body.field === 'url')

  check('the administrator may test', (await test({}, as.north, staffApi)).body.delivered)
  check('nobody else finds the key', (await test({}, as.south, staffApi)).status === 404 && (await test({}, as.wu)).status === 404)
  const burst = await Promise.all(Array.from({ length: 12 }, () => test({}, as.head, staffApi)))
  check('tests are rate-limited', burst.some(({ status }) => status === 429) && burst.filter(({ status }) => status === 200).length >= 10)

  await as.head('PUT', `${staffApi}/offices/AAA003/users/li.na`, {})
  const elsewhere = { url: `${allowed.url}/200` }
  const redirected = await as.north('PUT', `${staffApi}/keys/${key.key_id}`, { callback_url: elsewhere.url })
  check('a key that also works in another part is not redirected', redirected.status === 403 && (await test(elsewhere, as.north, staffApi)).status === 403)
  await as.head('DELETE', `${staffApi}/offices/AAA003/users/li.na`)
  return key
}

async function taskCallbacks(check, { as, receiver, allowed, server }, key) {
  const submit = async (callback, who = as.li) => (await who('POST', 'tasks', { ...task, callback })).body
  const end = (id) => as.li('POST', `tasks/${id}/cancel`).then(() => id)
  const fromPage = await end((await submit({ key_id: key.key_id })).task_id)
  const caller = new Caller(server.port, 'li.na', key, '')
  const signed = await end((await caller.ask('extract_pnr', task.params, 'order-0001')).taskId)
  await caller.send(caller.drawUp('query_av', {}, 'order-0002', 'wrong secret'))
  caller.close()
  await Promise.all([receiver.of(fromPage), receiver.of(signed)])
  check('page and signed tasks use the default address, signed', receiver.heard.every(({ isSigned }) => isSigned))
  check('only with one\'s own key', (await submit({ key_id: key.key_id }, as.wu)).field === 'callback.key_id')

  const gone = await end((await submit({ key_id: key.key_id, url: `${allowed.url}/410` })).task_id)
  const stopped = await eventually(async () => (await as.north('GET', `${staffApi}/callbacks?state=stopped`)).body.callbacks[0])
  check('the list has the user and the last status', stopped.task_id === gone && stopped.user === 'li.na' && stopped.last_status === 410)
  const counts = (list) => Promise.all([as.head, as.north, as.south].map(async (who) => (await who('GET', `${staffApi}/${list}`)).body[list].length))
  check('callbacks and endpoints are scoped', `${await counts('callbacks')} ${await counts('endpoints')}` === '3,3,0 1,1,0')
  const enable = async (who) => (await who('POST', `${staffApi}/members/li.na/endpoints/enable`, { url: stopped.url })).status
  check('and so is enabling', `${await enable(as.south)} ${await enable(as.north)} ${await counts('endpoints')}` === '404 204 0,0,0')

  const old = { method: 'POST', target: '/api/query_av', body: '{}' }
  const debug = async (secret) => {
    const headers = [['Content-Type', 'application/json'], ...Object.entries(signedHeaders({ ...old, key: key.api_key, secret, id: 'order-0003', time: 1_000_000 }))]
    const { fault, fault_when_sent: then } = (await as.li('POST', 'agency/signature-checks', { ...old, headers })).body
    return `${fault.name}/${then?.name}`
  }
  check('the debugger judges an old request\'s signature', `${await debug(key.secret)} ${await debug('wrong')}` === 'stale/undefined stale/wrong_signature')
}

async function announcements(check, { as, server, tokens, mail }) {
  const publish = (who, body) => who('POST', `${staffApi}/announcements`, { title: '维护', text: 'x', ...body })
  const inbox = async (who) => (await who('GET', 'agency/notices')).body.notices.filter(({ kind }) => kind === 'announcement')
  const stream = (await fetch(`http://127.0.0.1:${server.port}/api/v1/agency/events`, { headers: { authorization: `Bearer ${tokens.li}` } })).body.getReader()
  let events = ''
  const hear = (name) => eventually(async () => (events += Buffer.from((await stream.read()).value)).includes(`event: ${name}`))
  await hear('reset')
  const { body: north } = await publish(as.north, { text: ' <b>今晚</b>\r\n22:00\t起\n' })
  await hear('inbox')
  await stream.cancel()
  const [notice] = await inbox(as.li)
  check('an announcement arrives live, as text', notice?.text_en === '<b>今晚</b>\n22:00 起' && north.recipients === 2, JSON.stringify([north, notice]))
  check('only in its part', (await inbox(as.wu)).length === 0 && (await as.south('GET', `${staffApi}/announcements`)).body.announcements.length === 0)
  const refusals = [['title', { title: ' ' }], ['title', { title: '长'.repeat(101) }], ['text', { text: '长'.repeat(2001) }], ['text', { text: 'a\u0000' }], ['scope', { scope: '/south' }]]
  for (const [field, body] of refusals) check(`a bad ${field} is refused by name`, (await publish(as.north, body)).body.field === field)

  const unread = async () => (await as.li('GET', 'agency/notices')).body.unread
  const before = await unread()
  await as.wu('POST', 'agency/notices/read', { notice_id: notice.notice_id })
  check('its owner alone marks one notice read', (await unread()) === before && (await as.li('POST', 'agency/notices/read', { notice_id: notice.notice_id })).body.unread === before - 1 && before > 1)

  const prefer = (kind, page, email) => as.li('PUT', 'agency/notice-preferences', { kinds: [{ kind, page, email }] })
  const emailWith = (text) => eventually(() => mail.delivered.filter(({ to }) => to === 'li.na@example.net').map(plainText).find((body) => body.includes(text)))
  check('manual review cannot be silenced', (await prefer('task_manual', false, true)).body.field === 'kinds[0].page')
  await as.li('POST', 'me/email', {})
  await as.li('POST', 'email-confirmations', { token: (await emailWith('#')).match(/#([\w-]+)/)[1] })
  check('email is ready once the address is confirmed', (await prefer('announcement', false, true)).body.email_status === 'ready')
  const { body: everybody } = await publish(as.head, { text: 'New prices' })
  check('preferences are honoured', (await emailWith('New prices')).includes('/agency/notifications') && (await inbox(as.li)).length === 1 && (await inbox(as.wu)).length === 1)

  const withdraw = async (who, { announcement_id: id }) => (await who('DELETE', `${staffApi}/announcements/${id}`)).status
  check('only its own administrators withdraw it', `${await withdraw(as.south, north)} ${await withdraw(as.north, everybody)} ${await withdraw(as.north, north)}` === '404 404 204')
  check('from the inboxes too', (await inbox(as.li)).length === 0)
}

const plainText = ({ text }) => Buffer.from(text.match(/Content-Type: text\/plain[^]*?\n\n([^-]*)/)[1], 'base64').toString()

async function logs(check, { as }, key) {
  const rows = async (who, path) => Object.values((await who('GET', path)).body).find(Array.isArray)
  const calls = async (query, who = as.north) => (await rows(who, `${staffApi}/calls?${query}`)).map((row) => row.request_id).join()
  const expected = { '': 'order-0002,order-0001', 'outcome=refused': 'order-0002', 'operation=extract_pnr': 'order-0001', 'request_id=%20order-0001': 'order-0001', 'until=2020-01-01T00:00:00Z': '', [`key=${key.key_id}&limit=1`]: 'order-0002' }
  for (const [query, ids] of Object.entries(expected)) check(`calls?${query}`, (await calls(query)) === ids)
  check('another part sees no call', (await calls(`key=${key.key_id}`, as.south)) === '' && (await rows(as.wu, `agency/calls?key=${key.key_id}`)).length === 0)

  // A super admin who is also a user in /north acts outside it.
  await as.head('PUT', `${staffApi}/members/head`, { status: 'active', scope: '/north' })
  await as.north('POST', `${staffApi}/terminals`, { office: 'AAA002', pid: 'NORTH1' })
  const actors = async (who, path) => [...new Set((await rows(who, `${path}/operations?limit=500`)).map(({ user }) => user))].sort().join()
  const seen = [await actors(as.li, 'agency'), await actors(as.north, staffApi), await actors(as.south, staffApi)]
  check('the operation log has one\'s own people', seen.join(' ') === 'li.na li.na,north-admin south-admin,wu.li', seen.join(' '))
  const log = await as.head('GET', `${staffApi}/operations?user=li.na&outcome=ok&limit=500`)
  check('in words, and without addresses', log.text.includes('Create an API key') && !log.text.includes('from=drill'))
  check('a name of another part is unknown', (await as.south('GET', `${staffApi}/operations?user=north-admin`)).body.code === 'unknown_account')

  const events = [[as.north, staffApi], [as.south, staffApi], [as.li, 'agency'], [as.wu, 'agency']].map(async ([who, root]) => (await rows(who, `${root}/terminal-events?office=AAA002&what=changed`)).length)
  check('the terminal log is scoped', `${await Promise.all(events)}` === '1,0,1,0')

  const { grants } = (await as.head('GET', 'admin/grants')).body
  await as.head('DELETE', `admin/grants/${grants.find(({ username }) => username === 'south-admin').grant_id}`)
  await as.head('PUT', 'admin/grants', { username: 'south-admin', role: 'administrator', scope: '/north' })
  await as.south('PUT', `${staffApi}/keys/${key.key_id}`, { name: 'renamed' })
  const moved = await rows(as.north, `${staffApi}/operations?user=south-admin`)
  check('an administrator who moves brings no history along', moved.length === 1 && moved[0].outcome.includes('renamed'), JSON.stringify(moved))
}

async function addPeople(agency, call) {
  const tokens = { head: agency.staff }
  const as = { head: call(agency.staff) }
  for (const [part, office, name, user] of [['north', 'AAA002', 'li', 'li.na'], ['south', 'AAA003', 'wu', 'wu.li']]) {
    const scope = `/${part}`
    await as.head('PUT', `${staffApi}/offices/${office}`, { name: part, scope, station: 'AAA', buyer: 'buyer' })
    await as.head('POST', `${staffApi}/members`, { username: `${part}-admin`, password, scope, administrator: true })
    await as.head('POST', `${staffApi}/members`, { username: user, password, scope, offices: [office], email: `${user}@example.net` })
    await as.head('POST', `${staffApi}/members/${user}/funds`, { kind: 'recharge', amount: '100', remark: 'cash' })
    for (const [who, username] of [[part, `${part}-admin`], [name, user]]) {
      tokens[who] = (await call()('POST', 'sessions', { username, password })).body.token
      as[who] = call(tokens[who])
    }
  }
  return { as, tokens }
}

export async function drill(check) {
  const folder = newFolder('agency-integration')
  importLine(folder, { seats: 5, rows: 1, code: stationCodes })
  const receiver = new Callbacks()
  await receiver.open()
  const [allowed, forbidden, mail] = await Promise.all([statusServer(receiver.address), statusServer('127.0.0.1'), new MailServer(() => 250).start()])
  const server = new Server(join(folder, 'data'), '--callback-network', receiver.address, '--callback-port', String(allowed.address().port), ...mail.flags())
  await server.start()
  const agency = new Agency(server)
  try {
    await agency.open()
    const call = (token) => (method, path, body) => agency.client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
    const world = { ...(await addPeople(agency, call)), receiver, allowed, forbidden, server, mail }
    const key = await testCallbacks(check, world)
    for (const part of [taskCallbacks, announcements, logs]) await part(check, world, key)
    await server.stop()
    await server.start()
    const [{ body: keys }, { body: preferences }] = [await world.as.li('GET', 'agency/keys'), await world.as.li('GET', 'agency/notice-preferences')]
    check('the default address and the preferences survive a restart', keys.keys[0].callback_url === key.callback_url && preferences.kinds.find(({ kind }) => kind === 'announcement').email)
  } finally {
    agency.close()
    await server.stop()
    for (const each of [receiver, allowed, forbidden]) each.close()
    removeFolder(folder)
  }
}
