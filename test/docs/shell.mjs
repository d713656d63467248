// A reader's terminal: runs shell examples in a temporary folder and keeps their variables from one to the next.
// An example that ends by starting a server is left running, on a free port in place of the documented one.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { newFolder, program, removeFolder } from '../drill/server.mjs'

const documentedAddress = '127.0.0.1:8080'
const startsServer = /^chepiao (demo|serve)\b.*$(?![\s\S])/m

// Only a hung example reaches this, however busy the machine is.
const timeoutMs = 300_000

export class Shell {
  #folder = newFolder('docs')
  #variables = join(this.#folder, 'variables')
  #server

  constructor() {
    this.cwd = join(this.#folder, 'work')
    mkdirSync(this.cwd)
    mkdirSync(join(this.#folder, 'bin'))
    symlinkSync(resolve(program), join(this.#folder, 'bin', 'chepiao'))
    symlinkSync(fileURLToPath(new URL('retrying-curl.sh', import.meta.url)), join(this.#folder, 'bin', 'curl'))
    writeFileSync(this.#variables, '')
  }

  write(name, text) {
    writeFileSync(join(this.cwd, name), text)
  }

  // Resolves to the standard output; throws if a command fails.
  async run(script) {
    const foreign = script.match(/\w+:\/\/(?!127\.0\.0\.1:8080\b)[^\s"']+/)
    if (foreign) throw new Error(`an example may contact only its own server, not ${foreign[0]}`)
    if (startsServer.test(script)) return this.#startServer(script)
    if (script.includes(documentedAddress) && !this.#server) throw new Error('no server is running')
    const local = script.replaceAll(documentedAddress, this.#server?.address)
    const child = this.#spawn(`${local}\nexport -p > "$VARIABLES"`)
    const code = await child.ended
    if (code !== 0) throw new Error(`exit code ${code}\n${child.output}${child.errors}`)
    return child.output
  }

  async stopServer() {
    const server = this.#server
    if (!server) return
    this.#server = undefined
    server.process.kill('SIGINT')
    const code = await server.ended
    if (code !== 0) throw new Error(`the server ended with ${code}\n${server.errors}`)
  }

  async close() {
    try {
      await this.stopServer()
    } finally {
      removeFolder(this.#folder)
    }
  }

  async #startServer(script) {
    await this.stopServer()
    const onFreePort = (line, command) => `exec ${line} ${command === 'demo' ? '--port 0' : '--listen 127.0.0.1:0'}`
    const server = this.#spawn(script.replace(startsServer, onFreePort))
    server.address = await new Promise((listening, failed) => {
      server.process.stdout.on('data', () => {
        const address = server.output.match(/http:\/\/(127\.0\.0\.1:\d+)\s/)?.[1]
        if (address) listening(address)
      })
      server.ended.then((code) => failed(new Error(`exit code ${code}\n${server.output}${server.errors}`)), failed)
    })
    clearTimeout(server.timer)
    this.#server = server
    const folder = script.match(/^chepiao serve .*--data (\S+)/m)?.[1]
    if (folder) await this.#waitForOverdueJobs(folder)
    return server.output
  }

  // A new server first runs its overdue daily jobs. A reader types too slowly to meet one, but the next example would.
  // The default backup is not overdue in the first hour.
  async #waitForOverdueJobs(folder) {
    await this.run(`while true; do
      jobs=$(chepiao jobs --data ${folder} | grep -v '^backup.*waiting')
      [[ $jobs =~ 'running)'|'waiting): never ran' ]] || break
      sleep 0.05
    done`)
  }

  #spawn(script) {
    // No proxy variables and no ~/.curlrc, which could send a request elsewhere.
    const env = { PATH: `${join(this.#folder, 'bin')}:${process.env.PATH}`, HOME: this.#folder, LANG: 'C.UTF-8' }
    const shell = spawn('bash', ['-c', `set -aeuo pipefail\nsource "$VARIABLES"\n${script}`], {
      cwd: this.cwd,
      env: { ...env, VARIABLES: this.#variables },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    const child = { process: shell, output: '', errors: '' }
    shell.stdout.setEncoding('utf8').on('data', (text) => (child.output += text))
    shell.stderr.setEncoding('utf8').on('data', (text) => (child.errors += text))
    child.timer = setTimeout(() => {
      shell.kill('SIGKILL')
      // A command that the shell started may still hold the pipes open.
      shell.stdout.destroy()
      shell.stderr.destroy()
    }, timeoutMs)
    child.ended = once(shell, 'close')
      .then(([code, signal]) => code ?? signal)
      .finally(() => clearTimeout(child.timer))
    return child
  }
}
