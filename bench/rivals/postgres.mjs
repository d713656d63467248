// PostgreSQL with the statements a good SQL programmer would write, driven by pgbench over a Unix socket.
import { spawnSync } from 'node:child_process'
import { chownSync, mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { finish, folder, listening, run, start } from '../programs.mjs'
import { percentile } from '../figures.mjs'
import { POSTGRES_BIN as bin } from '../../test/support/postgres-bin.mjs'

const scripts = new URL('.', import.meta.url).pathname
const port = '5432' // of the socket's name only: nothing listens on TCP

// It refuses to run as root: then the package's user runs it.
const isRoot = process.getuid() === 0
const idOf = (what) => Number(run('id', [what, 'postgres']).trim())
const owner = isRoot ? { uid: idOf('-u'), gid: idOf('-g') } : {}

const settings = {
  listen_addresses: '',
  fsync: 'on',
  synchronous_commit: 'on',
  full_page_writes: 'on',
  shared_buffers: '1GB',
  wal_buffers: '64MB',
  max_wal_size: '8GB', // no checkpoint within a run
  checkpoint_timeout: '1h',
  max_connections: '400',
  autovacuum: 'off', // a run is short; it would only cost
  jit: 'off',
  log_min_messages: 'error',
}

async function launch(home) {
  const given = Object.entries({ ...settings, unix_socket_directories: home }).flatMap(([k, v]) => ['-c', `${k}=${v}`])
  const server = start(`${bin}/postgres`, ['-D', join(home, 'data'), ...given], { ...owner, cwd: home })
  await listening(server, { path: join(home, `.s.PGSQL.${port}`) })
  while (spawnSync(`${bin}/pg_isready`, ['-h', home, '-p', port, '-q']).status !== 0) await sleep(50)
  return server
}

function emptyHome(name) {
  const home = join(folder, name)
  rmSync(home, { recursive: true, force: true })
  mkdirSync(home)
  if (isRoot) chownSync(home, owner.uid, owner.gid)
  return home
}

export class Postgres {
  // departures x 1,040 seats, as our own data has them.
  async start({ departures, seats, hasStandby = false }) {
    this.home = emptyHome('postgres')
    run(`${bin}/initdb`, ['-D', join(this.home, 'data'), '-U', 'bench', '-A', 'trust', '--no-locale', '-E', 'UTF8'], { ...owner, cwd: this.home })
    this.server = await launch(this.home)
    if (hasStandby) await this.#startStandby()
    this.departures = departures
    await this.sql('-v', `departures=${departures}`, '-v', `seats=${seats}`, '-f', join(scripts, 'schema.sql'))
  }

  // From here on, a commit waits until a second server has flushed it.
  async #startStandby() {
    const home = emptyHome('standby')
    run(`${bin}/pg_basebackup`, ['-h', this.home, '-p', port, '-U', 'bench', '-D', join(home, 'data'), '--write-recovery-conf', '--checkpoint', 'fast'], { ...owner, cwd: home })
    this.standby = await launch(home)
    await this.sql('-c', "ALTER SYSTEM SET synchronous_standby_names = '*'", '-c', 'SELECT pg_reload_conf()')
    await this.until("SELECT EXISTS (SELECT FROM pg_stat_replication WHERE sync_state = 'sync')")
  }

  async value(query) {
    return (await this.sql('-At', '-c', query)).trim()
  }

  async until(query) {
    const deadline = performance.now() + 120_000
    while ((await this.value(query)) !== 't') {
      if (performance.now() > deadline) throw new Error(`never true: ${query}`)
      await sleep(50)
    }
  }

  // Waits for the standby to replay all that was written, so that the next measurement does not pay for it.
  async settle() {
    if (this.standby) await this.until(`SELECT replay_lsn >= '${await this.value('SELECT pg_current_wal_flush_lsn()')}' FROM pg_stat_replication`)
  }

  url(database) {
    return `postgresql:///${database}?host=${encodeURIComponent(this.home)}&port=${port}&user=bench`
  }

  sql(...args) {
    return finish(`${bin}/psql`, ['-h', this.home, '-p', port, '-U', 'bench', '-d', 'postgres', '-q', '-v', 'ON_ERROR_STOP=1', ...args])
  }

  // {perSecond, p99Ms, failed} of a script at `clients` connections, one driving thread.
  async measure(script, { clients, seconds }) {
    const logs = join(folder, 'pgbench')
    rmSync(logs, { recursive: true, force: true })
    mkdirSync(logs)
    const text = await finish(`${bin}/pgbench`, [
      '-h', this.home, '-p', port, '-U', 'bench', '-n', '-M', 'prepared', '-c', `${clients}`, '-j', '1', '-T', `${seconds}`,
      '-D', `departures=${this.departures}`, '--max-tries', '100', '--log', `--log-prefix=${join(logs, 'log')}`, '-f', join(scripts, script), 'postgres',
    ])
    const latencies = []
    for (const file of readdirSync(logs)) {
      for (const line of readFileSync(join(logs, file), 'utf8').split('\n')) {
        const us = Number(line.split(' ')[2])
        if (us > 0) latencies.push(us)
      }
    }
    const number = (pattern) => Number(text.match(pattern)?.[1] ?? 0)
    return {
      perSecond: number(/tps = ([\d.]+)/),
      p99Ms: percentile(latencies, 0.99) / 1000,
      failed: number(/number of failed transactions: (\d+)/),
      retried: number(/number of transactions retried: (\d+)/),
    }
  }

  async stop() {
    await this.server.stop('SIGINT') // fast shutdown
    await this.standby?.stop('SIGINT')
  }
}
