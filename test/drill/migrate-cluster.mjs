// A cluster from its first key: its files, the commands on its nodes, key rotation, backup and restore.
import { randomBytes } from 'node:crypto'
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { statusOf, until } from '../cluster/wait.mjs'
import { Client, day, departureOn, order } from './client.mjs'
import { contentOf, Database, isRefused, onlyInOne, said } from './migrate-databases.mjs'
import { fetchWithRetry } from './retry-overloaded.mjs'
import { removeFolder, run, Server, writeLine } from './server.mjs'
import { zip } from './zip-writer.mjs'

const drafts = '/api/v1/admin/catalog/drafts'

class Scene {
  servers = []
  orders = []

  constructor(trial, check) {
    Object.assign(this, { trial, check, database: new Database(trial, 'shop') })
    this.key = this.at('shop.key')
  }

  at(name) {
    return join(this.trial.folder, name)
  }

  location(database = this.database) {
    return ['--database', database.url, '--key-file', this.key]
  }

  succeeds(what, done, pattern = /^/) {
    this.check(what, done.code === 0 && pattern.test(done.out), said(done))
  }

  refuses(what, done, code) {
    this.check(`${what} (${code})`, isRefused(done, code), said(done))
  }

  async start(name, ...flags) {
    const server = new Server(this.at(name), ...flags)
    this.servers.push(server)
    await server.start()
    await until(`${name} to be ready`, async () => (await statusOf(server.port, '/readyz')) === 200)
    return server
  }

  nodeFlags(name, location) {
    return [...location, '--node', name, '--allow-no-standby', '--lease-seconds', '600', '--backups', this.at('nightly')]
  }

  async lead(name, location = this.location()) {
    const node = await this.start(name, ...this.nodeFlags(name, location))
    await until(`${name} to lead`, async () => (await statusOf(node.port, '/leaderz')) === 200)
    return node
  }

  async with(server, action) {
    const client = new Client(server.port)
    try {
      return await action(client)
    } finally {
      client.close()
    }
  }

  async sell(client) {
    const departure = await departureOn(client, 'S0', 'S4', day(2))
    const held = await client.hold(this.token, order(departure.id, 'S0', 'S4', this.orders.length))
    const paid = await client.pay(this.token, held.body.order_id)
    if (paid.body.status !== 'TICKETED') throw new Error(`no ticket: ${held.text} ${paid.text}`)
    this.orders.push(held.body.order_id)
  }

  // What must be the same wherever the data is.
  answers(server) {
    const paths = [...this.orders.map((id) => `/api/v1/orders/${id}`), '/api/v1/me', '/api/v1/admin/catalog/versions', drafts, `${this.draft}/stations/S5`]
    return this.with(server, (client) => Promise.all(paths.map(async (path) => {
      const { status, body } = await client.call('GET', path, { token: this.token })
      return { path, status, body }
    })))
  }

  async expectAnswers(what, server) {
    const different = (await this.answers(server)).filter((each, i) => each.status !== 200 || !isDeepStrictEqual(each, this.expected[i]))
    this.check(what, different.length === 0, JSON.stringify(different))
  }

  files() {
    return run('files', 'list', '--database', this.database.url).out
  }
}

async function addDraft(scene, client) {
  const { body } = await client.call('POST', drafts, { token: scene.token, body: { name: 'A longer line' } })
  const path = `${drafts}/${body.id}`
  writeLine(scene.at('longer'), { seats: 100, stations: 6 })
  writeFileSync(scene.at('longer/map.png'), randomBytes(2_500_000)) // more than one chunk
  const archive = zip(readdirSync(scene.at('longer')).map((name) => [name, readFileSync(join(scene.at('longer'), name))]))
  const headers = { authorization: `Bearer ${scene.token}`, 'if-match': (await client.call('GET', path, { token: scene.token })).headers.etag }
  const upload = await fetchWithRetry(`http://127.0.0.1:${client.port}${path}/feed`, { method: 'PUT', headers, body: archive })
  if (!upload.ok) throw new Error(`upload: ${await upload.text()}`)
  await until('the upload to be read', async () => (await client.call('GET', `${path}/stations/S5`, { token: scene.token })).status === 200)
  return path
}

