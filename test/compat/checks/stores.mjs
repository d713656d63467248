// The release's folders get a manifest, and their encrypted stores follow key rotations.
import assert from 'node:assert/strict'
import { renameSync } from 'node:fs'
import { join } from 'node:path'
import { query } from '../lib/sqlite.mjs'

export async function lostStores(fixture, check) {
  const data = fixture.unpack('server')
  const without = async (folder, name, body) => {
    renameSync(join(folder, name), join(folder, 'away'))
    await check(`without ${name}: ${body.name}`, () => body(new RegExp(`store_missing: ${name} `)))
    renameSync(join(folder, 'away'), join(folder, name))
  }
  const serveAndVerifyRefuse = async (message) => {
    await assert.rejects(fixture.verify(data), message)
    await assert.rejects(fixture.serve(data), message)
  }
  for (const name of ['identity.db', 'journal.db', 'outbox.db', 'host.db', 'agency/journal.db']) await without(data, name, serveAndVerifyRefuse)
  await check('with every file back it starts', async () => assert.equal(await (await fixture.serve(data)).stop(), 0))
  await without(data, 'stores.json', serveAndVerifyRefuse)

  const backup = fixture.unpack('backup')
  const restoreRefuses = (message) => assert.rejects(fixture.run('restore', backup, '--data', `${backup}-restored`), message)
  await without(backup, 'watch.db', restoreRefuses)
}

// "TABLE.COLUMN HEX" of every blob that is long enough to be encrypted, apart from the hashes.
function ciphertexts(file) {
  const hashes = ['key_hash', 'invitation', 'proof', 'request', 'fingerprint']
  return query(file, "SELECT t.name, c.name FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' AND c.type = 'BLOB'")
    .map((row) => row.split('|'))
    .filter(([, column]) => !hashes.includes(column))
    .flatMap(([table, column]) => query(file, `SELECT '${table}.${column} ' || hex(${column}) FROM ${table} WHERE length(${column}) >= 28`))
}

// The release rotated its keys, and left these files under an earlier key. That they stay readable is checked by `upgrade`.
export async function rotatedKeys(fixture, check) {
  const files = ['outbox.db', 'agency.db', 'host.db', 'agency/bureau.db', 'agency/traces.db']
  const data = fixture.unpack('server')
  const start = async (when, whileRunning) => {
    const before = files.map((file) => new Set(ciphertexts(join(data, file))))
    const server = await fixture.serve(data)
    await whileRunning?.()
    await server.stop()
    for (const [i, file] of files.entries()) {
      await check(`${when}, no value in ${file} is under an old key`, () => {
        assert(before[i].size > 0)
        assert.deepEqual(ciphertexts(join(data, file)).filter((value) => before[i].has(value)), [])
      })
    }
  }
  await start('after the upgrade', () => check('a rotation asks for a restart', async () => {
    assert.match(await fixture.run('keys', 'rotate', '--data', data), /restart the server/)
  }))
  await start('after a rotation and a restart')
}
