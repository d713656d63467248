// The console's searches, dashboard and reports on the national timetable, with ORDERS orders and with a tenth of
// them, side by side; then the rate of holds with and without reports running.
// Usage: ./dev bench console [--orders N] [--national DIR] [--surnames-only]
import assert from 'node:assert/strict'
import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { Client, day, traveller } from '../test/drill/client.mjs'
import { startLoad } from '../test/drill/load-generator.mjs'
import { missingData, realData } from '../test/drill/real-data.mjs'
import { newFolder, removeFolder, run, Server } from '../test/drill/server.mjs'
import { fullName, population, surname } from './names.mjs'

const { values: options } = parseArgs({
  options: {
    orders: { type: 'string', default: '1000000' },
    national: { type: 'string' },
    'surnames-only': { type: 'boolean' },
  },
})
options.national ??= realData('cn-timetable-2019')
if (!options.national) {
  console.error(`${missingData('cn-timetable-2019')}, or use --national DIR`)
  process.exit(2)
}

const salesPerSecond = 6000
const samples = 60
const holdRounds = 7
const holdSeconds = 5
const hubs = ['北京南', '北京西', '上海虹桥', '广州南', '深圳北', '武汉', '郑州东', '西安北', '成都东', '长沙南', '南京南', '杭州东', '济南西', '沈阳北']
const network = hubs.flatMap((from) => hubs.filter((to) => to !== from).flatMap((to) => ['--line', `${from},${to}`]))
const reports = ['sales', 'revenue', 'refunds', 'segment-load', 'origin-destination', 'channels', 'unmet-demand', 'tax']
const reportPath = (name) => `/api/v1/admin/reports/${name}?from=${day(-15)}&until=${day(14)}`
const heavyReports = [`${reportPath('origin-destination')}&format=xlsx`, `${reportPath('segment-load')}&format=xlsx`, reportPath('sales')]

const quantile = (values, share) => [...values].sort((a, b) => a - b)[Math.ceil(values.length * share) - 1]

// A running server with a staff session and a buyer.
class Site {
  static async start(data) {
    const site = new Site()
    site.server = new Server(data, '--demo', '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000000', '--log-level', 'warn')
    await site.server.start()
    site.client = new Client(site.server.port)
    site.staff = (await site.client.call('POST', '/api/v1/sessions', { body: { username: 'staff', password: 'demo-password' } })).body.token
    site.buyer = await site.client.signIn('searched')
    const { journeys } = await site.call('GET', `/api/v1/journeys?from=${encodeURIComponent('北京南')}&to=${encodeURIComponent('上海虹桥')}&date=${day(14)}`)
    site.legs = journeys.filter(({ classes }) => classes.some((each) => each.class === 'second' && each.price)).map(({ legs }) => legs[0])
    return site
  }

  async call(method, path, body) {
    const answer = await this.client.call(method, path, { body, token: this.staff })
    assert.equal(answer.status, 200, `${path}: ${answer.text}`)
    return answer.body
  }

  // Buys a ticket for a new traveller, on a day that the load leaves alone.
  async buy(n, name) {
    const { departure_id, from, to } = this.legs[n % this.legs.length]
    const passenger = { ...traveller(50_000_000 + n), ...(name && { name }) }
    const held = await this.client.hold(this.buyer, { legs: [{ departure_id, from: from.code, to: to.code, class: 'second' }], passengers: [passenger] })
    assert.equal(held.status, 201, held.text)
    assert((await this.client.pay(this.buyer, held.body.order_id)).status < 300)
    return { ...held.body, passenger }
  }

  load(...more) {
    return startLoad(['--port', this.server.port, '--first-day', 1, '--last-day', 13, '--warm-up', 0, ...more]).report
  }

