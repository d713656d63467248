// `chepiao check` through PgBouncer.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runCases } from '../dev/cases.mjs'
import { run } from '../drill/server.mjs'
import { reservePorts } from './ports.mjs'
import { Processes } from './processes.mjs'
import { startTrialCluster } from './trial-cluster.mjs'
import { until } from './wait.mjs'

const cluster = await startTrialCluster()
const processes = new Processes()
const nextPort = await reservePorts()
const key = join(cluster.folder, 'cluster.key')
assert.equal(run('keys', 'create', key).code, 0)
const check = (url) => run('check', '--database', url, '--key-file', key, '--allow-no-standby', '--data', join(cluster.folder, 'node'), '--listen', '127.0.0.1:0', '--peer-listen', '127.0.0.1:0')
const psql = (url, text) => spawnSync('psql', ['-XAtq', url, '-c', text], { encoding: 'utf8' })

// Returns the URL of the database through a new pooler.
async function startPooler(settings) {
  const url = new URL(cluster.url)
  const [port, users, file] = [nextPort(), join(processes.folder, 'users'), join(processes.folder, 'pgbouncer.ini')]
  writeFileSync(users, `"${url.username}" "${url.password}"\n`, { mode: 0o644 })
  const lines = ['[databases]', `postgres = host=127.0.0.1 port=${url.port}`, '[pgbouncer]', 'listen_addr = 127.0.0.1', `listen_port = ${port}`, 'unix_socket_dir =', 'auth_type = md5', `auth_file = ${users}`, ...settings]
  writeFileSync(file, lines.join('\n') + '\n')
  processes.spawn('pgbouncer', process.getuid() === 0 ? ['-u', 'postgres', file] : [file], { stdio: 'ignore' })
  url.port = port
  await until('the pooler', () => psql(url.href, 'SELECT 1').status === 0)
  return url.href
}

function assertNamed(url) {
  const { code, out } = check(url)
  assert.match(out, /^FAILED +database +transaction_pooler/m)
  assert.equal(code, 1)
}

await runCases({
  async 'a pooler in transaction mode is named, and its sessions keep their settings'() {
    const url = await startPooler(['pool_mode = transaction'])
    assertNamed(url)
    assert.equal(psql(url, 'SHOW default_transaction_read_only').stdout, 'off\n')
  },
  async 'so is one that takes turns between sessions'() {
    const url = await startPooler(['pool_mode = transaction', 'server_round_robin = 1'])
    // A second client arrives while the first is in a transaction, so the pool has two sessions.
    spawnSync('psql', ['-XAtq', url], { input: `BEGIN;\n\\! psql -XAtq ${url} -c 'SELECT 1'\nCOMMIT;\n` })
    assertNamed(url)
  },
  async 'neither PostgreSQL itself nor a pooler in session mode is'() {
    for (const url of [cluster.url, await startPooler(['pool_mode = session'])]) assert.match(check(url).out, /^ok +database/m)
  },
})
await processes.close()
await cluster.stop()
