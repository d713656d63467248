// The dashboard: its sums and counts, who sees which part, and what it writes to the audit log.
import { randomUUID } from 'node:crypto'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Client, day, departureOn, order, traveller } from './client.mjs'
import { mockPayments } from './mock-services.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'The dashboard'

const same = (a, b) => JSON.stringify(a) === JSON.stringify(b)

// The dashboard once `holds` is true of it, or its last state after ten seconds.
async function dashboardWhen(read, holds) {
  for (let tries = 200; ; --tries) {
    const dashboard = await read()
    if (holds(dashboard) || tries === 0) return dashboard
    await pause(50)
  }
}

async function checkSales(check, { client, call, read, buyer }) {
  const { id } = await departureOn(client, 'S0', 'S4', day(2))
  const pay = (held) => call('POST', `orders/${held.order_id}/payments`, { method: 'balance' }, buyer)
  await call('PUT', 'admin/balances/buyer', { balance: 1_000_000, was: 0 })
  const paid = []
  for (let n = 1; n <= 5; ++n) paid.push((await pay((await client.hold(buyer, order(id, 'S0', 'S4', n))).body)).body)
  const wishes = [{ departure_id: id, from: 'S0', to: 'S4', class: 'second' }]
  const waiting = (await call('POST', 'waitlist', { wishes, passengers: [traveller(8), traveller(9)] }, buyer)).body
  check('a waitlist order does not count before its deposit', (await read()).waitlist.orders === 0)
  await pay(waiting)
  await call('POST', `orders/${paid[0].order_id}/refunds`, {}, buyer)

  const { sales, waitlist, departures, up_to_date } = await read()
  const { today, last_week: lastWeek } = sales
  const { totals } = (await call('GET', `admin/reports/sales?from=${today.date}&until=${today.date}`)).body
  const shown = [today.tickets, today.revenue.amount]
  check("today's sums are those of the sales report", up_to_date && same(shown, [totals.tickets, totals.revenue.amount]), JSON.stringify({ today, totals }))
  // Unless midnight has passed since the sales.
  if (paid[0].created_at.startsWith(today.date)) check('they include the latest sale and refund', today.orders === 5 && today.refunded_tickets === 1, JSON.stringify(today))
  check('the hours add up to them', same(shown, ['tickets', 'revenue'].map((name) => today.hours.reduce((sum, hour) => sum + hour[name], 0))))
  check('last week is counted until the same time', Date.parse(today.until) - Date.parse(lastWeek.until) === 7 * 86_400_000 && lastWeek.tickets === 0, JSON.stringify(lastWeek))
  const [busiest] = waitlist.departures
  check('the waitlist has its orders, passengers and departure', same([waitlist.orders, waitlist.passengers, busiest?.departure_id, busiest?.waiting_passengers], [1, 2, id, 2]), JSON.stringify(waitlist))
  check('the next departures have their load', departures.length === 8 && departures.find((each) => each.departure_id === id)?.peak_permille === 800, JSON.stringify(departures))
  await call('POST', `orders/${waiting.order_id}/cancel`, {}, buyer)
  check('a cancelled order leaves the waitlist', same((await read()).waitlist, { orders: 0, passengers: 0, departures: [] }))
}

