// Our own program under load: a folder with a made-up timetable, the server, and what the load generator saw.
import { cpSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { finish, folder, listening, run, start } from './programs.mjs'
import { line, writeTimetable } from './timetable.mjs'

export const build = process.env.BENCH_BUILD ?? new URL('../build/release', import.meta.url).pathname
export const program = join(build, 'chepiao')

// 5 lines x 20 trains a day x 13 days = 1,300 departures; on each line a search finds 20 departures with 3 classes.
export const shape = { lines: 5, services: 20, stations: 16 }
export const departures = shape.lines * shape.services * 13
export const seats = 1040 // of the class that is sold

// A smoke run lowers these: an unoptimised server on a busy machine would shed load.
export const limits = { connections: Infinity, warmUpSeconds: 1, rivalDepartures: departures, nationLines: 500 }

export function importTimetable(name, wanted, binary = program) {
  const feed = join(folder, `${name}-feed`)
  const data = join(folder, name)
  writeTimetable(feed, wanted)
  run(binary, ['import', 'native', feed, '--data', data])
  rmSync(feed, { recursive: true })
  return data
}

// A fresh folder with the same timetable and nothing sold.
export function unsold(imported, name) {
  const data = join(folder, name)
  rmSync(data, { recursive: true, force: true })
  cpSync(join(imported, 'catalogue'), join(data, 'catalogue'), { recursive: true })
  return data
}

// Identity, limits, orders, metrics: everything is on; the limits are only wide enough for few accounts to buy much.
export const easySettings = [
  '--hold-seconds', '3600', '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000000',
  '--documents', 'any', '--cancellations-per-day', '0', '--unguarded',
]

export const serve = (data, binary = program, more = []) => launch(binary, data, [...easySettings, ...more])

// `command` is the program, or a list of words that ends with it.
export async function launch(command, data, settings, env = {}) {
  const [binary, ...words] = [command].flat()
  const server = start(binary, [...words, 'serve', '--data', data, '--listen', '127.0.0.1:0', '--log-level', 'warn', ...settings], { env: { ...process.env, ...env } })
  const address = /https?:\/\/127\.0\.0\.1:(\d+)/
  while (!address.test(server.output)) {
    const ended = await Promise.race([server.ended, new Promise((next) => setTimeout(next, 20))])
    if (ended) throw new Error(`the server ended: ${server.output}`)
  }
  const port = Number(server.output.match(address)[1])
  await listening(server, { port, host: '127.0.0.1' })
  const status = (name) => Number(readFileSync(`/proc/${server.pid}/status`, 'utf8').match(new RegExp(`${name}:\\s+(\\d+) kB`))[1]) * 1024
  return { port, pid: server.pid, memory: () => status('VmRSS'), stop: server.stop }
}

export async function load(port, { scenario, connections, seconds, warmUpSeconds = limits.warmUpSeconds, lines = shape.lines, accounts = 8, more = [] }) {
  const given = ['--port', port, '--scenario', scenario, '-c', Math.min(connections, limits.connections), '--seconds', seconds, '--warm-up', warmUpSeconds, '--accounts', accounts, '--json', ...more]
  for (let n = 0; n < lines; ++n) given.push('--line', line(n, shape.stations))
  return JSON.parse(await finish(join(build, 'chepiao_load'), given.map(String)))
}

export async function searchPath(port) {
  const { today } = await (await fetch(`http://127.0.0.1:${port}/api/v1/settings`)).json()
  const tomorrow = new Date(Date.parse(today) + 86_400_000).toISOString().slice(0, 10)
  const [from, to] = line(0, shape.stations).split(',')
  return `/api/v1/journeys?from=${from}&to=${to}&date=${tomorrow}`
}

export async function searchBytes(port) {
  const answer = await fetch(`http://127.0.0.1:${port}${await searchPath(port)}`)
  return (await answer.arrayBuffer()).byteLength
}

// {perSecond, p99Ms} of an operation; anything but success ends the run: a refusal is no sale.
export function succeeded(seen, operation) {
  for (const [name, each] of Object.entries(seen.operations)) {
    if (each.refused_per_second > 0 || each.status['0']) throw new Error(`${name}: ${JSON.stringify(each.status)} ${JSON.stringify(each.code)}`)
  }
  const of = seen.operations[operation]
  return { perSecond: of.succeeded_per_second, p99Ms: of.latency.p99_us / 1000 }
}

// The server runs on jemalloc. chepiao_bench does not link it, because its memory figures come from the C library's allocator.
const timedLikeTheServer = ['pipeline', 'replay']

/** @returns {Promise<Record<string, number>>} the figures of one measurement of a chepiao_bench */
export async function measureWith(bench, measurement, ...args) {
  const env = { ...process.env, ...(timedLikeTheServer.includes(measurement) && { LD_PRELOAD: 'libjemalloc.so.2' }) }
  const output = await finish(bench, [measurement, ...args.map(String), '--json'], { env })
  // Release 0.1.0 also logs to standard output.
  return JSON.parse(output.split('\n').find((line) => line.startsWith('{')))
}

export const inProcess = (...args) => measureWith(join(build, 'chepiao_bench'), ...args)

// A national feed, when somebody has one; else as many made-up trains.
export function importNation(feed) {
  if (!feed) return importTimetable('nation', { lines: limits.nationLines, services: 20, stations: 16 })
  const data = join(folder, 'nation')
  run(program, ['import', 'cn', feed, '--data', data])
  return data
}
