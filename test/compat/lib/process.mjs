// The program under test as a child process with a given clock.
import { spawn } from 'node:child_process'
import { program } from '../../drill/server.mjs'
import { removeClockFiles } from './clock.mjs'
import { timeout, waitFor } from './wait.mjs'

const running = new Set()

process.on('exit', () => {
  for (const child of running) {
    child.kill('SIGKILL')
    removeClockFiles(child.pid)
  }
})
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))

export class Process {
  stdout = ''
  output = '' // both streams
  hasEnded = false

  constructor(clock, args) {
    this.name = `chepiao ${args[0] ?? ''}`
    this.child = spawn(program, args, { env: clock.environment(), stdio: ['ignore', 'pipe', 'pipe'] })
    running.add(this.child)
    this.child.stdout.setEncoding('utf8').on('data', (text) => (this.stdout += text))
    for (const stream of [this.child.stdout, this.child.stderr]) stream.setEncoding('utf8').on('data', (text) => (this.output += text))
    this.child.on('error', (error) => (this.output += error.message))
    this.closed = new Promise((resolve) => {
      this.child.on('close', (code, signal) => {
        running.delete(this.child)
        removeClockFiles(this.child.pid)
        this.hasEnded = true
        resolve(code ?? signal)
      })
    })
  }

  // Resolves to the match; rejects if the process ends first.
  async prints(pattern) {
    try {
      return await waitFor(pattern, () => {
        const match = pattern.exec(this.output)
        if (!match && this.hasEnded) throw new Error(`ended without printing ${pattern}`)
        return match
      })
    } catch (error) {
      throw new Error(`${this.name}: ${error.message}\n${this.output}`, { cause: error })
    }
  }

  // The exit code, or the name of the signal.
  async exitCode() {
    const timer = setTimeout(() => this.child.kill('SIGKILL'), timeout)
    const code = await this.closed
    clearTimeout(timer)
    return code
  }

  stop(signal = 'SIGTERM') {
    this.child.kill(signal)
    return this.exitCode()
  }
}

// Resolves to the standard output; rejects unless the exit code is 0.
export async function run(clock, ...args) {
  const command = new Process(clock, args)
  const code = await command.exitCode()
  if (code !== 0) throw new Error(`chepiao ${args.join(' ')} ended with ${code}: ${command.output}`)
  return command.stdout
}
