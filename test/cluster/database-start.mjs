// The start of the stack's database, with standbys that replay late.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { runCases } from '../dev/cases.mjs'
import { PatroniCluster } from './patroni.mjs'
import { reservePorts } from './ports.mjs'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'
import { Processes } from './processes.mjs'

const processes = new Processes()

function psql(port, user, password, database, input) {
  return processes.output(join(POSTGRES_BIN, 'psql'), ['-XqAt', '-v', 'ON_ERROR_STOP=1', '-h', '127.0.0.1', '-p', port, '-U', user, database], {
    input,
    env: { PGPASSWORD: password },
  })
}

class LaggingCluster extends PatroniCluster {
  async untilRedundant() {
    const roles = await super.untilRedundant()
    for (const { port } of this.members.filter((member) => member !== roles.primary)) {
      await psql(port, 'postgres', this.superuserPassword, 'postgres', "ALTER SYSTEM SET recovery_min_apply_delay = '2s'; SELECT pg_reload_conf();")
    }
    return roles
  }
}

await runCases({
  async 'after the start, every member accepts a connection to the database'() {
    const cluster = new LaggingCluster(processes, await reservePorts())
    await cluster.start({ partitionable: false })
    for (const { port } of cluster.members) {
      assert.equal(await psql(port, 'chepiao', cluster.password, 'chepiao', 'SELECT current_database()'), 'chepiao\n')
    }
  },
})
await processes.close()
