// Every way of opening the release's data gives the recorded responses.
import assert from 'node:assert/strict'
import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assertNone, differences } from '../lib/compare.mjs'
import { awaitCopy, connectCopy } from '../lib/offsite.mjs'
import { sellTicket } from '../lib/orders.mjs'
import { replay, send } from '../lib/responses.mjs'
import { query } from '../lib/sqlite.mjs'

// Each of these folders holds a journal.db and its snapshots.
const journals = { sales: '.', agency: 'agency' }

// The archive's bases hold snapshots too.
function removeSnapshots(data, journal) {
  rmSync(join(data, journal, 'snapshots'), { recursive: true })
  rmSync(join(data, journal, 'archive', 'bases'), { recursive: true, force: true })
}

// A start reads this row to recognise the journal. Folders of 003bb6a have no list of stores.
function identifyingRow(data, journal) {
  const list = join(data, 'stores.json')
  return existsSync(list) ? parseInt(JSON.parse(readFileSync(list, 'utf8')).stores[join(journal, 'journal.db')], 10) : 0
}

async function checkResponses(fixture, check, data, recorded = fixture.release.readJson('responses')) {
  const server = await fixture.serve(data)
  await check(`${recorded.length} responses are as recorded`, async () => {
    assert(recorded.length > 0)
    assertNone(await replay(server, fixture.manifest, recorded))
  })
  return server
}

async function checkCleanStop(fixture, check, server) {
  await check('the server stops, and verify is clean', async () => {
    assert.equal(await server.stop(), 0, server.process.output)
    assert.equal((await fixture.verify(server.data)).clean, true)
  })
}

export async function upgrade(fixture, check) {
  const data = fixture.unpack('server')
  await check('verify reports the recorded totals', async () => {
    const recorded = fixture.release.readJson('reports').verify
    const report = await fixture.verify(fixture.unpack('server'))
    // The verifier does not resume from another release's state of another layout. It must then read every row.
    assertNone(differences(report.base_row === 0 ? { ...recorded, base_row: 0 } : recorded, report))
  })
  await check('verify fairness accepts the sale', () => fixture.run('verify', 'fairness', '--data', fixture.unpack('server')))
  await checkCleanStop(fixture, check, await checkResponses(fixture, check, data))
}

// Reports whose tables have changed are rebuilt from the whole journal, so that must happen while it can be read.
// It happens in a copy, of which only the reports, the journal that they have reached and their fixed tax rates are taken.
async function withCurrentReports(fixture) {
  const data = fixture.unpack('server')
  const report = fixture.release.readJson('responses').find(({ body }) => body?.up_to_date)
  if (!report) return data
  const server = await fixture.serve()
  await send(server, fixture.manifest, { user: 'admin', path: 'admin/dashboard' }) // it reads both stores
  assert.equal(await server.stop(), 0, server.process.output)
  const filesIn = (folder) => readdirSync(folder).filter((name) => /^(journal|reporting|sums|back_office)\.db/.test(name))
  for (const name of filesIn(data)) rmSync(join(data, name))
  for (const name of filesIn(server.data)) copyFileSync(join(server.data, name), join(data, name))
  return data
}

// A program that ignored old snapshots would give the same responses. So the journal rows that the newest snapshot
// covers are made unreadable: the server can then start only from that snapshot.
export async function snapshots(fixture, check) {
  const damage = (data, journal) => {
    const newest = Math.max(...readdirSync(join(data, journal, 'snapshots')).map((name) => parseInt(name, 10)))
    const file = join(data, journal, 'journal.db')
    // The first of journal, journal_old_rows and journal_rows that is a table has the release's rows.
    const [table] = query(file, "SELECT min(name) FROM sqlite_schema WHERE type = 'table' AND name IN ('journal', 'journal_old_rows', 'journal_rows');")
    const counts = query(file, `
      UPDATE ${table} SET payload = zeroblob(length(payload)) WHERE seq > ${identifyingRow(data, journal)} AND seq < ${newest} AND records > 0;
      SELECT changes();
      SELECT count(*) FROM journal WHERE seq > ${newest} AND records > 0;`)
    assert(counts.every((count) => count > 0), `${journal}: the fixture needs records before and after the snapshot, and has ${counts}`)
  }
  const data = await withCurrentReports(fixture)
  for (const journal of Object.values(journals)) damage(data, journal)
  await checkResponses(fixture, check, data)

  for (const [name, journal] of Object.entries(journals)) {
    await check(`without its snapshots the damaged ${name} journal is refused`, async () => {
      const control = fixture.unpack('server')
      damage(control, journal)
      removeSnapshots(control, journal)
      await assert.rejects(fixture.serve(control), /ended without printing[^]*journal/)
    })
  }
}

