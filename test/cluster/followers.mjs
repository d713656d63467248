// What a follower answers itself, what it forwards, and what it does without a database or a leader.
import assert from 'node:assert/strict'
import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import http from 'node:http'
import { join } from 'node:path'
import tls from 'node:tls'
import { runCases } from '../dev/cases.mjs'
import { Agency, agencySettings, Terminal } from '../drill/agency-office.mjs'
import { Draft } from '../drill/catalog-drafts.mjs'
import { Client, day, departureOn, order } from '../drill/client.mjs'
import { withStoreLocked } from '../drill/postgres.mjs'
import { retryOverloaded } from '../drill/retry-overloaded.mjs'
import { run, Server, writeLine } from '../drill/server.mjs'
import { zip } from '../drill/zip-writer.mjs'
import { freeze } from '../support/freeze.mjs'
import { Proxy } from './proxy.mjs'
import { startTrialCluster } from './trial-cluster.mjs'
import { statusOf, until } from './wait.mjs'

const cluster = await startTrialCluster()
const key = join(cluster.folder, 'cluster.key')
assert.equal(run('keys', 'create', key).code, 0)
const flags = ['--allow-no-standby', ...agencySettings]
const leader = cluster.node('first', key, ...flags)
await leader.start()

// The follower reaches the database through a link that can be cut.
const link = await Proxy.open(Number(new URL(cluster.url).port))
const linkedUrl = Object.assign(new URL(cluster.url), { port: link.port, search: 'application_name=follower' }).href
const follower = new Server(join(cluster.folder, 'second'), '--database', linkedUrl, '--key-file', key, '--node', 'second', '--lease-seconds', '600', ...flags)
await follower.start()
await until('the follower is ready', async () => (await statusOf(follower.port, '/readyz')) === 200)

const atLeader = new Client(leader.port)
const atFollower = new Client(follower.port, 8, '127.0.0.7')
const agency = new Agency({ port: follower.port, data: leader.data })
const search = `/api/v1/journeys?from=AAA&to=CCC&date=${day(3)}`
const after = (response) => ({ headers: { 'journal-position': response.headers['journal-position'] } })
const isLocal = (response) => 'data-age' in response.headers
const free = (response) => response.body.journeys[0].classes[0].available
const office = { server: follower, call: (method, path, body, etag) => atFollower.call(method, path, { token: office.token, body, headers: etag ? { 'if-match': etag } : {} }) }
let token
let departure
let passengers = 0
const hold = (client) => client.hold(token, order(departure, 'AAA', 'CCC', ++passengers))

async function metric(name) {
  const { text } = await atFollower.call('GET', '/metrics')
  return Number(text.split('\n').find((line) => line.startsWith(`${name} `)).slice(name.length))
}

// The local answer once the follower has reached the position of `response`.
function localAfter(client, path, response) {
  assert.match(response.headers['journal-position'], /^\d+$/)
  return until(`a local answer to ${path}`, async () => {
    const answer = await client.call('GET', path, after(response))
    return isLocal(answer) && answer
  })
}

// Uploads and activates a line through the follower. The archive is larger than an ordinary body may be.
async function activateLine(services, staff = office) {
  const feed = join(cluster.folder, `feed-${services}`)
  writeLine(feed, { seats: 100, services, code: (i) => 'ABCDE'[i].repeat(3) })
  const files = readdirSync(feed).map((name) => [name, readFileSync(join(feed, name))])
  const draft = new Draft(staff, (await staff.call('POST', '/api/v1/admin/catalog/drafts', { name: `line ${services}` })).body.id)
  const upload = await draft.upload(zip([...files, ['notes.bin', randomBytes(3 << 20)]]))
  assert.equal(upload.status, 202, upload.text)
  await draft.settled()
  const activation = await draft.activate()
  assert.equal(activation.status, 200, activation.text)
  return activation
}

