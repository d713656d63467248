// The off-site copy with a bucket that is away, slow, full or damaged, with wrong keys, with a second server, and in a rehearsal.
import assert from 'node:assert/strict'
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'
import { S3Server } from '../support/s3-server.mjs'
import { startSmtpServer } from '../support/smtp_server.mjs'
import { day, departureOn, traveller } from './client.mjs'
import { OffsiteShop, runAside } from './offsite-shop.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'offsite-faults: sales go on whatever the bucket does, somebody is told, and the copy catches up'
export const isLong = true

const filesIn = (folder) => readdirSync(folder).flatMap((name) => (statSync(join(folder, name)).isDirectory() ? filesIn(join(folder, name)) : join(folder, name)))
const megabytesOf = ({ process: { pid } }) => Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/RssAnon:\s*(\d+)/)[1]) / 1024

async function checkSettings(check, shop) {
  const refusal = async (values) => (await shop.save({ ...shop.values(), ...values })).text
  const bases = String(filesIn(join(shop.s3.objects, shop.name, 'bases')))
  check('a wrong recovery key is refused', /offsite_wrong_key/.test(await refusal({ recovery_key: `f${shop.recoveryKey}` })))
  const target = join(shop.home, 'wrong')
  const restored = await shop.restore(target, [], `f${shop.recoveryKey}`)
  check('also by restore, which creates nothing', restored.code !== 0 && /offsite_wrong_key/.test(restored.text) && !existsSync(target), restored.text)
  check("a wrong secret gets the service's reason", /SignatureDoesNotMatch/.test(await refusal({ secret_key: 'mistyped' })))
  check('a missing bucket too', /NoSuchBucket/.test(await refusal({ bucket: 'other' })))
  await shop.untilCopied()
  check('the copy goes on as before', String(filesIn(join(shop.s3.objects, shop.name, 'bases'))) === bases)
}

async function checkBuckets(check, shop, link) {
  const warnings = async () => {
    const tested = await shop.call('POST', 'admin/connections/offsite/test', { values: {} })
    assert(tested.status < 300, tested.text)
    return (await shop.call('GET', 'admin/connections')).body.sections.find(({ name }) => name === 'offsite').warnings
  }
  Object.assign(link, { versions: new Set(), isLocked: true })
  await shop.sellOne()
  await shop.untilCopied()
  check('a locked bucket takes the copy, and the owner learns that it keeps what is deleted', (await warnings()).includes('copy_keeps_versions'))
  Object.assign(link, { versions: new Set(), isLocked: false })
  check('what is deleted leaves a bucket with versions', (await warnings()).length === 0 && link.versions.size === 0, [...link.versions])
  Object.assign(link, { versions: undefined, fault: 'flaky' })
  const restored = await shop.restore(join(shop.home, 'flaky'), ['--rehearsal'])
  check('a restore repeats lists and reads that fail', restored.code === 0, restored.text)
  link.fault = undefined
}

async function checkOutages(check, shop, link, awaySeconds, emails) {
  for (const [fault, seconds, error] of [['slow', 7], ['full', 7, /QuotaExceeded/], ['away', awaySeconds, /cannot be reached/]]) {
    const [end, sold, memory, mailed] = [Date.now() + seconds * 1000, shop.sales.length, megabytesOf(shop.server), emails().length]
    link.fault = fault
    await shop.sell(() => Date.now() > end, 300)
    const growth = megabytesOf(shop.server) - memory
    check(`${fault} for ${seconds} s: ${shop.sales.length - sold} sales, and ${growth.toFixed(0)} MB more memory`, shop.sales.length > sold && growth < 200)
    if (error) await until(`the console to say ${error}`, async () => error.test((await shop.copy()).error))
    if (fault === 'away') await until('the alert', () => emails().length > mailed, { seconds: 300 })
    link.fault = undefined
    await shop.untilCopied()
    if (fault === 'away') await until('the all-clear', () => emails().length > mailed + 1, { seconds: 600 })
  }
}