async function openShop(scene) {
  const { check } = scene
  scene.succeeds('a key file is created', run('keys', 'create', scene.key))
  scene.refuses('and never replaced', run('keys', 'create', scene.key), 'key_file_exists')
  const leader = await scene.lead('a')
  writeLine(scene.at('feed'), { seats: 100 })
  scene.succeeds('a timetable is imported through the leader', run('import', 'native', scene.at('feed'), '--data', leader.data))
  await scene.with(leader, async (client) => {
    scene.token = await client.signIn('planner')
    scene.succeeds('staff is appointed', run('staff', 'appoint', 'planner', '--data', leader.data))
    await scene.sell(client)
    scene.firstSale = scene.database.sql('SELECT max(seq) FROM chepiao_sales_journal.journal')
    writeFileSync(scene.at('feed/rates.csv'), 'kind,class,minor_per_1000_km,minimum\n,second,150000,100\n')
    scene.succeeds('a second version is imported', run('import', 'native', scene.at('feed'), '--data', leader.data))
    await scene.sell(client)
    const discarded = await addDraft(scene, client)
    scene.draft = await addDraft(scene, client)
    const { headers } = await client.call('GET', discarded, { token: scene.token })
    await client.call('DELETE', discarded, { token: scene.token, headers: { 'if-match': headers.etag } })
  })
  check('the database has the feed of the kept draft, and not of the deleted one', scene.files().match(/drafts\/.*\/source/g)?.length === 1, scene.files())
  check('it holds no content without a file', scene.database.sql('SELECT count(*) FROM chepiao.file_chunks WHERE digest NOT IN (SELECT digest FROM chepiao.files)') === '0')
  scene.succeeds('a job is paused', run('jobs', 'pause', 'forecasts', '--data', leader.data))
  scene.expected = await scene.answers(leader)
  return leader
}

async function rotateKeys(scene, leader) {
  const ownKey = scene.at('b.key')
  copyFileSync(scene.key, ownKey)
  const follower = await scene.start('b', ...scene.nodeFlags('b', ['--database', scene.database.url, '--key-file', ownKey]))
  for (const command of [['import', 'native', scene.at('feed')], ['staff'], ['backup', scene.at('never')], ['verify']]) {
    scene.refuses(`${command[0]} does not take a follower's caches for data`, run(...command, '--data', follower.data), 'node_folder')
  }
  const rotate = () => run('keys', 'rotate', '--data', leader.data)
  scene.refuses('a rotation needs a new key', rotate(), 'new_key_missing')
  copyFileSync(scene.key, scene.at('old.key'))
  run('keys', 'add', scene.key)
  const early = await until('the leader to report its new key', () => [rotate()].find((done) => !/yet: a/.test(done.err)))
  scene.check('it waits for every node', isRefused(early, 'new_key_missing') && early.err.includes('yet: b.'), said(early))
  copyFileSync(scene.key, ownKey)
  await until('the rotation', () => rotate().code === 0)
  await until('the re-encryption', () => run('keys', '--data', leader.data).out.includes('all personal data'))
  scene.refuses('the old key file opens nothing', run('verify', '--database', scene.database.url, '--key-file', scene.at('old.key')), 'key_mismatch')
  await follower.stop()
  writeFileSync(scene.key, `${readFileSync(scene.key, 'utf8').split('\n')[0]}\n`) // the operator drops the old key
}

async function backUp(scene, leader) {
  scene.refuses('a running cluster is not migrated', run('migrate', '--from', scene.database.url, '--key-file', scene.key, '--data', scene.at('never')), 'cluster_running')
  scene.succeeds('it is verified while it runs', run('verify', ...scene.location()), /2 orders[^]*clean/)
  scene.succeeds('and backed up', run('backup', scene.at('backup'), ...scene.location()))
  scene.succeeds('the backup is an ordinary folder', run('verify', '--data', scene.at('backup')), /2 orders[^]*clean/)
  const isIdle = () => /^backup .*waiting/m.test(run('jobs', '--data', leader.data).out)
  await until('the backup at the start', isIdle)
  const earlier = readdirSync(scene.at('nightly'))
  run('jobs', 'run', 'backup', '--data', leader.data)
  const nightly = await until('the nightly backup', () => isIdle() && readdirSync(scene.at('nightly')).find((name) => name.endsWith('Z') && !earlier.includes(name)))
  scene.succeeds('and so is the nightly one', run('verify', '--data', join(scene.at('nightly'), nightly)), /2 orders[^]*clean/)
}

