// The release's PostgreSQL database opens whole, and a node sells on it.
import assert from 'node:assert/strict'
import { nextInvoiceSerial, serialOf } from '../lib/accounting.mjs'
import { assertNone, differences } from '../lib/compare.mjs'
import { sellTicket } from '../lib/orders.mjs'
import { Cluster } from '../lib/postgres.mjs'
import { replay } from '../lib/responses.mjs'

// The responses are a single server's. A cluster has the archive job only with --archive.
const withoutArchiveJob = (entry) => (entry.path === 'admin/jobs' ? { ...entry, body: { jobs: entry.body.jobs.filter(({ name }) => name !== 'archive') } } : entry)

export async function postgres(fixture, check) {
  const { release, manifest } = fixture
  const cluster = new Cluster(fixture)
  cluster.restore()
  const totals = release.readJson('reports').verify_postgres
  await check('verify reports the recorded totals', async () => assertNone(differences(totals, await cluster.verify())))

  const server = await cluster.serve()
  const recorded = release.readJson('responses').map(withoutArchiveJob)
  await check(`${recorded.length} responses are as recorded`, async () => {
    assert(recorded.length > 0)
    assertNone(await replay(server, manifest, recorded))
  })
  await check('a new ticket is sold, and its invoice continues the numbering', async () => {
    const token = await server.signIn('alice')
    const order = await sellTicket(server, token, 'balance')
    const { invoices } = await server.call(token, 'PUT', `orders/${order.order_id}/invoice`, { name: 'Example Buyer Ltd' })
    assert.equal(serialOf(invoices[0].number), nextInvoiceSerial(manifest))
  })
  await check('the node stops, and verify is clean and counts the new order', async () => {
    assert.equal(await server.stop(), 0, server.process.output)
    const { clean, orders } = await cluster.verify()
    assert.deepEqual({ clean, orders }, { clean: true, orders: totals.orders + 1 })
  })
}
