// Starts with a wrong clock: what they leave behind, and how the server comes back.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { runJob } from '../cluster/daily-job.mjs'
import { until } from '../cluster/wait.mjs'
import { Clock, day as oneDay, hour, removeClockFiles } from '../compat/lib/clock.mjs'
import { Branches, errorOf, flight } from './branch-fixture.mjs'
import { Office } from './catalog-drafts.mjs'
import { departureOn, order } from './client.mjs'
import { run } from './server.mjs'

export const title = 'clock: a start with a wrong clock does nothing final'

const elevenYears = 11 * 366 * oneDay

async function restart(shop, offset, ...flags) {
  const { server } = shop
  await server.stop()
  removeClockFiles(server.process.pid)
  shop.clock = new Clock(Date.now() + offset)
  server.env = shop.clock.environment()
  const usual = server.settings
  server.settings = [...usual, ...flags]
  await shop.start().finally(() => (server.settings = usual))
}

// Sessions end with the time, so each step signs in again.
const signIn = (shop, name) => shop.user(name)
const clockOf = async (shop) => (await (await signIn(shop, 'boss')).ok('GET', 'admin/dashboard')).health.clock
const statusOf = async (shop, { order_id }) => (await (await signIn(shop, 'owner')).ok('GET', `orders/${order_id}`)).status

async function hold(shop) {
  const { id } = await departureOn(shop.client, 'AAA', 'EEE', shop.clock.date(5))
  return (await signIn(shop, 'owner')).call('POST', 'orders', order(id, 'AAA', 'EEE', ++shop.travellers))
}

async function yearsAhead(check, shop, held) {
  await restart(shop, elevenYears)
  const retention = await runJob(shop.server, 'retention')
  const clock = await clockOf(shop)
  check('eleven years ahead, the dashboard and the log ask for a confirmation',
    clock.status === 'unconfirmed' && Date.parse(clock.system_time) - Date.parse(clock.server_time) > elevenYears - hour && shop.server.log.includes('chepiao clock confirm'), JSON.stringify(clock))
  const refused = await (await signIn(shop, 'owner')).call('POST', 'orders', shop.order())
  check('nothing is sold, and no hold expires', refused.status === 503 && (await statusOf(shop, held)) === 'RESERVED', `${errorOf(refused)}`)
  check('nothing is deleted', !/[1-9]/.test(retention), retention)
  await restart(shop, 0)
  check('with the right clock it sells again', (await hold(shop)).status === 201 && (await clockOf(shop)).status === 'ok' && (await statusOf(shop, held)) === 'RESERVED')
}

async function hoursAhead(check, shop) {
  await restart(shop, 8 * hour)
  check('after a night it sells without a confirmation', (await hold(shop)).status === 201 && (await clockOf(shop)).status === 'ok')
  await restart(shop, 0)
  check('if that was a wrong clock, it sells with the right one too', (await hold(shop)).status === 201 && (await clockOf(shop)).status === 'ok')
}

async function monthAhead(check, shop) {
  const [{ ticket_id: ticket }] = (await shop.buy(await signIn(shop, 'owner'))).tickets
  await restart(shop, 30 * oneDay)
  const ahead = (await hold(shop)).body
  const sold = (await hold(shop)).body
  await (await signIn(shop, 'boss')).ok('POST', `admin/orders/${sold.order_id}/payments`, { method: 'counter' })
  const isInDoubt = async () => (await shop.client.call('GET', '/api/v1/settings')).body.clock_in_doubt === true
  check('a month ahead, all staff are warned', await isInDoubt())
  await restart(shop, 0)
  const createdAt = async () => Date.parse((await (await signIn(shop, 'boss')).ok('GET', `admin/bookings/${ahead.reference}`)).orders[0].created_at)
  await until('the order to have the time of the correction', async () => (await createdAt()) < Date.now() + hour)
  check('but not after the correction', !(await isInDoubt()))
  const boss = await signIn(shop, 'boss')
  const alert = (await boss.ok('GET', 'admin/dashboard')).health.checks.find(({ name }) => name === 'wrong_clock_sales')
  const listed = (await boss.ok('GET', `admin${alert?.page}`)).orders.map(({ reference }) => reference)
  check('an alert leads to the orders that were made meanwhile', alert.level === 'warning' && String(listed) === String([sold.reference, ahead.reference]), String(listed))
  const list = await boss.call('GET', `admin/departures/${shop.departure}/boarding`)
  check('after a start a month ahead, the tickets board', list.text.includes(ticket), list.text)
  const held = await hold(shop)
  check('their departure sells, at the right time', held.status === 201 && Date.parse(held.body.hold_expires_at) < Date.now() + hour, held.text)
  check('and what was held meanwhile is free', (await statusOf(shop, ahead)) === 'EXPIRED')
  const task = await shop.task(await signIn(shop, 'owner'), 'book_pnr', flight, { result: { pnr: 'HX3K9', fare: 900 } })
  check("agencies' tasks and terminals work at the right time too", Date.parse(task.ended_at) < Date.now() + hour, JSON.stringify(task))
}