async function loseDisk(scene, leader) {
  const pushKey = readFileSync(join(leader.data, 'web_push.key'))
  writeFileSync(scene.at('invoices.toml'), 'this is no TOML')
  scene.check('a file that no node could load is not stored', run('files', 'put', scene.at('invoices.toml'), '--database', scene.database.url).code === 1 && !scene.files().includes('invoices.toml'))
  writeFileSync(scene.at('quotas.toml'), 'channels = ["web"]\n')
  scene.succeeds('quotas.toml is stored', run('files', 'put', scene.at('quotas.toml'), '--database', scene.database.url))
  scene.expected.find(({ path }) => path.endsWith('/versions')).body.overridden.unshift('quotas')
  await leader.stop()
  scene.refuses('a node folder does not sell by itself', run('serve', '--data', leader.data, '--listen', '127.0.0.1:0'), 'node_folder')
  const catalog = contentOf(leader.data, 'catalogue')
  removeFolder(leader.data)
  const next = await scene.lead('a')
  await scene.expectAnswers('a node with an empty folder gives the same answers', next)
  const different = onlyInOne(catalog, contentOf(next.data, 'catalogue'))
  scene.check(`it has the ${catalog.length} files of the catalog and its drafts`, catalog.length > 8 && different.length === 0, different.join('\n'))
  scene.check('it has the generated key and the quotas', pushKey.equals(readFileSync(join(next.data, 'web_push.key'))) && existsSync(join(next.data, 'quotas.toml')))
  scene.succeeds('and the job is still paused', run('jobs', '--data', next.data), /forecasts .*paused/)
  await next.stop()
}

async function restore(scene) {
  const expectFirstSaleOnly = (what, server) => scene.with(server, async (client) => {
    const statuses = (await scene.answers(server)).slice(0, 2).map(({ status }) => status)
    const versions = JSON.parse(run('catalog', 'list', '--data', server.data, '--json').out).versions
    scene.check(what, isDeepStrictEqual(statuses, [200, 404]) && versions.length === 1, JSON.stringify({ statuses, versions }))
    await scene.sell(client)
    scene.orders.pop()
    await server.stop()
  })
  scene.refuses('a position beyond the backup is refused', run('restore', scene.at('backup'), '--data', scene.at('never'), '--until', '999999'), 'position_not_in_backup')
  mkdirSync(scene.at('backup/agency/screens'), { recursive: true })
  writeFileSync(scene.at('backup/agency/screens/picture.enc'), 'bytes')
  const untilFirstSale = ['--until', scene.firstSale]
  const restoredRows = new RegExp(`up to row ${scene.firstSale}\n`)
  scene.succeeds('a backup is restored to a position in a folder', run('restore', scene.at('backup'), '--data', scene.at('earlier'), ...untilFirstSale), restoredRows)
  await expectFirstSaleOnly('the later order and catalog version are gone, and it sells', await scene.start('earlier'))
  scene.succeeds('verify finds it clean', run('verify', '--data', scene.at('earlier')))

  const earlier = scene.location(new Database(scene.trial, 'earlier'))
  const serveA = () => run('serve', '--data', scene.at('a'), '--listen', '127.0.0.1:0', ...scene.nodeFlags('a', earlier))
  scene.refuses('a used node does not start a new shop in an empty database', serveA(), 'folder_foreign')
  scene.succeeds('the same position is restored into that database', run('restore', scene.at('backup'), ...earlier, ...untilFirstSale), restoredRows)
  const hasScreenshot = () => run('files', 'list', '--database', earlier[1]).out.includes('agency/screens/picture.enc')
  scene.check("with the backup's screenshots", hasScreenshot())
  await expectFirstSaleOnly('the node drops its later caches, and sells', await scene.lead('a', earlier))
  scene.check('the leader deletes a screenshot of no terminal in the database too', !hasScreenshot())
  scene.refuses('a restore does not overwrite a database', run('restore', scene.at('backup'), ...earlier), 'database_not_empty')
}

async function returnToFolder(scene) {
  scene.succeeds('the stopped cluster is migrated to a folder', run('migrate', '--from', scene.database.url, '--key-file', scene.key, '--data', scene.at('single')))
  const single = await scene.start('single')
  await scene.expectAnswers('which gives the same answers', single)
  await single.stop()
  const last = new Database(scene.trial, 'last')
  scene.refuses('a node does not take that folder for its cache', run('serve', '--data', single.data, '--listen', '127.0.0.1:0', ...scene.nodeFlags('c', scene.location(last))), 'folder_not_cache')
  scene.succeeds('it is migrated into a new database', run('migrate', '--data', single.data, '--to', last.url))
  await scene.expectAnswers('which gives them too', await scene.lead('c', scene.location(last)))
}

export async function newCluster(trial, check) {
  const scene = new Scene(trial, check)
  try {
    const leader = await openShop(scene)
    await rotateKeys(scene, leader)
    await backUp(scene, leader)
    await loseDisk(scene, leader)
    await restore(scene)
    await returnToFolder(scene)
  } finally {
    await Promise.all(scene.servers.map((server) => server.process && server.kill()))
  }
}
