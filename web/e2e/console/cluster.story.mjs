// An operator moves from one machine to a cluster, and watches a node fail.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { startTrialCluster } from '../../../test/cluster/trial-cluster.mjs'
import { run } from '../../../test/drill/server.mjs'
import { visible } from '../browser.mjs'

export const variants = ['en-phone', 'zh-desktop']

export default async function ({ open, step, t, server }) {
  const staff = await open({ username: 'staff' })
  const row = (name, role) => staff.page.getByRole('row').filter({ hasText: name }).getByText(t(`c.cluster.roles.${role}`), { exact: true })
  const cluster = await startTrialCluster()
  const key = join(server.program.data, 'identity.key')
  const [leader, follower] = ['node-a', 'node-b'].map((name) => cluster.node(name, key, '--allow-no-standby', '--demo'))
  try {
    await step('a single server says how to become a cluster', async () => {
      await staff.goto('/cluster')
      await visible(staff.page.getByText(t('c.cluster.embedded')))
      await staff.inspect('embedded')
    })

    await step('after a migration the same session sees both nodes, through the follower', async () => {
      await server.program.stop()
      const migrated = run('migrate', '--data', server.program.data, '--to', cluster.url)
      assert.equal(migrated.code, 0, migrated.err)
      follower.port = server.program.port
      await leader.start()
      await follower.start()
      await visible(row('node-a', 'leader'))
      await visible(row('node-b', 'follower'))
      await visible(staff.page.getByText(t('c.cluster.noStandby')))
      await staff.inspect('nodes')
    })

    await step('a node that dies is marked', async () => {
      const third = cluster.node('node-c', key, '--allow-no-standby', '--demo')
      await third.start()
      await visible(row('node-c', 'follower'))
      await third.kill()
      await visible(row('node-c', 'lost'))
      await staff.inspect('lost')
    })
  } finally {
    await cluster.stop()
  }
}
