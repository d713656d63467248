// Catalog versions are activated under a steady load of holds. The long form compares that run with one without
// activations, both from the same data folder. CHEPIAO_DRILL_SCALE=0.1 makes it a tenth as large.
import { execFile } from 'node:child_process'
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { promisify } from 'node:util'
import { line, writeTimetable } from '../../bench/timetable.mjs'
import { Client, day } from './client.mjs'
import { Feed } from './feed-edits.mjs'
import { startLoad } from './load-generator.mjs'
import { missingData, realData } from './real-data.mjs'
import { newFolder, program, removeFolder, run, Server } from './server.mjs'

export const title = 'activations: catalog versions change under a steady load of holds'

const national = realData('cn-timetable-2019')
const scale = Number(process.env.CHEPIAO_DRILL_SCALE ?? 1)
const partySize = 2

const plans = {
  short: { lines: [line(0, 6), line(1, 6)], lastDay: 3, tickets: 200, activations: 3, trainsChanged: 2, holdsPerSecond: 200, pauseMs: 500 },
  long: {
    lines: ['北京南,上海虹桥', '上海虹桥,北京南', '广州南,武汉', '武汉,广州南', '北京西,西安北', '西安北,北京西'],
    lastDay: 13,
    tickets: 100_000 * scale,
    activations: Math.max(3, Math.round(20 * scale)),
    trainsChanged: 5,
    holdsPerSecond: 500,
    pauseMs: 3000,
  },
}

function must(done) {
  if (done.code !== 0) throw new Error(done.out + done.err)
}

const serverOn = (data) => new Server(data, '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000000', '--log-level', 'warn')

// The whole way, because the national tables have no fare between a few stops.
const loadOn = (server, plan, ...options) =>
  startLoad(['--port', server.port, '--accounts', 4, '--first-day', 2, '--last-day', plan.lastDay, '--warm-up', 0, '--whole-way', ...plan.lines.flatMap((each) => ['--line', each]), ...options])

// The import shares the machine with the server, so it runs at low priority, as an operator would run it.
const importInto = (data, feed, ...options) => promisify(execFile)('nice', ['-n', '19', program, 'import', 'native', feed, '--data', data, ...options], { maxBuffer: 1 << 28 })

async function metric(client, name) {
  return Number((await client.call('GET', '/metrics')).text.match(new RegExp(`^${name} (\\d+)`, 'm'))[1])
}

async function journeysOn(client, plan) {
  const [from, to] = plan.lines[0].split(',').map(encodeURIComponent)
  return (await client.call('GET', `/api/v1/journeys?from=${from}&to=${to}&date=${day(2)}`)).body.journeys
}

async function sellTickets(server, plan) {
  let sold = 0
  for (let seed = 1; sold < plan.tickets; ++seed) {
    const seconds = Math.min(10, Math.max(0.3, (plan.tickets - sold) / partySize / 1000))
    const { operations } = await loadOn(server, plan, '--scenario', 'purchase', '--passengers', partySize, '--rate', 1000, '--seconds', seconds, '--seed', seed).report
    const paid = operations.pay?.latency.count ?? 0
    if (paid === 0) throw new Error(`nothing was sold: ${JSON.stringify(operations.hold?.code)}`)
    sold += partySize * paid
  }
  return sold
}

// Fares, retimings and added stops in turn. Each feed includes the changes before it.
function writeFeeds(folder, plan, trains) {
  const feed = new Feed(join(folder, 'export'))
  return Array.from({ length: plan.activations }, (_, n) => {
    const changed = Array.from({ length: plan.trainsChanged }, (_, i) => trains[(n * plan.trainsChanged + i) % trains.length])
    if (n % 3 === 0) feed.raiseFares(2)
    if (n % 3 === 1) changed.forEach((number) => feed.retime(number, 10))
    if (n % 3 === 2) {
      feed.addStation(`NEW${n}`)
      changed.forEach((number) => feed.addStop(number, `NEW${n}`))
    }
    return feed.saveAs(join(folder, `feed-${n}`))
  })
}

// Holds at a steady rate, with one slot of `slotMs` for each feed. `megabytes` has the least resident memory of each slot.
async function measure(server, plan, slotMs, feeds) {
  const client = new Client(server.port)
  const recordsBefore = await metric(client, 'chepiao_journal_records_total')
  const load = loadOn(server, plan, '--scenario', 'hold', '--rate', plan.holdsPerSecond, '--seconds', ((plan.activations + 1) * slotMs) / 1000, '--seed', 1000)
  const isLoaded = () => load.child.exitCode === null && load.child.signalCode === null
  load.report.catch(() => {}) // awaited below
  const megabytes = []
  let sampler
  try {
    while (isLoaded() && (await metric(client, 'chepiao_journal_records_total')) < recordsBefore + 10) await wait(20)
    const began = performance.now()
    sampler = setInterval(() => {
      const slot = Math.floor((performance.now() - began) / slotMs)
      const now = Number(readFileSync(`/proc/${server.process.pid}/status`, 'utf8').match(/VmRSS:\s+(\d+)/)[1]) / 1024
      megabytes[slot] = Math.min(megabytes[slot] ?? Infinity, now)
    }, 200)
    let underLoad = 0
    for (const [n, feed] of feeds.entries()) {
      await wait(began + n * slotMs - performance.now())
      await importInto(server.data, feed)
      if (isLoaded()) ++underLoad
    }
    const { operations, dropped } = await load.report
    return { hold: operations.hold, dropped, megabytes, underLoad }
  } finally {
    clearInterval(sampler)
    load.child.kill()
    client.close()
  }
}

