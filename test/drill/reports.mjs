// Reports of the real program against its closed books, their files in other programs, and their emails.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { isDeepStrictEqual } from 'node:util'
import { Clock, hour } from '../compat/lib/clock.mjs'
import { MailServer } from '../compat/lib/mail-server.mjs'
import { Client, traveller } from './client.mjs'
import { missingTexts, overlaps, pagesOf } from './pdf-text.mjs'
import { newFolder, removeFolder, run, Server, writeLine } from './server.mjs'

export const title = 'reports: totals equal the closed books, files open elsewhere, schedules are mailed'

const saleDay = '2027-03-10'
const formula = '=SUM(1+2) 站'
const reports = ['sales', 'revenue', 'refunds', 'segment-load', 'origin-destination', 'channels', 'unmet-demand', 'tax', 'products', 'vouchers']
const steps = 130
const schedule = { name: '早报 <b>', report: 'sales', frequency: 'daily', format: 'csv', lang: 'en', recipients: [' Ｌina@example.org', 'lina@example.org'] }

// Two trains with ten seats over five stations, at a fare that leaves odd cents.
function importFeed(folder) {
  const feed = join(folder, 'feed')
  writeLine(feed, { seats: 10, rows: 2, services: 2, departs: '20:00:00' })
  const edit = (name, from, to) => writeFileSync(join(feed, name), readFileSync(join(feed, name), 'utf8').replace(from, to))
  edit('stations.csv', 'Station S0', formula)
  edit('rates.csv', '100000', '137300')
  const done = run('import', 'native', feed, '--data', join(folder, 'data'))
  if (done.code !== 0) throw new Error(`import failed: ${done.out}${done.err}`)
  writeFileSync(join(folder, 'data', 'invoices.toml'), '[seller]\nname = "Rail"\ntax_number = "1"\n[[tax]]\nfrom = 2020-01-01\npermille = 90\n')
}

async function start(server, clock) {
  server.env = clock.environment()
  await server.start()
  const client = new Client(server.port)
  const as = (token) => (method, path, body, key = randomUUID()) => client.call(method, `/api/v1${path}`, { token, body, key })
  const [buyer, boss, treasurer] = await Promise.all(['buyer', 'boss', 'treasurer'].map(async (name) => as(await client.signIn(name))))
  return { buyer, boss, treasurer, stop: () => (client.close(), server.stop()) }
}

// Returns how often each kind of action succeeded.
async function randomBusiness({ buyer, boss }, clock) {
  let seed = 24
  const below = (bound) => (seed = (seed * 48_271) % 2_147_483_647) % bound
  const departures = [0, 1].flatMap((service) => [3, 4].map((days) => `${service}-${clock.date(days).replaceAll('-', '')}`))
  const done = {}
  const count = (what) => (done[what] = (done[what] ?? 0) + 1)
  const orders = []
  const pay = async (order) => {
    if (order.status !== 'TICKETED') await buyer('POST', `/orders/${order.order_id}/payments`, { method: 'sandbox' })
    orders.push(order.order_id)
  }
  for (let step = 0; step < steps; ++step) {
    const from = below(3)
    const leg = { departure_id: departures[below(4)], from: `S${from}`, to: `S${from + 1 + below(4 - from)}`, class: 'second' }
    const choice = below(10)
    if (choice < 6 || orders.length === 0) {
      const passengers = Array.from({ length: 1 + below(3) }, (_, i) => traveller(step * 3 + i))
      let held = await buyer('POST', '/orders', { legs: [leg], passengers })
      if (held.status !== 201) held = await buyer('POST', '/waitlist', { wishes: [leg], passengers })
      if (held.status === 201) await pay(held.body)
      continue
    }
    const order = (await buyer('GET', `/orders/${orders[below(orders.length)]}`)).body
    const ticket = order.tickets[below(order.tickets.length || 1)]
    if (order.status !== 'TICKETED') continue
    const ticket_ids = [ticket.ticket_id]
    if (choice < 8) {
      const { status, body } = await buyer('POST', `/orders/${order.order_id}/changes`, { ...leg, from: ticket.from.code, to: `S${2 + below(3)}`, ticket_ids })
      if (status !== 201) continue
      count(body.status === 'TICKETED' ? 'cheaper change' : 'dearer change')
      await pay(body)
    } else if (choice === 8) {
      if ((await buyer('POST', `/orders/${order.order_id}/refunds`, { ticket_ids })).status === 200) count('refund')
    } else if ((await boss('POST', `/admin/orders/${order.order_id}/refunds`, { ticket_ids, reason: 'strike' })).status === 200) count('waiver')
  }
  // Whole orders free enough seats for some who wait.
  for (const id of orders.slice(0, 8)) await buyer('POST', `/orders/${id}/refunds`, {})
  if ((await boss('POST', `/admin/departures/${departures[1]}/cancel`, { move_to: [departures[3]] })).status < 300) count('cancelled train')
  return done
}

