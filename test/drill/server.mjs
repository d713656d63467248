// The real program in a folder of its own: import, start, kill, verify.
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { CapturedStream } from './captured-stream.mjs'
import { newDatabase, onPostgres, releaseLease } from './postgres.mjs'

export const program = process.env.CHEPIAO ?? new URL('../../build/dev/chepiao', import.meta.url).pathname
// The preloaded library that kills the program at a file call, or fails that call: test/crash/forget.c.
export const diskShim = process.env.CHEPIAO_FORGET ?? join(dirname(program), 'chepiao_forget.so')

export const newFolder = (name) => mkdtempSync(join(tmpdir(), `chepiao-${name}-`))
export const removeFolder = (folder) => rmSync(folder, { recursive: true, force: true })

export function run(...args) {
  const done = spawnSync(program, args, { encoding: 'utf8', maxBuffer: 1 << 28 })
  return { code: done.status, out: done.stdout, err: done.stderr }
}

// `seats` in hundreds (in coaches of 5 x `rows`, if that is given). Services X1 ..., one where nothing is said, over `stations` stations with `seats` seats of class second, every day, a yuan a kilometre.
export function writeLine(folder, { seats, rows = 20, stations = 5, services = 1, departs = '23:50:00', code = (i) => `S${i}`, files = {} }) {
  mkdirSync(folder, { recursive: true })
  const put = (name, rows) => writeFileSync(join(folder, name), rows.join('\n') + '\n')
  const codes = Array.from({ length: stations }, (_, i) => code(i))
  const runs = Array.from({ length: services }, (_, i) => `X${i + 1}`)
  put('network.toml', ['name = "Drill line"', 'currency = "CNY"', 'zone = "Asia/Shanghai"'])
  put('stations.csv', ['code,name,pinyin,initials,city', ...codes.map((c) => `${c},Station ${c},station${c.toLowerCase()},s,`)])
  put('services.csv', ['key,numbers,kind,formation,days', ...runs.map((x) => `${x},${x},X,drill,daily`)])
  const start = Number(departs.slice(0, 2)) * 60 + Number(departs.slice(3, 5))
  const clock = (m) => `${String(Math.floor(m / 60)).padStart(2, '0')}:${String(m % 60).padStart(2, '0')}:00`
  put('stops.csv', [
    'key,sequence,station,arrive,depart,km',
    ...runs.flatMap((x) => codes.map((c, i) => `${x},${i + 1},${c},${i === 0 ? '' : clock(start + i * 20)},${i === stations - 1 ? '' : clock(start + i * 20 + 2)},${i * 50}`)),
  ])
  put('formations.toml', [
    'default = "drill"',
    '[[class]]', 'code = "second"', 'zh = "二等座"', 'en = "Second class"',
    '[[coach]]', 'type = "D"', `blocks = [{ class = "second", letters = "ABC-DF", rows = ${rows} }]`,
    '[[formation]]', 'name = "drill"', `coaches = [${Array.from({ length: seats / (5 * rows) }, () => '"D"').join(', ')}]`,
  ])
  put('rates.csv', ['kind,class,minor_per_1000_km,minimum', ',second,100000,100'])
  put('passengers.csv', ['type,percent', 'adult,100'])
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)
}

export function importLine(data, options) {
  const feed = join(data, 'feed')
  writeLine(feed, options)
  const done = run('import', 'native', feed, '--data', join(data, 'data'), '--json')
  if (done.code !== 0) throw new Error(`import failed: ${done.out}${done.err}`)
  return JSON.parse(done.out)
}

// Drills are about stock and journal: a few travellers buy again and again.
const anybody = ['--documents', 'any', '--cancellations-per-day', '0', '--unguarded']

// The lease is long, so that a stalled machine does not end the server. Some drills give it a test clock.
const onlyNode = ['--allow-no-standby', '--lease-seconds', '60', '--clock-skew-seconds', '0']

export class Server {
  program = program
  launcher = [] // a command that execs the program, such as taskset
  metricsFlags = ['--metrics-public']
  #stdout
  #stderr

  constructor(data, ...settings) {
    this.data = data
    this.settings = settings
    this.port = 0
  }

  arguments() {
    return ['serve', '--data', this.data, '--listen', `127.0.0.1:${this.port}`, ...anybody, ...this.metricsFlags, ...this.settings]
  }

  // The flags that name its data to `verify` and `backup`.
  location() {
    return this.clusterFlags ?? ['--data', this.data]
  }

  // Moves the data to a new database. The folder is then that of a cluster's only node.
  #migrate() {
    const embedded = `${this.data}-embedded`
    this.database = newDatabase()
    this.clusterFlags = ['--database', this.database, '--key-file', `${this.data}.key`]
    if (existsSync(this.data)) renameSync(this.data, embedded)
    const done = existsSync(embedded)
      ? run('migrate', '--data', embedded, '--to', this.database, '--key-file', `${this.data}.key`)
      : run('keys', 'create', `${this.data}.key`)
    if (done.code !== 0) throw new Error(`the move to PostgreSQL failed: ${done.out}${done.err}`)
  }

  // The log of the latest start.
  get log() {
    return this.#stderr?.text ?? ''
  }

  // The log, and what was printed beside it.
  get output() {
    return this.log + (this.#stdout?.text ?? '')
  }

  async #whileRunningUntil(probe, intervalMs) {
    for (;; await sleep(intervalMs)) {
      const found = await probe()
      if (found) return found
      if (this.process.exitCode !== null || this.process.signalCode !== null) throw new Error(`the server ended: ${this.output}`)
    }
  }

  // A node may open its port while it still follows.
  #untilLeader() {
    return this.#whileRunningUntil(() => fetch(`http://127.0.0.1:${this.port}/leaderz`).then(({ ok }) => ok, () => false), 50)
  }

  // Ready when it resolves; the same port at each start.
  async start() {
    if (onPostgres && !this.database) this.#migrate()
    else if (this.database) releaseLease(this.database)
    this.started = performance.now()
    const streams = [new CapturedStream(), new CapturedStream()]
    ;[this.#stdout, this.#stderr] = streams
    const [command, ...words] = [...this.launcher, this.program, ...this.arguments()]
    this.process = spawn(command, [...words, ...(this.database ? [...this.clusterFlags, ...onlyNode] : [])], {
      stdio: ['ignore', ...streams.map(({ fd }) => fd)],
      env: { ...process.env, ...this.env },
    })
    this.exit = once(this.process, 'exit').then(([code, signal]) => {
      for (const stream of streams) stream.close()
      return { code, signal }
    })
    // The log may name a bucket's address first.
    const address = () => streams.map(({ text }) => text).join('').match(/http:\/\/127\.0\.0\.1:(\d+)(?!\d|\/copies)/)
    this.port = Number((await this.#whileRunningUntil(address, 2))[1])
    if (this.database) await this.#untilLeader()
    this.readyAfter = performance.now() - this.started
  }

  // `name` is without the prefix chepiao_.
  async metric(name) {
    const response = await fetch(`http://127.0.0.1:${this.port}/metrics`, { headers: { connection: 'close' } })
    return Number((await response.text()).match(new RegExp(`^chepiao_${name} (\\S+)`, 'm'))[1])
  }

  async kill() {
    this.process.kill('SIGKILL')
    return this.exit
  }

  async stop() {
    this.process.kill('SIGTERM')
    return this.exit
  }

  verify(...flags) {
    const done = run('verify', ...this.location(), '--json', ...flags)
    return { clean: done.code === 0, ...done }
  }
}
