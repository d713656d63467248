// Each store in turn is damaged, and loses its tables under a running server; then the disk is full.
import { execFileSync } from 'node:child_process'
import { closeSync, cpSync, existsSync, openSync, readdirSync, rmSync, writeFileSync, writeSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Branches, errorOf, flight } from './branch-fixture.mjs'
import { program, run } from './server.mjs'

export const title = 'failures: a damaged store, a broken table and a full disk are named, and nothing acknowledged is lost'

const shim = process.env.CHEPIAO_FORGET ?? join(dirname(program), 'chepiao_forget.so')
const sql = (file, text) => execFileSync('sqlite3', ['-cmd', '.timeout 5000', file, text], { encoding: 'utf8' }).trim().split('\n')
const tablesOf = (file) => sql(file, "SELECT name FROM sqlite_master WHERE type = 'table' AND rootpage > 0 AND name NOT LIKE 'sqlite%'")
const storesIn = (data) => ['', 'agency/'].flatMap((folder) => readdirSync(join(data, folder)).filter((name) => name.endsWith('.db')).map((name) => folder + name))

// A request of each group of routes, with the store behind it.
const requests = [
  ['identity.db', 'GET', 'me/travellers'],
  ['identity.db', 'GET', 'admin/customers'],
  ['store.db', 'GET', 'orders'],
  ['reporting.db', 'GET', 'admin/orders'],
  ['sums.db', 'GET', 'admin/cash-reconciliation'],
  ['back_office.db', 'GET', 'admin/shifts'],
  ['back_office.db', 'GET', 'admin/report-schedules'],
  ['logbook.db', 'GET', 'admin/logbook'],
  ['outbox.db', 'GET', 'admin/letters?status=failed'],
  ['watch.db', 'GET', 'watch-jobs'],
  ['agency.db', 'PUT', 'admin/agency/offices/CAN001', { name: 'New', kind: 'air' }],
  ['host.db', 'GET', 'admin/agency/offices/AAA001/pnrs/HX3K9Q'],
  ['agency/bureau.db', 'GET', 'admin/agency/tasks'],
  ['agency/traces.db', 'GET', 'admin/agency/calls'],
]

function overwriteRootPages(file) {
  const [size] = sql(file, 'PRAGMA page_size').map(Number)
  const pages = sql(file, "SELECT rootpage FROM sqlite_master WHERE type = 'table' AND rootpage > 0").map(Number)
  const handle = openSync(file, 'r+')
  for (const page of pages) writeSync(handle, Buffer.alloc(size, 0xa5), 0, size, (page - 1) * size)
  closeSync(handle)
}

// A background thread or a job may log after the response.
async function logs(server, pattern) {
  for (const end = Date.now() + 5_000; !pattern.test(server.output) && Date.now() < end; ) await new Promise((resolve) => setTimeout(resolve, 10))
  return pattern.test(server.output)
}

async function acknowledgedState({ owner }, { order, task }) {
  const [now, done] = [await owner.call('GET', `orders/${order.order_id}`), await owner.call('GET', `tasks/${task.task_id}`)]
  return JSON.stringify([now.body.status, now.body.tickets, done.body.state, done.body.pnr, await owner.balance()])
}

async function damageEachStore(check, branches, sound, isIntact) {
  const { server, folder } = branches
  for (const store of storesIn(sound)) {
    const reset = () => rmSync(server.data, { recursive: true, force: true })
    reset()
    cpSync(sound, server.data, { recursive: true })
    overwriteRootPages(join(server.data, store))
    const named = new RegExp(`${store}.*(damaged|malformed)|damaged.*${store}`)
    const names = ({ code, out, err }) => code !== 0 && named.test(out + err)
    const copy = join(folder, 'copy')
    const [verified, copied] = [server.verify(), run('backup', copy, '--data', server.data)]
    // A backup leaves out what a restore rebuilds, and only warns of what a server replaces.
    const isBackupRight = names(copied) || (copied.code === 0 && (!existsSync(join(copy, store)) || (store === 'agency/traces.db' && named.test(copied.out + copied.err))))
    rmSync(copy, { recursive: true, force: true })

    if (await branches.start().then(() => true, () => false)) {
      for (const [, ...request] of requests.filter(([name]) => name === store)) await branches.boss.call(...request)
      // No route reads some stores, but the daily backup reads all.
      if (!requests.some(([name]) => name === store)) run('jobs', 'run', 'backup', '--data', server.data)
    }
    const isLogged = await logs(server, named)
    const { output } = server
    await server.kill()

    reset()
    const restored = run('restore', join(folder, 'backup'), '--data', server.data)
    await branches.start()
    const outcomes = { verify: names(verified), backup: isBackupRight, server: isLogged, restore: restored.code === 0 && (await isIntact()) }
    await server.kill()
    check(`${store} damaged: verify, backup and the server name it, and the last backup has everything`, Object.values(outcomes).every(Boolean),
      `${JSON.stringify(outcomes)}\n${verified.out}${verified.err}${copied.out}${copied.err}${output}`)
  }
}

