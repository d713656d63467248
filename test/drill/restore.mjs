// What a restore reads, what it reports, and what a server does with the result.
import { spawn } from 'node:child_process'
import { createHash, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { reservePorts } from '../cluster/ports.mjs'
import { Proxy } from '../cluster/proxy.mjs'
import { statusOf, until } from '../cluster/wait.mjs'
import { Client, day, departureOn, order } from './client.mjs'
import { importLine, newFolder, program, removeFolder, Server } from './server.mjs'

export const title = 'restore: the backup stays as it is, later payments are listed, and a rehearsal sends nothing'

const invoiceTerms = '[seller]\nname = "Line Ltd"\ntax_number = "91110000EXAMPLE000"\naddress = "1 Station Road"\ncountry = "CN"\n[[tax]]\nfrom = 2019-04-01\npermille = 90\n'

// It does not block, because the way to Stripe leads through this process.
async function execute(command, ...words) {
  const child = spawn(command, words)
  let out = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => (out += part))
  return { code: (await once(child, 'close'))[0], out }
}
const run = (...words) => execute(program, ...words)

const readOnlyMount = 'mount --bind "$0" "$0" && mount -o remount,bind,ro "$0" && exec "$@"'
const withReadOnly = (folder, ...command) => execute('unshare', '-rm', 'sh', '-c', readOnlyMount, folder, ...command)

function stateOf(path) {
  const info = statSync(path)
  if (info.isDirectory()) return `${info.mtimeMs} {${readdirSync(path).map((name) => `${name}: ${stateOf(join(path, name))}`).join()}}`
  return info.isFile() ? `${info.mtimeMs} ${createHash('sha256').update(readFileSync(path)).digest('hex')}` : ''
}

class Scene {
  folder = newFolder('restore')
  travellers = 0
  requestsToStripe = 0

  constructor(check, skip) {
    Object.assign(this, { check, skip })
  }

  at = (name) => join(this.folder, name)
  call = (method, path, body) => this.client.call(method, `/api/v1/${path}`, { token: this.token, body, key: randomUUID() })
  restore = (name, ...flags) => run('restore', this.at('backup'), '--data', this.at(name), ...flags)
  invoice = async ({ id }) => (await this.call('PUT', `orders/${id}/invoice`, { name: 'Sample & Sons' })).body.invoices.at(-1).number
  refundsAtStripe = async () => (await (await fetch(`${this.stripeUrl}/stripe/v1/refunds?limit=100`, { headers: { authorization: `Bearer ${this.stripeKey}` } })).json()).data.length

  // Always on one port, to which the emulator sends its notices.
  async start(name, ...flags) {
    const port = this.server?.port ?? 0
    await this.stop()
    this.server = Object.assign(new Server(this.at(name), ...flags), { port })
    await this.server.start()
    this.client = new Client(this.server.port)
    this.token = await this.client.signIn('chief')
  }

  async stop() {
    this.client?.close()
    await this.server?.stop()
  }

  async connectStripe() {
    const port = (await reservePorts())()
    this.emulators = spawn(join(dirname(program), 'chepiao_providers'), ['--port', port, '--shop', this.server.port, '--settings', this.at('providers')], { stdio: 'ignore' })
    await until('the emulators', () => statusOf(port, '/'))
    const table = readFileSync(this.at('providers/payments.toml'), 'utf8').split('[stripe]')[1]
    const secret = (name) => readFileSync(this.at(`providers/${table.match(`${name} = "(.*)"`)[1]}`), 'utf8').trim()
    this.stripeUrl = `http://127.0.0.1:${port}`
    this.stripeKey = secret('secret_key')
    this.link = await Proxy.open(port)
    this.link.onRequest = () => ++this.requestsToStripe
    await this.call('PUT', 'admin/connections/site', { values: { address: `http://localhost:${this.server.port}` } })
    const values = { secret_key: this.stripeKey, webhook_secrets: secret('webhook_secrets'), address: `http://127.0.0.1:${this.link.port}/stripe` }
    const saved = await this.call('PUT', 'admin/connections/stripe', { values })
    if (saved.status >= 300) throw new Error(saved.text)
  }