  // Paid orders between any two stops: a twentieth is refunded, and half are for a new traveller.
  async fill(orders) {
    let made = 0
    while (made < orders) {
      const seconds = 10 + (orders - made) / salesPerSecond
      const { operations } = await this.load(...network, '--accounts', 64, '--fresh-travellers', 0.5, '--names', namesFile, '--scenario', 'purchase=19', '--scenario', 'purchase-refund=1',
        '--connections', 256, '--rate', salesPerSecond, '--fixed-rate', '--seconds', seconds, '--count', orders - made, '--seed', orders + made)
      const paid = Object.entries(operations.pay?.status ?? {}).reduce((sum, [status, count]) => sum + (status < 300 ? count : 0), 0)
      assert(paid > 0, `nothing was sold: ${JSON.stringify(operations)}`)
      made += paid
    }
    return made
  }

  async catchUp() {
    const began = performance.now()
    while ((await this.call('GET', reportPath('sales'))).up_to_date === false) await wait(200)
    while (!(await this.call('POST', '/api/v1/admin/order-searches', { q: 'nobody' })).up_to_date) await wait(200)
    return (performance.now() - began) / 1000
  }

  async stop() {
    this.client.close()
    await this.server.stop()
  }
}

function queries() {
  const search = (text) => async (site, order) => {
    const { orders } = await site.call('POST', '/api/v1/admin/order-searches', { q: text(order) })
    assert(orders.some(({ order_id }) => order_id === order.order_id), `${text(order)} was not found`)
  }
  const get = (path) => async (site) => assert.notEqual((await site.call('GET', path)).up_to_date, false)
  return {
    'search by reference': search(({ reference }) => reference),
    'search by name': search(({ passenger }) => passenger.name),
    'search by document': search(({ passenger }) => passenger.document_number),
    'search by email': search(() => 'searched@example.org'),
    'order list': get('/api/v1/admin/orders'),
    dashboard: get('/api/v1/admin/dashboard'),
    'departures board': get(`/api/v1/admin/departures?date=${day(2)}`),
    ...Object.fromEntries(reports.map((name) => [`report ${name}`, get(reportPath(name))])),
  }
}

// Each request follows a new sale, so that no answer can be an old one. The first of a kind is shown apart,
// because some reports keep the sums of a range in memory from then on.
async function compare(sites) {
  let sales = 0
  let met = true
  console.log(`\n${'p95 in ms'.padEnd(28)}${'a tenth'.padStart(9)}${'all'.padStart(9)}${'ratio'.padStart(8)}   first request`)
  for (const [name, query] of Object.entries(queries())) {
    const times = sites.map(() => [])
    for (let sample = 0; sample < samples; ++sample) {
      ++sales
      for (const [index, site] of sites.entries()) {
        const order = await site.buy(sales)
        const began = performance.now()
        await query(site, order)
        times[index].push(performance.now() - began)
      }
    }
    const [small, large] = times.map((each) => quantile(each, 0.95))
    const isMet = large <= 300 && large <= 2 * small
    met &&= isMet
    console.log(`${name.padEnd(28)}${small.toFixed(1).padStart(9)}${large.toFixed(1).padStart(9)}${(large / small).toFixed(2).padStart(8)}${times.map(([first]) => first.toFixed(0).padStart(8)).join('')}${isMet ? '' : '  missed'}`)
  }
  return met
}

