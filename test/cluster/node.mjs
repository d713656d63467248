// One chepiao node under a supervisor that restarts it whenever it ends, as systemd does.
import { appendFileSync, readFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Proxy } from './proxy.mjs'
import { statusOf } from './wait.mjs'

const RESTART_MS = 100
const RESTART_AFTER_ERROR_MS = 1000

// The only reasons for exit code 70.
const REASONS = { takeover: /another node/, 'unknown commit': /outcome of a commit is unknown/, 'starting or stopping': /starting or stopping/ }

function reasonIn(log) {
  const line = readFileSync(log, 'utf8').split('\n').findLast((each) => /exiting|can no longer be trusted|supervisor: /.test(each)) ?? ''
  return Object.keys(REASONS).find((reason) => REASONS[reason].test(line))
}

export class Node {
  /** How each of its processes ended: {outcome, reason, signal, wasReady}, with the last signal that we sent to it. */
  exits = []
  #isWanted = false
  #supervision

  constructor(processes, name, nextPort, program) {
    Object.assign(this, { processes, name, program, port: nextPort(), peerPort: nextPort(), metricsPort: nextPort() })
    this.data = join(processes.folder, name)
  }

  async configure(database, flags, { partitionable }) {
    if (partitionable) {
      this.links = { peers: await Proxy.open(this.peerPort), database: await Promise.all(database.members.map(({ port }) => Proxy.open(port))) }
    }
    this.env = { CHEPIAO_DATABASE: database.url(this.links?.database.map(({ port }) => port)) }
    this.flags = [
      '--node', this.name, '--data', this.data, '--listen', `127.0.0.1:${this.port}`, '--metrics-listen', `127.0.0.1:${this.metricsPort}`,
      '--peer-listen', `127.0.0.1:${this.peerPort}`, '--peer-address', `127.0.0.1:${this.links?.peers.port ?? this.peerPort}`, ...flags,
    ]
  }

  start() {
    if (this.#isWanted) return
    this.#isWanted = true
    this.#supervision = this.#supervise()
  }

  async #supervise() {
    while (this.#isWanted && !this.processes.isClosed) {
      const run = { wasReady: false }
      this.run = run
      this.process = this.processes.start(this.name, this.program, ['serve', ...this.flags], { env: this.env })
      run.outcome = await this.process.exited
      if (this.processes.isClosed) return
      const log = join(this.processes.logs, `${this.name}.log`)
      if (run.outcome === 70) run.reason = reasonIn(log)
      this.exits.push(run)
      appendFileSync(log, `${new Date().toISOString()} supervisor: ended with ${run.outcome}\n`)
      if (this.#isWanted) await sleep(run.outcome === 1 ? RESTART_AFTER_ERROR_MS : RESTART_MS)
    }
  }

  signal(name) {
    this.run.signal = name
    this.process.kill(name)
  }

  /** Ends it and leaves it down. */
  async stop(signal = 'SIGTERM') {
    this.#isWanted = false
    this.signal(signal)
    await this.#supervision
  }

  deleteDisk() {
    return rm(this.data, { recursive: true, force: true })
  }

  async isReady() {
    const { run } = this
    const isReady = (await statusOf(this.port, '/readyz')) === 200
    run.wasReady ||= isReady
    return isReady
  }

  async leads() {
    return (await statusOf(this.port, '/leaderz')) === 200
  }

  async metrics() {
    return (await fetch(`http://127.0.0.1:${this.metricsPort}/metrics`, { signal: AbortSignal.timeout(2000) })).text()
  }
}
