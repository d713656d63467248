// chepiao nodes on a database of their own, with the benchmark's timetable and nothing sold.
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import * as ours from '../ours.mjs'
import { finish, folder } from '../programs.mjs'

const DATABASE = 'chepiao'

async function untilOk(port, path) {
  const deadline = performance.now() + 60_000
  const isOk = () => fetch(`http://127.0.0.1:${port}${path}`).then((answer) => answer.ok, () => false)
  while (!(await isOk())) {
    if (performance.now() > deadline) throw new Error(`${path} never answered 200`)
    await sleep(50)
  }
}

export class Deployment {
  #nodes = []

  /** Starts the leader. */
  async start(postgres, imported) {
    this.postgres = postgres
    const source = ours.unsold(imported, 'source')
    await (await ours.serve(source)).stop() // creates the stores and the key
    this.keyFile = join(source, 'identity.key')
    await postgres.sql('-c', `CREATE DATABASE ${DATABASE}`)
    await finish(ours.program, ['migrate', '--data', source, '--to', postgres.url(DATABASE)])
    this.leader = await this.#startNode('leader', '/leaderz')
    await postgres.settle()
  }

  async addFollower() {
    this.follower = await this.#startNode('follower', '/readyz')
  }

  async #startNode(name, check) {
    const data = join(folder, name)
    rmSync(data, { recursive: true, force: true })
    // The lease is long, so that an overloaded machine causes no takeover.
    const node = await ours.serve(data, ours.program, ['--database', this.postgres.url(DATABASE), '--key-file', this.keyFile, '--node', name, '--lease-seconds', '600'])
    this.#nodes.unshift(node)
    await untilOk(node.port, check)
    return { ...node, data }
  }

  /** Bytes of WAL written so far, and of the database's tables and indexes. */
  async storedBytes() {
    const row = await this.postgres.value(`SELECT pg_current_wal_lsn() - '0/0', pg_database_size('${DATABASE}')`)
    const [wal, tables] = row.split('|').map(Number)
    return { wal, tables }
  }

  // The follower goes first, or it would take over.
  async stop() {
    for (const node of this.#nodes) await node.stop()
    await this.postgres.sql('-c', `DROP DATABASE ${DATABASE} WITH (FORCE)`)
    await this.postgres.settle()
  }
}