async function breakTables(check, branches, isIntact) {
  const { server } = branches
  const failures = async () => [...(await branches.client.call('GET', '/metrics')).text.matchAll(/^chepiao_http_failures_total\{.*\} (\d+)$/gm)].reduce((sum, [, n]) => sum + Number(n), 0)
  for (const [store, ...request] of requests) {
    await branches.start()
    const file = join(server.data, store)
    const before = [(await branches.boss.call(request[0], request[1], request[2] && { ...request[2], name: 'Old' })).status, await failures()]
    // Without these, the caller could not be recognised.
    const tables = tablesOf(file).filter((name) => store !== 'identity.db' || /travellers|phones/.test(name))
    const rename = (from, to) => sql(file, `PRAGMA legacy_alter_table = 1; BEGIN; ${tables.map((name) => `ALTER TABLE "${name}${from}" RENAME TO "${name}${to}";`).join('')} COMMIT`)
    rename('', '_gone')
    const answer = await branches.boss.call(...request)
    const outcomes = [before[0] < 300, errorOf(answer), await logs(server, new RegExp(`${store}.*no such table`)), (await failures()) > before[1]]
    if (store === 'agency/bureau.db') {
      check('the server outlives a failed background read of agency/bureau.db',
        (await logs(server, /reading new agency notices failed/)) && (await branches.owner.call('GET', 'orders')).status === 200, server.output)
    }
    const { output } = server
    await server.kill()
    rename('_gone', '')
    check(`${request[0]} ${request[1]} without the tables of ${store}: storage_failed, a log line and a metric`, outcomes.join() === 'true,storage_failed,true,true', `${outcomes} ${answer.text}\n${output}`)
  }
  await branches.start()
  check('with its tables back, everything is there', await isIntact())
  await server.stop()
}

async function failAgencyWrites(check, branches, isIntact) {
  const { server, boss, owner } = branches
  const broken = join(branches.folder, 'broken')
  const recharge = () => boss.call('POST', 'admin/agency/members/rival/funds', { kind: 'recharge', amount: '1', remark: 'bank transfer' })
  for (const store of ['agency/journal.db', 'agency/bureau.db']) {
    server.env = { LD_PRELOAD: shim, FORGET_FOLDER: server.data, FORGET_HOW: 'eio', FORGET_WHILE: broken, FORGET_ONLY: store }
    await branches.start()
    writeFileSync(broken, '')
    const answers = [await recharge()]
    rmSync(broken)
    answers.push(await recharge())
    const poll = await branches.terminal.call('/api/get_task', {})
    check(`after an I/O error in ${store}, agencies and terminals are refused`, answers.map(errorOf).join() === 'storage_failed,storage_failed' && poll.code !== 0, `${answers.map(errorOf)} ${JSON.stringify(poll)}`)
    const { health } = await boss.ok('GET', 'admin/dashboard')
    check('tickets are still sold, and the dashboard names the folder', (await branches.buy(owner)).status === 'TICKETED' && health.damaged_stores.includes('agency'), JSON.stringify(health))
    const { code } = await server.stop()
    server.env = {}
    await branches.start()
    check('after a restart everything is there and works', code === 0 && (await isIntact()) && (await recharge()).status < 300)
    await server.stop()
  }
}

async function fillDisk(check, branches, isIntact) {
  const { server, boss, owner } = branches
  const full = join(branches.folder, 'full')
  server.env = { LD_PRELOAD: shim, FORGET_FOLDER: server.data, FORGET_HOW: 'enospc', FORGET_WHILE: full }
  await branches.start()
  writeFileSync(full, '')
  const writes = {
    'a counter sale': () => boss.call('POST', 'admin/counter/orders', branches.order()),
    'an order': () => owner.call('POST', 'orders', branches.order()),
    'a shift': () => boss.call('POST', 'admin/shifts', { opening_float: 0 }),
    'an office': () => boss.call('PUT', 'admin/agency/offices/CAN002', { name: 'New', kind: 'air' }),
    'a key': () => owner.call('POST', 'agency/keys', { name: 'new', tier: 'raw' }),
  }
  for (const [what, write] of Object.entries(writes)) {
    const answer = await write()
    check(`on a full disk ${what} is refused as storage_full`, errorOf(answer) === 'storage_full', answer.text)
  }
  const reads = await Promise.all(['orders', 'me', 'tasks', 'agency/funds'].map(async (path) => (await owner.call('GET', path)).status))
  check('reads go on, and the log names the cause', reads.join() === '200,200,200,200' && (await isIntact()) && (await logs(server, /storage_full|disk is full/)), `${reads}\n${server.output}`)
  rmSync(full)
  const sold = await branches.buy(owner)
  await server.stop()
  check('with room it sells again, and verifies', sold.status === 'TICKETED' && server.verify().clean)
}

export async function drill(check) {
  const branches = new Branches()
  const { server, folder } = branches
  try {
    server.settings.push('--mail-server', join(folder, 'mail'), '--mail-from', 'tickets@example.org', '--backups', join(folder, 'nightly'))
    await branches.open()
    const made = { order: await branches.buy(branches.owner), task: await branches.task(branches.owner, 'book_pnr', flight, { result: { pnr: 'HX3K9' } }) }
    const acknowledged = await acknowledgedState(branches, made)
    const isIntact = async () => (await acknowledgedState(branches, made)) === acknowledged
    await server.stop()
    check('a sound folder is backed up', run('backup', join(folder, 'backup'), '--data', server.data).code === 0)
    const sound = join(folder, 'sound')
    cpSync(server.data, sound, { recursive: true })
    await damageEachStore(check, branches, sound, isIntact)
    await breakTables(check, branches, isIntact)
    await failAgencyWrites(check, branches, isIntact)
    await fillDisk(check, branches, isIntact)
  } finally {
    await branches.close()
  }
}