export async function journalsOnly(fixture, check) {
  const data = fixture.unpack('server')
  for (const journal of Object.values(journals)) removeSnapshots(data, journal)
  await checkCleanStop(fixture, check, await checkResponses(fixture, check, data))
}

export async function rebuild(fixture, check) {
  const data = fixture.unpack('server')
  await fixture.run('rebuild', '--data', data)
  await checkCleanStop(fixture, check, await checkResponses(fixture, check, data))
}

// A backup of 003bb6a holds neither the outbox nor the state of the daily jobs. Later ones lack only terminals' screenshots.
function responsesFromBackup({ release, manifest }) {
  const recorded = release.readJson('responses')
  if (release.name === '003bb6a') return recorded.filter(({ path }) => !/^admin\/(letters|jobs)/.test(path))
  const { id } = manifest.simple_terminal
  const withoutScreenshot = (terminal) => (terminal.terminal_id === id ? { ...terminal, screen_at: null } : terminal)
  const restored = {
    'admin/agency/terminals': (body) => ({ ...body, terminals: body.terminals.map(withoutScreenshot) }),
    [`admin/agency/terminals/${id}`]: withoutScreenshot,
    [`admin/agency/terminals/${id}/screens`]: (body) => ({ ...body, images: [] }),
  }
  return recorded.map((entry) => ({ ...entry, body: restored[entry.path]?.(entry.body) ?? entry.body }))
}

export async function restore(fixture, check) {
  const data = mkdtempSync(join(fixture.scratch, 'restored-'))
  await fixture.run('restore', fixture.unpack('backup'), '--data', data)
  await checkCleanStop(fixture, check, await checkResponses(fixture, check, data, responsesFromBackup(fixture)))
}

export async function offsiteCopy(fixture, check) {
  const { release, manifest, scratch } = fixture
  if (!manifest.recovery_key) return // releases before 0.4.0 had no off-site copy
  const folder = fixture.unpack('offsite')
  const keyFile = `${folder}.key`
  writeFileSync(keyFile, manifest.recovery_key)
  const restoreCopy = async () => {
    const data = mkdtempSync(join(scratch, 'restored-'))
    await fixture.run('restore', folder, '--recovery-key-file', keyFile, '--data', data, '--take-over')
    return data
  }
  // The audit log's last entry is the disconnection of the copy; `verify` compares the others with the checkpoint.
  // The log of signed calls is copied only with a base.
  const recorded = responsesFromBackup(fixture).filter(({ path }) => !/^(admin\/logbook|agency\/calls)/.test(path))
  const server = await checkResponses(fixture, check, await restoreCopy(), recorded)
  await check('the server continues the copy, and a second restore has its new sale', async () => {
    await connectCopy(server, manifest.tokens.admin, { folder, recovery_key: manifest.recovery_key })
    await sellTicket(server, manifest.tokens.alice, 'balance')
    await awaitCopy(server, manifest.tokens.admin)
    await server.stop('SIGKILL')
    const { clean, orders } = await fixture.verify(await restoreCopy(), '--all')
    assert.deepEqual({ clean, orders }, { clean: true, orders: release.readJson('reports').verify_all.orders + 1 })
  })
}
