// Stores that are missing, emptied or from another data folder; the ways to recover; crashes during the first start.
import { cpSync, existsSync, linkSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { Client, day, departureOn, order } from './client.mjs'
import { importLine, newFolder, program, removeFolder, run, Server } from './server.mjs'

export const title = 'stores: a lost or foreign store is noticed, and a crash does not look like one'

const shim = process.env.CHEPIAO_FORGET ?? join(dirname(program), 'chepiao_forget.so')
const remove = (path) => ['', '-wal', '-shm'].forEach((suffix) => rmSync(path + suffix, { recursive: true, force: true }))
const filesIn = (folder) => readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
  entry.isDirectory() ? filesIn(join(folder, entry.name)).map((name) => `${entry.name}/${name}`) : [entry.name])

function copy(from, to) {
  remove(to)
  cpSync(from, to, { recursive: true })
  return to
}

// A stopped server's data folder with one order.
async function shop(folder, seats) {
  importLine(folder, { seats })
  const server = new Server(`${folder}/data`, '--wire12306', '127.0.0.1:0')
  await server.start()
  const client = new Client(server.port)
  const token = await client.signIn('keeper')
  const held = await client.hold(token, order((await departureOn(client, 'S0', 'S4', day(1))).id, 'S0', 'S4', 1))
  client.close()
  await server.stop()
  return { folder, data: server.data, token, orderId: held.body.order_id }
}

// The output of a server that refuses to start; undefined if it starts.
async function refusal(data, env) {
  const server = Object.assign(new Server(data), { env })
  try {
    await server.start()
  } catch {
    return server.output
  }
  await server.kill()
}

async function listsOrder(data, { token, orderId }) {
  const server = new Server(data)
  await server.start()
  const client = new Client(server.port)
  const { body } = await client.call('GET', '/api/v1/orders', { token })
  client.close()
  await server.stop()
  return body.orders?.map((each) => each.order_id).join() === orderId
}

async function losses(check, own, other) {
  const faults = {
    missing: (path) => remove(path),
    emptied: (path) => writeFileSync(statSync(path).isDirectory() ? `${path}/current` : path, ''),
    foreign: (path, name) => copy(join(other.data, name), path),
  }
  // Taken from the folder, so that a new database fails this drill until the manifest lists it.
  const stores = filesIn(own.data).filter((name) => /\.(db|key)$/.test(name) && !['store.db', 'reporting.db', 'sums.db', 'wire12306.key'].includes(name))
  for (const name of [...stores, 'catalogue', 'stores.json']) {
    for (const [fault, apply] of Object.entries(faults)) {
      const data = copy(own.data, `${own.folder}/patient`)
      if (!existsSync(join(data, name))) return check(`${name} exists`, false)
      apply(join(data, name), name)
      remove(`${own.folder}/refused`)
      const [verified, saved] = [run('verify', '--data', data), run('backup', `${own.folder}/refused`, '--data', data)]
      const said = [verified.err, saved.err, await refusal(data)]
      check(`${name} ${fault}: verify, backup and serve refuse and name it`,
        verified.code === 5 && saved.code === 1 && said.every((text) => text?.includes(`accept-loss ${name} --data`)), said.join('\n'))
      if (fault !== 'foreign') continue
      const accepted = run('accept-loss', name, '--data', data)
      if (name === 'catalogue') run('import', 'native', `${own.folder}/feed`, '--data', data)
      const refused = await refusal(data)
      check(`${name}: after accept-loss the file is kept, the server starts and verify is clean`,
        existsSync(`${data}/set-aside/1/${name}`) && refused === undefined && run('verify', '--data', data).code === 0, `${accepted.err}${refused}`)
    }
  }
  const data = copy(own.data, `${own.folder}/patient`)
  check('accept-loss refuses an intact store', run('accept-loss', 'identity.db', '--data', data).code === 2 && existsSync(`${data}/identity.db`))
  copy(`${other.data}/store.db`, `${data}/store.db`)
  check('a foreign store.db is rebuilt', await listsOrder(data, own))
  linkSync(`${data}/store.db`, `${own.folder}/store-link`)
  copy(`${other.data}/sums.db`, `${data}/sums.db`)
  check('a foreign sums.db leaves store.db in place', await listsOrder(data, own) && statSync(`${data}/store.db`).nlink === 2)
  remove(`${data}/journal.db`)
  check('rebuild and import do not create a lost journal', run('rebuild', '--data', data).code === 1
    && run('import', 'native', `${own.folder}/feed`, '--data', data).code === 1 && !existsSync(`${data}/journal.db`))
}

