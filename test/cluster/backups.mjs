// The nodes of a cluster with one folder of backups.
import assert from 'node:assert/strict'
import { readdirSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { runCases } from '../dev/cases.mjs'
import { run } from '../drill/server.mjs'
import { runJob } from './daily-job.mjs'
import { startTrialCluster } from './trial-cluster.mjs'
import { statusOf, until } from './wait.mjs'

const cluster = await startTrialCluster()
const [key, shared, unplugged] = ['cluster.key', 'backups', 'unplugged'].map((name) => join(cluster.folder, name))
assert.equal(run('keys', 'create', key).code, 0)
const [first, second] = ['first', 'second'].map((name) => cluster.node(name, key, '--allow-no-standby', '--backups', shared))

await runCases({
  async 'a new leader notices that the disk is away, and continues in the folder once it is back'() {
    await first.start()
    await second.start()
    assert.doesNotMatch(await runJob(first, 'backup'), /failed/)
    await first.stop()
    await until('the takeover', async () => (await statusOf(second.port, '/leaderz')) === 200)
    const before = readdirSync(shared).length
    renameSync(shared, unplugged)
    assert.match(await runJob(second, 'backup'), /backup_disk_missing/)
    renameSync(unplugged, shared)
    assert.doesNotMatch(await runJob(second, 'backup'), /failed/)
    assert.equal(readdirSync(shared).length, before + 1)
  },
})
await cluster.stop()
