// Nodes that must not serve or lead: wrong settings, clocks, names and releases, and a database that has lost rows.
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { Clock, hour, removeClockFiles } from '../compat/lib/clock.mjs'
import { runCases } from '../dev/cases.mjs'
import { program, run, Server } from '../drill/server.mjs'
import { freeze } from '../support/freeze.mjs'
import { reservePorts } from './ports.mjs'
import { startTrialCluster } from './trial-cluster.mjs'
import { statusOf, until } from './wait.mjs'

const cluster = await startTrialCluster()
const nextPort = await reservePorts()
const key = join(cluster.folder, 'cluster.key')
assert.equal(run('keys', 'create', key).code, 0)
const node = (name, ...flags) => cluster.node(name, key, '--allow-no-standby', ...flags)
const reportOf = (name) => cluster.status().nodes.find((each) => each.name === name)
const isReady = async (server) => (await statusOf(server.port, '/readyz')) === 200
const leads = async (server) => (await statusOf(server.port, '/leaderz')) === 200
const check = (server) => spawnSync(program, ['check', ...server.arguments().slice(1)], { encoding: 'utf8', env: { ...process.env, ...server.env } }).stdout

// The problem is in the log, the status, the health check, the metrics and the report of `check`.
async function assertUnfit(server, name, code, detail) {
  const { problems } = await until(`${name} to be unfit`, () => reportOf(name).role === 'unfit' && reportOf(name))
  assert.deepEqual(problems.map((each) => each.code), [code])
  assert.match(problems[0].detail, detail)
  await until('the log line', () => server.output.includes(`is unfit: ${code}`))
  assert.match(run('cluster', 'status', '--database', cluster.url).out, new RegExp(`^${name}: ${code}`, 'm'))
  const get = (path) => fetch(`http://127.0.0.1:${server.port}${path}`, { headers: { connection: 'close' } })
  assert.equal((await (await get('/readyz')).json()).code, 'node_unfit')
  assert.match(await (await get('/metrics')).text(), /^chepiao_cluster_node_fit 0$/m)
  assert.match(check(server), new RegExp(`^FAILED +database +${code}`, 'm'))
}

// A node looks at the lease twenty times between two reports.
async function assertNobodyIsElected(name) {
  for (let reports = 0; reports < 2; ++reports) {
    const seenAt = () => cluster.sql(`SELECT seen_at FROM chepiao.node WHERE name = '${name}'`)
    const before = seenAt()
    await until('a report', () => seenAt() !== before)
  }
  assert.equal(cluster.status().leader, undefined)
}

let leader = node('first')
await leader.start()

