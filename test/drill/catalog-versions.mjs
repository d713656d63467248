// Catalog versions through the command line and the API: an empty start, live imports, conflicts, rollback, backups and crashes.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Client, day, order } from './client.mjs'
import { newFolder, program, removeFolder, run, Server, writeLine } from './server.mjs'

export const title = 'catalog-versions: the catalog changes while selling, and a crash loses no version'

const versions = '/api/v1/admin/catalog/versions'
const shim = process.env.CHEPIAO_FORGET ?? join(dirname(program), 'chepiao_forget.so')
const said = (done) => `${done.code} ${done.out}${done.err}`
const inBackground = async (...args) => (await once(spawn(program, args, { stdio: 'ignore' }), 'exit'))[0]

class Shop {
  constructor(folder, ...flags) {
    this.folder = folder
    this.data = join(folder, 'data')
    this.server = new Server(this.data, ...flags)
  }

  async start() {
    await this.server.start()
    this.client?.close()
    this.client = new Client(this.server.port)
  }

  // The arguments that import the drill line with this fare from S0 to S4.
  importOf(fare, { files = {}, ...line } = {}) {
    const feed = join(this.folder, 'feed')
    rmSync(feed, { recursive: true, force: true })
    writeLine(feed, { seats: 100, services: 2, ...line })
    // Each train arrives at another second, or one would count as the other under a new number.
    const stops = readFileSync(join(feed, 'stops.csv'), 'utf8').replace(/^(X(\d),\d,S4,\d+:\d+):00/gm, '$1:0$2')
    writeFileSync(join(feed, 'stops.csv'), stops)
    const fares = { 'fares.csv': `kind,from,to,class,amount\n,S0,S4,second,${fare}\n` }
    for (const [name, text] of Object.entries({ ...fares, ...files })) writeFileSync(join(feed, name), text)
    return ['import', 'native', feed, '--data', this.data]
  }

  catalog(...args) {
    return run('catalog', ...args, '--data', this.data)
  }

  call(method, path, body) {
    return this.client.call(method, path, { token: this.token, body })
  }

  async journey(train = 'X1') {
    const { body } = await this.call('GET', `/api/v1/journeys?from=S0&to=S4&date=${day(3)}`)
    return body.journeys?.find((each) => each.legs[0].service === train)
  }

  async fare() {
    return (await this.journey())?.classes[0].price.amount
  }

  async inForce() {
    return (await this.call('GET', versions)).body.in_force
  }
}

async function emptyStart(check, shop) {
  await shop.start()
  shop.token = await shop.client.signIn('planner')
  run('staff', 'appoint', 'planner', '--data', shop.data)
  const listed = await shop.call('GET', versions)
  check('a server starts on a missing folder, without a version', listed.body?.in_force === 0 && listed.body.versions.length === 0, listed.text)
  const first = run(...shop.importOf(20_000), '--comment', '首个版本')
  check('the first import goes on sale without a restart', first.code === 0 && await shop.fare() === 20_000, said(first))
  const held = await shop.client.hold(shop.token, order((await shop.journey('X2')).legs[0].departure_id, 'S0', 'S4', 1))
  shop.order = (await shop.client.pay(shop.token, held.body.order_id)).body
}

