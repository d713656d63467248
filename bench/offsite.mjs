// What the off-site copy costs: purchases a second with and without it, a quiet shop's uploads, and the restore of many orders.
// Usage: ./dev bench offsite [--rounds 3] [--seconds 8] [--orders 1000000]
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { finishDueJobs } from '../test/cluster/daily-job.mjs'
import { statusOf, until } from '../test/cluster/wait.mjs'
import { Client } from '../test/drill/client.mjs'
import { importLine, Server } from '../test/drill/server.mjs'
import { S3Server } from '../test/support/s3-server.mjs'
import { median } from './figures.mjs'
import { build, easySettings, importTimetable, launch, load, program, shape, succeeded, unsold } from './ours.mjs'
import { finish, folder, run } from './programs.mjs'

const { values: options } = parseArgs({
  options: { rounds: { type: 'string', default: '3' }, seconds: { type: 'string', default: '8' }, orders: { type: 'string', default: '1000000' } },
})
const recoveryKey = randomBytes(20).toString('hex')
const s3 = await S3Server.start(folder)
process.on('exit', s3.stop)

/** Turns the copy on, and returns a function that waits until it has caught up. */
async function copyTo(prefix, port, data) {
  const client = new Client(port)
  const token = await client.signIn('chief')
  run(program, ['staff', 'appoint', 'chief', '--data', data])
  const saved = await client.call('PUT', '/api/v1/admin/connections/offsite', { token, body: { values: { ...s3.settings(prefix), recovery_key: recoveryKey } } })
  assert.equal(saved.status, 200, saved.text)
  const copiedUntil = async () => Date.parse((await client.call('GET', '/api/v1/admin/connections', { token })).body.sections.find(({ copy }) => copy).copy.copied_until)
  const catchUp = (now = Date.now()) => until('the copy', async () => (await copiedUntil()) > now, { seconds: 900 })
  await catchUp()
  return catchUp
}

async function measurePurchases() {
  const imported = importTimetable('lines', shape)
  const rates = { off: [], on: [] }
  for (let round = 0; round < options.rounds; ++round) {
    for (const mode of round % 2 ? ['on', 'off'] : ['off', 'on']) {
      const data = unsold(imported, 'sale')
      const server = await launch(program, data, easySettings)
      const catchUp = mode === 'on' && (await copyTo(`sale-${round}`, server.port, data))
      await sleep(catchUp ? 0 : 4000) // as long as the first copy takes, so that neither shares its round with the start's jobs
      const bought = await load(server.port, { scenario: 'purchase', connections: 256, seconds: options.seconds })
      succeeded(bought, 'pay')
      rates[mode].push(bought.scenarios.purchase.per_second)
      if (catchUp) await catchUp()
      await server.stop()
    }
  }
  const text = (mode) => rates[mode].map((rate) => rate.toFixed(0)).join(', ')
  console.log(`purchases a second: without the copy ${text('off')}; with it ${text('on')}; ratio of the medians ${(median(rates.on) / median(rates.off)).toFixed(3)}`)
}

async function measureHistory() {
  const [home, days] = [join(folder, 'history'), 100]
  const [data, restored, perDay] = [join(home, 'data'), join(home, 'restored'), options.orders / days]
  mkdirSync(home)
  importLine(home, { seats: Math.ceil(perDay / 400) * 100 + 100 })
  await finish(join(build, 'chepiao_bench'), ['fill', '--data', data, '--days', String(days), '--events', String(3 * perDay)])
  const server = new Server(data)
  await server.start()
  await finishDueJobs(server)
  let began = performance.now()
  const elapsed = () => `${((performance.now() - began) / 1000).toFixed(1)} s`
  await copyTo('history', server.port, data)
  const uploaded = await server.metric('offsite_uploaded_bytes_total')
  console.log(`first copy of ${options.orders} orders: ${(uploaded / 2 ** 20).toFixed(0)} MB in ${elapsed()}`)
  await sleep(30_000)
  console.log(`a quiet shop uploads ${(await server.metric('offsite_uploaded_bytes_total')) - uploaded} bytes in 30 s`)
  await server.stop()

  began = performance.now()
  await finish(program, ['restore', `s3://${s3.bucket}/history`, '--endpoint', s3.endpoint, '--data', restored, '--rehearsal'], { env: { ...process.env, ...s3.environment, CHEPIAO_RECOVERY_KEY: recoveryKey } })
  const afterRestore = elapsed()
  const again = new Server(restored)
  await again.start()
  await until('readiness', async () => (await statusOf(again.port, '/readyz')) === 200, { seconds: 900 })
  const afterStart = elapsed()
  await again.stop()
  console.log(`restore of ${JSON.parse(run(program, ['verify', '--data', restored, '--json'])).orders} orders: ${afterRestore}; ready to sell after ${afterStart}`)
}

if (options.rounds > 0) await measurePurchases()
if (options.orders > 0) await measureHistory()
process.exit(0)
