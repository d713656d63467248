// Database trouble pauses the leader. The database is set up like a managed one: an ordinary role that owns nothing and sees no standbys.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { runCases } from '../dev/cases.mjs'
import { Client, day, departureOn, order } from '../drill/client.mjs'
import { withStoreLocked } from '../drill/postgres.mjs'
import { importLine, program, Server } from '../drill/server.mjs'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'
import { Proxy } from './proxy.mjs'
import { startTrialCluster } from './trial-cluster.mjs'
import { statusOf, until } from './wait.mjs'

const cluster = await startTrialCluster()
const urlWith = (parts) => Object.assign(new URL(cluster.url), { pathname: '/shop' }, parts).href

// A synchronous command would stall this process's proxy, which is an outage of its own.
const execute = (file, args) => promisify(execFile)(file, args, { timeout: 60_000, killSignal: 'SIGKILL' })
const sql = async (text) => (await execute('psql', ['-XAtq', urlWith({}), '-c', text])).stdout.trim()
const run = (...args) => execute(program, args).catch((failure) => failure).then(({ code = 0, stdout, stderr }) => ({ code, out: stdout, err: stderr }))

cluster.sql(`CREATE ROLE shop LOGIN PASSWORD '${new URL(cluster.url).password}'`)
cluster.sql('CREATE DATABASE shop')
await sql('GRANT CREATE ON DATABASE shop TO shop; REVOKE SELECT ON pg_stat_replication FROM PUBLIC')

const direct = urlWith({ username: 'shop' })
const link = await Proxy.open(Number(new URL(direct).port))
const key = join(cluster.folder, 'cluster.key')
importLine(cluster.folder, { seats: 100 })
assert.equal((await run('migrate', '--data', join(cluster.folder, 'data'), '--to', direct, '--key-file', key)).code, 0)

const nodes = []
function node(name, url, ...flags) {
  const limits = ['--unpaid-orders-per-account', '100', '--open-orders-per-account', '100']
  nodes.push(new Server(join(cluster.folder, name), '--database', url, '--key-file', key, '--node', name, '--lease-seconds', '3', ...limits, ...flags))
  return nodes.at(-1)
}
let leader = node('first', urlWith({ username: 'shop', port: link.port }), '--allow-no-standby')
let token, departure, standby
let holds = 0