async function scheduledWork(check, shop) {
  const ask = async (name, ...request) => (await signIn(shop, name)).ok(...request)
  const at = new Date(Date.now() + 3 * oneDay).toISOString()
  const { token } = await signIn(shop, 'boss')
  const draft = await Object.assign(new Office(shop.folder), { client: shop.client, token }).draft('Next week')
  await draft.put('/network', { ...(await draft.get('/network')).body, edit: undefined, name: 'Renamed' })
  assert.equal((await draft.activate({ at })).status, 202)
  await ask('owner', 'POST', 'agency/schedules', { name: 'Once', times: at, task: { type: 'extract_pnr', params: { pnr: 'HX3K9' } } })

  await restart(shop, 30 * oneDay)
  const { status } = await clockOf(shop)
  await runJob(shop.server, 'backup')
  check('a month ahead, the dashboard asks to check the date, and no daily job deletes anything', status === 'doubtful' && !/job (retention|agencies)/.test(shop.server.output), status + shop.server.output)
  await restart(shop, 0)
  const { state } = (await ask('boss', 'GET', 'admin/catalog/drafts')).drafts.find(({ name }) => name === 'Next week')
  const [schedule] = (await ask('owner', 'GET', 'agency/schedules')).schedules
  check('a scheduled draft and an agency schedule still wait for their day', state === 'scheduled' && schedule.last_at === null, JSON.stringify([state, schedule]))
  const made = await runJob(shop.server, 'backup')
  const [newest] = (await ask('boss', 'GET', 'admin/backups')).backups
  check('the backup at the top of the list is the newest', made.includes(newest.name), `${made} ${newest.name}`)
}

async function confirmations(check, shop) {
  const held = (await hold(shop)).body
  await restart(shop, 100 * oneDay)
  const confirmed = await (await signIn(shop, 'boss')).ok('POST', 'admin/clock/confirm')
  await until('the hold to expire', async () => (await statusOf(shop, held)) === 'EXPIRED')
  check('after a confirmation in the console, holds expire and it sells', confirmed.status === 'ok' && (await hold(shop)).status === 201)
  await restart(shop, 100 * oneDay + hour)
  check('the next start does not ask again', (await clockOf(shop)).status === 'ok')

  await restart(shop, 200 * oneDay)
  const [before, after] = [[], ['confirm']].map((words) => run('clock', ...words, '--data', join(shop.folder, 'data')).out)
  check('`chepiao clock confirm` does the same', before.startsWith('unconfirmed') && after.startsWith('ok') && (await hold(shop)).status === 201, before + after)
  await restart(shop, 300 * oneDay, '--clock-gap-days', '0')
  check('with --clock-gap-days 0 it never asks', (await hold(shop)).status === 201)
}

export async function drill(check) {
  const shop = new Branches()
  try {
    await shop.open()
    await yearsAhead(check, shop, await shop.owner.ok('POST', 'orders', shop.order()))
    await hoursAhead(check, shop)
    await monthAhead(check, shop)
    await scheduledWork(check, shop)
    await confirmations(check, shop)
    await shop.server.stop()
    check('both journals verify', shop.server.verify('--all').clean)
  } finally {
    await shop.close()
    removeClockFiles(shop.server.process?.pid)
  }
}