async function backups(check, own) {
  const data = copy(own.data, `${own.folder}/patient`)
  const server = new Server(data)
  const saved = { stopped: run('backup', `${own.folder}/stopped/`, '--data', data) }
  await server.start()
  saved.running = run('backup', `${own.folder}/running/`, '--data', data)
  remove(`${data}/identity.db`)
  const refused = run('backup', `${own.folder}/incomplete`, '--data', data)
  check('a running server names a store that was deleted', refused.code === 1 && refused.err.includes('accept-loss identity.db'), refused.err)
  await server.kill()
  for (const [name, done] of Object.entries(saved)) {
    check(`${name}: a backup target may end in a slash`, done.code === 0, done.err)
    if (done.code !== 0) continue
    const [backup, restored] = [`${own.folder}/${name}`, `${own.folder}/${name}-restored`]
    const open = filesIn(backup).filter((file) => !file.startsWith('agency/journal.db') && statSync(join(backup, file)).mode & 0o077)
    check(`${name}: only the owner can read the backup`, open.length === 0, open.join())
    run('restore', backup, '--data', restored)
    const absent = ['jobs', 'outbox.db', 'wire12306.pem', 'wire12306.key'].filter((file) => !existsSync(join(restored, file)))
    check(`${name}: the restored folder is complete and has the order`, absent.length === 0 && await listsOrder(restored, own), absent.join())
    copy(`${backup}/identity.db`, `${data}/identity.db`)
    check(`${name}: identity.db alone can be put back`, await listsOrder(data, own))
    remove(`${backup}/watch.db`)
    check(`${name}: an incomplete backup is not restored`, run('restore', backup, '--data', `${restored}-2`).err.includes('watch.db is missing'))
  }
}

// Kills the start of a copy of `source` at its calls on the disk.
async function crashes(check, what, source, points) {
  const [data, counter] = [`${source}-patient`, `${source}-counter`]
  const env = { LD_PRELOAD: shim, FORGET_FOLDER: data }
  await refusal(copy(source, data), { ...env, FORGET_COUNTER: counter })
  const calls = Number(readFileSync(counter).readBigUInt64LE())
  const wrong = []
  let killed = 0
  for (let at = 1; at <= calls; at += Math.ceil(calls / points)) {
    const how = ['after', 'power', 'prefix'][killed % 3]
    if (await refusal(copy(source, data), { ...env, FORGET_HOW: how, FORGET_AT: String(at) }) !== undefined) ++killed
    const refused = await refusal(data)
    const verified = run('verify', '--data', data)
    if (refused !== undefined || verified.code !== 0) wrong.push(`${how} at call ${at}: ${refused} ${verified.out}${verified.err}`)
  }
  check(`${what}, killed at ${killed} of ${calls} calls: the next start works`, killed > 0 && wrong.length === 0, wrong[0])
}

export async function drill(check, { short }) {
  const folder = newFolder('stores')
  const own = await shop(`${folder}/own`, 100)
  await losses(check, own, await shop(`${folder}/other`, 200))
  await backups(check, own)
  importLine(`${folder}/new`, { seats: 100 })
  await crashes(check, 'a first start', `${folder}/new/data`, short ? 12 : 1000)
  // Without the manifest and the ids in the database headers, it is a folder of an earlier release.
  const old = copy(own.data, `${folder}/old`)
  remove(`${old}/stores.json`)
  for (const name of filesIn(old).filter((file) => /(?<!journal)\.db$/.test(file))) {
    writeFileSync(join(old, name), readFileSync(join(old, name)).fill(0, 68, 72))
  }
  await crashes(check, 'an adoption', old, short ? 12 : 1000)
  removeFolder(folder)
}