const check = (...flags) => run('check', ...node('new', direct, ...flags).arguments().slice(1))
const epoch = () => sql('SELECT epoch FROM chepiao.leader')
const untilLeads = (server) => until('a leader', async () => (await statusOf(server.port, '/leaderz')) === 200)
const untilPaused = () => until('the pause', async () => (await statusOf(leader.port, '/leaderz')) === 503)
const untilSql = (what, query, value) => until(what, async () => (await sql(query)) === value)
const job = (command) => run('jobs', command, 'reports', '--data', leader.data)
const endSessions = (condition) => sql(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'shop' AND ${condition}`)

async function withClient(use) {
  const client = new Client(leader.port)
  return use(client).finally(() => client.close())
}
const call = (...args) => withClient((client) => client.callOnce(...args))
const hold = (n) => call('POST', '/api/v1/orders', { token, body: order(departure, 'S0', 'S1', n), key: `pause-hold-${n}` })

// A busy machine can pause the leader too, so this is a client that follows Retry-After.
const answered = (send) => until('an answer', () => send().then((response) => response.status !== 503 && response))

async function assertSells(n = ++holds) {
  assert.equal((await answered(() => hold(n))).status, 201)
  assert.equal((await answered(() => call('GET', '/api/v1/orders?limit=100', { token }))).body.orders.length, holds)
}

async function assertPaused() {
  await untilPaused()
  const refused = await hold(0)
  assert.deepEqual([refused.status, refused.body.code, refused.headers['retry-after']], [503, 'no_leader', '1'])
  const poll = await call('POST', '/api/get_task', { body: { wait: 0 } })
  assert.deepEqual([poll.status, poll.body.code], [503, 42901])
  assert.equal((await call('GET', '/readyz')).body.code, 'not_leader')
  assert.equal((await call('GET', '/healthz')).status, 200)
  assert.match((await call('GET', '/metrics')).text, /^chepiao_cluster_leader 0$/m)
}

/** `end` undoes what `begin` did. With `isWriting`, a hold is under way meanwhile. */
async function assertRidesOut(begin, end, { isWriting } = {}) {
  await untilLeads(leader)
  await until('the end of an earlier pause', () => leader.log.lastIndexOf('the leader pauses') <= leader.log.lastIndexOf('the leader resumes'))
  const before = { epoch: await epoch(), logged: leader.log.length }
  const log = () => leader.log.slice(before.logged)
  await begin()
  const n = ++holds
  if (isWriting) assert.equal((await hold(n)).status, 503)
  await assertPaused()
  await until('the log line', () => log().includes('the leader pauses'))
  await end()
  await assertSells(n)
  await until('the log line', () => log().includes('the leader resumes'))
  assert.equal(await epoch(), before.epoch)
  await untilSql('no more connections than a leader needs', "SELECT count(*) <= 25 FROM pg_stat_activity WHERE usename = 'shop'", 't')
}

async function requireStandby(name) {
  await sql(`ALTER SYSTEM SET synchronous_standby_names = '${name}'`)
  await sql('SELECT pg_reload_conf()')
  await untilSql('the setting', 'SHOW synchronous_standby_names', name)
}

async function assertExits(server, reason) {
  await until('the exit', () => server.process.exitCode !== null || server.process.signalCode !== null)
  assert.equal((await server.exit).code, 70)
  await until('the reason', () => reason.test(server.output))
}

// A commit that is held up on its way for seconds ends the leader, so no job may be writing when a case cuts the link.
// All jobs are due at the start. Pausing one waits until the last one's record is stored.
async function finishDueJobs() {
  await until('the daily jobs', async () => {
    const { text } = await call('GET', '/metrics')
    return text.match(/^chepiao_job_last_run_timestamp_seconds/gm).length === text.match(/^chepiao_job_failed/gm).length
  })
  await until('their record', async () => (await job('pause')).code === 0)
}

/** Resolves once the commit of the daily jobs' record has left, and its answer is held back. */
async function cutDuringJobRecord() {
  let writer, isCut
  link.onRequest = (bytes, client) => {
    if (bytes.includes('\0\0\0\x04jobs')) writer = client
    if (client !== writer || !bytes.includes('COMMIT')) return
    link.onRequest = () => {}
    link.block(['responses'])
    isCut = true
  }
  job('run') // its answer may wait for the link
  await until('the commit', () => isCut)
}

// The log comes last, because a report shows only the end of the output.
async function undoAndShowLogs() {
  const logs = nodes.filter((each) => each.process).map((each) => `The log of ${each.data}:\n${each.log}`)
  link.heal()
  standby?.kill('SIGCONT')
  await sql('SET synchronous_commit = off; ALTER ROLE shop LOGIN').catch((error) => console.log(error.message))
  console.log(logs.join('\n'))
}

await runCases({
  async 'a managed database needs only --allow-no-standby'() {
    assert.match((await check()).out, /^FAILED .*--allow-no-standby/m)
    const { code, out } = await check('--allow-no-standby')
    assert.equal(code, 0, out)
    assert.match(out, /^ok +settings +this folder has no timetable yet/m)
    await leader.start()
    await untilLeads(leader)
    await finishDueJobs()
    token = await withClient((client) => client.signIn('ada'))
    departure = (await withClient((client) => departureOn(client, 'S0', 'S1', day(3)))).id
    await assertSells()
    assert.match((await run('cluster', 'status', '--database', direct)).out, /^leader +first$/m)
  },

  async 'a terminal that meets a lock gets 503 too'() {
    const enrol = () => call('POST', '/api/v1/agent/enrol', { body: { code: 'A'.repeat(43) } })
    const refused = await withStoreLocked({ database: urlWith({}) }, { table: 'chepiao.fence' }, enrol)
    assert.deepEqual([refused.status, refused.headers['retry-after']], [503, '1'], refused.text)
  },

  async 'check and the status name the session that locks a table'() {
    const named = /table_locked: database session \d+ locks chepiao_sales_journal\.journal\. /
    await withStoreLocked({ database: urlWith({}) }, { table: 'chepiao_sales_journal.journal' }, async () => {
      assert.match((await check('--allow-no-standby')).out, named)
      assert.match((await run('cluster', 'status', '--database', direct)).err, named)
    })
    await assertSells()
    assert.equal((await run('cluster', 'status', '--database', direct)).err, '')
  },

  async 'a paused leader answers while a daily job waits for its commit'() {
    await assertRidesOut(cutDuringJobRecord, () => link.heal())
  },

  async 'a cut link is a pause, which ends event streams'() {
    const stream = await fetch(`http://127.0.0.1:${leader.port}/api/v1/departures/${departure}/availability?from=S0&to=S1`, { signal: AbortSignal.timeout(120_000) })
    assert.equal(stream.status, 200)
    await assertRidesOut(() => link.block(), () => stream.text().then(() => link.heal()), { isWriting: true })
  },

  async 'a database that is away is a pause'() {
    // The other sessions end once no commit is under way, because that would end the leader.
    await assertRidesOut(async () => {
      await sql('ALTER ROLE shop NOLOGIN')
      await endSessions("query LIKE '%UPDATE leader SET renewals%'")
      await untilPaused()
      await untilSql('the last commit', "SELECT count(*) FROM pg_stat_activity WHERE usename = 'shop' AND state <> 'idle'", '0')
      await endSessions('true')
    }, () => sql('ALTER ROLE shop LOGIN'))
  },

  async 'a frozen standby, which the role cannot see, is a pause'() {
    const wal = join(cluster.folder, 'wal')
    mkdirSync(wal)
    standby = spawn(join(POSTGRES_BIN, 'pg_receivewal'), ['-d', cluster.url, '-D', wal, '--synchronous', '--no-loop'], { stdio: 'ignore' })
    await untilSql('the standby', 'SELECT count(flush_lsn) FROM pg_stat_replication', '1')
    await requireStandby('pg_receivewal')
    const { code, out } = await check('--allow-no-standby')
    assert.equal(code, 0, out)
    await assertRidesOut(() => standby.kill('SIGSTOP'), () => standby.kill('SIGCONT'), { isWriting: true })
  },

  async 'a paused leader exits once it learns of its successor, and stores nothing late'() {
    await sql('GRANT SELECT ON pg_stat_replication TO PUBLIC')
    const [former, next] = [leader, node('second', direct)]
    link.block()
    assert.equal((await hold(0)).status, 503)
    await next.start()
    await untilLeads(next)
    await assertPaused()
    link.heal()
    await assertExits(former, /another node/)
    leader = next
    await assertSells()
  },

  async 'a database that stops waiting for its standby is a pause'() {
    await assertRidesOut(() => requireStandby(''), () => requireStandby('pg_receivewal'))
  },

  async 'a paused leader exits on SIGTERM'() {
    standby.kill('SIGSTOP')
    assert.equal((await hold(++holds)).status, 503)
    await untilPaused()
    leader.process.kill('SIGTERM')
    await assertExits(leader, /starting or stopping/)
    standby.kill('SIGCONT')
    await leader.start()
    await assertSells(holds)
  },

  async 'a leader exits if the database has lost writes'() {
    await untilSql('a renewal', 'SELECT renewals > 1 FROM chepiao.leader', 't')
    await sql('UPDATE chepiao.leader SET renewals = -1')
    await assertExits(leader, /has lost writes/)
    assert.equal((await run('verify', '--database', direct, '--key-file', key)).code, 0)
  },
}, { stopWith: undoAndShowLogs })
await Promise.all(nodes.map((each) => each.process && each.kill()))
if (standby?.kill('SIGKILL')) await once(standby, 'exit')
await cluster.stop()