const report = (call, name, query = '') => call('GET', `/admin/reports/${name}?from=${saleDay}&until=${name === 'segment-load' ? '2027-03-14' : saleDay}${query}`)
const allReports = async (call) => Object.fromEntries(await Promise.all(reports.map(async (name) => [name, (await report(call, name, name === 'tax' ? '&method=sandbox' : '')).body])))

async function until(what, find) {
  for (const deadline = Date.now() + 20_000; Date.now() < deadline; await pause(20)) {
    const found = await find()
    if (found) return found
  }
  throw new Error(`timed out waiting for ${what}`)
}

// The cells as openpyxl or Python's csv module reads them. The first fails on any formula.
function cellsOf(format, bytes, folder) {
  const file = join(folder, `report.${format}`)
  writeFileSync(file, bytes)
  const reader = fileURLToPath(new URL(`../agency/reports/read_${format}.py`, import.meta.url))
  return execFileSync('/usr/bin/python3', [reader, file], { encoding: 'utf8' }).split('\x1e').slice(0, -1).map((row) => row.split('\x1f').slice(0, -1))
}

async function checkFiles(check, boss, folder, { totals, rows }) {
  const revenue = (totals.revenue.amount / 100).toFixed(2)
  for (const format of ['xlsx', 'csv']) {
    const cells = cellsOf(format, (await report(boss, 'origin-destination', `&format=${format}&lang=zh&limit=1`)).bytes, folder)
    check(`${format}: a station named like a formula stays text`, cells.some(([origin]) => origin === `'${formula}`), JSON.stringify(cells))
    check(`${format}: all rows, and their sum`, isDeepStrictEqual([cells.at(-rows.length - 2)[0], cells.at(-1)[0], cells.at(-1)[4]], ['出发站', '合计', revenue]), JSON.stringify(cells))
  }
  const missing = missingTexts((await report(boss, 'origin-destination', '&format=pdf&lang=zh')).bytes, ['起讫站报表', saleDay, formula, revenue])
  check('pdf: title, days, station and sum', missing.length === 0, missing.join())
  const covered = []
  for (const name of reports) covered.push(...pagesOf((await report(boss, name, '&format=pdf&lang=en')).bytes).flatMap(overlaps))
  check('every report prints without overlapping text', covered.length === 0, covered.join())
}

async function checkQueries(check, boss, all) {
  const paged = []
  for (let cursor = ''; cursor !== null; ) {
    const { body } = await report(boss, 'origin-destination', `&limit=4${cursor && `&cursor=${cursor}`}`)
    paged.push(...body.rows)
    cursor = body.next_cursor
  }
  check('pages add up to the whole list', isDeepStrictEqual(paged, all['origin-destination'].rows))
  const revenueOf = async (query) => (await report(boss, 'sales', query)).body.totals.revenue.amount
  check('sandbox sales can be told apart', (await revenueOf('&method=sandbox')) === all.sales.totals.revenue.amount && (await revenueOf('&method=counter,stripe')) === 0)
  for (const [query, expected] of [
    ['sales?from=2027-02-30', 'invalid_field from'], ['sales?from=2027-03-10&until=2027-03-09', 'report_range_invalid until'], ['sales?from=2020-01-01', 'report_range_invalid until'],
    ['sales?period=year', 'invalid_field period'], ['sales?sort=name', 'invalid_field sort'], ['sales?by=train&method=sandbox', 'invalid_field method'], ['tax?by=train', 'invalid_field by'],
    ['origin-destination?origin=Nowhere', 'unknown_station origin'], ['segment-load?departure=9-20270310', 'unknown_departure departure'], ['sales?format=doc', 'invalid_field format'],
  ]) {
    const { body } = await boss('GET', `/admin/reports/${query}`)
    check(`${query} is refused`, `${body.code} ${body.field}` === expected, JSON.stringify(body))
  }
}

const attachmentOf = ({ text }) => Buffer.from(text.match(/Content-Disposition: attachment; .*\n\n([^-]*)/)[1], 'base64')

async function createSchedules(check, { boss, treasurer }, mail) {
  const saved = await boss('PUT', '/admin/report-schedules/morning', schedule)
  check('a schedule keeps each address once', isDeepStrictEqual(saved.body.recipients, ['Lina@example.org']), saved.text)
  const wrong = await boss('PUT', '/admin/report-schedules/other', { ...schedule, recipients: ['a@example.org', 'b@example.org\r\nBcc: c@example.org'] })
  check('a wrong address is named', wrong.body.field === 'recipients[1]', wrong.text)
  await treasurer('PUT', '/admin/report-schedules/private', { ...schedule, recipients: ['treasurer@example.com'] })
  for (const key of ['once', 'once']) await boss('POST', '/admin/report-schedules/morning/send', undefined, key)
  const email = await until('the email', () => mail.delivered.find(({ to }) => to === 'Lina@example.org'))
  check('send-now mails yesterday', email.text.includes('filename="sales_2027-03-09_2027-03-09.csv"'), email.text)
}