async function liveImports(check, shop) {
  const dry = run(...shop.importOf(21_000, { departs: '21:50:00' }), '--dry-run', '--json')
  const impact = JSON.parse(dry.out).impact
  check('a dry run names the retimed train, and changes nothing',
    impact?.listed[0].train === 'X2' && impact.listed[0].largest_shift_seconds === -7200 && impact.totals.fee_free === 1 && await shop.inForce() === 1, said(dry))
  const bad = run(...shop.importOf(21_000, { files: { 'selling.toml': 'hold-seconds = 0\n' } }), '--json')
  check('a bad setting is refused with its line', bad.code === 3 && JSON.parse(bad.out).error.code === 'bad_settings' && /line 1: hold-seconds/.test(bad.err), said(bad))
  const refused = run(...shop.importOf(21_000, { services: 1 }))
  check('removing a train with a ticket is refused by its number', refused.code === 4 && refused.err.includes(`X2 ${day(3)}`), said(refused))
  check('neither changed the version in force', await shop.fare() === 20_000 && JSON.parse(shop.catalog('list', '--json').out).versions.length === 1)

  const raised = run(...shop.importOf(21_000, { files: { 'selling.toml': 'hold-seconds = 120\npresale-days = 20\n' } }), '--json')
  const settings = (await shop.call('GET', '/api/v1/settings')).body
  check('a fare and a setting change while selling', JSON.parse(raised.out).version?.number === 2 && await shop.fare() === 21_000 && settings.presale_days === 20, said(raised))
  check('a flag that was given takes precedence, even with its default value',
    settings.hold_seconds === 600 && JSON.parse(raised.out).overridden.includes('settings.hold-seconds'), JSON.stringify(settings))
  const diff = shop.catalog('diff')
  check('the difference shows both', diff.out.includes('200.00 -> 210.00') && diff.out.includes('Texts: settings'), said(diff))
  const later = run(...shop.importOf(29_000), '--at', `${day(2)} 04:00`, '--json')
  const { scheduled } = JSON.parse(later.out)
  check('an import can be scheduled in the operator\'s zone', scheduled?.at === `${day(2)}T04:00:00+08:00` && await shop.fare() === 21_000
    && (await shop.call('GET', `/api/v1/admin/catalog/drafts/${scheduled.draft}`)).status === 200, said(later))
  check('but not for the past', run(...shop.importOf(29_000), '--at', `${day(-1)} 04:00`).code === 2)
  check('the metric has the version', /^chepiao_catalog_version 2$/m.test((await shop.call('GET', '/metrics')).text))
}

async function rollbacks(check, shop) {
  const added = run(...shop.importOf(21_000, { services: 3 }))
  const held = await shop.client.hold(shop.token, order((await shop.journey('X3')).legs[0].departure_id, 'S0', 'S4', 2))
  await shop.client.pay(shop.token, held.body.order_id)
  const kept = (await shop.call('GET', `${versions}/3`)).body
  check('an import keeps the settings of its parent', added.code === 0 && kept.texts.settings.includes('presale-days = 20'), said(added))
  const difference = (await shop.call('GET', `${versions}/3/difference?from=1`)).body.difference
  check('the API compares any two versions', difference.services.items.map((each) => `${each.change} ${each.name}`).join() === 'added X3' && difference.fares.changed === 1, JSON.stringify(difference))

  const conflict = await shop.call('POST', `${versions}/1/rollback`, {})
  check('a rollback that strands a ticket answers with the impact', conflict.status === 409 && conflict.body.code === 'catalog_conflict' && conflict.body.impact.listed[0].train === 'X3', conflict.text)
  const request = { parent: 3, on_conflict: 'refund', comment: 'too dear' }
  const dry = await shop.call('POST', `${versions}/1/rollback`, { ...request, dry_run: true })
  check('its dry run makes no version', dry.body.version === null && dry.body.impact.totals.lost === 1 && await shop.inForce() === 3, dry.text)
  const done = await shop.call('POST', `${versions}/1/rollback`, request)
  check('with a refund it becomes a new version', done.body.version?.number === 4 && done.body.version.restores === 1 && done.body.version.author === 'planner'
    && await shop.fare() === 20_000 && !await shop.journey('X3'), done.text)
  check('a repeated request is outdated', (await shop.call('POST', `${versions}/1/rollback`, request)).body.code === 'catalog_outdated')
  check('an unknown version is 404', (await shop.call('GET', `${versions}/9`)).body.code === 'unknown_version')
  const audit = (await shop.call('GET', '/api/v1/admin/logbook')).text
  check('imports and rollbacks are audited', audit.includes('catalog import') && audit.includes('/rollback'), audit)
}