async function checkFailures(check, { client, call, read, buyer, backups }) {
  const { id } = await departureOn(client, 'S0', 'S4', day(3))
  const held = (await client.hold(buyer, order(id, 'S0', 'S4', 20))).body
  const begun = (await call('POST', `orders/${held.order_id}/payments`, { method: 'stripe' }, buyer)).body
  await call('POST', `orders/${held.order_id}/payments`, { method: 'wechat_pay' }, buyer)
  await call('POST', `orders/${held.order_id}/cancel`, {}, buyer)
  // The server looks for ended orders sooner while a buyer asks about a payment.
  const askAndRead = () => call('GET', `payments/${begun.payment_id}`, undefined, buyer).then(read)
  const { payments, providers } = await dashboardWhen(askAndRead, (now) => now.payments.failed_today.count > 0 && now.payments.retrying.count > 0)
  const list = (await call('GET', 'admin/failed-payments')).body
  check('an abandoned payment is counted and listed', payments.failed_today.count === 1 && same(list.payments.map((each) => [each.order_id, each.method, each.total]), [[held.order_id, 'stripe', held.total]]), JSON.stringify({ payments, list }))
  check('so is one that its provider will not close', payments.retrying.count === 1 && /NO_AUTH/.test(list.retrying[0]?.message), JSON.stringify(list))
  check("the provider's errors are counted", providers.recent_errors > 0)
  const refused = await call('GET', 'admin/failed-payments?cursor=x')
  check('a bad cursor is refused at its field', refused.status === 422 && refused.body.field === 'cursor', refused.text)

  const cash = (await client.hold(buyer, order(id, 'S0', 'S4', 21))).body
  await call('POST', `admin/orders/${cash.order_id}/payments`, { method: 'counter' })
  await call('POST', `orders/${cash.order_id}/refunds`, {}, buyer)
  check('a cash refund is due', same((await read()).refunds.due, { count: 1, more: false }))

  const runBackup = async (status) => {
    await dashboardWhen(() => call('POST', 'admin/jobs/backup/run'), (response) => response.status === 200)
    return (await dashboardWhen(read, (now) => now.health.backup.status === status)).health
  }
  const good = await runBackup('done')
  check('a healthy server says so', good.backup.status === 'done' && !good.failed_jobs.includes('backup') && good.reporting_store.lag_rows === 0 && good.disk.free_bytes > 0, JSON.stringify(good))
  await dashboardWhen(() => call('GET', 'admin/jobs'), ({ body }) => body.jobs.every((job) => !job.running))
  rmSync(backups, { recursive: true })
  writeFileSync(backups, 'a file in place of the folder')
  const bad = await runBackup('failed')
  check('a failed backup shows', bad.backup.status === 'failed' && bad.failed_jobs.includes('backup'), JSON.stringify(bad))
  const metrics = (await client.call('GET', '/metrics')).text
  check('/metrics has the reporting store', /^chepiao_reporting_lag_rows \d/m.test(metrics) && /^chepiao_reporting_failures_total 0/m.test(metrics))
}

async function checkAccess(check, { client, call, buyer }) {
  const partsOf = async (token) => Object.keys((await call('GET', 'admin/dashboard', undefined, token)).body).filter((name) => !['as_of', 'up_to_date'].includes(name)).join(' ')
  check('a customer is refused', (await call('GET', 'admin/dashboard', undefined, buyer)).status === 403)
  const token = await client.signIn('colleague')
  for (const [role, parts] of [['dispatcher', 'departures load_permille waitlist unsellable passenger_calls'], ['technician', 'emails providers health'], ['finance', 'sales departures load_permille waitlist unsellable payments refunds providers']]) {
    const grant = (await call('PUT', 'admin/grants', { username: 'colleague', role })).body
    const seen = await Promise.all([partsOf(token), partsOf(token), partsOf(token)])
    check(`${role} sees: ${parts}`, seen.every((each) => each === parts), seen.join(' | '))
    await call('DELETE', `admin/grants/${grant.grant_id}`)
  }
  const { entries } = (await call('GET', 'admin/logbook?limit=200')).body
  const viewers = entries.filter(({ what }) => what === 'GET /api/v1/admin/dashboard').map(({ who }) => who)
  check('polling is logged once for each viewer and set of parts, and so is a refusal', same(viewers, ['colleague', 'colleague', 'colleague', 'buyer', 'chief']), viewers.join())
}

export async function drill(check) {
  const folder = newFolder('dashboard')
  const backups = join(folder, 'backups')
  mkdirSync(backups)
  importLine(folder, { seats: 5, rows: 1 })
  const mock = await mockPayments(folder)
  const server = new Server(join(folder, 'data'), '--payments', mock.bothFile, '--backups', backups)
  await server.start()
  const client = new Client(server.port)
  try {
    const [buyer, chief] = await Promise.all([client.signIn('buyer'), client.signIn('chief')])
    run('staff', 'appoint', 'chief', '--data', server.data)
    const call = (method, path, body, token = chief) => client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
    const context = { client, call, buyer, backups, read: async () => (await call('GET', 'admin/dashboard')).body }
    await checkSales(check, context)
    await checkFailures(check, context)
    await checkAccess(check, context)
  } finally {
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}