export async function drill(check) {
  const folder = newFolder('reports')
  importFeed(folder)
  const clock = new Clock(`${saleDay}T10:00:00+08:00`)
  const mail = await new MailServer(() => 250).start()
  const server = new Server(join(folder, 'data'), '--sandbox', 'staging', ...mail.flags())
  let people = await start(server, clock)
  try {
    run('staff', 'appoint', 'boss', '--data', server.data)
    run('staff', 'appoint', 'treasurer', '--role', 'finance', '--data', server.data)
    const done = await randomBusiness(people, clock)
    const before = await allReports(people.boss)
    check('the mix has every kind of action', Object.keys(done).length === 5 && before['unmet-demand'].totals.served > 0, JSON.stringify([done, before['unmet-demand'].totals]))
    await checkQueries(check, people.boss, before)
    await checkFiles(check, people.boss, folder, before['origin-destination'])
    await createSchedules(check, people, mail)
    run('staff', 'dismiss', 'treasurer', '--data', server.data)
    run('keys', 'rotate', '--data', server.data)
    await people.stop()

    const verified = JSON.parse(server.verify().out)
    check('tickets equal those that `chepiao verify` counts', verified.clean && verified.tickets_live === before.sales.totals.tickets, JSON.stringify([verified, before.sales.totals]))

    clock.advance(21 * hour)
    people = await start(server, clock)
    const { books } = await until('the closed books', async () => (await people.boss('GET', '/admin/closed-days')).body.days.find(({ day }) => day === saleDay))
    const [revenue, fees] = ['revenue', 'fees'].map((name) => books.find(({ account }) => account === name).change.amount)
    const figures = [before.sales.totals.revenue, before.sales.totals.fees, before.tax.totals.income].map(({ amount }) => amount)
    check('revenue, fees and tax equal the closed books', fees > 0 && isDeepStrictEqual(figures, [revenue, fees, revenue + fees]), JSON.stringify([figures, books]))
    // Each order, refund and fee is rounded by itself, by at most half a cent.
    check('the net amount is that of the rate', Math.abs(before.tax.totals.net.amount - (revenue + fees) / 1.09) <= steps, JSON.stringify(before.tax.totals))
    check('test sales are not in the tax report unless it is asked for them', (await report(people.boss, 'tax')).body.totals.income.amount === 0)
    const after = await allReports(people.boss)
    check('a restart changes no money', ['sales', 'revenue', 'refunds', 'origin-destination', 'channels', 'tax'].every((name) => isDeepStrictEqual(after[name], before[name])))

    const email = await until('the scheduled email', () => mail.delivered.find(({ text }) => text.includes(`sales_${saleDay}_`)))
    check('the daily job mails the day that has ended', cellsOf('csv', attachmentOf(email), folder)[1].includes((revenue / 100).toFixed(2)), email.text)
    await until('an empty outbox', async () => (await people.boss('GET', '/admin/letters?status=waiting')).body.letters.length === 0)
    const { schedules } = (await people.boss('GET', '/admin/report-schedules')).body
    check('the schedule of a dismissed owner has stopped', isDeepStrictEqual(schedules.map(({ name, status }) => [name, status]), [[schedule.name, 'active'], [schedule.name, 'stopped']]), JSON.stringify(schedules))
    const log = (await people.boss('GET', '/admin/logbook?limit=200')).text
    check('the audit log has exports and schedules, without addresses', log.includes(`tax_${saleDay}_${saleDay}.pdf`) && log.includes('report-schedules/morning') && !/lina@/i.test(log))
    await people.stop()

    const files = readdirSync(server.data).filter((name) => /^(back_office|reporting|sums)\.db/.test(name))
    check('recipients are stored encrypted', files.every((name) => !readFileSync(join(server.data, name)).includes('ina@example')))
    for (const name of files.filter((each) => !each.startsWith('back_office'))) rmSync(join(server.data, name))
    people = await start(server, clock)
    await until('both rebuilt files', async () => (await report(people.boss, 'segment-load')).body.up_to_date)
    check('every report is the same after sums.db and reporting.db were deleted', isDeepStrictEqual(await allReports(people.boss), after))
    const received = mail.delivered.filter(({ text }) => text.includes('filename="sales_')).map(({ to }) => to)
    check('no email was sent twice, or for the stopped schedule', isDeepStrictEqual(received, ['Lina@example.org', 'Lina@example.org']), received.join())
  } finally {
    await people.stop()
    removeFolder(folder)
  }
}