async function checkDamage(check, shop, emails) {
  const mailed = emails().length
  for (const [fault, spoil] of Object.entries({ missing: rmSync, damaged: (file) => appendFileSync(file, 'x') })) {
    await shop.sellOne()
    await shop.untilCopied()
    const bases = () => filesIn(join(shop.s3.objects, shop.name, 'bases')).length
    const before = bases()
    spoil(filesIn(join(shop.s3.objects, shop.name, 'changes')).sort().at(-1))
    await shop.untilCopied() // and the S3 server has seen it
    await shop.call('POST', 'admin/connections/offsite/test', { values: {} })
    await until(`the ${fault} object to be noticed`, async () => (await shop.copy()).damage?.includes(fault))
    await until('a new base', () => bases() > before)
  }
  check('damage is noticed, replaced and reported', await until('the alert', () => emails().length > mailed))
}

async function checkTakeover(check, shop) {
  const second = shop.twin(join(shop.home, 'second'))
  await shop.untilCopied()
  await shop.restore(second.data)
  try {
    await second.start()
    check('a restored server waits, and the old one goes on', !(await second.isSelling()) && await shop.isSelling())
    await second.save({})
    const removed = await second.call('DELETE', 'admin/connections/offsite')
    check('neither saving nor removing its settings ends that', removed.body.code === 'server_replaced' && !(await second.isSelling()), removed.text)
    await shop.sellOne()
    await shop.untilCopied()
    check('`chepiao take-over` does', (await runAside(['take-over', '--data', second.data])).code === 0 && await second.isSelling())
    await until('the old server to learn of the new one', async () => !(await shop.isSelling()), { seconds: 120, every: 500 })
    const { id: departure } = await departureOn(shop.client, 'S0', 'S4', day(3))
    const refusals = [await shop.call('POST', 'admin/shifts', { opening_float: 0 }), await shop.client.call('GET', '/readyz')]
    check('it takes no other change, and is not ready', refusals.every(({ body }) => body.code === 'server_replaced'), refusals.map(({ text }) => text))
    const task = await shop.client.call('POST', '/api/book_pnr', { body: {} })
    check("nor an agency's task", task.status === 503 && typeof task.body.code === 'number', task.text)
    check('nor a command', (await runAside(['departure', 'cancel', departure, '--data', shop.data])).code !== 0)
    check('and its pages know', (await shop.call('GET', 'settings')).body.replaced)
    await shop.close()
    await shop.start()
    check('also after a restart', !(await shop.isSelling()))
    const { reference } = shop.sales.pop()
    await second.close()
    await second.start()
    const isShown = async () => [JSON.stringify(await second.copy()).includes(reference), (await second.call('GET', 'settings')).body.missing_sales === true]
    check('the new one names the sale that it lacks, also after a restart, and tells its staff', (await isShown()).every(Boolean))
    await second.call('DELETE', 'admin/missing-sales')
    check('until that is settled', !(await isShown()).some(Boolean))
  } finally {
    await second.close()
  }
  await shop.signInAgain()
  await shop.call('POST', 'admin/take-over')
  check('until it takes over in turn', await shop.isSelling())
  await shop.untilCopied()
}

async function checkHandover(check, shop) {
  const second = shop.twin(join(shop.home, 'waiting'))
  await shop.restore(second.data)
  await shop.client.signIn('latecomer')
  await shop.server.stop()
  try {
    await second.start()
    await until('the comparison', async () => (await second.copy()).other_server_at)
    check('a restored server that lacks an account does not take over by itself', !(await second.isSelling()))
  } finally {
    await second.close()
  }
  await shop.start()
}

async function checkRestoredBackup(check, shop, link) {
  const restored = shop.twin(join(shop.home, 'from-backup'))
  await runAside(['backup', join(shop.home, 'backup'), '--data', shop.data])
  await runAside(['restore', join(shop.home, 'backup'), '--data', restored.data])
  link.fault = 'away'
  try {
    await restored.start()
    check('a server from a backup does not sell while the copy may be newer', !(await restored.isSelling()))
    await until('it to say why, although the storage is away', async () => /offsite_unclaimed/.test((await restored.copy()).error))
  } finally {
    link.fault = undefined
    await restored.close()
  }
}

