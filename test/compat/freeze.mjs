// Writes the fixture of a release with the program in $CHEPIAO: `bash tools/with-postgres.sh node test/compat/freeze.mjs NAME`.
import { mkdirSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { newFolder, removeFolder } from '../drill/server.mjs'
import { closedMonthFiles } from './lib/accounting.mjs'
import { deliverFrozenEvents } from './lib/event-endpoints.mjs'
import { Fixture } from './lib/fixture.mjs'
import { Cluster } from './lib/postgres.mjs'
import { Release } from './lib/release.mjs'
import { countRows } from './lib/sqlite.mjs'
import { readWatchState } from './lib/watch.mjs'
import { seed } from './seed/history.mjs'
import { recordResponses } from './seed/responses.mjs'

// A node leads once before the dump, so that the database also has the rows that only a node writes.
async function dumpPostgres(fixture) {
  const cluster = new Cluster(fixture)
  await cluster.migrate(fixture.unpack('server'))
  const node = await cluster.serve()
  if ((await node.stop()) !== 0) throw new Error(`the node did not stop cleanly: ${node.process.output}`)
  cluster.dump()
  return cluster.verify()
}

// What the release itself makes of its folders is what later ones are compared with.
async function record(release, scratch) {
  const fixture = new Fixture(release, scratch)
  release.writeJson('reports', {
    verify: await fixture.verify(fixture.unpack('server')),
    verify_all: await fixture.verify(fixture.unpack('server'), '--all'),
    verify_postgres: await dumpPostgres(fixture),
    watch: await readWatchState(fixture.clock, fixture.unpack('watch')),
  })
  release.writeJson('events', await deliverFrozenEvents(fixture))
  release.writeList('tables', ['server', 'watch'].flatMap((name) => countRows(fixture.unpack(name), name)))
  const server = await fixture.serve()
  release.writeJson('responses', await recordResponses(server, fixture.manifest))
  release.writeJson('closed-month', await closedMonthFiles(server, fixture.manifest))
  await fixture.close()
}

const name = process.argv[2]
if (!/^\w[\w.-]*$/.test(name ?? '') || !process.env.CHEPIAO_TEST_POSTGRES) {
  console.error('usage: CHEPIAO=PROGRAM bash tools/with-postgres.sh node test/compat/freeze.mjs NAME')
  process.exit(2)
}
const release = new Release(fileURLToPath(new URL(name, import.meta.url)))
mkdirSync(release.folder) // fails if it exists: a frozen release is never rewritten
const scratch = newFolder('freeze')
try {
  await seed(release, scratch)
  await record(release, scratch)
  console.log(`wrote ${release.folder}; empty tables:`)
  console.log(release.readList('tables').filter((line) => line.endsWith(' 0')).join('\n') || 'none')
} catch (error) {
  console.error(error)
  removeFolder(release.folder)
  process.exitCode = 1
}
removeFolder(scratch)
process.exit()
