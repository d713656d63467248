// `chepiao watch run` with a client for its console, and the settings that point it at local servers.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client } from '../../drill/client.mjs'
import { Process, run } from './process.mjs'
import { password, port12306 } from './server.mjs'
import { timeout } from './wait.mjs'

export function writeWatchSettings(folder, server, webhook) {
  writeFileSync(join(folder, 'settings.toml'), `hosts = ["https://localhost:${port12306}@${server.address12306}"]
interval = 2
trusted = "host.pem"

[console]
listen = "127.0.0.1:0"
password = "${password}"

[[account]]
name = "me"
sign_in = "password"
username = "watcher"
password_file = "me.password"

[[channel]]
name = "hook"
kind = "webhook"
url = "${webhook}"
secret = "throw-away-secret"
`)
}

export class Watch {
  constructor(clock, folder) {
    Object.assign(this, { clock, folder })
  }

  async start() {
    this.process = new Process(this.clock, ['watch', 'run', '--folder', this.folder])
    this.port = Number((await this.process.prints(/console\s+http:\/\/127\.0\.0\.1:(\d+)\s/))[1])
    this.client = new Client(this.port, 2)
    this.token = (await this.client.call('POST', '/login', { body: { username: 'admin', password }, timeout })).body.access_token
    return this
  }

  async get(path) {
    const response = await this.client.call('GET', path, { token: this.token, timeout })
    if (response.status !== 200) throw new Error(`GET ${path}: ${response.status} ${response.text}`)
    return response.body
  }

  stop(signal) {
    this.client?.close()
    return this.process.stop(signal)
  }
}

// The lines of `watch list` and `watch log`.
export async function readWatchState(clock, folder) {
  const lines = async (command) => (await run(clock, 'watch', command, '--folder', folder)).trimEnd().split('\n')
  return { list: await lines('list'), log: await lines('log') }
}