async function checkRehearsal(check, shop, link) {
  await shop.sellOne()
  await shop.untilCopied()
  const moment = new Date().toISOString()
  await shop.sellOne()
  await shop.server.stop()
  const secrets = [traveller(shop.sales[0].n).name, 'chief', shop.recoveryKey, shop.values().secret_key, 'Drill line', 'SQLite format', readFileSync(join(shop.data, 'identity.key'))]
  check('the bucket shows no name or key', filesIn(shop.s3.objects).every((file) => secrets.every((each) => !readFileSync(file).includes(each))))
  const writes = link.writes
  for (const [name, flags, missing] of [['last', [], 0], ['earlier', ['--until', moment], 1]]) {
    shop.data = join(shop.home, name)
    const restored = await shop.restore(shop.data, ['--rehearsal', ...flags])
    check(`the ${name} moment is restored`, restored.code === 0, restored.text)
    await shop.start()
    const broken = []
    for (const sale of shop.sales) if (!(await shop.isWhole(sale))) broken.push(sale)
    check(`and lacks ${missing} of ${shop.sales.length} orders`, String(broken.map(({ n }) => n)) === String(missing ? shop.sales.at(-1).n : ''), JSON.stringify(broken))
    check('a rehearsal cannot take the copy over', (await shop.save(shop.values())).status >= 400)
    await shop.server.stop()
  }
  check('and writes nothing to it', link.writes === writes)
}

async function checkMove(check, folder, s3) {
  const shop = await OffsiteShop.open(folder, 'mistyped', s3)
  try {
    await shop.start()
    await shop.connect()
    await shop.save({ ...shop.values(), ...s3.settings('corrected', shop.endpoint) })
    const target = join(shop.home, 'restored')
    const refused = await shop.restore(target, ['--rehearsal'])
    check('a place that the server has left is not restored unasked', refused.code !== 0 && /offsite_abandoned/.test(refused.text), refused.text)
    check('the refusal names the new place', refused.text.includes(`s3://${s3.bucket}/corrected --endpoint ${shop.endpoint}`), refused.text)
    const asked = await shop.restore(target, ['--rehearsal', '--until', /--until (\S+Z)/.exec(refused.text)?.[1]])
    check('but with the time that the refusal names', asked.code === 0, asked.text)
  } finally {
    await shop.close()
  }
}

async function checkCopyOfFolder(check, folder, s3) {
  const shop = await OffsiteShop.open(folder, 'unprotected', s3)
  let twin
  try {
    await shop.start()
    await shop.sellOne()
    await shop.server.stop()
    twin = shop.twin(join(shop.home, 'twin'))
    cpSync(shop.data, twin.data, { recursive: true })
    await Promise.all([twin.start(), shop.start()])
    check('without an off-site copy too, a copy of the folder is read-only and the original sells', !(await twin.isSelling()) && (await shop.isSelling()))
    await twin.server.stop()
    await twin.start()
    check('also after a restart', !(await twin.isSelling()))
    await runAside(['take-over', '--data', twin.data])
    await twin.server.stop()
    await twin.start()
    check('until it takes over', await twin.isSelling())
  } finally {
    await Promise.all([shop.close(), twin?.close()])
  }
}

export async function drill(check, { short }) {
  const folder = newFolder('offsite-faults')
  const s3 = await S3Server.start(folder)
  const link = await s3.openLink()
  const shop = await OffsiteShop.open(folder, 'shop', s3, link.endpoint)
  const smtp = await startSmtpServer()
  const emails = () => smtp.emails.filter(({ subject }) => subject.includes('异地副本'))
  try {
    await shop.start('--site', 'https://tickets.example.org')
    await shop.sellOne()
    await shop.connect()
    await shop.call('PUT', 'admin/connections/mail', { values: { server: smtp.url, from: 'tickets@example.org', user: smtp.user, password: smtp.password, trusted_certificates: smtp.certificate } })
    await shop.call('POST', 'me/email')
    const asksToConfirm = ({ text }) => text.includes('confirm-email#')
    await shop.call('POST', 'email-confirmations', { token: /#(\S+)/.exec((await smtp.emailTo('chief@example.org', asksToConfirm)).text)[1] })
    await checkSettings(check, shop)
    await checkBuckets(check, shop, link)
    await checkOutages(check, shop, link, short ? 7 : 3600, emails)
    await checkDamage(check, shop, emails)
    await checkTakeover(check, shop)
    await checkHandover(check, shop)
    await checkRestoredBackup(check, shop, link)
    await checkRehearsal(check, shop, link)
    await checkMove(check, folder, s3)
    await checkCopyOfFolder(check, folder, s3)
  } finally {
    await shop.close()
    s3.stop()
    await smtp.stop()
    removeFolder(folder)
  }
}
