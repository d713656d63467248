// A temporary folder with the processes that work in it. Nothing of either outlives this program.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, closeSync, mkdirSync, openSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { newFolder } from '../drill/server.mjs'
import { signal } from './postgres-processes.mjs'

export class Processes {
  #reaper
  #closed

  constructor() {
    this.folder = newFolder('cluster')
    // PostgreSQL runs as another user when we are root.
    chmodSync(this.folder, 0o711)
    this.logs = join(this.folder, 'logs')
    mkdirSync(this.logs, { mode: 0o700 })
    // `setsid --fork` takes it out of our process tree, which a test runner kills as a whole.
    const command = ['--fork', process.execPath, fileURLToPath(new URL('reaper.mjs', import.meta.url)), this.folder]
    this.#reaper = spawn('setsid', command, { stdio: ['ignore', 'ignore', 'inherit', 'pipe'], detached: true }).stdio[3].resume()
  }

  #tell(message) {
    if (!this.#closed) this.#reaper.write(`${JSON.stringify(message)}\n`)
  }

  /** Like child_process.spawn, in a process group of its own. `exited` resolves to the exit code or the signal's name. */
  spawn(program, args, options = {}) {
    if (this.#closed) throw new Error('the stack has stopped')
    // Debian installs HAProxy in /usr/sbin, which is not in a user's path.
    const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin`, ...options.env }
    const child = spawn(program, args.map(String), { cwd: this.folder, ...options, env, detached: true })
    this.#tell({ started: child.pid })
    child.exited = new Promise((resolve) => {
      child.on('error', (error) => resolve(error.message))
      child.on('exit', (code, name) => {
        signal(-child.pid, 'SIGKILL')
        this.#tell({ ended: child.pid })
        resolve(code ?? name)
      })
    })
    return child
  }

  /** Starts a service whose output is appended to logs/NAME.log. */
  start(name, program, args, options = {}) {
    const log = openSync(join(this.logs, `${name}.log`), 'a')
    try {
      return this.spawn(program, args, { ...options, stdio: ['ignore', log, log] })
    } finally {
      closeSync(log)
    }
  }

  /** Runs a command to its end. Never synchronously: the proxies share our event loop. */
  async run(program, args, { input = '', ...options } = {}) {
    const child = this.spawn(program, args, { timeout: 300_000, ...options })
    child.stdin.on('error', () => {}).end(input)
    const read = async (stream) => (await stream.setEncoding('utf8').toArray()).join('')
    const [out, err, code] = await Promise.all([read(child.stdout), read(child.stderr), child.exited])
    return { code, out, err }
  }

  /** The output of a command that must succeed. */
  async output(program, args, options) {
    const { code, out, err } = await this.run(program, args, options)
    if (code !== 0) throw new Error(`${program} ${args[0]} ended with ${code}: ${out}${err}`)
    return out
  }

  adoptPostgres(data) {
    this.#tell({ postgres: data })
  }

  /** From now on the logs outlive the stack. */
  keepLogs() {
    this.#tell({ keepLogs: true })
  }

  get isClosed() {
    return this.#closed !== undefined
  }

  close() {
    this.#closed ??= once(this.#reaper.end(), 'close')
    return this.#closed
  }
}