function checkAnswers(check, name, { hold, dropped }) {
  const figures = ['p50', 'p99', 'p999', 'max'].map((each) => `${each} ${(hold.latency[`${each}_us`] / 1000).toFixed(1)}`)
  console.log(`    ${name}: ${figures.join(', ')} ms`)
  check(`${name}: all ${hold.latency.count} holds succeeded`, Object.keys(hold.status).join() === '201' && dropped === 0, JSON.stringify({ status: hold.status, code: hold.code, dropped }))
}

// Orders take memory in both runs. Only the growth beyond theirs, from the second quarter to the last, is due to versions.
function compare(check, plan, calm, busy) {
  const ratio = busy.hold.latency.p99_us / calm.hold.latency.p99_us
  check(`p99 with activations is ${ratio.toFixed(2)} times that without, at most 2`, ratio <= 2)
  const quarter = Math.ceil(plan.activations / 4)
  const growth = ({ megabytes }) => Math.min(...megabytes.slice(plan.activations + 1 - quarter, plan.activations + 1)) - Math.min(...megabytes.slice(quarter, 2 * quarter))
  for (const [name, { megabytes }] of Object.entries({ without: calm, with: busy })) console.log(`    MB ${name} activations: ${megabytes.map(Math.round).join(' ')}`)
  const extra = growth(busy) - growth(calm)
  const allowed = calm.megabytes[plan.activations] / 10
  check(`memory grew ${extra.toFixed(0)} MB more than without activations, at most a tenth (${allowed.toFixed(0)} MB)`, extra <= allowed)
}

export async function drill(check, { short, skip }) {
  if (!short && !national) return skip('the long form', missingData('cn-timetable-2019'))
  const plan = short ? plans.short : plans.long
  const folder = newFolder('activations')
  const data = join(folder, 'data')
  if (short) writeTimetable(join(folder, 'feed'), { lines: 2, services: 4, stations: 6 })
  must(run('import', ...(short ? ['native', join(folder, 'feed')] : ['cn', national]), '--data', data))
  must(run('catalog', 'export', join(folder, 'export'), '--data', data))

  let server = serverOn(data)
  await server.start()
  const client = new Client(server.port)
  try {
    console.log(`    ${await sellTickets(server, plan)} tickets sold`)
    const before = await journeysOn(client, plan)
    const feeds = writeFeeds(folder, plan, before.map((each) => each.legs[0].numbers[0]))
    const trialBegan = performance.now()
    await importInto(data, feeds.at(-1), '--dry-run')
    const slotMs = plan.pauseMs + 3 * (performance.now() - trialBegan)

    let calm
    if (!short) {
      await server.stop()
      cpSync(data, join(folder, 'copy'), { recursive: true })
      const first = server
      server = serverOn(join(folder, 'copy'))
      await server.start()
      calm = await measure(server, plan, slotMs, [])
      checkAnswers(check, 'without activations', calm)
      await server.stop()
      server = first
      await server.start()
    }
    const busy = await measure(server, plan, slotMs, feeds)
    checkAnswers(check, 'with activations', busy)
    console.log(`    ${busy.underLoad} activations ended under load, one every ${(slotMs / 1000).toFixed(1)} s`)
    if (calm) {
      check(`those were all ${plan.activations}`, busy.underLoad === plan.activations)
      compare(check, plan, calm, busy)
    }

    check(`version ${1 + plan.activations} is in force`, (await metric(client, 'chepiao_catalog_version')) === 1 + plan.activations)
    const after = await journeysOn(client, plan)
    const differs = (read) => before.some((old) => after.some((now) => now.legs[0].departure_id === old.legs[0].departure_id && read(now) !== read(old)))
    check('searches show the new fares and times', differs((each) => JSON.stringify(each.classes[0].price)) && differs((each) => each.legs[0].departs_at))
    check('it stops cleanly', (await server.stop()).code === 0)
  } finally {
    client.close()
    if (server.process.exitCode === null) await server.kill()
  }
  const verified = server.verify()
  check('the journal verifies', verified.clean, verified.out + verified.err)
  removeFolder(folder)
}