await runCases({
  async 'a follower refuses at its start what would stop a leader'() {
    const other = createServer().listen(0, '127.0.0.1')
    await once(other, 'listening')
    const taken = `127.0.0.1:${other.address().port}`
    const broken = join(cluster.folder, 'broken.pem')
    writeFileSync(broken, 'not a certificate')
    for (const [flags, message] of [
      [['--mail-server', `smtp://127.0.0.1:${nextPort()}`], /email needs a sender/],
      [['--gtfs-rt-url', 'ftp://127.0.0.1/feed'], /http or https URL/],
      [['--peer-listen', taken], /cannot listen on/],
      [['--host-lines', taken], /cannot listen on/],
      [['--wire12306', '127.0.0.1:0', '--wire12306-certificate', broken, '--wire12306-key', broken], /cannot use the certificate .*broken\.pem/],
    ]) {
      const refused = node('refused', ...flags)
      await assert.rejects(refused.start().then(() => refused.kill()), /the server ended/, flags[0])
      await until(`the message for ${flags[0]}`, () => message.test(refused.output))
      assert.match(check(refused), flags[1] === taken ? /^warning +listeners .* is in use/m : new RegExp(`^FAILED .*${message.source}`, 'm'))
    }
    other.close()
  },

  async 'a node waits for a database that is away, and stops on a signal'() {
    const url = Object.assign(new URL(cluster.url), { port: nextPort() }).href
    const waiting = spawn(program, ['serve', '--database', url, '--key-file', key, '--data', join(cluster.folder, 'waiting'), '--listen', '127.0.0.1:0'])
    const exit = once(waiting, 'exit')
    let log = ''
    waiting.stderr.on('data', (part) => (log += part))
    await until('it waits', () => log.includes('waiting for the database'))
    waiting.kill('SIGTERM')
    assert.deepEqual(await exit, [0, null])
    const wrong = run('serve', '--database', cluster.url.replace(/postgres$/, 'absent'), '--key-file', key, '--data', join(cluster.folder, 'waiting'))
    assert.equal(wrong.code, 1)
  },

  async 'a second node of the same name is listed beside the first'() {
    const twin = new Server(join(cluster.folder, 'twin'), ...leader.settings)
    await twin.start()
    try {
      const { name } = await until('the twin', () => cluster.status().nodes.find((each) => each.name.startsWith('first~')))
      await assertUnfit(twin, name, 'name_taken', /^$/)
    } finally {
      await twin.stop()
    }
    assert.deepEqual(cluster.status().nodes.map(({ name, role }) => `${name} ${role}`), ['first leader'])
  },

  async 'too few connections make a follower unfit until the limit is raised'() {
    const limited = node('limited')
    await limited.start()
    cluster.sql('ALTER DATABASE postgres CONNECTION LIMIT 10')
    await assertUnfit(limited, 'limited', 'too_few_connections', /^10 < /)
    cluster.sql('ALTER DATABASE postgres CONNECTION LIMIT -1')
    await until('it is ready', () => isReady(limited))
    await limited.stop()
  },

  async 'nodes with a wrong clock or other settings are not elected, until the settings are accepted'() {
    const [fast, slow, stray] = [node('fast'), node('slow'), node('stray', '--sandbox', 'off', '--hold-seconds', '120')]
    fast.env = new Clock(Date.now() + 2 * hour).environment()
    slow.env = new Clock(Date.now() - 2 * hour).environment()
    await Promise.all([fast, slow, stray].map((each) => each.start()))
    await assertUnfit(fast, 'fast', 'clock_skew', /^\+7\d{3} s$/)
    await assertUnfit(slow, 'slow', 'clock_skew', /^-7\d{3} s$/)
    await assertUnfit(stray, 'stray', 'settings_differ', /^hold-seconds, sandbox$/)
    assert.match(stray.output, /accept-settings stray`/)
    await leader.stop()
    await assertNobodyIsElected('stray')
    for (const each of [fast, slow]) await each.stop().then(() => removeClockFiles(each.process.pid))

    assert.match(run('cluster', 'accept-settings', 'nobody', '--database', cluster.url).err, /unknown_node/)
    assert.match(run('cluster', 'accept-settings', 'stray', '--database', cluster.url).out, /^Changed: hold-seconds, sandbox$/m)
    await until('it leads', () => leads(stray))
    leader = stray
  },

  async 'the format is raised only when no node of an older release is live'() {
    const next = node('next', '--sandbox', 'off', '--hold-seconds', '120')
    await next.start()
    await until('it is ready', () => isReady(next))
    cluster.sql("INSERT INTO chepiao.node VALUES ('old', '0.2.0', 1, '', '', 0, 0, 1, now() + interval '1 hour'); UPDATE chepiao.leader SET format = 1")
    await leader.stop()
    await assertNobodyIsElected('next')
    assert.match(next.output, /does not lead until old is upgraded or stopped/)
    assert(await isReady(next))
    assert.equal(cluster.sql('SELECT format FROM chepiao.leader'), '1')
    cluster.sql("DELETE FROM chepiao.node WHERE name = 'old'")
    await until('it leads', () => leads(next))
    assert.equal(cluster.sql('SELECT format FROM chepiao.leader'), '5')

    // An old node that missed the raise can never lead, so nobody waits for it.
    cluster.sql("INSERT INTO chepiao.node VALUES ('old', '0.2.0', 1, '', '', 0, 0, 1, now() + interval '1 hour')")
    await next.stop()
    await next.start()
    await until('it leads again', () => leads(next))
    cluster.sql("DELETE FROM chepiao.node WHERE name = 'old'")
    leader = next
  },

  async 'no node follows a database that has lost rows, until they are back'() {
    const witness = node('witness', '--sandbox', 'off', '--hold-seconds', '120')
    await witness.start()
    await until('it has applied every row', () => reportOf('witness').role === 'follower' && reportOf('witness').lag_rows === 0)
    const journal = 'chepiao_sales_journal.journal'
    const reconnect = () => cluster.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'chepiao'")
    // The lease lasts, as after the loss of the primary with the leader.
    await leader.kill()
    await freeze(witness.process)
    reconnect()
    cluster.sql(`CREATE TABLE lost AS SELECT * FROM ${journal} ORDER BY seq DESC LIMIT 1; DELETE FROM ${journal} WHERE seq = (SELECT seq FROM lost);
      UPDATE chepiao_sales_journal.durable SET seq = seq - 1`)
    witness.process.kill('SIGCONT')
    await assertUnfit(witness, 'witness', 'database_behind', new RegExp(`^#${cluster.sql('SELECT seq FROM lost')}$`))
    await witness.stop()
    for (const each of [witness, witness, leader]) {
      await assert.rejects(each.start(), /the server ended/)
      await until('the message', () => each.output.includes('database_behind'))
    }
    cluster.sql(`INSERT INTO ${journal} SELECT * FROM lost; UPDATE chepiao.leader SET node = '', address = '', renewals = renewals + 1`)
    // It knew only the number of the row, which may be another by now.
    await assert.rejects(leader.start(), /the server ended/)
    await witness.start()
    await until('it leads', () => leads(witness))
    leader = witness
  },

  async 'a node brings other settings only if all others were stopped, not if one crashed'() {
    await leader.stop()
    // It opens its port after one lease and five seconds.
    const changed = new Server(join(cluster.folder, 'changed'), '--database', cluster.url, '--key-file', key, '--node', 'changed', '--allow-no-standby')
    await changed.start()
    await assertUnfit(changed, 'changed', 'settings_differ', /sandbox/).finally(() => changed.stop())
    cluster.sql("DELETE FROM chepiao.node WHERE name = 'next'")
    const alone = node('alone')
    await alone.start()
    assert(await leads(alone))
  },
})
await cluster.stop()
