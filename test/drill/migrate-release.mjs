// A folder of release 003bb6a, with every kind of record, goes to PostgreSQL and back.
import { cpSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Fixture } from '../compat/lib/fixture.mjs'
import { MailServer } from '../compat/lib/mail-server.mjs'
import { Release } from '../compat/lib/release.mjs'
import { replay } from '../compat/lib/responses.mjs'
import { Server } from '../compat/lib/server.mjs'
import { query } from '../compat/lib/sqlite.mjs'
import { until } from '../cluster/wait.mjs'
import { contentOf, Database, isRefused, onlyInOne, said, stateRoot } from './migrate-databases.mjs'
import { run } from './server.mjs'

const release = new Release(fileURLToPath(new URL('../compat/003bb6a', import.meta.url)))

async function checkResponses(trial, check, where, data, ...flags) {
  const fixture = new Fixture(release, trial.folder)
  try {
    const mail = await new MailServer(() => 250).start()
    const server = await fixture.start(new Server(fixture.clock, data, [...mail.flags(), '--sandbox', 'staging', ...flags]))
    await until('a leader', async () => (await server.request(undefined, 'GET', '/leaderz')).status === 200)
    const recorded = release.readJson('responses')
    const different = await replay(server, fixture.manifest, recorded)
    check(`${where}, the release's ${recorded.length} responses are as recorded`, different.length === 0, different.slice(0, 10).join('\n'))
    const { tokens, held_order: held } = fixture.manifest
    await server.call(tokens.alice, 'POST', `orders/${held.order_id}/payments`, { method: 'balance' })
    const { invoices } = await server.call(tokens.alice, 'PUT', `orders/${held.order_id}/invoice`, { name: 'Example Buyer Ltd' })
    check('an old hold is paid, and the invoice numbers continue', /-000003$/.test(invoices[0].number), invoices[0].number)
    check('it stops cleanly', (await server.stop()) === 0, server.process.output)
  } finally {
    await fixture.close()
  }
}

export async function oldRelease(trial, check) {
  const at = (name) => join(trial.folder, name)
  const source = release.unpack('server', trial.folder)
  const key = at('release.key')
  const database = new Database(trial, 'release')
  const there = ['migrate', '--data', source, '--to', database.url, '--key-file', key]
  const back = ['migrate', '--data', at('back'), '--from', database.url, '--key-file', key]
  const serveNode = () => run('serve', '--data', at('refused'), '--database', database.url, '--key-file', key, '--allow-no-standby', '--listen', '127.0.0.1:0')
  const refuses = (what, done, code) => check(`${what} (${code})`, isRefused(done, code), said(done))
  // A counter may be ahead of its table after deletions, and a callback's answer may be in any encoding.
  query(join(source, 'host.db'), "UPDATE sqlite_sequence SET seq = seq + 1000 WHERE name = 'pnrs'")
  query(join(source, 'agency/bureau.db'), "INSERT INTO callback_attempts VALUES (1000000, 1, 0, 200, CAST(x'b3c9b9a6' AS TEXT))")

  await database.interrupt('CREATE SCHEMA chepiao_watch_jobs', ...there)
  refuses('a node refuses a half-filled database', serveNode(), 'migration_unfinished')
  check('the folder is still in use', !existsSync(join(source, 'retired')))
  const moved = run(...there)
  check('the repeated migration finishes', moved.code === 0 && stateRoot(moved) !== undefined, said(moved))
  refuses('the folder no longer sells', run('serve', '--data', source, '--listen', '127.0.0.1:0'), 'folder_retired')
  database.sql("UPDATE chepiao.installation SET state = 'loading'") // as after a crash just before the last step
  const finished = run(...there)
  check('a migration that only retired its source is completed', finished.code === 0 && database.sql('SELECT state FROM chepiao.installation') === 'active', said(finished))
  refuses('another folder does not overwrite it', run('migrate', '--data', release.unpack('server', trial.folder), '--to', database.url), 'database_not_empty')
  const secrets = ['identity.key', 'web_push.key', 'wire12306.key'].map((name) => readFileSync(join(source, name)).toString('hex'))
  const stored = database.sql("SELECT encode(content, 'hex') FROM chepiao.file_chunks")
  check('no key is readable in the database', stored.includes(readFileSync(join(source, 'quotas.toml')).toString('hex')) && !secrets.some((each) => stored.includes(each)))

  await database.interrupt('LOCK chepiao_watch_jobs.jobs', ...back)
  refuses('a half-filled folder is refused', run('serve', '--data', at('back'), '--listen', '127.0.0.1:0'), 'migration_unfinished')
  refuses('and so is its source', serveNode(), 'migration_unfinished')
  const returned = run(...back)
  check('the repeated way back gives the same state root', returned.code === 0 && stateRoot(returned) === stateRoot(moved), said(returned))
  refuses('the database no longer sells', serveNode(), 'database_retired')
  const [before, after] = [contentOf(source), contentOf(at('back'))]
  check(`all ${before.length} databases and files came back unchanged`, before.length > 20 && onlyInOne(before, after).length === 0, onlyInOne(before, after).join('\n'))
  const verified = run('verify', '--data', at('back'), '--checkpoint', release.readJson('manifest').checkpoint)
  check('verify finds the folder clean', verified.code === 0, said(verified))

  cpSync(at('back'), at('again'), { recursive: true })
  const second = new Database(trial, 'release_again')
  const again = run('migrate', '--data', at('again'), '--to', second.url, '--key-file', key)
  check('it moves a third time with that state root', stateRoot(again) === stateRoot(moved), said(again))
  await checkResponses(trial, check, 'in the folder', at('back'))
  await checkResponses(trial, check, 'on PostgreSQL', at('release-node'), '--database', second.url, '--key-file', key, '--allow-no-standby', '--lease-seconds', '600',
    '--clock-skew-seconds', '0') // the node has the fixture's clock

  second.sql('DELETE FROM chepiao_audit_log.entries WHERE number = (SELECT max(number) FROM chepiao_audit_log.entries)')
  const damaged = run('verify', '--database', second.url, '--key-file', key)
  check('verify notices an audit entry that was deleted in the database', damaged.code === 5 && damaged.out.includes('audit log'), said(damaged))
  second.sql('DROP SCHEMA chepiao_watch_jobs CASCADE')
  refuses('a lost schema is not replaced by an empty one', run('serve', '--data', at('release-node'), '--database', second.url, '--key-file', key, '--allow-no-standby', '--listen', '127.0.0.1:0'), 'store_missing')
}
