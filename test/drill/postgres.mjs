// The switch that runs a drill's servers on PostgreSQL: `tools/with-postgres.sh node test/drill/run.mjs --postgres NAME`.
import { spawn, spawnSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { join } from 'node:path'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'
const PSQL = `${POSTGRES_BIN}/psql`
const serverUrl = process.env.CHEPIAO_TEST_POSTGRES

export const onPostgres = process.argv.includes('--postgres')

function execute(statement, url = serverUrl) {
  const done = spawnSync(PSQL, ['-Xq', '-c', statement, url], { encoding: 'utf8' })
  if (done.status !== 0) throw new Error(`${statement}: ${done.error ?? done.stderr}`)
}

/** Returns the URL of an empty database, which is dropped when the process exits. */
export function newDatabase() {
  if (!serverUrl) throw new Error('--postgres needs a server: run the drill with tools/with-postgres.sh')
  const name = `drill_${randomBytes(6).toString('hex')}`
  execute(`CREATE DATABASE ${name}`)
  process.on('exit', () => execute(`DROP DATABASE ${name} WITH (FORCE)`))
  return Object.assign(new URL(serverUrl), { pathname: `/${name}` }).href
}

/** All rows of a database, with binary columns as their bytes. */
export function storedBytes(url) {
  const done = spawnSync(`${POSTGRES_BIN}/pg_dump`, ['--data-only', url], { encoding: 'latin1', maxBuffer: 1 << 28 })
  if (done.status !== 0) throw new Error(`pg_dump: ${done.error ?? done.stderr}`)
  return Buffer.from(done.stdout.replace(/\\\\x([0-9a-f]+)/g, (_, hex) => Buffer.from(hex, 'hex').toString('latin1')), 'latin1')
}

/** Frees the lease of a node that is known to have ended, so that the next one need not wait for it, and may have other settings. */
export const releaseLease = (url) =>
  execute("UPDATE chepiao.leader SET node = '', address = '', renewals = renewals + 1; DELETE FROM chepiao.cluster_settings", url)

/** Makes a server's writes to a store wait while `action` runs. `table` is the one to lock on PostgreSQL. */
export async function withStoreLocked(server, { file, table }, action) {
  const [shell, lock] = server.database
    ? [spawn(PSQL, ['-Xqt', '-v', 'ON_ERROR_STOP=1', server.database]), `BEGIN; LOCK ${table} IN SHARE MODE;`]
    : [spawn('sqlite3', ['-bail', join(server.data, file)]), '.timeout 30000\nBEGIN IMMEDIATE;']
  const exit = once(shell, 'exit')
  shell.stdin.write(`${lock}\nSELECT 'locked';\n`)
  if (!(await Promise.race([once(shell.stdout, 'data'), exit.then(() => false)]))) throw new Error(`${file} cannot be locked`)
  try {
    return await action()
  } finally {
    shell.stdin.end()
    await exit
  }
}
