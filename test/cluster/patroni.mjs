// The database of the local stack: etcd, and three PostgreSQL servers under Patroni with strict synchronous replication.
import { randomBytes } from 'node:crypto'
import { chownSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'
import { killPostgres, signal } from './postgres-processes.mjs'
import { Proxy } from './proxy.mjs'
import { statusOf, until } from './wait.mjs'

// The least that keeps Patroni's rule loop_wait + 2 * retry_timeout <= ttl, with its least retry_timeout.
const TIMINGS = { ttl: 7, loop_wait: 1, retry_timeout: 3 }

const PARAMETERS = {
  unix_socket_directories: '',
  // In the data folder, so that a killed server leaves nothing in /dev/shm.
  dynamic_shared_memory_type: 'mmap',
  shared_buffers: '32MB',
  max_connections: 200,
  wal_keep_size: '512MB',
  wal_sender_timeout: '5s',
  wal_retrieve_retry_interval: '500ms',
  // Recovery would otherwise flush each file of the data folder by itself.
  recovery_init_sync_method: 'syncfs',
}

const newPassword = () => randomBytes(16).toString('hex')

class Member {
  constructor(cluster, name, nextPort) {
    Object.assign(this, { cluster, name, port: nextPort(), apiPort: nextPort() })
    this.home = join(cluster.processes.folder, name)
    this.data = join(this.home, 'data')
  }

  async configure({ partitionable }) {
    const { processes, etcdPort, account, superuserPassword } = this.cluster
    if (partitionable) this.links = { etcd: await Proxy.open(etcdPort), standbys: await Proxy.open(this.port) }
    const credentials = (username) => ({ username, password: superuserPassword })
    const settings = {
      scope: 'chepiao',
      name: this.name,
      restapi: { listen: `127.0.0.1:${this.apiPort}`, connect_address: `127.0.0.1:${this.apiPort}`, authentication: credentials('patroni') },
      etcd: { hosts: [`127.0.0.1:${this.links?.etcd.port ?? etcdPort}`], use_proxies: true },
      bootstrap: {
        dcs: { ...TIMINGS, synchronous_mode: true, synchronous_mode_strict: true, postgresql: { use_pg_rewind: true, parameters: PARAMETERS } },
        initdb: ['data-checksums', 'no-sync', { encoding: 'UTF8' }, { locale: 'C' }],
      },
      postgresql: {
        listen: `127.0.0.1:${this.port}`,
        connect_address: `127.0.0.1:${this.links?.standbys.port ?? this.port}`,
        data_dir: this.data,
        bin_dir: POSTGRES_BIN,
        pgpass: join(this.home, 'pgpass'),
        authentication: { superuser: credentials('postgres'), replication: credentials('replicator') },
        pg_hba: ['host all all 127.0.0.1/32 scram-sha-256', 'host replication replicator 127.0.0.1/32 scram-sha-256'],
        basebackup: ['no-sync', { checkpoint: 'fast' }],
        remove_data_directory_on_rewind_failure: true,
        remove_data_directory_on_diverged_timelines: true,
      },
      watchdog: { mode: 'off' },
    }
    mkdirSync(this.home, { mode: 0o700 })
    if (account.uid) chownSync(this.home, account.uid, account.gid)
    // JSON is YAML.
    writeFileSync(join(this.home, 'patroni.yml'), JSON.stringify(settings, null, 2))
    processes.adoptPostgres(this.data)
  }

  start() {
    const { processes, account } = this.cluster
    const env = { HOME: this.home, TMPDIR: this.home, PYTHONDONTWRITEBYTECODE: '1' }
    this.process = processes.start(this.name, '/usr/bin/patroni', ['patroni.yml'], { ...account, cwd: this.home, env })
  }

  /** The loss of its machine: Patroni and PostgreSQL die together. */
  async kill() {
    signal(-this.process.pid, 'SIGKILL')
    killPostgres(this.data)
    await this.process.exited
  }

  async status() {
    return (await fetch(`http://127.0.0.1:${this.apiPort}/patroni`, { signal: AbortSignal.timeout(2000) })).json()
  }

  /** Runs statements as the superuser, and returns psql's unaligned output. */
  async sql(statements, database) {
    const { processes, superuserPassword } = this.cluster
    const flags = ['-XqAt', '-v', 'ON_ERROR_STOP=1', '-h', '127.0.0.1', '-p', this.port, '-U', 'postgres', database]
    return (await processes.output(join(POSTGRES_BIN, 'psql'), flags, { input: statements, env: { PGPASSWORD: superuserPassword } })).trim()
  }
}

export class PatroniCluster {
  constructor(processes, nextPort) {
    Object.assign(this, { processes, etcdPort: nextPort(), etcdPeerPort: nextPort(), password: newPassword(), superuserPassword: newPassword() })
    this.members = ['db1', 'db2', 'db3'].map((name) => new Member(this, name, nextPort))
  }

  /** Resolves once the database `chepiao` exists on every member and commits reach a synchronous standby. */
  async start(options) {
    this.account = await this.#serverAccount()
    await this.#startEtcd()
    for (const member of this.members) {
      await member.configure(options)
      member.start()
    }
    await this.untilRedundant()
    // An ordinary role, as an operator would create it. It needs pg_monitor to see the standbys.
    await this.sql(`CREATE ROLE chepiao LOGIN PASSWORD '${this.password}' IN ROLE pg_monitor; CREATE DATABASE chepiao OWNER chepiao;`, 'postgres')
    // libpq does not try the next host after a standby has rejected an unknown role or database.
    const hasDatabase = async (member) => (await member.sql("SELECT count(*) FROM pg_database WHERE datname = 'chepiao'", 'postgres')) === '1'
    await until('the database on every member', async () => (await Promise.all(this.members.map(hasDatabase))).every(Boolean))
  }

  // PostgreSQL refuses to run as root.
  async #serverAccount() {
    if (process.getuid() !== 0) return {}
    const id = async (flag) => Number(await this.processes.output('id', [flag, 'postgres']))
    return { uid: await id('-u'), gid: await id('-g') }
  }

  async #startEtcd() {
    const [clients, peers] = [this.etcdPort, this.etcdPeerPort].map((port) => `http://127.0.0.1:${port}`)
    this.processes.start('etcd', 'etcd', [
      '--data-dir', 'etcd', '--listen-client-urls', clients, '--advertise-client-urls', clients, '--logger', 'zap', '--enable-v2',
      '--listen-peer-urls', peers, '--initial-advertise-peer-urls', peers, '--initial-cluster', `default=${peers}`,
    ], { env: { ETCD_UNSUPPORTED_ARCH: process.arch } })
    await until('etcd', async () => (await statusOf(this.etcdPort, '/health')) === 200)
  }

  /** The URL for chepiao, with the password. `ports` may be those of proxies. */
  url(ports = this.members.map((member) => member.port)) {
    return `postgresql://chepiao:${this.password}@${ports.map((port) => `127.0.0.1:${port}`).join()}/chepiao?target_session_attrs=read-write`
  }

  /** The member that holds the leader key and has left recovery, if there is one. */
  async primary() {
    const statuses = await Promise.all(this.members.map((member) => statusOf(member.apiPort, '/primary')))
    const holder = this.members[statuses.indexOf(200)]
    const status = await holder?.status().catch(() => undefined)
    return ['master', 'primary'].includes(status?.role) && status.xlog?.location ? holder : undefined
  }

  /**
   * Waits until the primary may be lost: PostgreSQL streams to both standbys, and Patroni may promote the synchronous one.
   * Resolves to {primary, standby, timeline}.
   */
  untilRedundant() {
    return until('a primary with two standbys, one of them synchronous', async () => {
      const primary = await this.primary()
      if (!primary) return undefined
      const { replication = [], timeline } = await primary.status()
      const streaming = replication.filter((each) => each.state === 'streaming')
      const standby = this.members.find(({ name }) => streaming.some((each) => each.application_name === name && each.sync_state === 'sync'))
      const isRedundant = streaming.length === 2 && standby && (await statusOf(standby.apiPort, '/synchronous')) === 200
      return isRedundant && { primary, standby, timeline }
    }, { seconds: 180, every: 250 })
  }

  /** Runs statements on the primary. */
  async sql(statements, database = 'chepiao') {
    return (await until('a primary', () => this.primary())).sql(statements, database)
  }
}
