// The archive as an operator meets it, on one server and in a cluster: pruning, backups, restores and new nodes.
import assert from 'node:assert/strict'
import { cpSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { hour } from '../compat/lib/clock.mjs'
import { query } from '../compat/lib/sqlite.mjs'
import { runCases } from '../dev/cases.mjs'
import { Client, day, departureOn, order } from '../drill/client.mjs'
import { CounterOffice } from '../drill/counter-fixture.mjs'
import { importLine, run, Server } from '../drill/server.mjs'
import { finishDueJobs, runJob } from './daily-job.mjs'
import { startTrialCluster } from './trial-cluster.mjs'
import { statusOf, until } from './wait.mjs'

const cluster = await startTrialCluster()
const at = (...names) => join(cluster.folder, ...names)
const everyRun = ['--archive-base-days', '0']
const sold = []
const servers = []

function succeeds(...command) {
  const done = run(...command)
  assert.equal(done.code, 0, done.out + done.err)
  return done.out
}

function fails(message, ...command) {
  const done = run(...command)
  assert.notEqual(done.code, 0)
  assert.ok((done.out + done.err).includes(message), done.out + done.err)
}

async function started(folder, ...flags) {
  servers.push(new Server(at(folder), ...flags))
  await servers.at(-1).start()
  return servers.at(-1)
}

async function asBuyer(server, work) {
  const client = new Client(server.port)
  try {
    return await work(client, await client.signIn('buyer'))
  } finally {
    client.close()
  }
}

const sell = (server, count) =>
  asBuyer(server, async (client, token) => {
    const departure = await departureOn(client, 'S0', 'S4', day(2))
    for (let i = 0; i < count; ++i) {
      const held = await client.hold(token, order(departure.id, 'S0', 'S4', sold.length))
      assert.equal((await client.pay(token, held.body.order_id)).body.status, 'TICKETED')
      sold.push(held.body.order_id)
    }
  })

// The list comes from the read model, and the count of seats from the engine.
const assertHasSales = (server, expected = sold) =>
  asBuyer(server, async (client, token) => {
    const listed = async () => (await client.call('GET', '/api/v1/orders?limit=100', { token })).body.orders.map((each) => each.order_id)
    await until('the list of orders', async () => (await listed()).length === expected.length)
    assert.deepEqual((await listed()).reverse(), expected)
    assert.equal((await departureOn(client, 'S0', 'S4', day(2))).available, 100 - expected.length)
  })

async function stateRootOf(folder) {
  const server = await started(folder)
  await assertHasSales(server)
  await server.stop()
  return { root: server.output.match(/; epoch \d+, state (\w+)/)[1], output: server.output }
}

const verify = (...flags) => JSON.parse(run('verify', '--json', ...flags).out)
const firstSegment = (archive) => join(archive, 'segments', readdirSync(join(archive, 'segments')).sort()[0])
const key = at('cluster.key')
const database = (url = cluster.url) => ['--database', url, '--key-file', key]
const node = (name, ...flags) => cluster.node(name, key, '--allow-no-standby', ...flags)
const firstRowInDatabase = () => Number(cluster.sql('SELECT min(seq) FROM chepiao_sales_journal.journal'))

function assertFullJournal(name, ...source) {
  succeeds('backup', at(name), '--full-journal', ...source)
  const { clean, rows } = verify('--data', at(name), '--all')
  assert.equal(clean, true)
  assert.deepEqual(query(at(name, 'journal.db'), 'SELECT min(seq), count(*) FROM journal'), [`1|${rows}`])
  succeeds('restore', at(name), '--data', at(`${name}-restored`))
}

importLine(cluster.folder, { seats: 100 })
let leader
let rowAfterFirstSales

await runCases({
  async 'with no set-up, there is a base each week, and pruning from the second'() {
    const office = new CounterOffice()
    try {
      await office.open()
      const clerk = await office.person('clerk', 'clerk')
      const shift = await clerk.ok('POST', 'admin/shifts', { opening_float: 0 })
      await clerk.sell(office.order(2))
      await clerk.ok('GET', `admin/shifts/${shift.shift_id}`) // it waits until the cash is in sums.db
      for (const [days, outcome] of [[3, /nothing is old enough/], [4, /a base at row \d+, 0 rows pruned/], [3, /archived, 0 rows pruned/], [4, /a base at row \d+, [1-9]\d* rows pruned/]]) {
        await office.kill()
        office.clock.advance(days * 24 * hour)
        await office.start()
        await finishDueJobs(office.server)
        assert.match(office.server.output.match(/job archive[^;\n]*/)[0], outcome)
      }
    } finally {
      await office.close()
    }
  },

  async 'a young journal is left alone'() {
    const server = await started('data')
    await sell(server, 3)
    assert.match(await runJob(server, 'archive'), /sales: nothing is old enough/)
    await server.stop()
    assert.equal(existsSync(at('data/archive')), false)
    rowAfterFirstSales = verify('--data', at('data')).rows
  },

  async 'rows are pruned behind two bases, and nightly backups share their files'() {
    const server = await started('data', ...everyRun, '--backups', at('nightly'))
    for (let round = 0; round < 3; ++round) {
      await sell(server, 3)
      await server.stop() // which writes a snapshot for the base
      await server.start()
      const line = await runJob(server, 'archive')
      if (round > 0) assert.match(line, /sales: \d+ rows archived, a base at row \d+, [1-9]\d* rows pruned/)
    }
    assert.equal(readdirSync(at('data/archive/bases')).length, 2)
    const nightly = async () => {
      await sleep(1000) // a backup is named by its second
      return at('nightly', (await runJob(server, 'backup')).match(/chepiao-\S+/)[0])
    }
    const first = statSync(firstSegment(join(await nightly(), 'archive'))).ino
    await sell(server, 2)
    const second = await nightly()
    assert.equal(statSync(firstSegment(join(second, 'archive'))).ino, first)
    assert.equal(verify('--data', second, '--all').clean, true)
    assertFullJournal('full', '--data', at('data'))
    assertFullJournal('full-of-backup', '--data', second)
    await server.stop()
  },

  'verify continues from the base, and reports what --all does'() {
    const [routine, all] = [verify('--data', at('data')), verify('--data', at('data'), '--all')]
    assert.ok(routine.clean && routine.base_row > 0)
    assert.deepEqual({ ...routine, base_row: 0 }, all)
    assert.equal(all.tickets_live, sold.length)
  },

  async 'a restore gives the same state root from a base, from the first row, and after a rebuild'() {
    succeeds('backup', at('saved'), '--data', at('data'))
    for (const name of ['from-base', 'from-first-row', 'rebuilt']) succeeds('restore', at('saved'), '--data', at(name))
    rmSync(at('from-first-row/archive/bases'), { recursive: true })
    succeeds('rebuild', '--data', at('rebuilt'))
    const { root } = await stateRootOf('data')
    for (const [name, usesBase] of [['from-base', true], ['from-first-row', false], ['rebuilt', false]]) {
      const restored = await stateRootOf(name)
      assert.equal(restored.root, root, name)
      assert.equal(restored.output.includes('store.db is loaded from the base'), usesBase, name)
      assert.equal(verify('--data', at(name), '--all').clean, true, name)
    }
  },

  async 'a restore goes back to an archived row, and the journal is archived from there'() {
    succeeds('restore', at('saved'), '--data', at('earlier'), '--until', String(rowAfterFirstSales))
    const server = await started('earlier', ...everyRun)
    await assertHasSales(server, sold.slice(0, 3))
    assert.doesNotMatch(await runJob(server, 'archive'), /failed/)
    await server.stop()
    assert.equal(verify('--data', at('earlier'), '--all').clean, true)
  },

  async 'a missing or damaged segment is named, and stops pruning but not sales or backups'() {
    cpSync(at('data'), at('broken'), { recursive: true })
    const segment = firstSegment(at('broken/archive'))
    const bytes = readFileSync(segment)
    bytes[bytes.length >> 1] ^= 0xff
    writeFileSync(segment, bytes)
    fails(`the segment ${segment} is damaged`, 'verify', '--all', '--data', at('broken'))
    fails(segment, 'rebuild', '--data', at('broken'))
    rmSync(segment)
    const name = 'archive/segments/00000000000000000001-'
    fails(name, 'verify', '--data', at('broken'))
    fails(name, 'rebuild', '--data', at('broken'))
    const server = await started('broken', ...everyRun)
    await assertHasSales(server)
    assert.match(await runJob(server, 'archive'), /failed: archive_incomplete: .*segments\/0+1-/)
    fails(name, 'backup', at('incomplete'), '--data', at('broken'))
    await server.stop()
    fails(name, 'restore', at('incomplete'), '--data', at('partly'))
    await stateRootOf('partly')
  },

  async 'the archive moves to the folder that --archive names'() {
    const server = await started('data', '--archive', at('moved'))
    await server.stop()
    assert.ok(existsSync(firstSegment(at('moved/sales'))))
    assert.equal(verify('--data', at('data'), '--all').clean, true)
  },

  async 'another installation, a copy and a mistyped folder leave an archive whole'() {
    const files = () => readdirSync(at('moved/sales/segments')).concat(readdirSync(at('moved/sales/bases')))
    const before = files()
    await assert.rejects(started('earlier', '--archive', at('moved')), /archive_foreign/)
    await assert.rejects(started('new', '--archive', at('moved')), /archive_foreign/)
    await assert.rejects(started('earlier', '--archive', at('earlier')), /archive_misplaced/)
    cpSync(at('moved'), at('ownerless'), { recursive: true, filter: (path) => path !== at('moved/owner') })
    await assert.rejects(started('earlier', '--archive', at('ownerless')), /archive_foreign: .*\.seg/)
    assert.equal(verify('--data', at('earlier'), '--all').clean, true)

    cpSync(at('data'), at('copy'), { recursive: true })
    const copy = await started('copy', ...everyRun)
    assert.match(await runJob(copy, 'archive'), /failed: archive_foreign/)
    await copy.stop()
    const detached = await started('copy', ...everyRun, '--archive', at('of-copy'))
    assert.doesNotMatch(await runJob(detached, 'archive'), /failed/)
    await detached.stop()
    assert.equal(verify('--data', at('copy'), '--all').clean, true)
    assert.deepEqual(files(), before)
  },

  async 'a cluster takes over the archive, and prunes its table'() {
    succeeds('migrate', '--data', at('data'), '--to', cluster.url, '--key-file', key, '--archive', at('shared'))
    const before = firstRowInDatabase()
    assert.ok(before > 1)
    leader = node('first', '--archive', at('shared'), ...everyRun)
    await leader.start()
    await until('a leader', async () => (await statusOf(leader.port, '/leaderz')) === 200)
    await assertHasSales(leader)
    const early = node('early', '--archive', at('shared'))
    await early.start()
    await until('the node', async () => (await statusOf(early.port, '/readyz')) === 200)
    await early.stop()
    for (let round = 0; round < 3; ++round) {
      await sell(leader, 2)
      assert.doesNotMatch(await runJob(leader, 'archive'), /failed/)
    }
    assert.ok(firstRowInDatabase() > before)
  },

  async 'a cluster rotates its own backups, and keeps one with its key but another history'() {
    const fiveOn = (date) => [0, 1, 2, 3, 4].map((second) => at(`first/backups/chepiao-${date}T01000${second}Z`))
    const [foreign, own] = [fiveOn(day(-2)), fiveOn(day(-3))]
    succeeds('backup', foreign[0], '--data', at('earlier'))
    succeeds('backup', own[0], ...database(), '--archive', at('shared'))
    for (const [first, ...later] of [foreign, own]) for (const each of later) cpSync(first, each, { recursive: true })
    assert.doesNotMatch(await runJob(leader, 'backup'), /failed/)
    assert.ok(foreign.every(existsSync))
    assert.deepEqual(own.map(existsSync), [true, false, true, true, true])
  },

  async 'commands and nodes need the same archive'() {
    fails('archive_needed', 'backup', at('unsaved'), ...database())
    await assert.rejects(node('without').start(), /archive_needed/)
    rmSync(at('early/archive')) // the link: now it is a node from before the cluster had an archive
    await assert.rejects(node('early').start(), /archive_needed/)
    await assert.rejects(node('mistyped', '--archive', at('sharde')).start(), /archive_needed/)
    cpSync(at('shared'), at('unshared'), { recursive: true, filter: (path) => path !== at('shared/id') })
    const other = node('other', '--archive', at('unshared'))
    await other.start()
    await until('the problem', () => /settings_differ.*archive/.test(other.output))
    await other.stop()
  },

  async 'a new node starts from the base, and takes over'() {
    const second = node('second', '--archive', at('shared'))
    await second.start()
    await until('the node', async () => (await statusOf(second.port, '/readyz')) === 200)
    assert.match(second.output, /store.db is loaded from the base/)
    await leader.stop()
    await until('the takeover', async () => (await statusOf(second.port, '/leaderz')) === 200)
    await sell(second, 1)
    await assertHasSales(second)
    await second.stop()
  },

  async "a cluster's backup is whole, and is restored into a database with or without an archive"() {
    const withArchive = [...database(), '--archive', at('shared')]
    assert.equal(verify(...withArchive, '--all').tickets_live, sold.length)
    assert.ok(verify(...withArchive).base_row > 0)
    succeeds('backup', at('of-cluster'), ...withArchive)
    assertFullJournal('full-of-cluster', ...withArchive)
    cluster.sql('CREATE DATABASE restored')
    const restored = database(cluster.url.replace(/postgres$/, 'restored'))
    fails('archive_foreign', 'restore', at('saved'), ...restored, '--archive', at('shared'))
    succeeds('restore', at('of-cluster'), ...restored)
    assert.equal(verify(...restored).tickets_live, sold.length)
    succeeds('migrate', '--data', at('back'), '--from', cluster.url, '--key-file', key, '--archive', at('shared'))
    renameSync(at('shared'), at('gone'))
    await stateRootOf('back')
  },
})
await Promise.all(servers.map((server) => server.kill()))
await cluster.stop()