// The follower cannot release a lock meanwhile: its link runs in this process, which waits for psql.
function renameFilesColumn(from, to) {
  cluster.sql(`SET lock_timeout = '60s';
    SELECT pg_terminate_backend(pid) FROM pg_locks JOIN pg_stat_activity USING (pid)
      WHERE application_name = 'follower' AND relation = 'chepiao.files'::regclass;
    ALTER TABLE chepiao.files RENAME ${from} TO ${to}`)
}

async function openStream(path) {
  const response = await retryOverloaded(
    async () => (await once(http.get({ host: '127.0.0.1', port: follower.port, path }), 'response'))[0],
    (answer) => answer.statusCode === 503 && answer.resume().headers['retry-after'],
  )
  assert.equal(response.statusCode, 200)
  const stream = { response, text: '', ended: once(response, 'close').catch(() => {}) }
  response.on('data', (part) => (stream.text += part))
  return stream
}

async function openWebSocket(protocols) {
  const nonce = randomBytes(16).toString('base64')
  const headers = { connection: 'Upgrade', upgrade: 'websocket', 'sec-websocket-version': 13, 'sec-websocket-key': nonce, 'sec-websocket-protocol': protocols }
  const request = http.get({ host: '127.0.0.1', port: follower.port, path: '/api/v1/host/sessions/DRILL/socket', headers })
  const [response, socket] = await Promise.race([once(request, 'upgrade'), once(request, 'response')])
  const accept = createHash('sha1').update(`${nonce}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest('base64')
  if (socket) assert.equal(response.headers['sec-websocket-accept'], accept)
  return { response: response.resume(), socket }
}

async function assertSameAnswers(client) {
  const unknownStation = encodeURI(`/api/v1/journeys?from=无&to=CCC&date=${day(3)}`)
  const paths = [
    search, `${search}&changes=1&sort=price`, '/api/v1/stations?q=stationb', '/api/v1/settings',
    `/api/v1/departures/${departure}`, `/api/v1/departures/${departure}/seats?class=second&from=AAA&to=CCC`, unknownStation,
  ]
  for (const path of paths) {
    const expected = await atLeader.call('GET', path)
    const answer = await localAfter(client, path, expected)
    assert.deepEqual([answer.status, answer.text], [expected.status, expected.text])
    assert.equal(expected.status, path === unknownStation ? 404 : 200, expected.text)
  }
}

await runCases({
  async 'is ready on an empty database, and serves pages and health checks'() {
    assert.equal((await atFollower.call('GET', '/leaderz')).body.code, 'not_leader')
    assert.equal((await atLeader.call('GET', '/leaderz')).status, 200)
    assert.match((await atFollower.call('GET', '/')).text, /<html/)
    const settings = await atFollower.call('GET', '/api/v1/settings')
    assert(isLocal(settings) && settings.body.has_trains === false)
    assert.equal(await metric('chepiao_forwarded_requests_total{outcome="answered"}'), 0)
  },

  async "forwards with the client's address, and believes no address that a client states"() {
    token = office.token = await atFollower.signIn('ada')
    const claimed = { 'forwarded-client': '192.0.2.1', 'x-forwarded-for': '192.0.2.1' }
    for (const client of [atFollower, atLeader]) {
      await client.call('POST', '/api/v1/sessions', { body: { username: 'ada', password: 'drill-password-1' }, headers: claimed })
    }
    const { body } = await atFollower.call('GET', '/api/v1/sessions', { token })
    assert.deepEqual(body.sessions.map(({ address }) => address).sort(), ['127.0.0.1', '127.0.0.7', '127.0.0.7'])
    const refused = await atFollower.call('GET', '/api/v1/orders')
    assert.deepEqual([refused.status, refused.headers['www-authenticate']], [401, 'Bearer'])
  },

  async 'takes an upload, and switches to the version that it activates'() {
    assert.equal(run('staff', 'appoint', 'ada', '--data', leader.data).code, 0)
    const activation = await activateLine(1)
    assert.equal((await localAfter(atFollower, search, activation)).body.journeys.length, 1)
    departure = (await departureOn(atFollower, 'AAA', 'CCC', day(3))).id
    const stranger = await atFollower.call('PUT', '/api/v1/admin/catalog/drafts/1/feed', { headers: { 'content-length': 50 << 20 } })
    assert.equal(stranger.status, 401)
  },

  async "learns the operator's languages and rewordings"() {
    assert.equal((await office.call('PUT', '/api/v1/admin/languages', { languages: ['de', 'en'] })).status, 200)
    assert.equal((await office.call('PUT', '/api/v1/admin/texts/de/errors.sold_out', { text: 'Voll' })).status, 200)
    await until('the follower has both', async () => {
      const [settings, texts] = await Promise.all(['settings', 'texts/de'].map((path) => atFollower.call('GET', `/api/v1/${path}`)))
      return isLocal(settings) && isLocal(texts) && settings.body.languages[0] === 'de' && texts.body.texts['errors.sold_out'] === 'Voll'
    })
  },

  async 'shows a client its own writes, by header or by cookie'() {
    for (let i = 1; i <= 20; ++i) {
      const held = await hold(i % 2 ? atLeader : atFollower)
      assert.equal(held.status, 201, held.text)
      const cookie = { headers: { cookie: `theme=dark; ${held.headers['set-cookie'][0].split(';')[0]}` } }
      assert.equal(free(await atFollower.call('GET', search, i % 4 < 2 ? after(held) : cookie)), 100 - i)
    }
    const future = await atFollower.call('GET', search, { headers: { 'journal-position': '999999' } })
    assert(future.status === 200 && !isLocal(future))
    for (const client of [atLeader, atFollower]) {
      assert.equal((await client.call('GET', search, { headers: { 'journal-position': 'soon' } })).body.field, 'Journal-Position')
    }
  },

  "gives the leader's answers": () => assertSameAnswers(atFollower),

  async 'streams live counts, until the catalog changes'() {
    const stream = await openStream(`/api/v1/departures/${departure}/availability?from=AAA&to=CCC`)
    await hold(atLeader)
    await until('the new count', () => stream.text.includes('"available":79'))
    const activation = await activateLine(2)
    await stream.ended
    assert.equal((await localAfter(atFollower, search, activation)).body.journeys.length, 2)
    await assertSameAnswers(atFollower)
  },

  async 'keeps the old version while the database cannot give it the new one'() {
    const call = (method, path, body, etag) => atLeader.call(method, path, { token, body, headers: etag ? { 'if-match': etag } : {} })
    await freeze(follower.process)
    const activation = await activateLine(3, { server: leader, token, call })
    renameFilesColumn('name', 'hidden')
    const logged = follower.log.length
    follower.process.kill('SIGCONT')
    await until('the follower fails to fetch it', () => /"name" does not exist/.test(follower.log.slice(logged)))
    const meanwhile = await atFollower.call('GET', search)
    renameFilesColumn('hidden', 'name')
    assert(isLocal(meanwhile) && meanwhile.body.journeys.length === 2)
    assert.equal((await localAfter(atFollower, search, activation)).body.journeys.length, 3)
  },

  async 'catches up from an empty folder, also with --agency-only'() {
    // Only a demo has both that and the sandbox, which must be as on the other nodes.
    const late = cluster.node('third', key, ...flags, '--agency-only', '--demo')
    await late.start()
    const client = new Client(late.port)
    const expected = await atLeader.call('GET', search)
    assert.equal((await localAfter(client, search, expected)).text, expected.text)
    assert.equal((await client.call('GET', '/')).headers.location, '/agency')
    client.close()
    assert.equal((await late.stop()).code, 0)
  },

  async 'passes a download and a HEAD request'() {
    const { body } = await hold(atFollower)
    assert.equal((await atFollower.pay(token, body.order_id)).status, 200)
    const path = `/api/v1/orders/${body.order_id}/tickets.pdf`
    const [file, head] = [await atFollower.call('GET', path, { token }), await atFollower.call('HEAD', path, { token })]
    assert.equal(file.headers['content-type'], 'application/pdf')
    assert.match(file.bytes.toString('latin1'), /^%PDF[^]*%%EOF\s*$/)
    assert(head.status === 200 && head.headers['content-length'] > 1000 && head.text === '')
  },

  async "passes the leader's event stream, and its end"() {
    const { body } = await atFollower.call('POST', '/api/v1/device-sign-ins')
    const path = `/api/v1/device-sign-ins/${body.sign_in_id}`
    const stream = await openStream(`${path}/events`)
    assert.equal(stream.response.headers['content-type'], 'text/event-stream')
    await atFollower.call('POST', `${path}/answer`, { token, body: { accept: false } })
    await stream.ended
    assert.match(stream.text, /event: answered\nid: 1\ndata: \{\}\n\n$/)
  },

  async "passes a WebSocket, and a terminal's signed long polls"() {
    await agency.open()
    assert.equal((await openWebSocket('chepiao.host, bearer.wrong')).response.statusCode, 401)
    const { response, socket } = await openWebSocket(`chepiao.host, bearer.${agency.user}`)
    assert.equal(response.headers['sec-websocket-protocol'], 'chepiao.host')
    for (const text of ['HELP', 'AV']) {
      const message = Buffer.from(JSON.stringify({ text }))
      const expected = (await agency.type(text, agency.user, 'OTHER')).code
      socket.write(Buffer.concat([Buffer.from([0x81, 0x80 | message.length, 0, 0, 0, 0]), message]))
      let received = ''
      socket.on('data', (part) => (received += part))
      await until(`the screen of ${text}`, () => received.includes(`"code":"${expected}"`))
    }
    socket.destroy()
    await until('the WebSocket ends', async () => (await metric('chepiao_forwarded_requests_in_flight')) === 0)

    const terminal = new Terminal(cluster.folder, await agency.newTerminal('1001'), follower.port)
    terminal.start()
    try {
      await terminal.works(120)
      await until('a long poll', async () => (await metric('chepiao_forwarded_requests_in_flight')) > 0)
    } finally {
      await terminal.stop('SIGKILL')
    }
  },

  async 'the peer port answers nobody without the key'() {
    const port = Number(cluster.sql('SELECT address FROM chepiao.leader').split(':')[1])
    const socket = tls.connect({ host: '127.0.0.1', port, rejectUnauthorized: false })
    socket.write('GET /healthz HTTP/1.1\r\nHost: leader\r\n\r\n')
    await assert.rejects(once(socket, 'data'), { code: /CERTIFICATE_REQUIRED|ECONNRESET|EPIPE/ })
    assert.equal(await statusOf(port, '/healthz'), 0)
  },

  async 'reports its read models, snapshots and shedding'() {
    const names = ['projection_given_up', 'reporting_failures_total', 'snapshots_failed_total', 'overloaded_total{urgency="money",why="lag"}']
    for (const name of names) assert.equal(await metric(`chepiao_${name}`), 0, name)
    assert((await metric('chepiao_projection_applied_seq')) > 0)
  },

  async 'a locked table pauses its writes, and does not end the leader'() {
    const locked = (table, action) => withStoreLocked({ database: cluster.url }, { table }, action)
    const signUp = { body: { username: 'lock', password: 'drill-password-1', email: 'lock@example.org' }, key: 'lock' }
    const refused = await locked('chepiao_identity.accounts', () => atLeader.callOnce('POST', '/api/v1/accounts', signUp))
    assert.deepEqual([refused.status, refused.body.code], [503, 'storage_failed'])
    assert.match(leader.output, /lock timeout/)
    assert.equal((await atLeader.call('POST', '/api/v1/accounts', signUp)).status, 201)

    const { waiting } = await locked('chepiao_sales_journal.journal', async () => {
      const decided = hold(atLeader)
      await until('the log line', () => leader.output.includes('writing a journal failed'))
      const later = await atLeader.callOnce('POST', '/api/v1/orders', { body: order(departure, 'AAA', 'CCC', 999), token, key: 'paused' })
      assert.deepEqual([later.status, later.body.code], [503, 'storage_failed'])
      return { waiting: decided }
    })
    assert.equal((await waiting).status, 201)
  },

  async 'without the database, searches go on and state their age'() {
    const before = await localAfter(atFollower, search, await atLeader.call('GET', search))
    link.block()
    const held = await hold(atLeader)
    const stale = await until('older data', async () => {
      const answer = await atFollower.call('GET', search)
      return answer.headers['data-age'] >= 4 && answer
    })
    assert.equal(stale.text, before.text)
    assert((await metric('chepiao_follower_data_age_seconds')) >= 4)
    assert.equal(await statusOf(follower.port, '/readyz'), 200)
    assert.equal(free(await atFollower.call('GET', search, after(held))), free(before) - 1)

    await until('the database has been silent for long', async () => (await metric('chepiao_follower_data_age_seconds')) > 6)
    const forwarded = await hold(atFollower)
    assert.equal(forwarded.status, 201, forwarded.text)
    await freeze(leader.process)
    await until('it leaves the pool without the leader too', async () => (await statusOf(follower.port, '/readyz')) === 503)
    assert.equal((await atFollower.call('GET', search)).text, before.text)
    leader.process.kill('SIGCONT')
    await until('it is back in the pool', async () => (await statusOf(follower.port, '/readyz')) === 200)
    link.heal()
    assert.equal(free(await localAfter(atFollower, search, forwarded)), free(before) - 2)
  },

  async 'a write that waits for a frozen leader ends when the leader is gone, and is not sent again'() {
    const before = free(await localAfter(atFollower, search, await atLeader.call('GET', search)))
    await atFollower.call('GET', '/api/v1/orders', { token }) // leaves a connection open
    await freeze(leader.process)
    const longPolls = await metric('chepiao_forwarded_requests_in_flight')
    const write = { body: order(departure, 'AAA', 'CCC', ++passengers), token, key: 'in-doubt' }
    const waiting = atFollower.callOnce('POST', '/api/v1/orders', { ...write, timeout: 120_000 })
    await until('it is forwarded', async () => (await metric('chepiao_forwarded_requests_in_flight')) > longPolls)
    cluster.sql("UPDATE chepiao.leader SET address = '', renewals = renewals + 1")
    const lost = await waiting
    assert.deepEqual([lost.status, lost.body.code, lost.headers['retry-after']], [503, 'outcome_unknown', '1'])
    await leader.kill()

    const refused = await atFollower.callOnce('POST', '/api/v1/orders', write)
    assert.deepEqual([refused.status, refused.body.code, refused.headers['retry-after']], [503, 'no_leader', '1'])
    assert.equal((await atFollower.call('GET', search, { headers: { 'journal-position': '999999' } })).body.code, 'no_leader')
    assert.equal(free(await atFollower.call('GET', search, { headers: { cookie: 'chepiao_position=999999' } })), before)

    for (const path of ['/api/get_task', '/api/book_pnr', '/api/v1/agent/enrol']) {
      const { status, headers, body } = await atFollower.callOnce('POST', path, { body: {} })
      assert.deepEqual([status, headers['retry-after'], body.code, Object.keys(body).join()], [503, '1', 42901, 'code,msg,requestId,data,serverTime'])
    }

    await withStoreLocked({ database: cluster.url }, { table: 'chepiao_sales_journal.journal' }, async () => {
      cluster.sql("UPDATE chepiao.leader SET node = '', renewals = renewals + 1")
      await until('it is elected', () => follower.output.includes('won the lease'))
      assert.equal(await metric('chepiao_cluster_leader'), 0)
    })
    await until('the follower leads', async () => (await statusOf(follower.port, '/leaderz')) === 200)
    await until('it says so', async () => (await metric('chepiao_cluster_leader')) === 1)
    assert.match(follower.output, /took over the follower's state at row \d+, and applied [01] later rows/)
    assert.equal((await atFollower.call('POST', '/api/v1/orders', write)).status, 201)
    assert.equal(free(await atFollower.call('GET', search)), before - 1)
    assert.equal((await atFollower.call('GET', '/api/v1/orders?limit=100', { token })).body.orders.length, passengers)
  },
})
for (const each of [atLeader, atFollower, agency]) each.close()
if (process.exitCode !== 0) console.log(follower.output)
await follower.kill()
await cluster.stop()
