// Hundreds of terminals that ask for work, hundreds of tasks a second, and the same server sells seats meanwhile.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Agency, agencySettings, feeOf, stationCodes } from './agency-office.mjs'
import { day } from './client.mjs'
import { importLine, newFolder, program, removeFolder, Server } from './server.mjs'

export const title = 'agency-polls: 500 terminals, 200 tasks a second, while seats are sold'

const [from, to] = [stationCodes(0), stationCodes(4)]
const full = { terminals: 500, rate: 200, seconds: 60, sales: 100 }
const small = { terminals: 100, rate: 50, seconds: 5, sales: 50 }

async function play(name, args) {
  const playing = spawn(join(dirname(program), name), args.map(String), { stdio: ['ignore', 'pipe', 'inherit'] })
  const parts = []
  playing.stdout.on('data', (part) => parts.push(part))
  const [code] = await once(playing, 'close')
  if (code !== 0) throw new Error(`${name} ended with ${code}`)
  return JSON.parse(Buffer.concat(parts).toString('utf8'))
}

async function enrolled(agency, count) {
  const make = async (n) => {
    const { id, code } = await agency.newTerminal(`P${n}`)
    const { data } = await agency.told('POST', '/api/v1/agent/enrol', { code })
    return `${id} ${data.secret}`
  }
  const lines = []
  while (lines.length < count) {
    lines.push(...(await Promise.all(Array.from({ length: Math.min(10, count - lines.length) }, (_, i) => make(lines.length + i)))))
  }
  return lines
}

// What everybody here waits for. The machine may be shared, and then so is its disk.
class DiskProbe {
  constructor(path) {
    this.isOver = false
    this.running = this.run(path)
  }
  async run(path) {
    const file = await open(path, 'w')
    const took = []
    for (; !this.isOver; await sleep(50)) {
      const begun = performance.now()
      await file.write(Buffer.alloc(4096), 0, 4096, 0)
      await file.datasync()
      took.push(performance.now() - begun)
    }
    await file.close()
    took.sort((a, b) => a - b)
    const at = (part) => took[Math.min(took.length - 1, Math.floor(took.length * part))]
    return { count: took.length, p50: at(0.5), p99: at(0.99), max: at(1) }
  }
  stop() {
    this.isOver = true
    return this.running
  }
}

export async function drill(check, { short }) {
  const size = short ? small : full
  const folder = newFolder('agency-polls')
  importLine(folder, { seats: 2000, services: 20, code: stationCodes })
  const server = new Server(`${folder}/data`, ...agencySettings)
  await server.start()
  const agency = new Agency(server)
  const paidIn = 100_000
  await agency.open({ paidIn, settings: { 'signing.requests_per_minute': 60_000 } })
  const key = await agency.newKey('raw')
  const keys = join(folder, 'keys')
  writeFileSync(keys, [`${key.api_key} ${key.secret}`, ...(await enrolled(agency, size.terminals))].join('\n') + '\n', { mode: 0o600 })

  const warmUp = 5
  const disk = new DiskProbe(join(folder, 'probe'))
  const [seen, sold] = await Promise.all([
    play('chepiao_terminals', [
      '--port', server.port, '--keys', keys, '--waiting', size.terminals / 2, '--task', JSON.stringify({ from, to, date: day(3) }),
      '--rate', size.rate, '--warm-up', warmUp, '--seconds', size.seconds, '--run', Date.now(),
    ]),
    play('chepiao_load', [
      '--port', server.port, '-c', 16, '--seconds', size.seconds, '--warm-up', warmUp, '--rate', size.sales, '--scenario', 'purchase', '--line', `${from},${to}`,
      '--accounts', 8, '--json',
    ]),
  ])
  const flushes = await disk.stop()
  const { hold, pay } = sold.operations
  const row = (name, { count, p50, p99, max }) => console.log(`    ${name.padEnd(42)} ${String(count).padStart(6)}   p50 ${p50.toFixed(1)}   p99 ${p99.toFixed(1)}   at most ${max.toFixed(1)} ms`)
  row('polls', seen.polls)
  row('polls that found nothing', seen.in_vain)
  row('from publishing to a terminal that waits', seen.deliveries)
  row('publishing', seen.publishing)
  row('reports', seen.reports)
  const inMs = ({ latency: l }) => ({ count: l.count, p50: l.p50_us / 1000, p99: l.p99_us / 1000, max: l.max_us / 1000 })
  row('orders of seats', inMs(hold))
  row('payments', inMs(pay))
  row('one flush of the disk by itself', flushes)

  const tasks = size.rate * (size.seconds + warmUp)
  const written = Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${server.process.pid}/io`, 'utf8'))[1])
  console.log(`    written to the disk, sales included: ${(written / 1024 / tasks).toFixed(0)} KB a task`)
  check(`all ${tasks} tasks are published and done`, seen.published === tasks && seen.done === tasks && seen.refused + seen.lost === 0, JSON.stringify(seen))
  // The short form runs beside other tests, where times say nothing.
  if (!short) {
    check('p99 of a poll is at most 20 ms', seen.polls.p99 <= 20, `${seen.polls.p99}`)
    check('seats were sold as fast as they were asked for', sold.dropped === 0 && hold.succeeded_per_second > 0.9 * size.sales, JSON.stringify(hold))
  }
  const account = await agency.member()
  check('each task is paid', Math.abs(paidIn - tasks * feeOf('query_av') - account.balance) < 1e-6 && Number(account.held) === 0, JSON.stringify(account))
  agency.close()
  await server.stop()
  const verified = server.verify()
  check('both books are whole', verified.clean, verified.out + verified.err)
  removeFolder(folder)
}
