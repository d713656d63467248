// The site, mail, payments, sign-on and backups are set through the API of a running server.
import { execFile, spawn, spawnSync } from 'node:child_process'
import { createHmac, randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { reservePorts } from '../cluster/ports.mjs'
import { Proxy } from '../cluster/proxy.mjs'
import { statusOf, until } from '../cluster/wait.mjs'
import { startSmtpServer } from '../support/smtp_server.mjs'
import { downloadNewBackup } from './backup-download.mjs'
import { Client, day, departureOn, order } from './client.mjs'
import { mockPayments, mockSignOn } from './mock-services.mjs'
import { importLine, newFolder, program, removeFolder, run, Server } from './server.mjs'

export const title = 'Going live without a file or a restart'

class Scene {
  folder = newFolder('go-live')
  orders = 0

  constructor(check) {
    this.check = check
  }

  async start(data, ...flags) {
    this.client?.close()
    await this.server?.stop()
    this.server = new Server(join(this.folder, data), ...flags)
    await this.server.start()
    this.client = new Client(this.server.port)
    this.token = await this.client.signIn('chief')
  }

  call = (method, path, body) => this.client.call(method, `/api/v1/${path}`, { token: this.token, body, key: randomUUID() })
  admin = (method, path, body) => this.call(method, `admin/${path}`, body)
  save = (name, values) => this.admin('PUT', `connections/${name}`, { values })
  test = (name, values = {}, more = {}) => this.admin('POST', `connections/${name}/test`, { values, ...more })
  remove = (name) => this.admin('DELETE', `connections/${name}`)
  section = async (name) => (await this.admin('GET', 'connections')).body.sections.find((each) => each.name === name)
  settings = async () => (await this.call('GET', 'settings')).body
  methods = async () => (await this.settings()).payment_methods.join()
  accepts = (what, { status, text }) => this.check(what, status < 300, text)
  refuses = (what, { body, text }, code, pattern = /./) => this.check(what, body?.code === code && pattern.test(text), text)

  async beginPayment(method) {
    const { id } = await departureOn(this.client, 'S0', 'S4', day(5))
    const held = await this.client.hold(this.token, order(id, 'S0', 'S2', ++this.orders))
    if (held.status !== 201) throw new Error(held.text)
    return this.call('POST', `orders/${held.body.order_id}/payments`, { method })
  }
}

// The emulators' own settings file, as the values of each section. Stripe is behind `link`.
async function startEmulators(scene) {
  const [folder, port] = [join(scene.folder, 'emulators'), (await reservePorts())()]
  scene.emulators = spawn(join(dirname(program), 'chepiao_providers'), ['--port', port, '--shop', scene.server.port, '--settings', folder], { stdio: 'ignore' })
  await until('the emulators', () => statusOf(port, '/'))
  const read = (name) => readFileSync(join(folder, name), 'utf8')
  const valuesOf = (table) => Object.fromEntries([...table.matchAll(/(\w+) = "(.*)"/g)].map(([, key, value]) => [key, /key|secret/.test(key) ? read(value) : value]))
  const [alipay, wechat, stripe] = read('payments.toml').split('\n[').slice(1).map(valuesOf)
  const link = await Proxy.open(port)
  return { url: `http://127.0.0.1:${port}`, link, alipay, wechat, stripe: { ...stripe, address: `http://127.0.0.1:${link.port}/stripe` } }
}

async function checkSite({ check, accepts, refuses, save, test, settings, methods, server }, other) {
  check('a new server is in test mode', (await settings()).test_mode)
  await save('sandbox', { enabled: 'false' })
  check('the sandbox can be turned off without a provider', (await methods()) === 'balance')
  await save('sandbox', { enabled: 'true' })
  check('and on again', (await methods()) === 'sandbox')
  refuses('a provider needs the site', await save('stripe', { address: other.address }), 'site_required')
  for (const address of ['', 'localhost', 'http://localhost/shop', 'http://localhost"><b>']) {
    refuses(`the site "${address}" is invalid`, await save('site', { address }), 'connection_invalid', /"field":"address"/)
  }
  refuses('an unknown field is invalid', await save('site', { adress: other.address }), 'connection_invalid')
  refuses("another server's address fails the test", await test('site', { address: other.address }), 'connection_test_failed')
  accepts('the site is saved', await save('site', { address: `http://localhost:${server.port}/` }))
  accepts('and passes the test', await test('site'))
}

async function checkMail({ check, accepts, refuses, save, test, section, settings, client, server }, smtp) {
  check('guest checkout says that it lacks mail', !(await settings()).guest_checkout && (await section('mail')).warnings.includes('guests_need_mail'))
  const values = { server: smtp.url, from: 'tickets@example.org', user: smtp.user, password: smtp.password }
  refuses('an unknown certificate is refused', await save('mail', values), 'connection_test_failed', /certificate/)
  refuses('a password is never sent unencrypted', await save('mail', { ...values, without_tls: 'true' }), 'connection_invalid')
  accepts('mail is saved', await save('mail', { ...values, trusted_certificates: smtp.certificate }))
  check('guest checkout begins', (await settings()).guest_checkout)
  refuses("a wrong password gets the server's reason", await save('mail', { password: 'mistyped' }), 'connection_test_failed', /535/)
  refuses('the kept password goes to no other host', await test('mail', { server: `smtp://localhost:${smtp.port}` }), 'secret_required', /"field":"password"/)
  await client.signIn('newcomer')
  check('the working password stays, and links use the site', (await smtp.emailTo('newcomer@example.org')).text.includes(`http://localhost:${server.port}/`))
}

async function checkProviders(scene, { alipay, wechat, stripe }, other) {
  const { check, accepts, refuses, save, test, settings, methods } = scene
  refuses("a wrong key gets Stripe's reason", await save('stripe', { ...stripe, secret_key: 'sk_live_mistyped' }), 'connection_test_failed', /401 api_key_invalid/)
  check('and changes nothing', (await methods()) === 'sandbox')
  refuses("the file's parser names the field", await save('alipay', { ...alipay, private_key: 'mistyped' }), 'connection_invalid', /"field":"private_key"/)
  for (const [name, values] of Object.entries({ stripe, alipay, wechat_pay: wechat })) accepts(`${name} is saved`, await save(name, values))
  check('they replace the sandbox', (await methods()) === 'alipay,wechat_pay,stripe,balance' && !(await settings()).test_mode)
  refuses('which takes no payment', await scene.beginPayment('sandbox'), 'unsupported_payment_method')
  refuses('a later wrong key is refused too', await save('stripe', { secret_key: 'sk_live_mistyped' }), 'connection_test_failed')
  other.paths.length = 0
  refuses('the kept key goes to no other host', await test('stripe', { address: other.address }), 'secret_required')
  check('which gets no request', other.paths.length === 0)
  check('the webhook address is shown', (await scene.section('stripe')).callback_url === `http://localhost:${scene.server.port}/api/v1/payment-notices/stripe`)
  refuses('the site stays while they need it', await scene.remove('site'), 'site_required')
}

async function checkMoneyInFlight(scene, { url, link, stripe }, other) {
  const { check, accepts, refuses, call, save, remove, methods } = scene
  const { payment_id: payment, order_id: id } = (await scene.beginPayment('stripe')).body
  refuses('a provider with an open payment is not removed', await remove('stripe'), 'provider_in_use')
  refuses('nor moved to another account', await save('stripe', { ...stripe, address: other.address }), 'provider_in_use')
  accepts('but its secrets can change', await save('stripe', { webhook_secrets: `whsec_next\n${stripe.webhook_secrets}` }))
  await fetch(`${url}/pay/stripe/${payment}`, { method: 'POST' })
  await until('the tickets', async () => (await call('GET', `orders/${id}`)).body.status === 'TICKETED')

  let isWithheld = false
  link.onRequest = (bytes) => {
    if (isWithheld || !bytes.includes('POST /stripe/v1/refunds')) return
    isWithheld = true
    link.block(['responses'])
  }
  accepts('the payment became tickets, which are refunded', await call('POST', `orders/${id}/refunds`, {}))
  await scene.admin('POST', `payouts/${payment}-1/retry`) // else it is sent up to 20 s later
  await until('the refund reaches Stripe', () => isWithheld)
  accepts('new payments stop while Stripe does not answer', await save('stripe', { only_refunds: 'true' }))
  check('so it is not offered', !(await methods()).includes('stripe'))
  refuses('a provider with a due refund is not removed', await remove('stripe'), 'provider_in_use')
  link.heal()
  await until('the refund ends', async () => (await scene.admin('GET', 'payouts')).body.payouts.length === 0)
  const refunds = await (await fetch(`${url}/stripe/v1/refunds?limit=100`, { headers: { authorization: `Bearer ${stripe.secret_key}` } })).json()
  check('the refund in flight was paid once', refunds.data.length === 1)
}

async function checkTestKeys(scene, other) {
  const { accepts, refuses, check, admin, call, save } = scene
  await save('stripe', { address: other.address, secret_key: 'sk_test_first', webhook_secrets: 'whsec_test' })
  check('test keys keep test mode', (await scene.settings()).test_mode)
  const { payment_id: payment, order_id: id } = (await scene.beginPayment('stripe')).body
  const { amount } = (await call('GET', `orders/${id}`)).body.total
  const body = JSON.stringify({ type: 'payment_intent.succeeded', data: { object: { id: 'pi_1', amount_received: amount, currency: 'cny', metadata: { payment } } } })
  const now = Math.floor(Date.now() / 1000)
  const signature = createHmac('sha256', 'whsec_test').update(`${now}.${body}`).digest('hex')
  accepts('a test order is paid', await scene.client.call('POST', '/api/v1/payment-notices/stripe', { body, headers: { 'stripe-signature': `t=${now},v1=${signature}` } }))
  refuses('a live key needs its own webhook secret', await save('stripe', { secret_key: 'sk_live_next' }), 'secret_required', /webhook_secrets/)
  accepts('and is saved with it', await save('stripe', { secret_key: 'sk_live_next', webhook_secrets: 'whsec_live' }))
  check('going live has refunded the test order', (await call('GET', `orders/${id}`)).body.status === 'REFUNDED')
  check('with no refund left to send', (await admin('GET', 'payouts')).body.payouts.length === 0)
  accepts('and leaves nothing open', await scene.remove('stripe'))
  await save('sandbox', { enabled: 'true' })
}

async function checkSignOn({ check, accepts, refuses, call, save, settings, folder }) {
  const provider = await mockSignOn(folder)
  const values = { issuer: provider.issuer, client_id: 'chepiao', client_secret: 'sign-on-secret', title_en: 'The "Firm"', title_zh: '公司', roles: 'cn=office = clerk', may_sign_up: 'true' }
  provider.tokenError = [401, { error: 'invalid_client' }]
  refuses("a wrong client secret gets the provider's reason", await save('sign_on', values), 'connection_test_failed', /invalid_client/)
  provider.tokenError = undefined
  accepts('sign-on is saved', await save('sign_on', values))
  check('and offered', (await settings()).sign_in_provider.title_en === values.title_en)
  const { url, secret } = (await call('POST', 'provider-sign-ins')).body
  const query = new URL(url).searchParams
  provider.claims = { sub: 'ada', nonce: query.get('nonce') }
  accepts('somebody signs in with it', await call('POST', 'provider-sign-ins/finish', { state: query.get('state'), code: provider.code, secret }))
}

async function checkBackups({ check, accepts, refuses, admin, save, server, folder }, secrets) {
  for (const values of [{ daily_at: '24:00' }, { days_kept: '0' }, { weeks_kept: '-1' }, { months_kept: '121' }, { folder: 'relative' }, { folder: join(server.data, 'catalogue') }]) {
    refuses(`a wrong ${Object.keys(values)} is invalid`, await save('backups', values), 'connection_invalid')
  }
  refuses('a folder that cannot be made fails the test', await save('backups', { folder: join(folder, 'feed', 'stops.csv') }), 'connection_test_failed')
  accepts('a schedule is saved', await save('backups', { daily_at: '04:30' }))
  const { jobs } = (await admin('GET', 'jobs')).body
  check('the daily jobs follow', jobs.find(({ name }) => name === 'backup').daily_at === '04:30' && jobs.some(({ name }) => name === 'payments'))
  check('the keys rotate', run('keys', 'rotate', '--data', server.data).code === 0)
  const copy = await downloadNewBackup(admin, folder)
  check('the download verifies', run('verify', '--data', copy).code === 0)
  refuses('only backups can be downloaded', await admin('GET', 'backups/catalogue/archive'), 'not_found')
  const [page, log] = [await admin('GET', 'connections'), await admin('GET', 'logbook')]
  check('the audit log has the download once', log.body.entries.filter(({ what }) => what.endsWith('/archive')).length === 1, log.text)
  check('only HTTPS, a second disk, the second factor and the company’s own details are missing', page.body.checklist.filter(({ done }) => !done).map(({ name }) => name).join() === 'https,backups,tax,seller_address,terms,second_factor')
  for (const secret of secrets) {
    const isShown = (page.text + log.text + server.output).includes(secret)
    check(`${secret} is in no response, log or file`, !isShown && spawnSync('grep', ['-rqF', secret, server.data]).status === 1)
  }
  return copy
}

async function checkRestored(scene, copy, other) {
  const { check, accepts, refuses, save, test, remove, section, settings, methods } = scene
  // Not run(), which would block the proxy through which it asks Stripe.
  const { stdout } = await promisify(execFile)(program, ['restore', copy, '--data', join(scene.folder, 'restored')])
  check('the download restores, and asks the stored providers', /stripe .*: 0 unknown here/.test(stdout), stdout)
  await scene.start('restored', '--payments', other.stripeFile)
  check('a file takes precedence', (await methods()) === 'stripe,balance' && (await section('alipay')).overridden_by === '--payments')
  refuses('and cannot be changed here', await save('stripe', { address: other.address }), 'connection_overridden')
  await scene.start('restored')
  check('without it the stored providers return', (await methods()) === 'alipay,wechat_pay,balance')
  accepts('the password outlived the rotation and the restore', await test('mail'))
  for (const name of ['stripe', 'alipay', 'wechat_pay', 'sign_on', 'mail', 'backups', 'site']) accepts(`${name} is removed`, await remove(name))
  const left = await settings()
  check('all are off, and so is the sandbox', left.payment_methods.join() === 'balance' && !left.guest_checkout && !left.sign_in_provider)
  await scene.start('restored', '--demo', '--proxy', '127.0.0.1')
  refuses('a public demo changes nothing', await save('sandbox', {}), 'public_demo')
  refuses('and gives no backup', await scene.admin('GET', 'backups/any/archive'), 'public_demo')
}

export async function drill(check) {
  const scene = new Scene(check)
  importLine(scene.folder, { seats: 100 })
  const [smtp, other] = await Promise.all([startSmtpServer(), mockPayments(scene.folder)])
  try {
    await scene.start('data', '--unpaid-orders-per-account', '2')
    run('staff', 'appoint', 'chief', '--data', scene.server.data)
    await scene.admin('PATCH', 'catalog/settings', { values: { 'guest-checkout': 'on' } })
    const providers = await startEmulators(scene)
    await checkSite(scene, other)
    await checkMail(scene, smtp)
    await checkTestKeys(scene, other)
    await checkProviders(scene, providers, other)
    await checkMoneyInFlight(scene, providers, other)
    await checkSignOn(scene)
    const copy = await checkBackups(scene, [smtp.password, providers.stripe.secret_key, providers.wechat.api_key, 'sign-on-secret', 'mistyped'])
    await checkRestored(scene, copy, other)
  } finally {
    scene.client?.close()
    await scene.server?.stop()
    scene.emulators?.kill()
    smtp.stop()
    removeFolder(scene.folder)
  }
}