  async beginPurchase() {
    const departure = await departureOn(this.client, 'S0', 'S4', day(9))
    const { order_id: id, reference } = (await this.client.hold(this.token, order(departure.id, 'S0', 'S2', ++this.travellers))).body
    return { id, reference, begun: await this.call('POST', `orders/${id}/payments`, { method: 'stripe' }) }
  }

  async buy() {
    const { id, reference, begun } = await this.beginPurchase()
    await fetch(`${this.stripeUrl}/pay/stripe/${begun.body.payment_id}`, { method: 'POST' })
    await until('the tickets', async () => (await this.call('GET', `orders/${id}`)).body.status === 'TICKETED')
    return { id, reference, payment: begun.body.payment_id }
  }

  // Waits until `isOver` holds for the refunds that are due.
  async refund({ id, payment }, isOver = (due) => due.length === 0) {
    const refunded = await this.call('POST', `orders/${id}/refunds`, {})
    if (refunded.status >= 300) throw new Error(refunded.text)
    await this.call('POST', `admin/payouts/${payment}-1/retry`) // else it is sent up to 20 s later
    await until('the refund', async () => isOver((await this.call('GET', 'admin/payouts')).body.payouts))
  }
}

async function checkSources({ check, skip, at, restore }) {
  const before = [stateOf(at('backup')), stateOf(at('data'))]
  mkdirSync(at('disk/lost+found'), { recursive: true })
  const done = [await restore('disk'), await run('verify', '--all', '--data', at('backup'))]
  check('a newly formatted disk is filled', done.every(({ code }) => code === 0), JSON.stringify(done))
  check('but only once', (await restore('disk')).out.includes('is not empty'))
  const killed = await run('restore', at('data'), '--data', at('from-killed'))
  check("a killed server's folder is restored with its WAL", killed.out.includes('0 unknown here'), killed.out)
  check('neither source was changed', stateOf(at('backup')) === before[0] && stateOf(at('data')) === before[1])
  if ((await withReadOnly(at('backup'), 'true')).code !== 0) return skip('read-only media', 'unshare cannot mount here')
  for (const name of ['backup', 'data']) {
    const verified = await withReadOnly(at(name), program, 'verify', '--all', '--data', at(name))
    const restored = await withReadOnly(at(name), program, 'restore', at(name), '--data', at(`${name}-from-media`), '--until', '2')
    check(`${name} is verified and restored from a read-only mount`, verified.code === 0 && restored.code === 0, verified.out + restored.out)
  }
}

async function checkReport(scene, { kept, refunded, lost }) {
  const { check, at, restore, link } = scene
  const lists = (out) => out.match(/(payment|refund) +booking \w+/g)?.map((line) => line.replace(/ +booking/, '')).sort().join() === `payment ${lost.reference},refund ${refunded.reference}`
  const { out } = await restore('restored')
  check('the restore says where the data ends and what that means', /^restored to .*: journal up to row \d+\n[^]*data ends at 20[^]*seats[^]*Vouchers[^]*erased[^]*invoice/.test(out), out)
  check('it lists the later payment and refund, and nothing else', lists(out) && !out.includes(kept.reference), out)
  check('the folder keeps the report', lists(readFileSync(at('restored/restore-report.txt'), 'utf8')))

  writeFileSync(at('serve.toml'), `payments = "${at('providers/payments.toml')}"\n`)
  const configured = (await restore('configured', '--config', at('serve.toml'))).out
  check('--config names the providers, and bills that are not ready are named', lists(configured) && /alipay .*NOT CHECKED: .*ready at[^]*wechat_pay .*NOT CHECKED/.test(configured), configured)
  const unusable = await restore('unusable', '--payments', at('serve.toml'))
  check('unusable settings do not fail the restore', unusable.code === 0 && unusable.out.includes('NOT CHECKED'), unusable.out)

  link.onRequest = (_, client) => client.destroy()
  const unasked = await restore('unasked')
  check('nor does an unreachable provider', unasked.code === 0 && /stripe .*NOT CHECKED/.test(unasked.out), unasked.out)
  const later = await run('check-restore', '--data', at('unasked'), '--payments', at('providers/payments.toml'))
  check('the question is repeated later', lists(later.out) && lists(readFileSync(at('unasked/restore-report.txt'), 'utf8')), later.out)
  check('but only about restored data', (await run('check-restore', '--data', at('data'))).out.includes('not_restored'))
}

