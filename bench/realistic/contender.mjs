// One build in the realistic benchmark. Its own programs write its data, so no measurement includes a migration.
import { cpSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { day } from '../../test/drill/client.mjs'
import * as ours from '../ours.mjs'
import { finish, folder, run } from '../programs.mjs'

export class Contender {
  /**
   * @param {string} name
   * @param {string} build its build folder
   */
  constructor(name, build) {
    this.name = name
    this.program = join(build, 'chepiao')
    this.bench = join(build, 'chepiao_bench')
    this.tokens = join(folder, `${name}-tokens`)
  }

  #path(part) {
    return join(folder, `${this.name}-${part}`)
  }

  /**
   * Imports the timetables, and makes accounts with a session each.
   * @param {Record<string, { format: string, path: string }>} feeds by the name that `unsold` and `serve` take
   * @param {number} accounts
   */
  async seed(feeds, accounts) {
    this.accounts = accounts
    for (const [name, { format, path }] of Object.entries(feeds)) run(this.program, ['import', format, path, '--data', this.#path(name)])
    mkdirSync(this.#path('accounts'))
    await finish(this.bench, ['people', '--data', this.#path('accounts'), '--old', String(accounts), '--tokens', this.tokens])
  }

  /** @returns {string} a new data folder with that timetable and nothing else */
  unsold(timetable) {
    return ours.unsold(this.#path(timetable), `${this.name}-sale`)
  }

  /** Starts a server with the accounts and default settings, apart from `settings`, behind a trusted proxy. */
  serve(timetable, settings = [], env = {}) {
    const data = this.unsold(timetable)
    cpSync(this.#path('accounts'), data, { recursive: true })
    run('sync', [join(data, 'identity.db')]) // or the server's first flush would pay for the copy
    return ours.launch(this.program, data, ['--proxy', '127.0.0.1', '--sandbox', 'staging', ...settings], env)
  }

  /** Runs chepiao_load as the accounts. */
  load(server, { more = [], ...options }) {
    return ours.load(server.port, { ...options, more: ['--tokens', this.tokens, ...more] })
  }

  /** Uses each session once. A buyer has signed in shortly before, so the server has the session cached. */
  async warmSessions(server, transport = []) {
    const path = `/api/v1/departures/1-${day(2).replaceAll('-', '')}`
    const more = ['--path', path, '--count', this.accounts, ...transport]
    ours.succeeded(await this.load(server, { scenario: 'get', connections: 16, seconds: 600, warmUpSeconds: 0, lines: 0, more }), 'get')
  }

  /** Runs one of chepiao_bench's measurements. */
  inProcess(...words) {
    return ours.measureWith(this.bench, ...words)
  }
}