// Each search follows a sale to somebody of that name, which must come first. Around rank 15 the server changes
// from reading the newest orders to reading those of each traveller, and both are at their slowest.
async function searchSurnames(site) {
  const kinds = {
    'the most common surname': { rank: () => 1 },
    'surnames of rank 2 to 31': { rank: (n) => 2 + (n % 30) },
    'surnames of rank 32 to 999': { rank: (n) => 32 + 16 * n },
    'rare surnames': { rank: (n) => 1000 + 400 * n },
    'common surname, given name': { rank: (n) => 1 + (n % 10), text: fullName },
  }
  let sales = 1_000_000
  let met = true
  console.log(`\n${'search by name, p95 in ms'.padEnd(28)}${'page 1'.padStart(9)}${'page 2'.padStart(9)}`)
  for (const [name, { rank, text = surname }] of Object.entries(kinds)) {
    const times = [[], []]
    const search = async (page, body) => {
      const began = performance.now()
      const found = await site.call('POST', '/api/v1/admin/order-searches', { ...body, scope: 'booking' })
      times[page].push(performance.now() - began)
      return found
    }
    for (let n = 0; n < samples; ++n) {
      const order = await site.buy(++sales, fullName(rank(n), n))
      const q = text(rank(n), n)
      const { orders, next_cursor: cursor } = await search(0, { q })
      assert.equal(orders[0]?.order_id, order.order_id, `the newest order of ${q} is not first`)
      if (cursor) await search(1, { q, cursor })
    }
    const p95 = times.filter((each) => each.length).map((each) => quantile(each, 0.95))
    const isMet = Math.max(...p95) <= 100
    met &&= isMet
    console.log(`${name.padEnd(28)}${p95.map((each) => each.toFixed(1).padStart(9)).join('')}${isMet ? '' : '  missed'}`)
  }
  return met
}

async function holdRate(site, seed, withReports) {
  await site.catchUp()
  let isRunning = true
  let answered = 0
  const reporting = (async () => {
    for (let n = 0; withReports && isRunning; ++n) {
      const { status } = await site.client.call('GET', heavyReports[n % heavyReports.length], { token: site.staff })
      if (status === 200) ++answered
    }
  })()
  const { operations } = await site.load('--line', '广州南,武汉', '--line', '武汉,广州南', '--accounts', 8, '--scenario', 'hold-cancel', '--connections', 64, '--seconds', holdSeconds, '--seed', seed)
  isRunning = false
  await reporting
  return { rate: (operations.hold.status[201] ?? 0) / holdSeconds, answered }
}

async function holdsBesideReports(site) {
  const ratios = []
  console.log('\nholds a second, alone and beside spreadsheets and reports that are asked for without a pause')
  for (let round = 0; round < holdRounds; ++round) {
    // They take turns at going first, because the server's state grows.
    const runs = new Map()
    for (const withReports of round % 2 ? [true, false] : [false, true]) runs.set(withReports, await holdRate(site, 2 * round + runs.size + 1, withReports))
    const [alone, beside] = [runs.get(false), runs.get(true)]
    ratios.push(beside.rate / alone.rate)
    console.log(`  ${alone.rate.toFixed(0)}  ${beside.rate.toFixed(0)}  (${beside.answered} reports)`)
  }
  const ratio = quantile(ratios, 0.5)
  console.log(`median ratio ${ratio.toFixed(2)}${ratio >= 0.9 ? '' : '  missed'}`)
  return ratio >= 0.9
}

const folder = newFolder('bench-console')
const namesFile = join(folder, 'names.txt')
writeFileSync(namesFile, population().join('\n'))
const sites = []
try {
  const [small, large] = ['small', 'large'].map((name) => join(folder, name))
  const imported = run('import', 'cn', options.national, '--data', small)
  assert.equal(imported.code, 0, imported.out + imported.err)
  sites.push(await Site.start(small))
  const tenth = await sites[0].fill(Number(options.orders) / 10)
  await sites[0].catchUp()
  await sites.pop().stop()
  cpSync(small, large, { recursive: true })

  for (const data of [small, large]) sites.push(await Site.start(data))
  const all = tenth + (await sites[1].fill(Number(options.orders) - tenth))
  console.log(`${tenth} and ${all} paid orders; reports and names caught up ${(await sites[1].catchUp()).toFixed(0)} s after the last`)
  const results = [await searchSurnames(sites[1])]
  if (!options['surnames-only']) results.push(await compare(sites), await holdsBesideReports(sites[1]))
  process.exitCode = results.every(Boolean) ? 0 : 1
} finally {
  for (const site of sites) await site.stop()
  removeFolder(folder)
}