async function checkSelling(scene, { refunded, lost }, numbers) {
  const { check, at } = scene
  const flags = ['--payments', at('providers/payments.toml')]
  await scene.start('restored', ...flags)
  numbers.push(await scene.invoice(await scene.buy()))
  await scene.refund(refunded)
  check('the lost refund is not paid twice', (await scene.refundsAtStripe()) === 1)
  const { out } = await run('check-restore', '--data', at('restored'))
  check('a running server lists what is still unknown', out.match(/booking \w{8} /g)?.join() === `booking ${lost.reference} `, out)
  await run('restore', at('backup'), '--data', at('again'), ...flags)
  await scene.start('again', ...flags)
  numbers.push(await scene.invoice(await scene.buy()))
  check('no invoice number is used twice, also after a second restore of one backup', new Set(numbers).size === 4, numbers.join())
}

async function checkRehearsal(scene, { kept }) {
  const { check, at, call } = scene
  check('a rehearsal says so', (await scene.restore('rehearsal', '--rehearsal')).out.includes('rehearsal of a restore'))
  mkdirSync(at('mail'))
  mkdirSync(at('nightly'))
  scene.requestsToStripe = 0
  await scene.start('rehearsal', '--backups', at('nightly'), '--archive', at('nightly/archive'), '--mail-server', at('mail'), '--mail-from', 'tickets@example.org')
  check('and so do its log and settings', scene.server.log.includes('rehearsal of a restore') && (await call('GET', 'settings')).body.rehearsal)
  await scene.client.signIn('newcomer')
  await scene.refund(kept, (due) => JSON.stringify(due).includes('not allowed'))
  check('it begins no payment', (await scene.beginPurchase()).begun.status >= 400)
  await call('POST', 'admin/backups')
  await until('the backup', async () => (await call('GET', 'admin/backups')).body.backups.length > 0)
  await scene.stop()
  check('it calls no provider, writes no email and leaves the backups alone', scene.requestsToStripe + readdirSync(at('mail')).length + readdirSync(at('nightly')).length === 0)
  await run('backup', at('of-rehearsal'), '--data', at('rehearsal'))
  check('its backup is a rehearsal too', (await run('restore', at('of-rehearsal'), '--data', at('still'))).out.includes('rehearsal of a restore'))
}

export async function drill(check, { skip }) {
  const scene = new Scene(check, skip)
  importLine(scene.folder, { seats: 100 })
  writeFileSync(scene.at('data/invoices.toml'), invoiceTerms)
  try {
    await scene.start('data')
    await run('staff', 'appoint', 'chief', '--data', scene.at('data'))
    await scene.connectStripe()
    const sales = { kept: await scene.buy(), refunded: await scene.buy() }
    const numbers = [await scene.invoice(sales.kept)]
    await run('backup', scene.at('backup'), '--data', scene.at('data'))
    sales.lost = await scene.buy()
    numbers.push(await scene.invoice(sales.lost))
    await scene.refund(sales.refunded)
    check('a folder in use is no source', (await run('restore', scene.at('data'), '--data', scene.at('never'))).out.includes('in use'))
    await scene.server.kill()
    await checkSources(scene)
    await checkRehearsal(scene, sales)
    await checkReport(scene, sales)
    await checkSelling(scene, sales, numbers)
  } finally {
    await scene.stop()
    scene.emulators?.kill()
    removeFolder(scene.folder)
  }
}
