// A release's data in PostgreSQL: its dump, and the only node of a cluster on it. Needs the server of tools/with-postgres.sh.
import { execFileSync } from 'node:child_process'
import { copyFileSync, chmodSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { newDatabase } from '../../drill/postgres.mjs'
import { POSTGRES_BIN as bin } from '../../support/postgres-bin.mjs'
import { waitFor } from './wait.mjs'

export const dumpFile = 'postgres.sql.gz'
const keyFile = 'postgres-key.txt'

export class Cluster {
  constructor(fixture) {
    this.fixture = fixture
    this.url = newDatabase()
    this.folder = mkdtempSync(join(fixture.scratch, 'cluster-'))
    this.key = join(this.folder, 'cluster.key')
  }

  #flags() {
    return ['--database', this.url, '--key-file', this.key]
  }

  migrate(data) {
    return this.fixture.run('migrate', '--data', data, '--to', this.url, '--key-file', this.key)
  }

  dump() {
    const { release } = this.fixture
    writeFileSync(release.path(dumpFile), gzipSync(execFileSync(`${bin}/pg_dump`, ['--no-owner', '--no-privileges', this.url], { maxBuffer: 1 << 28 })))
    copyFileSync(this.key, release.path(keyFile))
  }

  restore() {
    const { release } = this.fixture
    execFileSync(`${bin}/psql`, ['-Xq', '-v', 'ON_ERROR_STOP=1', '--single-transaction', '-f', '-', this.url], { input: gunzipSync(readFileSync(release.path(dumpFile))), stdio: 'pipe' })
    copyFileSync(release.path(keyFile), this.key)
    chmodSync(this.key, 0o600)
  }

  // The lease is long, so that a stalled machine does not end the node. The node has the fixture's clock, and the database the real one.
  async serve() {
    const server = await this.fixture.serve(join(this.folder, 'node'), [...this.#flags(), '--allow-no-standby', '--lease-seconds', '600', '--clock-skew-seconds', '0'])
    await waitFor('the node to lead', async () => (await server.request(undefined, 'GET', '/leaderz')).status === 200)
    return server
  }

  async verify() {
    return JSON.parse(await this.fixture.run('verify', ...this.#flags(), '--json', '--checkpoint', this.fixture.manifest.checkpoint))
  }
}
