// The release's archive is read, and the archive job continues it.
import assert from 'node:assert/strict'
import { readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { assertNone, differences } from '../lib/compare.mjs'
import { runJob } from '../lib/jobs.mjs'
import { sellTicket } from '../lib/orders.mjs'
import { query } from '../lib/sqlite.mjs'

const firstRow = (data) => Number(query(join(data, 'journal.db'), 'SELECT min(seq) FROM journal'))

export async function archive(fixture, check) {
  const totals = fixture.release.readJson('reports').verify_all
  if (!totals) return // releases before 0.3.0 had no archive
  const data = fixture.unpack('server')
  const first = firstRow(data)

  await check('verify --all reads the pruned rows, and reports the recorded totals', async () => {
    assert(first > 1)
    assertNone(differences(totals, await fixture.verify(data, '--all')))
  })
  await check('the archive job prunes more rows, and verify --all counts every order', async () => {
    const server = await fixture.serve(data, ['--archive-base-days', '0'])
    await sellTicket(server, fixture.manifest.tokens.alice)
    await runJob(server, fixture.manifest.tokens.admin, 'archive')
    assert.equal(await server.stop(), 0, server.process.output)
    assert(firstRow(data) > first)
    const { clean, orders } = await fixture.verify(data, '--all')
    assert.deepEqual({ clean, orders }, { clean: true, orders: totals.orders + 1 })
  })
  await check('a lost segment is noticed', async () => {
    const segments = join(data, 'archive', 'segments')
    rmSync(join(segments, readdirSync(segments).sort()[0]))
    await assert.rejects(fixture.verify(data), /archive_incomplete|rows are missing/)
  })
}
