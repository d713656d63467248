// Starting a cluster as its manual says, what a node refuses, and the hand-over on SIGTERM.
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
const [first, second] = ['first', 'second'].map((name) => cluster.node(name, key, '--allow-no-standby'))
const roles = () => cluster.status().nodes.map(({ name, role }) => `${name} ${role}`).join()
const serve = (...flags) => run('serve', '--database', cluster.url, '--data', join(cluster.folder, 'refused'), '--listen', '127.0.0.1:0', ...flags)
let token

async function call(node, method, path, options) {
  const client = new Client(node.port)
  return client.call(method, path, options).finally(() => client.close())
}

await runCases({
  'needs a key file': () => assert.match(serve().err, /key_file_needed/),

  'refuses a database without a synchronous standby, and creates nothing in it'() {
    const { code, err } = serve('--key-file', key)
    assert.equal(code, 1)
    assert.match(err, /no_synchronous_standby.*--allow-no-standby/)
    assert.equal(cluster.sql("SELECT count(*) FROM pg_namespace WHERE nspname LIKE 'chepiao%'"), '0')
  },

  async 'the first node leads and the second follows'() {
    await first.start()
    await second.start()
    await until('both report', () => roles() === 'first leader,second follower')
    assert.deepEqual([await statusOf(first.port, '/leaderz'), await statusOf(second.port, '/leaderz')], [200, 503])
    assert.match(run('cluster', 'status', '--database', cluster.url).out, /^leader +first$[^]*^second +follower/m)
    const client = new Client(second.port)
    token = await client.signIn('ada').finally(() => client.close())
  },

  async 'SIGTERM hands over without waiting for the lease'() {
    const { epoch } = cluster.status()
    assert.equal((await first.stop()).code, 0)
    await until('the second leads', () => roles() === 'second leader')
    assert.equal(cluster.status().epoch, epoch + 1)
    assert.equal((await call(second, 'GET', '/api/v1/orders', { token })).status, 200)
  },

  async 'a leader whose fences were raised stores nothing and exits with 70'() {
    cluster.sql('UPDATE chepiao.fence SET epoch = epoch + 1')
    const body = { username: 'bob', password: 'drill-password-1', email: 'bob@example.org' }
    await assert.rejects(call(second, 'POST', '/api/v1/accounts', { body, key: 'bob' }))
    assert.equal((await second.exit).code, 70)
    assert.equal(cluster.sql('SELECT count(*) FROM chepiao_identity.accounts'), '1')
  },

  'refuses a cluster of a newer format'() {
    cluster.sql('UPDATE chepiao.leader SET format = format + 1')
    assert.match(serve('--key-file', key, '--allow-no-standby').err, /cluster_format_too_new/)
  },

  "never prints the database's password"() {
    const { password } = new URL(cluster.url)
    const failure = run('cluster', 'status', '--database', cluster.url.replace(/postgres$/, 'absent'))
    assert.equal(failure.code, 1)
    for (const text of [first.output, second.output, failure.err]) assert(!text.includes(password))
  },
})
await cluster.stop()