async function stoppedServer(check, shop) {
  await shop.server.stop()
  cpSync(join(shop.data, 'catalogue'), join(shop.folder, 'earlier/catalogue'), { recursive: true })
  cpSync(join(shop.data, 'stores.json'), join(shop.folder, 'earlier/stores.json'))
  const refused = run(...shop.importOf(22_000, { services: 1 }), '--json')
  check('a stopped folder reports the same conflict', refused.code === 4 && JSON.parse(refused.out).conflicts[0].service === 'X2', said(refused))
  const back = shop.catalog('rollback', '2')
  await shop.start()
  check('what is stored meanwhile is in force at the next start', back.code === 0 && await shop.fare() === 21_000 && await shop.inForce() === 5, said(back))

  const stale = new Server(join(shop.folder, 'stale'))
  run('backup', stale.data, '--data', shop.data)
  rmSync(join(stale.data, 'catalogue'), { recursive: true })
  cpSync(join(shop.folder, 'earlier'), stale.data, { recursive: true })
  const verified = stale.verify()
  const started = await stale.start().then(() => stale.kill(), () => undefined)
  check('a catalog that is older than the journal is noticed',
    verified.code === 5 && JSON.parse(verified.out).catalog.includes('version 5') && !started && stale.output.includes('catalog_version_missing'), said(verified) + stale.output)
}

async function fullDisk(check, shop) {
  const full = join(shop.folder, 'full')
  await shop.server.stop()
  shop.server.env = { LD_PRELOAD: shim, FORGET_FOLDER: shop.data, FORGET_HOW: 'enospc', FORGET_WHILE: full, FORGET_ONLY: 'journal.db' }
  await shop.start()
  writeFileSync(full, '')
  const waiting = run(...shop.importOf(23_000))
  const stopped = await shop.server.stop()
  rmSync(full)
  shop.server.env = {}
  await shop.start()
  check('on a full disk an import says so, the server still stops, and the next start completes it',
    waiting.code === 1 && waiting.err.includes('disk is full') && stopped.signal === null && await shop.fare() === 23_000, said(waiting))
}

// Each round kills the server as soon as the store names the new version, or else after the import.
async function crashes(check, shop, rounds) {
  const wrong = []
  const current = () => Number(readFileSync(join(shop.data, 'catalogue/current'), 'utf8'))
  for (let round = 0; round < rounds; ++round) {
    const [before, fare] = [current(), 30_000 + 100 * round]
    let code
    const imported = inBackground(...shop.importOf(fare)).then((ended) => { code = ended })
    while (code === undefined && (round % 2 === 1 || current() === before)) await new Promise(setImmediate)
    await shop.server.kill()
    await imported
    await shop.start()
    if (await shop.fare() !== fare || await shop.inForce() !== before + 1) wrong.push(`round ${round}: exit code ${code}, fare ${await shop.fare()}`)
  }
  check(`after ${rounds} kills around an activation, the stored version is in force`, wrong.length === 0, wrong.join('\n'))

  const target = join(shop.folder, 'backup')
  const codes = await Promise.all([inBackground(...shop.importOf(25_000)), inBackground('backup', target, '--data', shop.data)])
  const restored = new Shop(join(shop.folder, 'restored'))
  run('restore', target, '--data', restored.data)
  await restored.start()
  restored.token = shop.token
  const found = await restored.call('GET', `/api/v1/orders/${shop.order.order_id}`)
  check('a backup during an import is whole', codes.join() === '0,0' && found.body.status === 'TICKETED'
    && (await restored.call('GET', `${versions}/1`)).body.version.comment === '首个版本', `${codes} ${found.text}`)
  for (const each of [shop, restored]) {
    each.client.close()
    await each.server.stop()
    check('the folder verifies', each.server.verify().clean, said(each.server.verify()))
  }
}

export async function drill(check, { short }) {
  const shop = new Shop(newFolder('catalog-versions'), '--hold-seconds', '600')
  try {
    await emptyStart(check, shop)
    await liveImports(check, shop)
    await rollbacks(check, shop)
    await stoppedServer(check, shop)
    await fullDisk(check, shop)
    await crashes(check, shop, short ? 2 : 30)
  } finally {
    await shop.server.kill()
    removeFolder(shop.folder)
  }
}
