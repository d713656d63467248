// The real program's stores on PostgreSQL: erasure, re-encryption, and a commit that no standby confirmed.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { runCases } from '../dev/cases.mjs'
import { Client } from '../drill/client.mjs'
import { run } from '../drill/server.mjs'
import { startTrialCluster } from './trial-cluster.mjs'
import { statusOf, until } from './wait.mjs'

const cluster = await startTrialCluster()
const key = join(cluster.folder, 'cluster.key')
assert.equal(run('keys', 'create', key).code, 0)
const node = cluster.node('only', key, '--allow-no-standby')
const password = 'drill-password-1'

async function lead() {
  await node.start()
  await until('the node leads', async () => (await statusOf(node.port, '/leaderz')) === 200)
}

function withClient(action) {
  const client = new Client(node.port)
  return action(client).finally(() => client.close())
}

// Counts the table and index files of identity.db's schema that hold the text.
function filesWith(text) {
  cluster.sql('CHECKPOINT')
  return Number(cluster.sql(`SELECT count(*) FROM pg_class WHERE CASE WHEN relnamespace = 'chepiao_identity'::regnamespace
    THEN position('${text}'::bytea IN pg_read_binary_file(pg_relation_filepath(oid))) > 0 END`))
}

await runCases({
  async 'the erasure job removes an erased user name from the files'() {
    await lead()
    const username = 'unmistakable'
    await withClient(async (client) => {
      await client.signIn('remaining')
      const token = await client.signIn(username)
      const erased = await client.call('POST', '/api/v1/me/erasure', { token, body: { username, password } })
      assert.equal(erased.status, 204, erased.text)
    })
    assert.ok(filesWith(username) > 0)
    // A run can meet a lock, or a snapshot that still sees the row.
    await until('the name is gone', () => {
      const job = () => run('jobs', '--data', node.data).out.match(/^erasure.*/m)[0]
      if (/\d+ tables rewritten/.test(job()) && filesWith(username) === 0) return true
      run('jobs', 'run', 'erasure', '--data', node.data)
      return false
    })
    assert.ok(filesWith('remaining') > 0)
  },

  async 'the next leader after a key rotation checks the encrypted columns, and starts despite a damaged value'() {
    cluster.sql("INSERT INTO chepiao_outbox.letters VALUES (-1, 0, 1, 0, 0, 9e15, 0, 0, '\\x00', '')")
    run('keys', 'add', key)
    await until('the rotation', () => run('keys', 'rotate', '--data', node.data).code === 0)
    await node.stop()
    await lead()
    assert.match(node.output, /re-encrypting letters\.content/)
    assert.ok(await withClient((client) => client.signIn('remaining')))
  },

  async 'a commit whose wait for the standby is cancelled is not acknowledged'() {
    cluster.sql("ALTER SYSTEM SET synchronous_standby_names = 'absent'")
    cluster.sql('SELECT pg_reload_conf()')
    await until('commits wait', () => cluster.sql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'") !== '0')
    const body = { username: 'bob', password, email: 'bob@example.org' }
    const unanswered = assert.rejects(withClient((client) => client.call('POST', '/api/v1/accounts', { body, key: 'bob' })))
    const waiting = "FROM pg_stat_activity JOIN pg_locks USING (pid) WHERE wait_event = 'SyncRep' AND relation = 'chepiao_identity.accounts'::regclass"
    await until('the commit is cancelled', () => cluster.sql(`SELECT pg_cancel_backend(pid) ${waiting}`) !== '')
    await unanswered
    assert.equal((await node.exit).code, 70)
    assert.match(node.output, /warned at a commit/)
  },
})
await cluster.stop()
